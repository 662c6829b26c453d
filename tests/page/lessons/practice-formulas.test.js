// The formulas that the lesson "Practice" gives for the voter model and for forks agree with the
// simulation. All seeds are fixed.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deviation, mean, pairs, range } from 'd3-array';
import { chainOf } from '../../../www/algorithms/lottery/chain.js';
import { listEdges } from '../../../www/trace/run.js';
import { parseParams, withParams } from '../../../www/scenario/text.js';
import { parseTime } from '../../../www/trace/time.js';
import { resultsOf, sample } from '../support/core.js';
import { lessonPage } from '../support/lesson-page.js';
import { byLevel } from '../support/level.js';
import { load } from '../support/store.js';
import { slowTest } from '../support/slow-test.js';

const SEEDS = range(byLevel(2, 3, 20));
const SECOND = Number(parseTime('1s'));

/** @type {(step: number, seed: number) => Promise<import('../../../www/store/lesson-state.js').Exercise>} */
async function draw(step, seed) {
  const { control } = lessonPage();
  await control.open('practice', step, String(seed));
  return control.state().exercise ?? assert.fail(control.state().problem);
}

/**
 * Checks that the mean of a sample is within four standard errors of a blank's answer.
 * @param {number[]} sample
 * @param {Awaited<ReturnType<typeof draw>>} exercise
 * @param {string} blank
 */
function assertMean(sample, { scenario, solutions }, blank) {
  const [measured, exact] = [Number(mean(sample)), Number(solutions[blank].answer)];
  const margin = (4 * Number(deviation(sample))) / Math.sqrt(sample.length);
  assert.ok(
    Math.abs(measured - exact) < margin,
    `${blank}: ${measured}, not ${exact}, in ${scenario}`,
  );
}

test('in the voter model, A wins as often as the exercise says', async () => {
  for (const seed of SEEDS) {
    const exercise = await draw(4, seed);
    // The graph and the initial values must not change with the seed of the run.
    const text = withParams(exercise.scenario, {
      graph: null,
      edges: listEdges(exercise.header)
        .map((ends) => ends.join('-'))
        .join(),
      inputs: exercise.header.inputs.map((value) => 'ab'[value]).join(),
    });
    const wins = resultsOf(sample(text, 'winner', 5000)).map((winner) => Number(winner === 'a'));
    assertMean(wins, exercise, 'chance that a wins');
  }
});

slowTest(
  'miner 0 waits as long for a block, and meets a rival as often, as the exercise says',
  async () => {
    for (const seed of SEEDS) {
      const exercise = await draw(6, seed);
      const delay = Number(parseTime(parseParams(exercise.scenario).delay));
      const { blocks } = chainOf(load(withParams(exercise.scenario, { blocks: '10000' })));
      const [own, rivals] = [0, 1].map((id) =>
        blocks.flatMap(({ miner, tick }) => (miner === id ? tick : [])),
      );
      assertMean(
        pairs(own, (a, b) => (b - a) / SECOND),
        exercise,
        'mean wait of 0',
      );
      const forks = own.map((tick) => Number(rivals.some((it) => it > tick && it < tick + delay)));
      assertMean(forks, exercise, 'chance of fork for 0');
    }
  },
);
