// The runs that version 3.0 has changed; CHANGELOG.md lists them. Links from Share have a digest
// since that version, so only a link without one needs this list.

import { paramsOf } from '../trace/scenario.js';

/** @import { Report, Valid } from '../pkg/types.js' */

/** With more nodes, version 2 simulated the messages of neighbours, and version 3 does not. */
const SIMULATED_MAX = 256;

/**
 * Whether a link may be older than version 3.0. Such a link has no digest, and has either `v=1` or
 * the checksum that the dialog Share adds.
 * @param {string} text
 * @param {Valid} valid
 */
export function mayBeOld(text, { digest }) {
  const { v, c } = paramsOf(text);
  return !digest && (v === '1' || c !== undefined);
}

/**
 * @param {Valid} valid
 * @param {Report} report
 */
export function mayHaveChanged({ algorithm, n, values }, { limit }) {
  if (algorithm === 'lottery' || values.requests === 'on') return true;
  if (algorithm !== 'majority' && algorithm !== 'neighbours') return false;
  return n > SIMULATED_MAX || values.tie === 'random' || Boolean(limit);
}
