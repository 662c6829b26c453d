// The version that each peer settled on after gossip or by a lottery. Usually the rows of the trace
// say it. With oral messages every peer is the commander of one round of OM(m), and the resulting
// vector is only in the report of the core. Versions on which gossip already agreed are not decided
// again.

import { VERSION } from './items.js';
import { memoizeWeak } from './memoize.js';

/** @import { Run } from './run.js' */
/** @import { Items } from './items.js' */

/** @type {Record<string, number>} */
const NUMBERS = { a: VERSION.a, b: VERSION.b, t: VERSION.tampered };

/** @typedef {{ settled: Items['held'], contested: (position: number) => boolean }} Settlement */

/** @param {Run} run @returns {Settlement | null} null if the run has no settlement */
export function settlementOf(run) {
  const { items } = run.index;
  const { network } = run.trace.header;
  const settles = network?.phase != null || (run.index.chain !== null && items?.settles);
  if (!items || !settles) return null;
  return settle(run);
}

const settle = memoizeWeak((/** @type {Run} */ run) => {
  const {
    trace: { header },
    report,
    index,
  } = run;
  const items = /** @type {Items} */ (index.items);
  const phase = header.network?.phase ?? null;
  const reports = new Map(report.instances?.map((one) => [items.item(one.payment)?.position, one]));
  const contested = (/** @type {number} */ position) => phase === null || reports.has(position);
  const byReport = header.network?.decisionsInReport;
  /** @type {Settlement} */
  const settlement = {
    contested,
    settled: (t, node, position) => {
      if (phase !== null && t < phase) return null;
      if (!contested(position)) {
        const held = items.held(phase ?? t, node, position);
        return held && { ...held, since: phase ?? held.since, from: null };
      }
      if (!byReport) return items.settled(t, node, position);
      const last = items.settled(Infinity, node, position);
      const decided = NUMBERS[reports.get(position)?.decisions[node] ?? ''];
      return last && last.since <= t && decided !== undefined ? { ...last, value: decided } : null;
    },
  };
  return settlement;
});
