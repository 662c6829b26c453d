// Builds the link for the "Share" dialog. The link includes a checksum, so that the page can tell
// if a chat tool has truncated it. Links are compressed when that makes them much shorter.

import { pack } from '../platform/packed-text.js';
import { memoizeLast } from '../trace/memoize.js';
import {
  decodeValue,
  paramKeysWithRole,
  scenarioWith,
  withoutParams,
  withParams,
} from '../scenario/text.js';
import { linkFragment } from './address.js';

/** @import { State } from './state.js' */

/** Links up to this many characters are not compressed, so that they stay readable. */
const UNPACKED_LENGTH_MAX = 400;
/** Compression is used only if it shrinks the text to at most this fraction of its length. */
const PACKED_RATIO_MAX = 0.8;
/** The dialog needs the link several times, and a large network is slow to compress. */
const packCached = memoizeLast(pack);

/**
 * Computes the 32-bit FNV-1a hash of a text.
 * @param {string} text
 */
export function fnv1a(text) {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}

/**
 * Computes the checksum of a link (parameter `c`) as four hex digits. The core must compute the
 * same checksum.
 * @param {string} text
 */
export const checksum = (text) => (fnv1a(decodeValue(text)) & 0xffff).toString(16).padStart(4, '0');

/**
 * Adds a checksum to a scenario, and compresses it if that pays.
 * @param {string} text
 */
export function sealScenario(text) {
  const settingsText = withoutParams(text, paramKeysWithRole('text'));
  const plain = `${scenarioWith({ c: checksum(settingsText) })}&${settingsText}`;
  if (plain.length <= UNPACKED_LENGTH_MAX) return plain;
  // The checksum comes last here, because base64url may end in punctuation, which chat tools strip
  // from links.
  const packed = scenarioWith({ z: packCached(settingsText), c: checksum(settingsText) });
  return packed.length <= PACKED_RATIO_MAX * plain.length ? packed : plain;
}

/** A link includes this many characters of the run's digest. */
const SHARED_DIGEST_LENGTH = 8;

/**
 * Adds the first characters of a run's digest to its scenario, as parameter `d`.
 * @param {string} scenario
 * @param {string} [digest]
 */
export const withDigest = (scenario, digest) =>
  digest ? withParams(scenario, { d: digest.slice(0, SHARED_DIGEST_LENGTH) }) : scenario;

/**
 * Returns the fragment to share. It opens the same state as the address bar does, but each of its
 * scenarios has a checksum and the digest of its run, so that the page can detect if a later
 * version computes a different run.
 * @param {Pick<import('./store.js').Store, 'state' | 'run'>} store
 * @param {State} [state] the state to share, if it is not the store's
 */
export function shareFragment(store, state = store.state()) {
  const earlier = state.comparison;
  const comparison = earlier && {
    ...earlier,
    scenario: withDigest(earlier.scenario, earlier.runs[0]?.report.digest),
  };
  const scenario = withDigest(state.scenario, store.run()?.report.digest);
  return linkFragment({ ...state, scenario, comparison }, sealScenario);
}
