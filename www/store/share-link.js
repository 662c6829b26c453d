// Makes the link to share. It has a checksum, so that the page notices when a chat tool cut it, and
// it is compressed if that makes it much shorter.

import { pack } from '../platform/packed-text.js';
import {
  atTick,
  decodeValue,
  keysOf,
  scenarioWith,
  withoutParams,
  withParams,
} from '../trace/scenario.js';

/** @import { State } from './state.js' */

/** Short links stay readable. */
const PACK_FROM = 400;
/** The compressed text may have at most this share of the plain length. */
const PACKED_SHARE = 0.8;

/**
 * The hash FNV-1a with 32 bits.
 * @param {string} text
 */
export function fnv1a(text) {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}

/**
 * The same checksum as in the core.
 * @param {string} text
 */
export const checksum = (text) => (fnv1a(decodeValue(text)) & 0xffff).toString(16).padStart(4, '0');

/**
 * The run and its moment, as the fragment of a link that leaves the page.
 * @param {Pick<State, 'scenario' | 'now'>} state
 */
export function shareText({ scenario, now }) {
  const rest = withoutParams(atTick(scenario, now), keysOf('text'));
  const plain = `${scenarioWith({ c: checksum(rest) })}&${rest}`;
  if (plain.length <= PACK_FROM) return plain;
  // The checksum comes last here: base64url may end with punctuation, which chat tools leave out.
  const packed = scenarioWith({ z: pack(rest), c: checksum(rest) });
  return packed.length <= PACKED_SHARE * plain.length ? packed : plain;
}

/** How many characters of the digest a link has. */
const DIGEST_SHARED = 8;

/**
 * @param {string} scenario
 * @param {string} [digest] of its run
 */
export const withDigest = (scenario, digest) =>
  digest ? withParams(scenario, { d: digest.slice(0, DIGEST_SHARED) }) : scenario;

/**
 * A link has the digest of its run, so that it notices if a later version changes the run. If the
 * user has edited the program since, the link has the edited text instead.
 * @param {State} state
 * @param {string} [digest] of the run on the page
 */
export const scenarioToShare = (state, digest) =>
  state.programs?.editedScenario(state) ??
  (state.phase === 'ready' ? withDigest(state.scenario, digest) : state.scenario);
