// Multiplies each size of each algorithm by ten. Time and memory should grow no faster than the work,
// which is the number of messages, or of turns in a vote whose messages are only counted.

import { run, seedsFor, sweep } from './support/command.js';
import { add, inTurns, median } from './support/rows.js';

/** A program with a function that it never calls, so many times. */
const withFunctions = (/** @type {number} */ count) =>
  encodeURIComponent(
    Array.from({ length: count }, (_, i) => `def f${i}():\n  return ${i}\n`).join('') +
      'def start(me):\n  me.decide(me.value)\n',
  );

/**
 * What is multiplied, its smaller value, and the scenario for a value. Without `work`, the work is the
 * number of messages.
 * @type {[what: string, size: number, scenario: (size: number) => string,
 *   work?: (size: number, rounds: number) => number][]}
 */
const SIZES = [
  ['Generals in OM(1)', 60, (n) => `alg=om&n=${n}&t=1`],
  ['Generals in SM(1)', 10, (n) => `alg=sm&n=${n}&t=1`],
  ['Generals who all observe', 7, (n) => `alg=om-all&n=${n}&t=1`],
  [
    'Nodes on a torus',
    10_000,
    (n) => `alg=neighbours&n=${n > 10_000 ? 316 ** 2 : n}&graph=torus&noise=0.1&rounds=20`,
  ],
  [
    'Nodes of a scale-free graph',
    100_000,
    (n) => `alg=neighbours&n=${n}&graph=scale_free&rounds=5`,
  ],
  ['Nodes of a small world', 100_000, (n) => `alg=neighbours&n=${n}&graph=small_world&rounds=5`],
  [
    'Nodes of a random graph',
    1000,
    (n) => `alg=neighbours&n=${n}&graph=random&p=${10 / n}&rounds=3`,
  ],
  [
    'Nodes of 3-majority',
    100_000,
    (n) => `alg=neighbours&n=${n}&graph=complete&sample=3&rounds=5`,
    (n, rounds) => n * rounds,
  ],
  ['Rounds of a noisy vote', 200, (rounds) => `alg=neighbours&n=100&noise=0.1&rounds=${rounds}`],
  ['Nodes of a majority of all', 50, (n) => `alg=majority&n=${n}`],
  ['Nodes of Ben-Or', 20, (n) => `alg=ben-or&n=${n}&rounds=3`],
  ['Nodes of gossip', 1000, (n) => `alg=gossip&n=${n}`],
  ['Payments in gossip', 30, (payments) => `alg=gossip&n=10&payments=${payments}`],
  ['Miners on a sparse graph', 300, (n) => `alg=lottery&n=${n}&graph=regular&degree=8`],
  ['Miners on a complete graph', 20, (n) => `alg=lottery&n=${n}`],
  ['Blocks', 1500, (blocks) => `alg=lottery&n=8&blocks=${blocks}`],
  [
    'Blocks of a double spend',
    1500,
    (blocks) => `alg=lottery&n=8&t=1&strategy=private&blocks=${blocks}`,
  ],
  [
    'Blocks of a selfish miner',
    1500,
    (blocks) => `alg=lottery&n=8&t=1&strategy=selfish&power=0.4&blocks=${blocks}`,
  ],
  [
    'Payments and blocks',
    400,
    (count) => `alg=lottery&n=8&client=honest&payments=${count}&blocks=${count / 4}`,
  ],
  ['Nodes of a program', 10, (n) => `alg=floodset&n=${n}&f=1`],
  [
    'Functions of a program',
    100,
    (count) => `alg=program&n=4&py=${withFunctions(count)}`,
    (count) => count,
  ],
];
/** A sweep gets so many seeds that it takes at least this long, and its start does not count much. */
const SWEEP_MS = 100;

for (const [what, size, scenarioOf, workOf] of SIZES) {
  const ways = [size, 10 * size].map((size) => {
    const scenario = scenarioOf(size);
    const seeds = seedsFor(scenario, SWEEP_MS);
    return () => {
      const [swept, single] = [sweep(scenario, seeds), run(scenario)];
      // The work of one run is not typical if its number of rounds is random, as in Ben-Or.
      const work = workOf?.(size, single.report.rounds) ?? swept.messages;
      return {
        work,
        sweep: swept.ms / seeds,
        run: single.ms,
        memory: Math.max(single.megabytes, swept.megabytes),
      };
    };
  });
  const [small, large] = await inTurns(ways, 9);
  /** @param {'work' | 'sweep' | 'run' | 'memory'} key */
  const factor = (key) => median(large.map((it) => it[key])) / median(small.map((it) => it[key]));
  add({
    table: 'tenfold',
    what,
    size,
    work: factor('work'),
    run: factor('run'),
    sweep: factor('sweep'),
    memory: factor('memory'),
  });
}
