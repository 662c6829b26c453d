// How fast sweeps are: against the earlier build, with two threads, in the page's core, and with an
// algorithm that a reader wrote.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { run, sample } from '../web/core.js';
import { earlier } from './lib/earlier.js';
import { BUSY, race, within } from './lib/rows.js';

const COMMAND = process.env.BIVOUAC ?? 'target/release/bivouac';
const GENERALS = 'v=1&alg=om&n=7&m=2&t=2&adv=random&pick=random';
const AGREEMENT = 'v=1&alg=benor&n=16&adv=split';
const NO_SHORT_CUT = 'Nothing is recorded, but every message still has to be simulated.';
const SWEEPS = [
  {
    name: 'random agreement among 16',
    text: 'v=1&alg=benor&n=16',
    seeds: 5000,
    limit: 0.35,
    why: 'Only the recording is left out. Peers and network take as long as before.',
  },
  {
    name: 'gossip among 25',
    text: 'v=1&alg=gossip&n=25',
    seeds: 200,
    limit: 0.5,
    why: NO_SHORT_CUT,
  },
  {
    name: 'a lottery among 50',
    text: 'v=1&alg=lottery&n=50',
    seeds: 10,
    limit: 0.5,
    why: NO_SHORT_CUT,
  },
];

/** @param {string} command @param {string} text @param {number} seeds @param {number} [threads] */
function sweep(command, text, seeds, threads = 1) {
  const script = 'TIMEFORMAT="%R %U %S"; time "$0" sweep "$1" --seeds "$2" --threads "$3" 2>&1';
  const lines = execFileSync(
    'bash',
    ['-c', `{ ${script}; } 2>&1`, command, text, String(seeds), String(threads)],
    { encoding: 'utf8' },
  )
    .trim()
    .split('\n');
  const [seconds, user, system] = (lines.pop() ?? '').split(' ').map(Number);
  // The earlier build has another name for one measure.
  const [names, values] = lines.map((line) => line.replaceAll('letters', 'received').split(','));
  const table = Object.fromEntries(names.map((name, column) => [name, values[column]]));
  return { seconds, processor: user + system, table };
}

for (const { name, text, seeds, limit, why } of SWEEPS) {
  const [now, before] = [COMMAND, earlier.command].map((command) => sweep(command, text, seeds));
  // The table has more columns now; the others did not change.
  assert.deepEqual({ ...now.table, ...before.table }, now.table);
  const { ratio } = await race(
    async () => sweep(COMMAND, text, seeds).processor,
    async () => sweep(earlier.command, text, seeds).processor,
  );
  within(`Processor time of a sweep of ${name}, against the earlier build`, ratio, '×', limit, {
    why,
  });
}

const { processor } = sweep(COMMAND, GENERALS, 10_000_000, 2);
within(
  'Ten million runs of OM(2) among 7 on two idle cores, by processor time',
  processor / 2,
  's',
  20,
  {
    why: 'The time depends on the machine. Side by side, the earlier build took as long.',
    say: 'Ten million runs of seven generals take the command {} on two cores.',
  },
);
const timed = (/** @type {number} */ count) => async () =>
  sweep(COMMAND, GENERALS, 1_000_000, count).seconds;
within('A sweep with two threads, against one', (await race(timed(2), timed(1))).ratio, '×', 0.56, {
  why: BUSY,
});

/** @param {() => void} work @returns {() => Promise<number>} seconds of the processor */
const processorTime = (work) => async () => {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
};
const core = await race(
  processorTime(() => sample(AGREEMENT, 2000)),
  async () => sweep(COMMAND, AGREEMENT, 2000).processor,
);
within(
  'Processor time of a sweep by the core of the page, against the command',
  core.ratio,
  '×',
  2,
  { why: 'The core of the page is built to be small.' },
);

const [program] = execFileSync(COMMAND, ['run', 'tests/program/ben-or.py', 'n=16'], {
  encoding: 'utf8',
}).split('\n');
const runs = (/** @type {string} */ text) =>
  processorTime(() => {
    for (let i = 0; i < 50; i++) run(text);
  });
const written = await race(runs(program), runs('v=1&alg=benor&n=16'));
within('An algorithm in Python, against the same built in', written.ratio, '×', 10, {
  say: 'An algorithm that you write in Python takes {} as long as the same built in.',
});
