// The nodes of a run as a table for the export: one line for each node, at the moment shown. Its
// words are those of the trace, in every language.

import { changeCells } from '../../trace/node-state.js';
import { reportedValue } from '../../trace/votes.js';
import { nodeName } from '../../ui/names.js';

/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Cells } from '../../trace/csv.js' */
/** @import { ExportTable } from '../index.js' */

/** @param {Run} run @param {number} node */
function roleOf({ trace: { header } }, node) {
  if (node === header.commander) return 'commander';
  if (node >= header.n - header.clients) return 'client';
  return header.bad.includes(node) ? 'faulty' : 'loyal';
}

/** Of generals and voters: what each holds, has decided and has heard.
 * @param {State} state @param {Run} run */
function voterColumns({ t }, { trace: { header }, index }) {
  const name = (/** @type {number | null} */ value) => reportedValue(header, value);
  return {
    heads: ['holds', 'decided', 'decided_tick', ...header.values.map((value) => `heard_${value}`)],
    cells: (/** @type {number} */ node) => {
      const decided = index.decision(t, node);
      return [
        name(index.valueHeld(t, node)),
        name(decided),
        decided === null ? null : index.decidedAt(node),
        ...index.heard(t, node),
      ];
    },
  };
}

/** Of peers that pass items on: how much each holds. @param {State} state @param {Run} run */
function peerColumns({ t }, { index: { network, items, chain } }) {
  return {
    heads: ['offline', 'items', ...(items ? ['falses'] : []), ...(chain ? ['height'] : [])],
    cells: (/** @type {number} */ node) => [
      network?.offline(t, node) ? 1 : 0,
      network?.holds(t, node).count ?? 0,
      ...(items ? [node < items.peers ? items.tally(t, node).falses : null] : []),
      ...(chain ? [chain.heightOf(chain.head(t, node))] : []),
    ],
  };
}

/** @param {State} state @param {Run} run @returns {Cells} */
function nodes(state, run) {
  const { heads, cells } = (run.index.network ? peerColumns : voterColumns)(state, run);
  return [
    ['node', 'name', 'role', ...heads],
    ...Array.from({ length: run.trace.header.n }, (_, node) => [
      node,
      nodeName(state.names, node),
      roleOf(run, node),
      ...cells(node),
    ]),
  ];
}

/** @type {Record<string, ExportTable>} */
export const tables = {
  nodes: { has: () => true, cells: nodes },
  states: { has: () => true, cells: (_, { trace }) => changeCells(trace) },
};
