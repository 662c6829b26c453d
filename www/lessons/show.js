// Parses the directives that control what a lesson step displays: `::show`, `::world` and
// `::remark`.

import { toString } from 'mdast-util-to-string';
import { t } from '../i18n/index.js';
import { sourceLine } from '../markdown/parse.js';
import { parseParams, splitNamedMoment, withParams } from '../scenario/text.js';
import { VIEW_NAMES } from '../views/index.js';
import { readAttributes, timeAttribute } from './directives.js';
import { withSettings } from './settings.js';

/** @import { Directives } from 'mdast-util-directive' */
/** @import { ReportProblem } from '../markdown/parse.js' */
/** @import { Remark, Rules, World } from '../store/rules.js' */
/** @import { Step } from './parse.js' */

/**
 * The rules that a step's `::show` and `::world` set. `line` is where the first of them stands.
 * @typedef {Pick<Rules, 'view' | 'follow' | 'parts' | 'worlds'> & { line: number }} Show
 */

/**
 * The optional elements of the page that a lesson step can show with `::show{parts="…"}`, such as
 * the nodes' ids, the program's source, or the buttons for faults.
 */
const STEP_PARTS = ['ids', 'program', 'tools', 'actions', 'timeouts', 'winners', 'chart'];

/**
 * The entries of `STEP_PARTS` that let the user act on nodes. `actions` allows every action,
 * `timeouts` only allows firing a node's timer early, and `winners` only allows the moves of the
 * lottery, such as choosing a winner.
 */
export const NODE_ACTION_PARTS = ['actions', 'timeouts', 'winners'];

/**
 * The display options of a lesson step that specifies none. The user cannot edit the run, and the
 * program is hidden because its comments could give away the answer.
 * @type {Show}
 */
export const DEFAULT_SHOW = {
  view: 'stage',
  follow: null,
  parts: ['ids', 'tools'],
  worlds: [],
  line: 0,
};

const WORLDS_MAX = 3;
/** The maximum length, in characters, of a lesson's comment on a run (`::remark`). */
const REMARK_LENGTH_MAX = 200;
/** A step can show any view of a single run, or no picture at all. */
const STEP_VIEWS = [
  ...VIEW_NAMES.filter((name) => name !== 'many-runs' && name !== 'code'),
  'none',
];

/**
 * Parses a `::remark` directive.
 * @param {Directives} node
 * @param {ReportProblem} report
 * @returns {Remark}
 */
export function parseRemark(node, report) {
  const { attributes, number } = readAttributes(node, ['node', 'with', 'from', 'until'], report);
  const text = toString(node).trim();
  if (!text || text.length > REMARK_LENGTH_MAX)
    report(node, t('lesson-problem-remark', { got: text.length, max: REMARK_LENGTH_MAX }));
  return {
    text,
    node: attributes.node ? number('node', attributes.node) : null,
    changes: attributes.with ?? '',
    from: timeAttribute(node, 'from', report),
    until: timeAttribute(node, 'until', report),
    line: sourceLine(node),
  };
}

/**
 * Applies a `::show` or `::world` directive to a step. The step's first such directive discards the
 * display options inherited from the previous step.
 * @param {Step} step
 * @param {Directives} node
 * @param {ReportProblem} report
 * @returns {Show}
 */
export function withDirective(step, node, report) {
  const line = sourceLine(node);
  const show = step.show.line > step.line ? step.show : { ...DEFAULT_SHOW, parts: [], line };
  const names = node.name === 'show' ? ['view', 'follow', 'parts'] : ['with'];
  const { attributes, oneOf, number } = readAttributes(node, names, report);
  if (node.name === 'show') {
    const parts = attributes.parts?.split(' ').filter(Boolean) ?? [];
    return {
      ...show,
      view: oneOf('view', attributes.view ?? 'stage', STEP_VIEWS),
      follow: attributes.follow ? number('follow', attributes.follow) : null,
      parts: parts.map((part) => oneOf('parts', part, STEP_PARTS)),
    };
  }
  if (show.worlds.length === WORLDS_MAX)
    report(node, t('lesson-problem-worlds', { max: WORLDS_MAX }));
  const world = { label: toString(node), changes: attributes.with ?? '', line };
  return { ...show, worlds: [...show.worlds, world] };
}

/**
 * Returns the scenario for one of a step's side-by-side runs. It starts from the step's scenario,
 * applies the user's `settings`, and then applies the run's own `changes`. An empty value in
 * `changes` removes a setting.
 * @param {string} scenario the step's scenario
 * @param {Pick<World, 'changes'>} world
 * @param {Record<string, string>} [settings] the settings that the user has changed
 */
export function worldScenario(scenario, { changes }, settings = {}) {
  const entries = Object.entries(parseParams(changes)).map(([key, value]) => [key, value || null]);
  const changedScenario = withSettings(splitNamedMoment(scenario).plain, settings);
  return withParams(changedScenario, Object.fromEntries(entries));
}
