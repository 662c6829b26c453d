// The state of the views that run many scenarios: the sweep and the map.

/** @import { InputError, Outcome, Preview } from '../pkg/types.js' */
/** @import { MapCell } from './map.js' */
/** @import { Plan, MapRequest } from './map.js' */

/**
 * The sweep over a list of cases.
 * @typedef {object} Sweep
 * @property {string | null} cases as the reader wrote them; null: the page chooses some
 * @property {string} runs how many of each case, as the reader wrote it
 * @property {string | null} adv what the faulty do; null: what they do in the scenario
 * @property {'idle' | 'running'} phase
 * @property {string} text the part of the scenario that all cases share
 * @property {SweepRow[]} rows @property {string} message
 */
/**
 * A case and its result.
 * @typedef {object} SweepRow
 * @property {Record<string, string>} cell the settings that vary: `n` and `t`, or `then`
 * @property {string} scenario
 * @property {Preview | null} preview has the conditions of the algorithm, where `then` varies
 * @property {Outcome | null} outcome
 * @property {InputError | null} [fault] the error with which a reader's program ended
 */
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
  runs: '10',
  adv: null,
  phase: 'idle',
  text: '',
  rows: [],
  message: '',
});
