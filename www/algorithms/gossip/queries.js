// Provides the queries about the payments and the network of a run, and builds them once per run.

import { eventsByKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { buildNetworkQueries } from './network.js';
import { buildPaymentQueries } from './payments.js';

/** @import { StageOptions } from '../../store/state.js' */
/** @import { Trace } from '../../trace/decode.js' */

const buildQueries = memoizeWeak((/** @type {Trace} */ trace) => {
  const kinds = eventsByKind(trace);
  return {
    payments: buildPaymentQueries(trace, kinds),
    network: buildNetworkQueries(trace, kinds),
  };
});

/**
 * The payment and network queries for a run or scene; cached per trace.
 * @param {{ trace: Trace }} run
 */
export const gossipQueries = ({ trace }) => buildQueries(trace);

/**
 * The payment that the user has chosen to watch spreading on the stage, or null.
 * @param {{ trace: Trace, options: StageOptions }} scene
 */
export const selectedPayment = (scene) =>
  gossipQueries(scene).payments.spread(Number(scene.options.follow));

/**
 * The payment whose spread the stage shows: the one that the user chose, or else the run's only
 * payment. Null if there are several and none is chosen.
 * @param {{ trace: Trace, options: StageOptions }} scene
 */
export function followedPayment(scene) {
  const { list, spread } = gossipQueries(scene).payments;
  return selectedPayment(scene) ?? spread(list.length === 1 ? list[0].id : -1);
}
