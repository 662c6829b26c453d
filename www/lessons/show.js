// What a step shows of its run: reads `::show`, `::world` and `::remark`.

import { toString } from 'mdast-util-to-string';
import { t } from '../i18n/index.js';
import { lineOf } from '../markdown/parse.js';
import { SHOW_ALL, STEP_PARTS } from '../store/lesson-state.js';
import { paramsOf, withoutMoment, withParams } from '../trace/scenario.js';
import { VIEW_NAMES } from '../views/index.js';
import { withSettings } from './tasks.js';
import { parseTime } from '../trace/time.js';

/** @import { LeafDirective } from 'mdast-util-directive' */
/** @import { Remark, Show, World } from '../store/lesson-state.js' */
/** @import { Step } from './parse.js' */

const WORLDS_MAX = 3;
/** The most characters of a remark. */
const REMARK_MAX = 200;
/** The views of one run. */
const STEP_VIEWS = VIEW_NAMES.filter((name) => name !== 'many-runs' && name !== 'code');

/** @type {Record<string, string[]>} */
const ATTRIBUTES = {
  show: ['view', 'follow', 'parts', 'phases'],
  world: ['with', 'groups-of'],
  remark: ['node', 'with', 'from', 'until'],
};

/**
 * The attributes of a directive, and functions that check their values.
 * @param {LeafDirective} node
 * @param {(problem: string) => void} report
 */
function attributesOf(node, report) {
  /**
   * @param {string} name
   * @param {string} got
   * @param {readonly string[]} allowed
   */
  const oneOf = (name, got, allowed) => {
    if (!allowed.includes(got)) {
      report(t('lesson-problem-value', { name, got, allowed: allowed.join(', ') }));
    }
    return got;
  };
  /**
   * @param {string} name
   * @param {string} got
   */
  const number = (name, got) => {
    if (!/^\d{1,10}$/.test(got))
      report(t('lesson-problem-value', { name, got, allowed: '0, 1, …' }));
    return Number(got);
  };
  /**
   * @param {string} name
   * @param {string} got
   */
  const time = (name, got) => {
    const ticks = parseTime(got);
    if (ticks === null) report(t('lesson-problem-value', { name, got, allowed: '0ms, 1.5s, …' }));
    return ticks;
  };
  const given = node.attributes ?? {};
  for (const name of Object.keys(given)) oneOf(`::${node.name}`, name, ATTRIBUTES[node.name]);
  return { given, oneOf, number, time };
}

/**
 * @param {LeafDirective} node
 * @param {(problem: string) => void} report
 * @returns {Remark}
 */
export function remarkOf(node, report) {
  const { given, number, time } = attributesOf(node, report);
  const text = toString(node).trim();
  if (!text || text.length > REMARK_MAX)
    report(t('lesson-problem-remark', { got: text.length, most: REMARK_MAX }));
  return {
    text,
    node: given.node ? number('node', given.node) : null,
    changes: given.with ?? '',
    from: given.from ? time('from', given.from) : null,
    until: given.until ? time('until', given.until) : null,
    line: lineOf(node),
  };
}

/**
 * Adds `::show` or `::world` to what a step shows. The first of them replaces what the step before
 * has shown.
 * @param {Step} step
 * @param {LeafDirective} node
 * @param {(problem: string) => void} report
 * @returns {Show}
 */
export function withDirective(step, node, report) {
  const line = lineOf(node);
  const show = step.show.line > step.line ? step.show : { ...SHOW_ALL, parts: [], line };
  const { given, oneOf, number } = attributesOf(node, report);
  if (node.name === 'show') {
    const parts = given.parts?.split(' ').filter(Boolean) ?? [];
    return {
      ...show,
      view: oneOf('view', given.view ?? 'stage', STEP_VIEWS),
      follow: given.follow ? number('follow', given.follow) : null,
      phases: number('phases', given.phases ?? '0') || SHOW_ALL.phases,
      parts: parts.map((part) => oneOf('parts', part, STEP_PARTS)),
    };
  }
  if (show.worlds.length === WORLDS_MAX) report(t('lesson-problem-worlds', { most: WORLDS_MAX }));
  const groupSize = number('groups-of', given['groups-of'] ?? '1');
  const world = { label: toString(node), changes: given.with ?? '', groupSize, line };
  return { ...show, worlds: [...show.worlds, world] };
}

/**
 * An empty value removes a setting.
 * @param {string} scenario of the step
 * @param {Pick<World, 'changes'>} world
 * @param {Record<string, string>} [settings] those that the user has changed
 */
export function worldScenario(scenario, { changes }, settings = {}) {
  const entries = Object.entries(paramsOf(changes)).map(([key, value]) => [key, value || null]);
  const changed = withSettings(withoutMoment(scenario).plain, settings);
  return withParams(changed, Object.fromEntries(entries));
}
