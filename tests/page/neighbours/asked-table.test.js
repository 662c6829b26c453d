// Checks the trace table `asked` against the recorded values: whatever a node adopts in a sampled
// vote must follow from the earlier values of the neighbours that the table names.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range, sum } from 'd3-array';
import { listNeighbours } from '../../../www/trace/run.js';
import { load } from '../support/store.js';

/**
 * @param {string} text a vote without faults, with three values and `tie=first`
 * @param {number} size how many neighbours each node draws
 */
function checkTurns(text, size) {
  const { trace, index } = load(text);
  const { header, turns, asked } = trace;
  assert.ok(turns.node.length > 20, text);
  turns.node.forEach((node, turn) => {
    const rows = range(turns.asked[turn], turns.asked[turn + 1] ?? asked.node.length);
    const nodes = rows.map((row) => asked.node[row]);
    const inOrder = listNeighbours(header, node).filter((id) => nodes.includes(id));
    assert.deepEqual(nodes, inOrder, text);
    const values = nodes.map((id) => index.votes.heldValue(turns.tick[turn] - 1, id));
    const votes = values.flatMap((value, i) => Array(asked.times[rows[i]]).fill(value));
    assert.equal(votes.length, size, text);
    const counts = votes.map((value) => sum(votes, (other) => Number(other === value)));
    assert.equal(turns.after[turn], votes[counts.indexOf(Math.max(...counts))], text);
  });
}

for (const n of [30, 300]) {
  test(`each of ${n} nodes adopts the most common value of those that it asked`, () => {
    for (const update of ['sync', 'in_place']) {
      const vote = `v=2&alg=neighbours&n=${n}&values=3&rounds=5&update=${update}`;
      for (const size of [1, 2, 3, 100]) checkTurns(`${vote}&sample=${size}`, size);
    }
  });
}
