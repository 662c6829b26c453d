// A sweep of the voter model against vectorised loops in numpy, for each node and round.

import assert from 'node:assert/strict';
import { PYTHON, sweep, timed } from './support/command.js';
import { add, race } from './support/rows.js';

const [NODES, DEGREE, RUNS] = [1000, 10, 200];
/** Few runs agree in this time, so numpy's batches waste almost no work. */
const ROUNDS = 300;
const VOTE = `alg=neighbours&n=${NODES}&graph=regular&degree=${DEGREE}&sample=1&update=sync`;
/** The mean share of the more common value after `ROUNDS` rounds. */
const lead = sweep(`${VOTE}&rounds=${ROUNDS}`, RUNS).column('winner_pm_mean') / 1000;

/** The time of a round in ms, in runs that last until the nodes agree. */
function inBivouac() {
  const { ms, messages } = sweep(VOTE, RUNS);
  return ms / RUNS / (messages / NODES / DEGREE);
}

/** @param {number} batch how many runs share an array */
const inNumpy = (batch) => () => {
  const words = [NODES, DEGREE, ROUNDS, RUNS, batch].map(String);
  const { printed } = timed(PYTHON, '-B', 'tests/bench/peers/voter_model.py', ...words);
  const [ms, share] = printed.split(' ').map(Number);
  assert.ok(Math.abs(share - lead) < 0.05, `${share} against ${lead}`);
  return ms / RUNS / ROUNDS;
};

const [ours, single, batched] = await race(inBivouac, inNumpy(1), inNumpy(10));
const work = 'A round of the voter model';
add({ table: 'peers', work, peer: 'numpy', ours, theirs: single });
add({ table: 'peers', work, peer: 'numpy with ten runs at once', ours, theirs: batched });

/**
 * The time for each message in ms. Every turn has equally many.
 * @param {string} update
 */
const timeWith = (update) => () => {
  const { ms, messages } = sweep(VOTE.replace('sync', update), RUNS);
  return ms / messages;
};
const [random, inPlace] = await race(timeWith('random'), timeWith('in_place'));
add({
  table: 'ratios',
  what: 'A random turn of the voter model, against one of `in_place` (processor time)',
  ratio: random / inPlace,
});
