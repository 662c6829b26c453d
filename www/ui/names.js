// The names of runs, nodes, messages and times in sentences and headings.

import { isolateName } from '../i18n/given-name.js';
import { algorithmTitle, scenarioTitle } from '../i18n/core.js';
import { capitalize, formatNumber, has, idFor, t, tFor } from '../i18n/index.js';
import { memoizeWeak } from '../trace/memoize.js';

/** @import { State } from '../store/state.js' */
/** @import { Header } from '../pkg/types.js' */
/** @import { Trace } from '../trace/decode.js' */

/** The names that a scenario gives to its nodes. */
export const namesIn = memoizeWeak((/** @type {{ names: string[] }} */ { names }) =>
  names.map(isolateName),
);

/**
 * Names for sentences, such as “node 5”. A given name replaces the number. Clients have the last
 * ids, and a family may have a word of its own for node 0.
 * @param {Pick<Header, 'family' | 'n' | 'clients' | 'names'>} header
 */
export const nodeNamesOf = (header) => ({
  /** @param {number} node */
  name(node) {
    const [given, id] = [namesIn(header)[node], idFor(header, 'node-name')];
    if (node === 0 && !given && has(`${id}.first`)) return t(`${id}.first`);
    return t(node < header.n - header.clients ? id : 'node-client', {
      name: given || String(node),
    });
  },
});

/** @param {Pick<State, 'preview'>} state @param {number} node @returns {string} for headings */
export function fullName({ preview }, node) {
  const valid = preview?.valid;
  return valid ? capitalize(nodeNamesOf({ ...valid, n: valid.n + valid.clients }).name(node)) : '';
}

/** @param {State} state @returns {string} */
export function titleOf(state) {
  const valid = state.preview?.valid;
  if (!valid) return '';
  if (state.lesson?.show.worlds.length) return t('lesson-view.worlds');
  const { algorithm, title, n, faulty } = valid;
  if (title) return scenarioTitle(title);
  return tFor(valid, 'name-run', {
    algorithm: algorithmTitle(algorithm),
    n,
    faulty: faulty.length,
  });
}

/** @param {Trace} trace @param {number} id @returns {string} such as "Node 1 to node 2" */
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
