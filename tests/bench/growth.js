// How the processor time and the memory of the command grow with the number of nodes.

import { run, seedsFor, sweep } from './support/command.js';
import { add, median } from './support/rows.js';

const ALGORITHMS = [
  {
    algorithm: 'OM(m)',
    base: 'alg=om&strategy=equivocate',
    sizes: ['n=7&t=2', 'n=10&t=3', 'n=13&t=4', 'n=16&t=4', 'n=18&t=4'],
  },
  {
    algorithm: 'Neighbour majority',
    base: 'alg=neighbours&graph=regular&degree=10&t=0.1&rounds=8&stable=8',
    sizes: ['n=100', 'n=1000', 'n=3000', 'n=10000'],
  },
  {
    algorithm: 'Lottery',
    base: 'alg=lottery&graph=regular&degree=8&gossip=flood&client=none&blocks=20',
    sizes: ['n=100', 'n=300', 'n=1000', 'n=3000'],
  },
];
/** A sweep gets so many seeds that it takes at least this long, and its start does not count much. */
const SWEEP_MS = 200;

/**
 * @param {{ ms: number, megabytes: number }[]} results
 * @param {number} runs of each
 */
const cost = (results, runs) => ({
  ms: median(results.map(({ ms }) => ms)) / runs,
  megabytes: median(results.map(({ megabytes }) => megabytes)),
});

for (const { algorithm, base, sizes } of ALGORITHMS) {
  for (const size of sizes) {
    const scenario = `${base}&${size}`;
    const seeds = seedsFor(scenario, SWEEP_MS);
    const runs = Array.from({ length: 3 }, () => run(scenario));
    const sweeps = Array.from({ length: 3 }, () => sweep(scenario, seeds));
    const messages = runs[0].report.messages.sent;
    add({
      table: 'growth',
      algorithm,
      base,
      size,
      messages,
      run: cost(runs, 1),
      sweep: cost(sweeps, seeds),
    });
  }
}
