// Detects old links whose run may have changed since version 2, so that the page can warn the user.
// CHANGELOG.md lists the changes. Links shared since 3.0 carry a digest of their run, which detects
// any change, so only links without a digest need this module.

import { parseParams } from '../trace/scenario.js';

/** @import { RunReport, ParsedScenario } from '../pkg/types.js' */

/**
 * Above this number of nodes, version 3 no longer simulates the messages of a vote among
 * neighbours, whereas version 2 did.
 */
const SIMULATED_NODES_MAX = 256;

/**
 * Whether a link may be older than version 3.0. Such a link has no digest, and has either `v=1` or
 * the checksum that the dialog "Share" adds.
 * @param {string} text
 * @param {ParsedScenario} parsed
 */
export function mayPredateVersion3(text, { digest }) {
  const { v, c } = parseParams(text);
  return !digest && (v === '1' || c !== undefined);
}

/**
 * Whether version 3.0 or a later one may have changed the run of this scenario.
 * @param {ParsedScenario} parsed
 * @param {RunReport} report
 */
export function runMayHaveChangedSinceVersion2({ algorithm, n, values }, { limit }) {
  if (['lottery', 'consistency'].includes(algorithm) || values.requests === 'on') return true;
  if (algorithm !== 'majority' && algorithm !== 'neighbours') return false;
  return n > SIMULATED_NODES_MAX || values.tie === 'random' || Boolean(limit || values.schedule);
}
