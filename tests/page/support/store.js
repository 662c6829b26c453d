// A store that stays at one moment of a run, for tests of views.

import { indexTrace } from '../../../www/trace/trace-index.js';
import { decode } from '../../../www/trace/decode.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { parse, reportTree, run } from './core.js';
import { markupOf } from './template.js';
import { plainText } from '../../../www/ui/values.js';
import { card } from '../../../www/views/details/view.js';
import { narrate } from '../../../www/views/narration/narrate.js';

/** @import { Run } from '../../../www/trace/run.js' */
/** @import { Store } from '../../../www/store/store.js' */
/** @import { State } from '../../../www/store/state.js' */

/** @param {string} text @returns {Run} */
export function load(text) {
  const { buffer, report } = run(text);
  const trace = decode(buffer);
  return { trace, index: indexTrace(trace), report };
}

/**
 * @param {string} text
 * @param {number} [share] of the run's ticks that are over
 * @param {Partial<State> | ((run: Run) => Partial<State>)} [change] what else is chosen
 * @returns {Store}
 */
export function storeAt(text, share = 0.5, change = {}) {
  const known = load(text);
  const { n, faulty, ticks, order } = known.trace.header;
  const t = Math.round(ticks * share);
  let state = reduce(INITIAL_STATE, {
    type: 'parsed',
    preview: parse(text),
    scenario: text,
    notices: [],
  });
  state = reduce({ ...state, phase: 'running' }, { type: 'ready', n, faulty, ticks, at: t });
  if (order !== null && n > 1) {
    state = reduce(state, { type: 'detailsLoaded', change: { reportTree: reportTree(t, 1) } });
  }
  state = { ...state, ...(typeof change === 'function' ? change(known) : change) };
  return {
    state: () => state,
    run: () => known,
    dispatch() {},
    setRun() {},
    subscribe: () => () => {},
  };
}

/** The markup of the inspector. @param {Store} store @param {State['selection']} selection */
export const inspect = (store, selection) =>
  markupOf(card({ ...store.state(), selection }, store, /** @type {any} */ ({})));

/** The narration of a run at a tick.
 * @param {Run} known @param {number} t @param {Partial<State>} [change] */
export function narrationAt(known, t, change) {
  const { ticks } = known.trace.header;
  const { kicker, sentence } = narrate({ ...INITIAL_STATE, t, ticks, ...change }, known, null);
  return { kicker, sentence: plainText(sentence) };
}
