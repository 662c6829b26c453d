// The words above each side of a comparison: the settings in which its run differs from the other
// one, its verdict, and its state at the playhead. views/worlds.js draws them.

import { capitalize, t } from '../i18n/index.js';
import { worldRuns } from '../store/state.js';
import { edgesOf } from '../trace/run.js';
import { clipped } from '../trace/fields.js';
import { memoizeLast } from '../trace/memoize.js';
import { decodeValue, keysOf } from '../trace/scenario.js';
import { faultText } from '../ui/fault-menus.js';
import { labelOf, optionName } from '../ui/fields.js';
import { nodeNamesOf, nodesText, timeText } from '../ui/names.js';
import { markedValue, plainText } from '../ui/values.js';
import { SENTENCE_END } from './story/sentence.js';
import { badges, summaryOf } from './verdicts.js';

/** @import { Valid } from '../pkg/types.js' */
/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */

/** @typedef {{ valid: Valid, run: Run }} Side */

/** The most items of a list that a title names, and the most characters of a value. */
const ITEMS_MAX = 3;
const VALUE_MAX = 40;
/** The edges of a larger complete graph would take too long to list. */
const COMPLETE_MAX = 100;
/** A side has room for so many sentences of the last entry of its story. */
const SENTENCES_MAX = 2;

/**
 * The settings that are long lists. A title names only the items that the other run lacks.
 * @type {Record<string, (side: Side) => string[]>}
 */
const LISTS = {
  edges: ({ run }) => edgesOf(run.trace.header).map((ends) => ends.join('–')),
  inputs({
    run: {
      trace: { header },
    },
  }) {
    const { name } = nodeNamesOf(header);
    return header.inputs.map((value, node) =>
      t('comparison-input', {
        node: name(node),
        value: plainText(markedValue(header, header.values[value])),
      }),
    );
  },
  schedule: ({ run }) => (run.report.schedule ?? []).map((entry) => faultText(run, entry)),
  py: ({ valid }) =>
    decodeValue(valid.values.py ?? '')
      .split('\n')
      .map((line) => line.trim())
      .filter(Boolean),
};

/**
 * One setting of a run, in the words of its control if it has one.
 * @param {string} key
 * @param {Side} own
 * @param {Side} other
 * @returns {string} empty if there is nothing to say about this side
 */
function settingText(key, own, other) {
  const { valid, run } = own;
  const isHuge = (/** @type {Side} */ { run: { trace } }) =>
    trace.header.complete && trace.header.n > COMPLETE_MAX;
  if (key in LISTS && !(key === 'edges' && [own, other].some(isHuge))) {
    const others = new Set(LISTS[key](other));
    const only = LISTS[key](own).filter((item) => !others.has(item));
    const items = only.slice(0, ITEMS_MAX).join('; ');
    const more = Math.max(0, only.length - ITEMS_MAX);
    return items && t('comparison-only', { key, items, more });
  }
  const controls = run.ui.controls(valid);
  if (key === 'faulty') {
    const fact = controls.find(({ name }) => name === 't')?.label ?? t('control-faulty');
    const value =
      valid.faulty.length > 0 ? nodesText(run.trace.header, valid.faulty) : t('comparison-none');
    return t('comparison-setting', { fact, value });
  }
  const value = valid.values[key];
  if (value === undefined || (key === 'strategy' && valid.faulty.length === 0)) return '';
  const control = controls.find((one) => (one.key ?? one.name) === key && one.value === value);
  return t('comparison-setting', {
    fact: control?.label ?? labelOf(valid, key),
    value:
      control?.textOf?.(value) ?? clipped(optionName(valid, key, decodeValue(value)), VALUE_MAX),
  });
}

/**
 * The settings that at least one of two scenarios gives, and in which they differ.
 * @param {Valid} one
 * @param {Valid} other
 */
function differingKeys(one, other) {
  const given = [...new Set([...one.given, ...other.given])];
  // A list of edges stands for the graph, and the faulty nodes for their number.
  const replaced = given.includes('edges') ? keysOf('graph').filter((key) => key !== 'edges') : [];
  const skipped = [...keysOf('text', 'label'), ...replaced, 't', 'faulty'];
  const keys = given.filter(
    (key) => !skipped.includes(key) && one.values[key] !== other.values[key],
  );
  return [...(`${one.faulty}` === `${other.faulty}` ? [] : ['faulty']), ...keys];
}

const titlesOf = memoizeLast(
  /**
   * @param {readonly Run[]} runs
   * @param {...Valid} settings
   */
  (runs, ...settings) => {
    const sides = runs.map((run, i) => ({ run, valid: settings[i] }));
    const keys = differingKeys(settings[0], settings[1]);
    if (keys.length === 0) return sides.map(() => t('comparison-same'));
    return sides.map((side, i) =>
      keys
        .map((key) => capitalize(settingText(key, side, sides[1 - i])))
        .filter(Boolean)
        .join(' · '),
    );
  },
);

/**
 * @param {State} state with a comparison whose runs are both computed
 * @param {number} side 0 for the run before the change, and 1 for the run on the page
 * @returns {import('./worlds.js').Caption}
 */
export function sideOf(state, side) {
  const { comparison, preview, now } = state;
  const runs = worldRuns(state);
  const run = runs[side];
  const settings = /** @type {Valid[]} */ ([comparison?.valid, preview?.valid]);
  const { ticks } = run.trace.header;
  const name = t(side === 0 ? 'comparison-side.before' : 'comparison-side.after');
  const { verdict, label } = summaryOf(badges(run, now));
  const hasEnded = now >= ticks;
  const ending = run.ui.story(run).findLast(({ text, tick }) => text && tick >= ticks);
  return {
    name: hasEnded ? t('comparison-ended', { name, time: timeText(ticks) }) : name,
    title: titlesOf(runs, ...settings)[side],
    verdict,
    label,
    text:
      (hasEnded && ending?.text.split(SENTENCE_END, SENTENCES_MAX).join('')) ||
      run.ui.status?.(run, now),
  };
}
