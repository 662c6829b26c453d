// Runs scenarios with many seeds in a pool of workers. Each task is a chunk of runs; their sums are
// the same for every size and order of chunks.

import { withParams } from '../trace/scenario.js';

/** @import { InputError, Outcome, Speed } from '../pkg/types.js' */
/** @import { SamplePart } from '../pkg/bivouac_wasm.js' */
/** @import { Pool } from './pool.js' */

/**
 * @typedef {object} Sampling
 * @property {number} seeds how many runs of each scenario
 * @property {number} chunk how many runs a task has at most
 * @property {(index: number, outcome: Outcome, fault: InputError | null) => void} [onOutcome]
 *   `fault` is the first error of a reader's program or of a property
 * @property {AbortSignal} [signal]
 */

/** How many runs a task has at most. */
const RUNS = { fast: 64, medium: 8, slow: 2 };
/** The more nodes take part, the longer a run takes. */
const NODES_TIMES_RUNS = 1600;

/** @param {Speed | undefined} speed of the algorithm @param {number} n how many take part
 * @returns {number} how many runs make a task that is neither tiny nor long */
export const chunkFor = (speed = 'slow', n) =>
  Math.min(Math.max(Math.floor(NODES_TIMES_RUNS / n), 1), RUNS[speed]);

/** Repeats the first run that has an error, to get it.
 * @param {Pool} pool @param {Outcome} outcome @param {AbortSignal} [signal]
 * @returns {Promise<InputError | null>} */
async function faultIn(pool, { scenario, seeds: { error } }, signal) {
  if (!error) return null;
  const again = { run: { text: withParams(scenario, { seed: error }) } };
  const [{ report }] = await pool.run([again], { signal, first: true });
  return (report.output?.error ?? report.property_error)?.error ?? null;
}

/**
 * @param {Pool} pool
 * @param {string[]} texts
 * @param {Sampling} options
 * @returns {Promise<Outcome[]>} in the order of the texts
 */
export async function sampleAll(pool, texts, options) {
  const { seeds, chunk, onOutcome = () => {}, signal } = options;
  const starts = Array.from({ length: Math.ceil(seeds / chunk) }, (_, i) => i * chunk);
  const requests = texts.flatMap((text) =>
    starts.map((from) => ({ sample: { text, from, to: Math.min(from + chunk, seeds) } })),
  );
  /** @type {SamplePart[][]} */
  const parts = texts.map(() => []);
  /** @type {Promise<Outcome>[]} */
  const outcomes = [];

  /** @param {number} index */
  async function sum(index) {
    const outcomeOf = { outcome: { text: texts[index], parts: parts[index] } };
    const [outcome] = await pool.run([outcomeOf], { signal, first: true });
    onOutcome(index, outcome, await faultIn(pool, outcome, signal));
    return outcome;
  }

  await pool.run(requests, {
    signal,
    onAnswer: (at, part) => {
      const index = Math.floor(at / starts.length);
      parts[index].push(part);
      if (parts[index].length < starts.length) return;
      outcomes[index] = sum(index);
      // Promise.all below reports a failure.
      outcomes[index].catch(() => {});
    },
  });
  return Promise.all(outcomes);
}
