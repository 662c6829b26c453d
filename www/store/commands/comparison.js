// The user can compare the runs before and after a change side by side. This module parses and
// computes the earlier run (`state.comparison`). open-run.js does this as part of opening the
// current run, so both runs share the progress bar and the buttons "Stop" and "Run again".
// views/worlds.js draws the pair.

import { errorText, noticeText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { baseAlgorithm, withoutParams } from '../../scenario/text.js';

/** @import { Preview } from '../../pkg/types.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Comparison, Notice } from '../state.js' */

/** @typedef {{ comparison: Comparison | null, notices: Notice[] }} ComparisonResult */

/**
 * @param {Comparison | null} comparison
 * @param {string} [message] the text of a notice to show, if any
 * @returns {ComparisonResult}
 */
const comparisonResult = (comparison, message) => ({
  comparison,
  notices: message ? [{ code: 'COMPARISON', message }] : [],
});

/**
 * Checks that a side-by-side comparison is still possible after the current scenario has changed.
 * The earlier scenario must be valid, and must use the same algorithm or a variant of it. Otherwise
 * the comparison is dropped, and a notice explains why.
 * @param {Pick<Client, 'parse'>} client
 * @param {Comparison | null} comparison
 * @param {Preview} currentPreview
 * @returns {Promise<ComparisonResult>} the comparison without the current run, which is about to be
 *   replaced
 */
export async function validateComparison(client, comparison, currentPreview) {
  // An unusable scenario has its own error, which is enough.
  if (!comparison || !currentPreview.parsed) return comparisonResult(null);
  const isNew = !comparison.parsed;
  const { parsed, errors, notices } = isNew
    ? await client.parse(comparison.scenario, true)
    : { parsed: comparison.parsed, errors: [], notices: [] };
  const costError = isNew && currentPreview.errors.find(({ code }) => code === 'E_COST');
  const error = errors[0] ?? costError;
  const truncation = notices.find(({ code }) => code === 'E_CUT');
  const reason = truncation ? noticeText(truncation) : error && errorText(error);
  if (reason) return comparisonResult(null, t('comparison-refused', { reason }));
  if (!parsed || baseAlgorithm(parsed.algorithm) !== baseAlgorithm(currentPreview.parsed.algorithm))
    return comparisonResult(null, t('comparison-refused.algorithm'));
  const scenario = withoutParams(parsed.scenario, ['at', 'd']);
  return comparisonResult({ scenario, parsed, runs: comparison.runs.slice(0, 1) });
}

/**
 * Simulates a scenario. If there is a comparison, the earlier scenario is simulated too, unless its
 * run is cached. Adds a notice if the earlier run does not match the digest in the link.
 * @param {{ scenario: string, comparison?: Comparison | null }} parsedAction
 * @param {(scenario: string) => Promise<Run>} compute
 * @returns {Promise<ComparisonResult & { run: Run }>}
 */
export async function computeWithComparison({ scenario, comparison }, compute) {
  if (!comparison) return { run: await compute(scenario), ...comparisonResult(null) };
  const [cached] = comparison.runs;
  // The worker keeps only its last run for later queries, so the displayed run is computed last.
  const earlier = cached ?? (await compute(comparison.scenario));
  const run = await compute(scenario);
  const hasDigestMismatch =
    !cached && !earlier.report.digest.startsWith(comparison.parsed?.digest ?? '');
  const message = hasDigestMismatch ? t('comparison-not-shared') : '';
  return { run, ...comparisonResult({ ...comparison, runs: [earlier, run] }, message) };
}
