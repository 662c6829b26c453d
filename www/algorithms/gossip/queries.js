// Queries about the payments and the network of a run. They are prepared once for each run.

import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { network } from './network.js';
import { paymentsOf } from './payments.js';

/** @import { StageOptions } from '../../store/state.js' */
/** @import { Trace } from '../../trace/decode.js' */

const prepare = memoizeWeak((/** @type {Trace} */ trace) => {
  const kinds = eventsByKind(trace);
  return { payments: paymentsOf(trace, kinds), network: network(trace, kinds) };
});

/**
 * The payment and network queries for a run or scene; cached per trace.
 * @param {{ trace: Trace }} run
 */
export const queriesOf = ({ trace }) => prepare(trace);

/**
 * The payment that the user has chosen to watch spreading on the stage, or null.
 * @param {{ trace: Trace, options: StageOptions }} scene
 */
export const chosenIn = (scene) => queriesOf(scene).payments.wave(Number(scene.options.follow));

/**
 * The payment whose spread the stage shows: the one that the user chose, or else the run's only
 * payment. Null if there are several and none is chosen.
 * @param {{ trace: Trace, options: StageOptions }} scene
 */
export function followedIn(scene) {
  const { list, wave } = queriesOf(scene).payments;
  return chosenIn(scene) ?? wave(list.length === 1 ? list[0].id : -1);
}
