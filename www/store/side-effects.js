// Tells the user when a change has removed or replaced a setting that no control shows, or has
// removed entries of the schedule. It compares the settings before and after the change, so
// controls, gestures and searches do not have to report their own side effects.

import { t } from '../i18n/index.js';
import { parseParams } from '../scenario/text.js';
import { findExample } from './examples.js';
import { optionLabel, settingLabel } from './setting-labels.js';

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { AlgorithmUi } from './algorithm-ui.js' */
/** @import { History } from './history.js' */
/** @import { Notice } from './state.js' */

/**
 * @typedef {object} Change
 * @property {ParsedScenario} before
 * @property {ParsedScenario} after
 * @property {History} history the undo history, which shows where the settings came from
 */

/** The settings that are lists with one item per node. */
export const PER_NODE_KEYS = ['inputs', 'power', 'regions'];
/** The hand-made lists. They follow the number of nodes, so only their removal is reported. */
const LIST_KEYS = [...PER_NODE_KEYS, 'edges', 'shares', 'names', 'latency'];
/** The seed, the keys that only label or place things, and the schedule, whose entries are counted. */
const UNCOMPARED_KEYS = ['seed', 'title', 'd', 'at', 'positions', 'schedule'];

/**
 * Returns the settings of the example or lesson that the user has been editing. It returns none for
 * another link or a file, because the user may have written those.
 * @param {History} history
 */
function presetParams({ steps, currentIndex }) {
  const origin = steps.slice(0, currentIndex + 1).findLast((step) => !step.isUserAuthored);
  return origin && (origin.isFromLesson || findExample(origin.text))
    ? parseParams(origin.text)
    : {};
}

/**
 * The keys that at least one of the two scenarios sets, and whose value has changed. The keys of
 * controls are left out, because the controls show them.
 * @param {AlgorithmUi} ui
 * @param {Change} change
 */
function changedKeys(ui, { before, after, history }) {
  const [oldParams, newParams] = [before.scenario, after.scenario].map(parseParams);
  const oldNames = ui.controls(before).map(({ name }) => name);
  const controlKeys = ui
    .controls(after)
    .filter(({ name }) => oldNames.includes(name))
    .flatMap(({ name, otherKeys = [] }) => [name, ...otherKeys]);
  const skippedKeys = [...UNCOMPARED_KEYS, ...LIST_KEYS, ...controlKeys];
  // `power` can also be one number, which belongs to the attacker and is expected to go with it.
  const hasLostAttacker = !isNaN(+oldParams.power) && after.faulty.length === 0;
  const isRemovedList = (/** @type {string} */ key) =>
    LIST_KEYS.includes(key) && !newParams[key] && !(key === 'power' && hasLostAttacker);
  const keys = Object.keys({ ...oldParams, ...newParams })
    .filter((key) => before.values[key] !== after.values[key])
    .filter((key) => isRemovedList(key) || !skippedKeys.includes(key));
  // Users do not miss a setting that they never chose, except for a list, which the stage shows.
  const preset = presetParams(history);
  const isMissed = (/** @type {string} */ key) =>
    LIST_KEYS.includes(key) || oldParams[key] !== preset[key];
  return {
    removedKeys: keys.filter((key) => !newParams[key] && isMissed(key)),
    setKeys: keys.filter((key) => newParams[key]),
  };
}

/** @param {Change} change */
const countRemovedEntries = ({ before, after }) =>
  before.schedule.filter(({ text }) => after.schedule.every((entry) => entry.text !== text)).length;

/**
 * Returns a single notice that lists all side effects of a change. If the number of faulty nodes
 * has changed, the notice may also suggest settings that can tolerate the new number
 * (`Editing.offer`).
 * @param {AlgorithmUi} ui
 * @param {Change} change
 * @param {number} [count] the number of schedule entries that were removed as a side effect
 * @returns {Notice | null} null if there is nothing to say
 */
export function sideEffectNotice(ui, change, count = countRemovedEntries(change)) {
  const { before, after } = change;
  const { removedKeys, setKeys } = changedKeys(ui, change);
  const removed = removedKeys.map((key) =>
    t('control-removed.setting', { label: settingLabel(before, key) }),
  );
  if (count > 0) removed.push(t('control-removed.schedule', { count }));
  const offer = before.faulty.length === after.faulty.length ? null : ui.editing?.offer?.(after);
  const sentences = [
    removed.length > 0 && t('control-removed', { what: removed.join(', ') }),
    ...setKeys.map((key) =>
      t('control-followed', {
        label: settingLabel(after, key),
        value: optionLabel(after, key, after.values[key]),
      }),
    ),
    offer?.reason,
  ];
  const message = sentences.filter(Boolean).join(' ');
  return message ? { code: 'SIDE_EFFECT', message, offerLabel: offer?.label } : null;
}
