// Builds and caches the queries about a run's payments and network.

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
 * The payment that the user has chosen to follow on the stage, or null.
 * @param {{ trace: Trace, options: StageOptions }} scene
 */
export const selectedPayment = (scene) =>
  gossipQueries(scene).payments.spread(Number(scene.options.follow));

/**
 * Returns the payment that the stage follows as it spreads. This is the user's choice, or else the
 * run's only payment. Returns null if there are several and the user has not chosen one.
 * @param {{ trace: Trace, options: StageOptions }} scene
 */
export function followedPayment(scene) {
  const { list, spread } = gossipQueries(scene).payments;
  return selectedPayment(scene) ?? spread(list.length === 1 ? list[0].id : -1);
}

/** @param {{ trace: Trace }} run */
export const hasPayments = (run) => gossipQueries(run).payments.list.length > 0;
