// What Many runs computes for a scenario: the choices that its family offers, and the sweep that
// belongs to the reader's choice.

import {
  amountOf,
  keysOf,
  paramsOf,
  withoutLies,
  withoutParams,
  withoutSize,
  withParams,
} from '../../trace/scenario.js';
import { MS } from '../../trace/time.js';

/** @import { Valid } from '../../pkg/types.js' */
/** @import { Axis, ManyRuns, ManyRunsChoice } from '../../store/family.js' */

/** @typedef {ReturnType<typeof planOf>} Plan */

/** The reader is told if the sweep lacks one of these. */
const NOTED = ['schedule', 'inputs', 'edges'];

/** What can be shown. `name=value` is the share of the runs with this value, and a name alone is a
 * mean. @param {ManyRuns} offer @param {Valid} valid */
export function factsOf({ measures }, { properties }) {
  const names = ['all', ...properties.map(({ name }) => name)];
  return [...names.map((name) => `${name}=held`), ...measures];
}

/** The reader's choice while the scenario allows it, or else the algorithm's own question.
 * @param {ManyRuns} offer @param {Valid} valid @param {ManyRunsChoice | null} chosen */
export function choiceOf(offer, valid, chosen) {
  const isOffered = (/** @type {string} */ key) => offer.axes.some((axis) => axis.key === key);
  const fits = chosen?.keys.every(isOffered) && factsOf(offer, valid).includes(chosen.show);
  return chosen && fits ? chosen : offer.first;
}

/** The scenario without what fits only one number of nodes, or of faulty nodes. Faulty nodes that
 * are not the last ones become random.
 * @param {string} scenario @param {Valid} valid @param {string[]} keys that vary */
function resizable(scenario, { n, faulty }, keys) {
  const given = paramsOf(scenario);
  const isRandom = given.faulty === 'random' || faulty.some((id) => id < n - faulty.length);
  return withParams(withoutSize(withParams(scenario, withoutLies(scenario))), {
    schedule: null,
    t: faulty.length || null,
    faulty: isRandom && (faulty.length > 0 || keys.includes('t')) ? 'random' : null,
    edges: keys.includes('n') ? null : given.edges,
  });
}

/** @param {Axis} axis @returns {string} as the core reads it */
const axisText = ({ key, values, unit }) =>
  `${key}=${values.map((value) => (unit === 'ms' ? `${value}ms` : value))}`;

/** @param {string} scenario @param {Valid} valid @param {ManyRuns} offer
 * @param {ManyRunsChoice} choice */
export function planOf(scenario, valid, offer, { show, keys }) {
  const axes = keys.flatMap((key) => offer.axes.filter((axis) => axis.key === key));
  const isResized = keys.includes('n') || keys.includes('t');
  const shared = withParams(
    isResized ? resizable(scenario, valid, keys) : scenario,
    Object.assign({}, offer.fixed, ...axes.map(({ needs }) => needs)),
  );
  const text = withoutParams(shared, ['c', 'seed', ...keysOf('label'), ...keys]);
  const [fact, marked = null] = show.split('=');
  const isOwnQuestion = show === offer.first.show && `${keys}` === `${offer.first.keys}`;
  return {
    axes,
    sweep: { text, axes: axes.map(axisText).reverse(), fact, marked, runs: offer.runs },
    leftOut: NOTED.filter((key) => key in paramsOf(scenario) && !(key in paramsOf(text))),
    strategy: keys.includes('t') ? (paramsOf(text).strategy ?? valid.values.strategy) : '',
    question: isOwnQuestion ? offer.question : '',
    baseline: isOwnQuestion ? offer.baseline : undefined,
  };
}

/** @param {Axis[]} axes @returns {number[][]} for each cell, its position on each axis */
export function positionsOf([across, up]) {
  const row = (/** @type {number[]} */ ...y) => across.values.map((_, x) => [x, ...y]);
  return up ? up.values.flatMap((_, y) => row(y)) : row();
}

/** @param {Axis[]} axes @param {Valid} valid @returns {number} the cell most like the scenario */
export function nearestCell(axes, { values, faulty }) {
  const [x, y = 0] = axes.map(({ key, unit, values: all }) => {
    const now = key === 't' ? faulty.length : amountOf(values[key] ?? '') || 0;
    const distances = all.map((value) => Math.abs(value * (unit === 'ms' ? MS : 1) - now));
    return distances.indexOf(Math.min(...distances));
  });
  return y * axes[0].values.length + x;
}
