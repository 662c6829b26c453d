// Compares the final results of the runs before and after a change. When the page jumps straight to
// the end of the new run, it briefly highlights the decisions and badges that have changed.

import { range } from 'd3-array';

/** @typedef {ReturnType<typeof resultsOf>} Results */
/** @typedef {{ nodes: number[], properties: string[] }} ChangedResults */

export const HIGHLIGHT_MS = 1500;

/**
 * The decisions and verdicts at the end of a run.
 * @param {import('../trace/run.js').Run} run
 */
export function resultsOf({ trace: { header }, index }) {
  const { n, ticks, properties } = header;
  return {
    decisions: range(n).map((id) =>
      index.faults.isByzantine(ticks, id) ? null : index.decision(ticks, id),
    ),
    verdicts: new Map(properties.map(({ name }) => [name, index.verdict(ticks, name).verdict])),
  };
}

/**
 * Returns the nodes whose decision has changed, and the properties whose verdict has changed. Nodes
 * that no longer decide at all are not included.
 * @param {Results} before
 * @param {Results} after
 * @returns {ChangedResults}
 */
export const compareResults = (before, { decisions, verdicts }) => ({
  nodes: [...decisions.keys()].filter(
    (id) => decisions[id] !== null && decisions[id] !== before.decisions[id],
  ),
  properties: [...verdicts.keys()].filter(
    (name) => verdicts.get(name) !== before.verdicts.get(name),
  ),
});
