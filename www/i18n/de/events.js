// What happens among generals, one sentence for every kind of row, in German.

import { capital } from './format.js';

/** @import { Facts } from '../../explain/event-facts.js' */
/** @import { NodeNames } from '../en/index.js' */

/** @param {number | null} value @returns {string} the value as a coloured word */
export const said = (value) =>
  value === 1 ? '{a:Angriff}' : value === 0 ? '{r:Rückzug}' : 'nichts';
/** @param {number | null} value */
export const named = (value) => (value === 1 ? '{a}' : value === 0 ? '{r}' : 'nichts');

/** What the commander is called, unless it has a given name. */
export const COMMANDER = 'der Befehlshaber';
/** Names have no article, the commander has one that changes with its place in the sentence.
 * @type {Record<string, { general: string, commander: string }>} */
const PLACES = {
  dem: { general: '', commander: 'dem Befehlshaber' },
  den: { general: '', commander: 'den Befehlshaber' },
  von: { general: 'von ', commander: 'vom Befehlshaber' },
  zu: { general: 'zu ', commander: 'zum Befehlshaber' },
};
/** @param {string} place @param {string} name @returns {string} such as "vom Befehlshaber" */
export const withArticle = (place, name) =>
  name === COMMANDER ? PLACES[place].commander : PLACES[place].general + name;
/** @param {string} place @param {number | null} node @param {NodeNames} nodes */
export const who = (place, node, nodes) => withArticle(place, nodes.name(node ?? 0));

/**
 * What a message says: „General 3 sagte: General 1 sagte: Der Befehlshaber sagte Angriff“.
 * @param {number[]} path without the speaker @param {number | null} value @param {NodeNames} nodes
 */
function claim(path, value, nodes) {
  const links = [...path].reverse().map((node) => `${capital(nodes.name(node))} sagte`);
  return `„${links.join(': ')} ${said(value)}“`;
}

/** @param {Facts} facts @param {NodeNames} nodes */
function lieNote({ lie, held, path }, nodes) {
  if (!lie) return '';
  const liar = path.at(-1) ?? 0;
  return path.length <= 1
    ? ` Das ist eine Lüge: Der Befehl ist ${said(held)}.`
    : ` Das ist eine Lüge: ${capital(nodes.name(liar))} hat ${said(held)} gehört.`;
}

/** @type {Record<string, (facts: Facts, nodes: NodeNames) => string>} */
const EVENTS = {
  send: (facts, nodes) => {
    const { node, peer, value, path } = facts;
    const to = who('dem', peer, nodes);
    const text =
      path.length <= 1
        ? `${nodes.name(node)} befiehlt ${to}: ${said(value)}.`
        : `${nodes.name(node)} sagt ${to}: ${claim(path.slice(0, -1), value, nodes)}.`;
    return text + lieNote(facts, nodes);
  },
  depart: ({ node, peer, value }, nodes) =>
    `Ein Bote reitet ${who('von', node, nodes)} ${who('zu', peer, nodes)} mit ${said(value)}.`,
  arrive: (facts, nodes) => {
    const { node, peer, value, path } = facts;
    const from = who('von', peer, nodes);
    const text =
      path.length <= 1
        ? `${nodes.name(node)} hört ${from} ${said(value)}.`
        : `${nodes.name(node)} hört ${from}: ${claim(path.slice(0, -1), value, nodes)}.`;
    return text + lieNote(facts, nodes);
  },
  lose: ({ node, peer, value }, nodes) =>
    `Die Nachricht ${said(value)} ${who(
      'von',
      node,
      nodes,
    )} an ${who('den', peer, nodes)} geht verloren.`,
  withhold: ({ node, peer, held }, nodes) =>
    `${nodes.name(node)} müsste ${who(
      'dem',
      peer,
      nodes,
    )} ${said(held)} sagen, sendet aber nichts.`,
  cut: ({ node, peer }, nodes) =>
    `Die Nachricht ${who('von', node, nodes)} an ${who('den', peer, nodes)} kommt zu spät.`,
  silence: ({ node, peer }, nodes) =>
    `${nodes.name(node)} bemerkt, dass ${who('von', peer, nodes)} keine Nachricht kam.`,
  decide: ({ node, value }, nodes) =>
    node === nodes.commander
      ? `${nodes.name(node)} wählt ${said(value)}.`
      : `${nodes.name(node)} entscheidet sich für ${said(value)}.`,
};

/** The sentences above the animation. For a lie they also say what the liar heard.
 * @type {Record<string, (facts: Facts, nodes: NodeNames) => string>} */
const TELLING = {
  ...EVENTS,
  depart: (facts, nodes) => {
    const { node, peer, value, held, lie, path } = facts;
    if (!lie) return EVENTS.depart(facts, nodes);
    const to = who('dem', peer, nodes);
    return path.length <= 1
      ? `${nodes.name(node)} ist ein Verräter und befiehlt ${to}: ${said(value)}.`
      : `${nodes.name(node)} hat ${who('von', path.at(-2) ?? 0, nodes)} ${named(
          held,
        )} gehört, sagt ${to} aber ${named(value)}.`;
  },
};

export const events = Object.freeze({
  /** @param {Facts} facts @param {NodeNames} nodes */
  narration: (facts, nodes) => capital(TELLING[facts.kind]?.(facts, nodes) ?? ''),
  /** @param {Facts} facts @param {NodeNames} nodes */
  event: (facts, nodes) => capital(EVENTS[facts.kind]?.(facts, nodes) ?? facts.kind),
});
