// The first chart of Many runs for a sampled vote, compared with the exact chances.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range, sum } from 'd3-array';
import { axisScale } from '../../../www/views/many-runs/chart.js';
import { histogramBars } from '../../../www/views/many-runs/runs.js';
import {
  statisticValue,
  inconclusiveRunCount,
  summaryTexts,
} from '../../../www/views/many-runs/texts.js';
import { cellsOf, planOf } from '../support/charts.js';
import { slowTest } from '../support/slow-test.js';

const NODES = 25;

/** @param {string} keys */
async function firstChart(keys) {
  const plan = planOf(`v=2&alg=neighbours&update=sync&${keys}`);
  const cells = await cellsOf(plan.sweep);
  return { plan, points: cells.map((runs, i) => ({ share: plan.axes[0].amounts[i], runs })) };
}

/**
 * Allows four standard errors, and one run.
 * @type {(measured: number | null, chance: number, runs: number) => void}
 */
function assertNear(measured, chance, runs) {
  const allowed = 4 * Math.sqrt((chance * (1 - chance)) / runs) + 1 / runs;
  assert.ok(Math.abs((measured ?? NaN) - chance) <= allowed, `${measured} instead of ${chance}`);
}

/**
 * The distribution of the number of nodes with A.
 * @param {(node: number) => number} chanceOf that a node has A, independently of the others
 */
function distribution(chanceOf) {
  let counts = [1];
  for (const p of range(NODES).map(chanceOf))
    counts = [...counts, 0].map((same, k, old) => same * (1 - p) + (old[k - 1] ?? 0) * p);
  return counts;
}

/**
 * The chance that A wins on a complete graph, from the Markov chain of the number of nodes with A.
 * @param {number} share the chance to start with A
 * @param {(p: number, own: number) => number} takesA the chance to have A after a turn, if a draw
 *   gives A with the chance `p`. `own` is 1 for a node with A, and otherwise 0
 */
function exactChance(share, takesA) {
  const steps = range(NODES + 1).map((k) =>
    distribution((node) => {
      const own = Number(node < k);
      return takesA((k - own) / (NODES - 1), own);
    }),
  );
  let counts = distribution(() => share);
  for (let round = 0; round < 500; round++)
    counts = counts.map((_, to, old) => sum(old, (chance, from) => chance * steps[from][to]));
  return counts[NODES];
}

/** @type {Record<string, Parameters<typeof exactChance>[1]>} */
const RULES = {
  'sample=1': (p) => p,
  'sample=2&own_vote=on': (p, own) => p ** 2 + 2 * p * (1 - p) * own,
  'sample=3': (p) => p ** 3 + 3 * p ** 2 * (1 - p),
};

for (const [keys, takesA] of Object.entries(RULES))
  slowTest(
    `with ${keys}, the points have the chances of the Markov chain, and the line those of the voter model`,
    async () => {
      const { plan, points } = await firstChart(`n=${NODES}&graph=complete&${keys}`);
      assert.equal(points.length, 9);
      assert.doesNotMatch(axisScale(plan.axes[0]).label, /logarithmic/);
      for (const { share, runs } of points) {
        assert.equal(runs.share?.of, 1000);
        assertNear(statisticValue(runs), exactChance(share, takesA), 1000);
        const error = Number(plan.baseline?.at(share)) - exactChance(share, RULES['sample=1']);
        assert.ok(Math.abs(error) < 1e-6);
      }
    },
  );

test('on a grid, the runs that alternate for ever are counted separately', async () => {
  // Each side of a bipartite graph settles on a value independently of the other.
  const { points } = await firstChart('n=4&graph=grid&sample=1');
  for (const { share: p, runs } of points) {
    const open = inconclusiveRunCount(runs);
    assertNear(open / 1000, 2 * p * (1 - p), 1000);
    assertNear(statisticValue(runs), p ** 2 / (p ** 2 + (1 - p) ** 2), 1000 - open);
    const bars = Object.fromEntries(
      histogramBars(runs.outcomes).map((bar) => [bar.tick, bar.count]),
    );
    assert.deepEqual(summaryTexts(runs), [
      `${bars.A} of ${bars.A + bars.B} runs`,
      `A is the most common value at the end (${bars['∞']} unfinished and not counted)`,
    ]);
    // A lesson's query gives the share of all runs.
    const ofAll = { ...runs, share: runs.share && { ...runs.share, of: 1000 } };
    assert.match(summaryTexts(ofAll)[1], /still open/);
  }
});
