// Reads the generals' vectors from the votes that the core has recorded, and puts them into words.

import { range } from 'd3-array';
import { t } from '../../../i18n/index.js';
import { valueName } from '../../../trace/votes.js';
import { valueText } from '../../../ui/values.js';
import { hasPlans } from '../orders.js';
import { orderName } from '../values.js';
import { tallyArguments, votesOf } from '../votes.js';

/** @import { Run } from '../../../trace/run.js' */

/** In a sentence, a longer vector ends with an ellipsis. */
const LISTED_ENTRIES_MAX = 10;

/**
 * Returns a general's vector at a tick: the name of the value that it has for each general, by id,
 * or null while that is not yet certain.
 * @param {Pick<Run, 'trace'>} run
 * @param {number} tick
 * @param {number} node
 */
export function vectorAt({ trace }, tick, node) {
  const entries = new Map(
    votesOf(trace)
      .list(tick, node)
      .map(({ from, value }) => [from, value]),
  );
  return range(trace.header.n).map((id) => valueName(trace.header, entries.get(id) ?? null));
}

/**
 * Formats the vector of a general that has decided, such as "(A, A, R, A)", with markup for
 * `coloredText`.
 * @param {Pick<Run, 'trace'>} run
 * @param {number} node
 * @param {number} [length] the most entries to list
 */
export function vectorText(run, node, length = LISTED_ENTRIES_MAX) {
  const entries = vectorAt(run, Infinity, node).map(
    (value) => `{${value?.[0]}:${orderName(String(value), false)}}`,
  );
  if (entries.length > length) entries.splice(length, Infinity, '…');
  return `(${entries.join(', ')})`;
}

/**
 * Says which plan follows from the vector of a general that has decided, if the run has plans.
 * @param {Run} run
 * @param {number} node
 * @param {string} key of the UI text
 */
export const planText = (run, node, key) =>
  hasPlans(run) &&
  t(key, {
    ...tallyArguments(run, Infinity, node),
    value: valueText(run.trace.header, run.index.decision(Infinity, node)),
  });
