// How fast sweeps are with two threads, in the core of the page, and with an algorithm in Python.

import { sample } from '../page/support/core.js';
import { run, sweep } from './support/command.js';
import { add, race } from './support/rows.js';

const GENERALS = 'v=2&alg=om&n=7&m=2&t=2&strategy=equivocate&faulty=random';
const AGREEMENT = 'v=2&alg=ben-or&n=16&strategy=split';

/**
 * @param {string} what
 * @param {() => number} one
 * @param {() => number} other
 */
async function compare(what, one, other) {
  const times = await race(one, other);
  add({ table: 'ratios', what, ratio: times[0] / times[1] });
}

await compare(
  'Wall time of a sweep with two threads, against one',
  () => sweep(GENERALS, 200_000, 2).wall,
  () => sweep(GENERALS, 200_000, 1).wall,
);
await compare(
  'Processor time of a sweep in WebAssembly, against the command',
  () => {
    const before = process.cpuUsage();
    sample(AGREEMENT, 'all', 2000);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  },
  () => sweep(AGREEMENT, 2000).ms,
);
const written = run('tests/data/program/ben-or.py', 'n=16').report.scenario;
/**
 * Of a message, because runs of the two may take different numbers of rounds.
 * @param {string} scenario
 * @param {number} seeds
 */
const timeOfMessage = (scenario, seeds) => () => {
  const { ms, messages } = sweep(scenario, seeds);
  return ms / seeds / messages;
};
await compare(
  'Processor time of a sweep of Ben-Or as a Python program, against the built-in one',
  timeOfMessage(written, 100),
  timeOfMessage('v=2&alg=ben-or&n=16', 2000),
);
