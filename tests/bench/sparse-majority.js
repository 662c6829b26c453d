// A sweep of short votes on a large grid, against products with a sparse matrix in scipy.

import assert from 'node:assert/strict';
import { PYTHON, sweep, timed } from './support/command.js';
import { add, race } from './support/rows.js';

const SIDE = 64;
const RUNS = 3000;
const VOTE = `alg=neighbours&n=${SIDE ** 2}&update=sync&own_vote=on&tie=own`;
/** Each round has one message in each direction of each edge. */
const meanRounds = sweep(VOTE, RUNS).messages / (4 * SIDE * (SIDE - 1));

function inScipy() {
  const { printed } = timed(
    PYTHON,
    '-B',
    'tests/bench/peers/sparse_majority.py',
    String(SIDE),
    String(RUNS),
  );
  const [ms, rounds] = printed.split(' ').map(Number);
  assert.ok(Math.abs(rounds - meanRounds) < 0.3, `${rounds} rounds against ${meanRounds}`);
  return ms / RUNS;
}

const [ours, theirs] = await race(() => sweep(VOTE, RUNS).ms / RUNS, inScipy);
add({ table: 'peers', work: 'A synchronous vote of 4,096 nodes', peer: 'scipy', ours, theirs });
