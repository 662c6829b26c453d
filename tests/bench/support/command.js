// Runs the command and other programs, and measures them with bash and GNU time.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';

export const BIVOUAC = process.env.BIVOUAC ?? 'target/release/bivouac';
export const PYTHON = process.env.PEERS_PYTHON ?? 'python3';

/**
 * @param {string[]} command
 * @returns what it printed, its wall time and processor time in ms, and its peak resident memory
 */
export function timed(...command) {
  // GNU time knows only hundredths of a second, and bash nothing about memory.
  const script = 'TIMEFORMAT="%R %U %S"; time command time --format %M "$@"';
  const { stdout, stderr, status } = spawnSync('bash', ['-c', script, 'bash', ...command], {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
    maxBuffer: Infinity,
  });
  assert.equal(status, 0, stderr);
  const [kibibytes, wall, user, system] = stderr.trim().split(/\s/).slice(-4).map(Number);
  return {
    printed: stdout.trim(),
    wall: 1000 * wall,
    ms: 1000 * (user + system),
    megabytes: (1024 * kibibytes) / 1e6,
  };
}

/** @param {string[]} scenario */
export function run(...scenario) {
  const result = timed(BIVOUAC, 'run', ...scenario, '--format=json');
  return { ...result, report: JSON.parse(result.printed) };
}

/**
 * @param {string} scenario
 * @param {number} seeds
 * @param {number} [threads]
 * @returns also the columns of its table, and the mean number of messages in a run
 */
export function sweep(scenario, seeds, threads = 1) {
  const result = timed(BIVOUAC, 'sweep', scenario, `--seeds=${seeds}`, `--threads=${threads}`);
  const [names, values] = result.printed.split('\n').map((line) => line.split(','));
  const column = (/** @type {string} */ name) => Number(values[names.indexOf(name)]);
  assert.equal(column('messages_n'), seeds, `not all runs of ${scenario} have a result`);
  return { ...result, column, messages: column('messages_mean') };
}

/**
 * Returns a number of seeds with which a sweep takes at least `ms` of processor time, but not much
 * longer.
 * @param {string} scenario
 * @param {number} ms
 */
export function seedsFor(scenario, ms) {
  for (let seeds = 1; ;) {
    const taken = sweep(scenario, seeds).ms;
    if (taken >= ms) return seeds;
    seeds = Math.ceil((1.2 * seeds * ms) / Math.max(taken, 1));
  }
}
