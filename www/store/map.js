// The map as data. Its plan has the two settings that vary and the scenario of each cell. The state
// of a cell says in how many runs a property held there, and which run shows it.

import {
  amountOf,
  forManyRuns,
  withoutParams,
  withoutSize,
  withParams,
} from '../trace/scenario.js';
import { wilsonInterval } from './wilson-interval.js';
import { MS } from '../trace/time.js';

/** @import { Algorithm, Description, Distribution, InputError, Outcome, Param, Valid } from '../pkg/types.js' */

/** @typedef {{ key: string, values: string }} Axis  values as written: 4..16 or 2, 5, 9 */
/**
 * @typedef {object} MapRequest what is asked for, as it was written
 * @property {string} algorithm
 * @property {Axis} across
 * @property {Axis} down
 * @property {string} seeds
 */
/**
 * @typedef {object} Plan
 * @property {string} algorithm
 * @property {string} base what all cells share
 * @property {{ key: string, values: string[] }} across
 * @property {{ key: string, values: string[] }} down
 * @property {number} seeds how many runs of a cell are sampled
 */

/** The most values of an axis, and the most runs of a cell. */
const VALUES_MAX = 40;
export const SEEDS_MAX = 10_000;

/** The values of t and n, and the runs of a cell, in the first map of an algorithm: by how long a
 * run takes. The messages of OM(m) grow exponentially with t. */
const FIRST = {
  om: ['0..3', '3..10', '100'],
  fast: ['0..5', '5, 10, 15, 20, 25', '200'],
  medium: ['0..3', '6, 8, 11, 13, 16', '50'],
  slow: ['0..4', '6, 8, 10, 15', '10'],
};

/** Adds n to the sizes, unless n is larger than all of them. Such runs could take too long.
 * @param {string} values @param {number} n */
function including(values, n) {
  const sizes = (readValues(values) ?? []).map(Number);
  if (sizes.includes(n) || n > Math.max(...sizes)) return values;
  return [...sizes, n].sort((one, other) => one - other).join(', ');
}

/** The request, or the first map if the request was about another algorithm.
 * @param {MapRequest | null} request @param {Algorithm} algorithm
 * @param {Pick<Valid, 'n'> | null} [valid] the scenario on the page @returns {MapRequest} */
export function requestFor(request, algorithm, valid) {
  if (request?.algorithm === algorithm.name) return request;
  const [t, n, seeds] = FIRST[algorithm.name === 'om' ? 'om' : algorithm.speed];
  return {
    algorithm: algorithm.name,
    seeds,
    across: { key: 't', values: t },
    down: { key: 'n', values: valid ? including(n, valid.n) : n },
  };
}

/**
 * @param {string} text a range, 4..16, or values with commas or spaces between them
 * @returns {string[] | null} null where it is neither, or too many
 */
export function readValues(text) {
  const range = /^\s*(\d{1,9})\s*(?:\.\.|–|to)\s*(\d{1,9})\s*$/.exec(text);
  if (range) {
    const [low, high] = [Number(range[1]), Number(range[2])];
    if (high < low || high - low >= VALUES_MAX) return null;
    return Array.from({ length: high - low + 1 }, (_, i) => String(low + i));
  }
  const values = text.split(/[\s,;]+/).filter(Boolean);
  const isValid = values.every((value) => /^\w[\w.%-]{0,23}$/.test(value) && !value.includes('..'));
  const fits = values.length > 0 && values.length <= VALUES_MAX;
  return isValid && fits && new Set(values).size === values.length ? values : null;
}

/** The settings that a map can vary: numbers and choices. @param {Description} description
 * @param {string} algorithm @returns {Param[]} */
export function variable({ params }, algorithm) {
  const kinds = ['int', 'count', 'time', 'share', 'choice', 'count_or_literals'];
  return params.filter(
    ({ key, role, kind, algorithms }) =>
      kinds.includes(kind.type) &&
      !['text', 'seed', 'label'].includes(role) &&
      key !== 'alg' &&
      !key.endsWith('_seed') &&
      (algorithms.length === 0 || algorithms.includes(algorithm)) &&
      (kind.type !== 'choice' || kind.values.length > 1),
  );
}

/** The first values for a newly chosen setting. @param {Param} param @param {string} now
 * @returns {string} */
export function valuesFor({ kind }, now) {
  if (kind.type === 'choice') return kind.values.join(', ');
  if (kind.type === 'share') return '0, 0.1, 0.2, 0.3, 0.4, 0.5';
  if (kind.type === 'count_or_literals') return '2, 3, 4';
  if (kind.type !== 'int' && kind.type !== 'count' && kind.type !== 'time') return now;
  const [scale, unit] = kind.type === 'time' ? [MS, 'ms'] : [1, ''];
  const [least, max, given] = ['min' in kind ? kind.min : 0, kind.max, now].map(
    (value) => amountOf(String(value)) / scale,
  );
  const min = Math.ceil(least);
  const middle = given || min;
  const step = Math.max(1, 10 ** (String(Math.round(middle)).length - 1) / (middle > 20 ? 2 : 1));
  const from = Math.max(min, middle - 2 * step);
  const values = Array.from({ length: 6 }, (_, i) => Math.round(from + i * step));
  return values
    .filter((value) => value <= max)
    .map((value) => `${value}${unit}`)
    .join(', ');
}

/**
 * What all cells share of a scenario.
 * @param {string} scenario @param {MapRequest} request @param {Pick<Valid, 'faulty' | 'n'>} valid
 */
export function baseOf(scenario, { across, down }, { faulty }) {
  const keys = [across.key, down.key];
  const sized = keys.includes('n') || keys.includes('t');
  const base = withoutParams(forManyRuns(scenario), keys);
  if (!sized) return base;
  return withParams(withoutSize(base), { t: keys.includes('t') ? null : faulty.length || null });
}

/**
 * @param {MapRequest} request @param {string} scenario @param {Pick<Valid, 'faulty' | 'n'>} valid
 * @returns {Plan | null} null if the request is not valid
 */
export function planOf(request, scenario, valid) {
  const [across, down] = [readValues(request.across.values), readValues(request.down.values)];
  const seeds = Number(request.seeds);
  const fits = /^\d+$/.test(request.seeds) && seeds >= 1 && seeds <= SEEDS_MAX;
  if (!across || !down || !fits || request.across.key === request.down.key) return null;
  return {
    algorithm: request.algorithm,
    seeds,
    base: baseOf(scenario, request, valid),
    across: { key: request.across.key, values: across },
    down: { key: request.down.key, values: down },
  };
}

/** Whether two plans are equal but for the seed. A run that is opened from the map has another
 * seed, and the map need not be drawn again.
 * @param {Plan} one @param {Plan | null} other @returns {boolean} */
export function samePlan(one, other) {
  const text = (/** @type {Plan} */ plan) =>
    JSON.stringify({ ...plan, base: withParams(plan.base, { seed: null }) });
  return other !== null && text(one) === text(other);
}

/** @param {Plan} plan @returns {{ [key: string]: string }[]} the values of each cell, row by row */
export function cellsOf({ across, down }) {
  return down.values.flatMap((low) =>
    across.values.map((side) => ({ [down.key]: low, [across.key]: side })),
  );
}

/** @param {Plan} plan @param {number} index @returns {string} the scenario of a cell */
export function cellText(plan, index) {
  return withParams(plan.base, cellsOf(plan)[index]);
}

/** @param {string} text @param {string} seed @returns {string} */
export const seeded = (text, seed) => withParams(text, { seed });

/**
 * @typedef {object} MapCell what is known of it so far
 * @property {Outcome | null} outcome  what was sampled
 * @property {InputError | null} [fault]  the error of the reader's program or of a property
 */
/** @typedef {{ count: number, all: number, share: number, low: number, high: number }} Sampled */
/**
 * @typedef {object} CellState
 * @property {'pending' | 'none' | 'vacuous' | 'share' | 'mean' | 'error'} kind
 * @property {number} runs sampled
 * @property {Sampled | null} share of the runs in which it held
 * @property {number} open in how many runs it stayed open
 * @property {number | null} mean
 * @property {string | null} shows the scenario that a click opens: the worst, if there is one
 * @property {string | null} usual one in which it held
 */

/** @type {MapCell} */
export const EMPTY = Object.freeze({ outcome: null });

/** @type {CellState} */
const PLAIN = {
  kind: 'pending',
  runs: 0,
  share: null,
  open: 0,
  mean: null,
  shows: null,
  usual: null,
};

/** @param {Outcome} outcome @param {string} name */
const countOf = ({ verdicts }, name) => verdicts[name]?.count ?? 0;

/** @param {Outcome} outcome @param {string[]} names the first that came up @returns {string | null}
 * a run that came to one of them */
function runOf(outcome, names) {
  const seed = names.map((name) => outcome.seeds[name]).find((one) => one !== undefined);
  return seed === undefined ? null : seeded(outcome.scenario, seed);
}

/** @param {number} count @param {number} all @returns {Sampled | null} */
const sampled = (count, all) => (all === 0 ? null : { ...wilsonInterval(count, all), all });

/** @param {Distribution} bars @returns {string | null} the seed of a run in the middle */
function middle({ bins, p50 }) {
  return bins.find(({ from, to }) => p50 !== null && from <= p50 && p50 <= to)?.seed ?? null;
}

/** @param {Outcome} outcome @param {string} name of a property @returns {CellState} */
export function propertyState(outcome, name) {
  const names = ['violated', 'open', 'held'].map((verdict) => `${name}_${verdict}`);
  const [violated, open, held] = names.map((one) => countOf(outcome, one));
  const share = sampled(held, violated + open + held);
  return {
    ...PLAIN,
    kind: share ? 'share' : 'vacuous',
    runs: outcome.runs,
    share,
    open,
    usual: runOf(outcome, [`${name}_held`]),
    shows: runOf(outcome, names),
  };
}

/**
 * The state of a cell whose scenario ran many times: the share of the runs in which a property held,
 * or the mean of a measure.
 * @param {MapCell} cell @param {string} show @returns {CellState}
 */
export function runState({ outcome }, show) {
  if (!outcome) return PLAIN;
  if (outcome.runs === 0) return { ...PLAIN, kind: 'none' };
  if (outcome.errors > 0) {
    return {
      ...PLAIN,
      kind: 'error',
      runs: outcome.runs,
      shows: runOf(outcome, ['error']),
      share: sampled(outcome.errors, outcome.runs),
    };
  }
  const bars = outcome.distributions[show];
  if (!bars) return propertyState(outcome, show);
  if (bars.mean === null) return { ...PLAIN, kind: 'vacuous', runs: outcome.runs };
  const last = bars.bins.at(-1)?.seed ?? null;
  const [most, usual] = [last, middle(bars)].map((seed) =>
    seed === null ? null : seeded(outcome.scenario, seed),
  );
  return {
    ...PLAIN,
    kind: 'mean',
    runs: outcome.runs,
    mean: bars.mean,
    shows: usual ?? most,
    usual,
  };
}
