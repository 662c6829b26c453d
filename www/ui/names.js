// The names of runs, nodes, messages, items and times in sentences and headings.

import { isolateName } from '../i18n/given-name.js';
import { algorithmTitle, scenarioTitle } from '../i18n/core.js';
import { capitalize, formatNumber, t } from '../i18n/index.js';
import { memoizeWeak } from '../trace/memoize.js';

/** @import { State } from '../store/state.js' */
/** @import { Header } from '../pkg/types.js' */
/** @import { Item } from '../families/payments/payments.js' */
/** @import { Trace } from '../trace/decode.js' */
/** @typedef {{ name: (node: number) => string, commander: number | null }} NodeNames */

/** The commander is always the first general. */
export const COMMANDER = 0;

/** The names that a scenario gives to its nodes. */
export const namesIn = memoizeWeak((/** @type {{ names: string[] }} */ { names }) =>
  names.map(isolateName),
);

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

/** @param {Pick<Header, 'commander' | 'n' | 'clients' | 'names'>} header @returns {NodeNames} */
export const nodeNamesOf = (header) =>
  namesOf({
    commander: header.commander,
    peers: header.n - header.clients,
    given: namesIn(header),
  });

/** @param {State} state @param {number} node @returns {string} its name for headings */
export function fullName({ preview, names }, node) {
  const { family = 'generals', n = 0 } = preview?.valid ?? {};
  const commander = family !== 'generals' ? null : COMMANDER;
  return capitalize(namesOf({ commander, peers: n, given: names }).name(node));
}

/** @param {State} state @returns {string} */
export function titleOf(state) {
  const valid = state.preview?.valid;
  if (!valid) return '';
  if (state.lesson?.show.worlds.length) return t('lesson-view.worlds');
  const { algorithm, family, title, n } = valid;
  if (title) return scenarioTitle(title);
  const faulty = faultyCount(state);
  if (family === 'generals') return t('name-generals', { n, faulty });
  return t('name-peers', { algorithm: algorithmTitle(algorithm), n, faulty });
}

/** How many nodes are faulty. Peers that fail during the run count; a general that crashes is no
 * traitor. @param {State} state */
export function faultyCount({ preview, phase, faulty }) {
  const valid = preview?.valid;
  if (!valid) return 0;
  const later = phase === 'ready' && valid.family !== 'generals' ? faulty : [];
  return new Set([...valid.faulty, ...later].filter((node) => node < valid.n)).size;
}

/** @param {Trace} trace @param {number} id @returns {string} such as "Peer 1 to peer 2" */
export function messageName({ header, messages }, id) {
  const { name } = nodeNamesOf(header);
  return t('name-message', { from: name(messages.from[id]), to: name(messages.to[id]) });
}

/** @param {number} tick @returns {string} in milliseconds */
export function timeText(tick) {
  const ms = formatNumber(tick / 1000, { maximumFractionDigits: tick < 100_000 ? 1 : 0 });
  return t('name-milliseconds', { ms });
}

/** @param {string[]} names @param {number} node @returns {string} */
export const nodeName = (names, node) => names[node] || String(node);

/** @param {string[]} names @param {Item} item @returns {string} such as 26_3 */
export const itemName = (names, { client, counter }) => `${nodeName(names, client)}_${counter}`;
