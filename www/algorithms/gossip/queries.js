// What a run of gossip or a lottery says about payments and blocks. It is read once for each run.

import { memoizeWeak } from '../../trace/memoize.js';
import { byKind } from '../../trace/events-by-kind.js';
import { chainOf } from '../lottery/chain.js';
import { ledgerOf } from '../lottery/ledger.js';
import { paymentsOf } from './payments.js';
import { network } from './network.js';

/** @import { StageOptions } from '../../store/state.js' */
/** @import { Trace } from '../../trace/decode.js' */

const read = memoizeWeak((/** @type {Trace} */ trace) => {
  const kinds = byKind(trace);
  const payments = paymentsOf(trace, kinds);
  const chain = chainOf(trace);
  const ledger = ledgerOf(trace, payments, chain);
  return { payments, chain, ledger, network: network(trace, kinds) };
});

/**
 * `chain` is null for gossip, and `ledger` if there is no merchant.
 * @param {{ trace: Trace }} run or a scene
 */
export const readersOf = ({ trace }) => read(trace);

/**
 * The payment whose spread the stage shows: the one that the reader chose, or the only one of
 * gossip.
 * @param {{ trace: Trace, options: StageOptions }} scene
 */
export function followedIn(scene) {
  const { payments, chain } = readersOf(scene);
  const only = !chain && payments.list.length === 1 ? payments.list[0].id : -1;
  return payments.wave(Number(scene.options.follow)) ?? payments.wave(only);
}
