// The votes as a table for the export: what each peer held, proposed and tossed after each round.

import { valueName } from '../../trace/votes.js';

/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Cells } from '../../trace/csv.js' */
/** @import { VoteHistory } from '../../trace/votes.js' */
/** @import { ExportTable } from '../index.js' */

/** @param {State} state @param {Run} run @returns {Cells} */
function rounds({ t }, { trace: { header }, index }) {
  const votes = /** @type {VoteHistory} */ (index.votes);
  const name = (/** @type {number | null} */ value) => valueName(header, value);
  const over = Array.from({ length: votes.roundAt(t) + 1 }, (_, round) => round);
  return [
    ['round', 'tick', 'node', 'holds', 'proposes', 'tosses'],
    ...over.flatMap((round) =>
      Array.from({ length: votes.peers }, (_, node) => [
        round,
        votes.endOf(round),
        node,
        name(votes.heldAfter(round, node)),
        name(votes.proposal(round, node)),
        name(votes.toss(round, node)),
      ]),
    ),
  ];
}

/** @type {Record<string, ExportTable>} */
export const tables = { rounds: { has: ({ index }) => index.votes !== null, cells: rounds } };
