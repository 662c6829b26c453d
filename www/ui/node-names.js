// The names of generals and peers in sentences and headings.

import { namesIn } from '../explain/network-facts.js';
import { algorithmTitle } from '../i18n/core.js';
import { strings } from '../i18n/strings.js';

/** @import { State } from '../store/state.js' */
/** @import { Header } from '../pkg/types.js' */
/** @import { NodeNames } from '../i18n/en/index.js' */

/** The commander is always the first general. */
export const COMMANDER = 0;

/**
 * Names for sentences: General 3, peer 5, client 26, the commander. A given name replaces the
 * number.
 * @param {{ commander: number | null, peers: number, given: string[] }} who clients have the ids
 * after those of the peers
 * @returns {NodeNames}
 */
function namesOf({ commander, peers, given }) {
  const { peer, client } = strings.network;
  return {
    commander,
    name: (node) => {
      const called = given[node] || node;
      if (commander === null) return (node >= peers ? client : peer)(called);
      return node === commander && !given[node] ? strings.commander : strings.general(called);
    },
  };
}

/** @param {Pick<Header, 'commander' | 'n' | 'clients' | 'scenario'>} header @returns {NodeNames} */
export const nodeNamesOf = (header) =>
  namesOf({
    commander: header.commander,
    peers: header.n - header.clients,
    given: namesIn(header),
  });

/** @param {State} state @param {number} node @returns {string} its name for headings */
export function fullName({ preview, names }, node) {
  const { traits, n = 0 } = preview?.valid ?? {};
  const commander = traits?.commander === false ? null : COMMANDER;
  return strings.capital(namesOf({ commander, peers: n, given: names }).name(node));
}

/** @param {State} state @returns {string} */
export function titleOf({ preview, hideTraitors }) {
  const valid = preview?.valid;
  if (!valid) return '';
  const { algorithm, traits, title, n, bad } = valid;
  // A title may tell who lies.
  if (title && !hideTraitors) return strings.titled(title);
  if (traits.commander) return strings.untitled(n, bad.length);
  return strings.votes.untitled(algorithmTitle(algorithm), n, bad.length);
}
