// The state of all that runs many scenarios: the list of cases, the comparison of algorithms that
// decide between versions, and the map over two settings.

/** @import { InputError, Outcome, Preview } from '../pkg/types.js' */
/** @import { MapCell } from '../views/map/cell.js' */
/** @import { Plan, MapRequest } from '../views/map/plan.js' */

/**
 * The dialog that runs a list of cases.
 * @typedef {object} Sweep
 * @property {string | null} cases as the reader wrote them; null: the page chooses some
 * @property {string} runs how many of each case, as the reader wrote it
 * @property {string | null} adv what the faulty do; null: what they do in the scenario
 * @property {'idle' | 'running'} phase
 * @property {number} left cases without a result
 * @property {string} text the part of the scenario that all cases share
 * @property {boolean} commander whether the runs have a commander
 * @property {SweepRow[]} rows @property {string} message
 */
/**
 * A case, its result, and the error with which a reader's program ended.
 * @typedef {{ n: string, t: string, outcome: Outcome | null, fault?: InputError | null }} SweepRow
 */
/**
 * The comparison of the algorithms that can decide between versions after gossip.
 * @typedef {object} MethodComparison
 * @property {string} runs how many of each algorithm, as the reader wrote it
 * @property {'idle' | 'running'} phase
 * @property {string} text the scenario that was compared, without its `then`
 * @property {number} left algorithms without a result
 * @property {MethodRow[]} rows @property {string} message
 */
/** @typedef {{ then: string, preview: Preview | null, outcome: Outcome | null }} MethodRow */
/**
 * The map over two settings.
 * @typedef {object} MapState
 * @property {'idle' | 'running'} phase
 * @property {boolean} autoUpdate it is drawn again when its scenario changes
 * @property {MapRequest | null} request null until the reader changes it: the page chooses what
 *   fits the algorithm
 * @property {Plan | null} plan what was drawn
 * @property {MapCell[]} cells row by row @property {number} left cells without a result
 * @property {string | null} show which condition, verdict or measure; null: the usual one
 * @property {string} bars the measure whose histogram is shown
 * @property {number} selectedCell the index of the cell whose details are shown
 * @property {boolean} fullWidth it fills the whole page @property {string} message
 */

/** @type {MapState} */
export const NO_MAP = Object.freeze({
  phase: 'idle',
  autoUpdate: false,
  request: null,
  plan: null,
  cells: [],
  left: 0,
  show: null,
  bars: 'rounds',
  selectedCell: 0,
  fullWidth: false,
  message: '',
});

/** @type {Sweep} */
export const NO_SWEEP = Object.freeze({
  cases: null,
  runs: '3',
  adv: null,
  phase: 'idle',
  left: 0,
  text: '',
  commander: false,
  rows: [],
  message: '',
});

/** @type {MethodComparison} */
export const NO_METHODS = Object.freeze({
  runs: '10',
  phase: 'idle',
  text: '',
  left: 0,
  rows: [],
  message: '',
});
