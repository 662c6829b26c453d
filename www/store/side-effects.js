// Tells the user what a change did besides what they asked for. The settings before and after the
// change are compared, so no control, gesture or search has to report its own side effects.

import { t, tFor } from '../i18n/index.js';
import { parseParams, splitList } from '../trace/scenario.js';

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @import { AlgorithmUi } from './algorithm-ui.js' */
/** @import { Notice } from './state.js' */

/**
 * @typedef {object} Change
 * @property {ParsedScenario} before
 * @property {ParsedScenario} after
 * @property {string[]} touched what the user has set: names of controls, `seed`, or kinds of edit
 */

/** The settings that are lists with one item per node. */
export const PER_NODE_KEYS = ['inputs', 'power', 'regions'];
/** The settings that are hand-made lists, apart from the fault schedule. */
const LIST_KEYS = [...PER_NODE_KEYS, 'edges', 'shares', 'names', 'latency'];

/**
 * A sentence that names the lists that a change has removed, and counts the removed faults.
 * @param {Change} change
 * @returns {string | false} false if nothing was removed
 */
function removalText({ before, after }) {
  const [oldParams, newParams] = [before.scenario, after.scenario].map(parseParams);
  // Skip a setting that is a single number rather than a list, such as `power` when it gives only
  // the attacker's share.
  const removedKeys = LIST_KEYS.filter(
    (key) => oldParams[key] && isNaN(+oldParams[key]) && !newParams[key],
  );
  const newEntries = splitList(newParams.schedule);
  const count = splitList(oldParams.schedule).filter((entry) => !newEntries.includes(entry)).length;
  if (count > 0) removedKeys.push('schedule');
  const what = removedKeys.map((key) => t(`control-removed.${key}`, { count })).join(', ');
  return what !== '' && t('control-removed', { what });
}

/**
 * A sentence for each visible setting that has changed although the user has not touched it.
 * @param {AlgorithmUi} ui
 * @param {Change} change
 */
function followerTexts(ui, { before, after, touched }) {
  const oldValues = new Map(ui.controls(before).map(({ name, value }) => [name, value]));
  const controls = ui
    .controls(after)
    .filter(({ name, value }) => value !== (oldValues.get(name) ?? value))
    .filter(
      ({ name, editKinds = [] }) => ![name, ...editKinds].some((one) => touched.includes(one)),
    );
  // Another seed or network is expected to move the faulty nodes.
  const areSwapped =
    (before.n === after.n || after.family === 'generals') &&
    !touched.includes('seed') &&
    before.faulty.length === after.faulty.length &&
    String(before.faulty) !== String(after.faulty);
  return [
    ...controls.map(({ label, value, formatValue = String }) =>
      t('control-followed', { label, value: formatValue(value) }),
    ),
    areSwapped && tFor(after, 'control-swapped'),
    before.seed !== after.seed &&
      !touched.includes('seed') &&
      t('control-followed.seed', { seed: after.seed }),
  ];
}

/**
 * The one notice about all side effects of a change, with the offer of a control if there is one.
 * @param {AlgorithmUi} ui
 * @param {Change} change
 * @param {string | false} [removal] says what the change has removed
 * @returns {Notice | null} null if there is nothing to say
 */
export function sideEffectNotice(ui, change, removal = removalText(change)) {
  const { before, after } = change;
  const controls = before.faulty.length === after.faulty.length ? [] : ui.controls(after);
  const [offer] = controls.flatMap(({ name, offer }) => (offer ? { ...offer, control: name } : []));
  const message = [removal, ...followerTexts(ui, change), offer?.reason].filter(Boolean).join(' ');
  return message ? { code: 'SIDE_EFFECT', message, offer } : null;
}
