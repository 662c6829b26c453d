// Counts the runs of a set, which lists each distinct result once.

import { sum } from 'd3-array';

/**
 * Counts the runs of a set, or those among them whose result `isWanted`.
 * @param {import('../pkg/types.js').RunSet | undefined} runs
 * @param {(value: string) => boolean} [isWanted]
 */
export const runCount = (runs, isWanted = () => true) =>
  sum(runs?.outcomes ?? [], ({ value, count }) => (isWanted(value) ? count : 0));
