// The plan of a map: the scenario that all cells share, the two settings that vary, and the
// scenario of each cell.

import { forManyRuns, LISTED, withParams } from '../../trace/scenario.js';

/** @import { Algorithm, Description, Param, Valid } from '../../pkg/types.js' */

/** @typedef {{ key: string, values: string }} Axis  values as written: 4..16 or 2, 5, 9 */
/** @typedef {'lies' | 'runs'} About  try all lies of generals, or run the scenario as it is */
/**
 * @typedef {object} MapRequest what is asked for, as it was written
 * @property {string} algorithm
 * @property {About} about
 * @property {Axis} across
 * @property {Axis} down
 * @property {string} seeds
 */
/**
 * @typedef {object} Plan
 * @property {string} algorithm
 * @property {About} about
 * @property {string} base what all cells share
 * @property {{ key: string, values: string[] }} across
 * @property {{ key: string, values: string[] }} down
 * @property {number} seeds how many runs of a cell are sampled
 */

/** The most values of an axis, and the most runs of a cell. */
export const VALUES_MAX = 40;
export const SEEDS_MAX = 10_000;

/** Parameters that belong to one run or to one reader. */
const LABELS = ['names', 'title', 'at', 'd', 'c', 'v'];
/** Parameters that only fit a certain number of nodes or of traitors. */
const OF_SIZE = [
  'bad',
  't',
  't_pm',
  'm',
  'f',
  'inputs',
  'edges',
  'then_m',
  'then_f',
  'places',
  'power',
  'receipts',
];
/** Parameters without effect when all lies, orders and sets of traitors are tried. */
const OF_LIES = ['adv', 'order', 'pick', 'seed', 'bad', 't', 't_pm'];

/** The values of t and n, and the runs of a cell, in the first map of an algorithm: where all lies
 * can be tried, and else by how long a run takes. */
const FIRST = {
  lies: ['0..5', '3..16', '1000'],
  fast: ['0..5', '5, 10, 15, 20, 25', '200'],
  medium: ['0..3', '6, 8, 11, 13, 16', '50'],
  slow: ['0..4', '6, 8, 10, 15', '10'],
};

/** @param {Pick<Algorithm, 'analyses'>} algorithm @returns {boolean} whether the core can try all
 * lies of a scenario */
export const triesLies = ({ analyses }) => analyses.includes('judge');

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
  const about = triesLies(algorithm) ? 'lies' : 'runs';
  const [t, n, seeds] = FIRST[about === 'lies' ? about : algorithm.speed];
  return {
    algorithm: algorithm.name,
    about,
    seeds,
    across: { key: 't', values: t },
    down: { key: 'n', values: valid ? including(n, valid.n) : n },
  };
}

/**
 * @param {string} text a range, 4..16, or values split by anything but letters, digits and dashes
 * @returns {string[] | null} null where it is neither, or too many
 */
export function readValues(text) {
  const range = /^\s*(\d{1,9})\s*(?:\.\.|–|to)\s*(\d{1,9})\s*$/.exec(text);
  if (range) {
    const [low, high] = [Number(range[1]), Number(range[2])];
    if (high < low || high - low >= VALUES_MAX) return null;
    return Array.from({ length: high - low + 1 }, (_, i) => String(low + i));
  }
  const values = text.split(/[\s,;.]+/).filter(Boolean);
  const sound = values.every((value) => /^[\w-]{1,24}$/.test(value));
  const fits = values.length > 0 && values.length <= VALUES_MAX;
  return sound && fits && new Set(values).size === values.length ? values : null;
}

/** The settings that a map can vary: numbers and choices. @param {Description} description
 * @param {string} algorithm @returns {Param[]} */
export function variable({ params }, algorithm) {
  const kinds = ['int', 'int_or', 'choice'];
  const hidden = ['v', 'alg', 'seed', 'at', 'topo_seed', 'order_seed'];
  return params.filter(
    ({ key, kind, algorithms }) =>
      kinds.includes(kind.type) &&
      !hidden.includes(key) &&
      (algorithms.length === 0 || algorithms.includes(algorithm)) &&
      (kind.type !== 'choice' || kind.values.length > 1),
  );
}

/** The first values for a newly chosen setting. @param {Param} param @param {string} now
 * @returns {string} */
export function valuesFor({ kind }, now) {
  if (kind.type === 'choice') return kind.values.filter((value) => value !== LISTED).join(', ');
  if (kind.type !== 'int' && kind.type !== 'int_or') return now;
  const [min, max] = [Number(kind.min), Number(kind.max)];
  const middle = Number(now) || min;
  const step = Math.max(1, 10 ** (String(Math.round(middle)).length - 1) / (middle > 20 ? 2 : 1));
  const from = Math.max(min, middle - 2 * step);
  const values = Array.from({ length: 6 }, (_, i) => Math.round(from + i * step));
  return values.filter((value) => value <= max).join(', ');
}

/**
 * What all cells share of a scenario.
 * @param {string} scenario @param {MapRequest} request @param {Pick<Valid, 'bad' | 'n'>} valid
 */
export function baseOf(scenario, { about, across, down }, { bad }) {
  const keys = [across.key, down.key];
  const sized = keys.includes('n') || keys.includes('t') || about === 'lies';
  const kept = (/** @type {string} */ key) =>
    sized && key === 'm' && !keys.includes('n') && !keys.includes('t');
  const gone = [
    ...LABELS,
    ...keys,
    ...(about === 'lies' ? OF_LIES : []),
    ...(sized ? OF_SIZE.filter((key) => !kept(key)) : []),
  ];
  /** @type {Record<string, string | null>} */
  const changes = Object.fromEntries(gone.map((key) => [key, null]));
  if (sized && !keys.includes('t') && bad.length > 0) changes.t = String(bad.length);
  return `v=1&${withParams(forManyRuns(scenario), changes)}`;
}

/**
 * @param {MapRequest} request @param {string} scenario @param {Pick<Valid, 'bad' | 'n'>} valid
 * @returns {Plan | null} null if the request is not valid
 */
export function planOf(request, scenario, valid) {
  const [across, down] = [readValues(request.across.values), readValues(request.down.values)];
  const seeds = Number(request.seeds);
  const fits = /^\d+$/.test(request.seeds) && seeds >= 1 && seeds <= SEEDS_MAX;
  if (!across || !down || !fits || request.across.key === request.down.key) return null;
  return {
    algorithm: request.algorithm,
    about: request.about,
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
  const said = (/** @type {Plan} */ plan) =>
    JSON.stringify({ ...plan, base: withParams(plan.base, { seed: null }) });
  return other !== null && said(one) === said(other);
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

/** @param {string} scenario the scenario of a cell of lies @returns {string} with random traitors,
 * lies and orders */
export const byChance = (scenario) =>
  withParams(scenario, { adv: 'random', pick: 'random', order: 'random' });

/** @param {string} text @param {string} seed @returns {string} */
export const seeded = (text, seed) => withParams(text, { seed });
