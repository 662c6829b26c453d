// The names of generals and peers in sentences and headings.

import { namesIn } from '../explain/network-facts.js';
import { algorithmTitle, scenarioTitle } from '../i18n/core.js';
import { capitalize, t } from '../i18n/index.js';
import { strings } from '../i18n/strings.js';

/** @import { State } from '../store/state.js' */
/** @import { Header } from '../pkg/types.js' */
/** @typedef {{ name: (node: number) => string, commander: number | null }} NodeNames */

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
  return {
    commander,
    name: (node) => {
      const name = given[node] || String(node);
      if (commander === null) return t(node >= peers ? 'node-client' : 'node-peer', { name });
      return t(node === commander && !given[node] ? 'node-commander' : 'node-general', { name });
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
  return capitalize(namesOf({ commander, peers: n, given: names }).name(node));
}

/** @param {State} state @returns {string} */
export function titleOf({ preview, hideTraitors }) {
  const valid = preview?.valid;
  if (!valid) return '';
  const { algorithm, traits, title, n, bad } = valid;
  // A title may tell who lies.
  if (title && !hideTraitors) return scenarioTitle(title);
  if (traits.commander) return strings.untitled(n, bad.length);
  return strings.votes.untitled(algorithmTitle(algorithm), n, bad.length);
}
