// What happens among generals, one sentence for every kind of row, in English.

import { capital } from './format.js';

/** @import { Facts } from '../../explain/event-facts.js' */
/** @import { NodeNames } from './index.js' */

/** @param {number | null} value @returns {string} the value as a coloured word */
export const said = (value) =>
  value === 1 ? '{a:attack}' : value === 0 ? '{r:retreat}' : 'nothing';
/** @param {number | null} value */
export const named = (value) => (value === 1 ? '{a}' : value === 0 ? '{r}' : 'nothing');
/**
 * What a message says: “General 3 said that General 1 said that the commander said attack”.
 * @param {number[]} path without the speaker @param {number | null} value @param {NodeNames} nodes
 */
function claim(path, value, nodes) {
  const who = [...path].reverse().map((node) => `${nodes.name(node)} said`);
  return `“${capital(who.join(' that '))} ${said(value)}”`;
}

/** @param {Facts} facts @param {NodeNames} nodes */
function lieNote({ lie, held, path }, nodes) {
  if (!lie) return '';
  const liar = path.at(-1) ?? 0;
  return path.length <= 1
    ? ` This is a lie: the order is ${said(held)}.`
    : ` This is a lie: ${nodes.name(liar)} heard ${said(held)}.`;
}

/** @type {Record<string, (facts: Facts, nodes: NodeNames) => string>} */
const EVENTS = {
  send: (facts, nodes) => {
    const { node, peer, value, path } = facts;
    const to = nodes.name(peer ?? 0);
    const text =
      path.length <= 1
        ? `${nodes.name(node)} orders ${to} to ${said(value)}.`
        : `${nodes.name(node)} tells ${to}: ${claim(path.slice(0, -1), value, nodes)}.`;
    return text + lieNote(facts, nodes);
  },
  depart: ({ node, peer, value }, nodes) =>
    `A messenger rides from ${nodes.name(node)} to ${nodes.name(peer ?? 0)} with ${said(value)}.`,
  arrive: (facts, nodes) => {
    const { node, peer, value, path } = facts;
    const text =
      path.length <= 1
        ? `${nodes.name(node)} hears ${said(value)} from ${nodes.name(peer ?? 0)}.`
        : `${nodes.name(node)} hears from ${nodes.name(peer ?? 0)}: ` +
          `${claim(path.slice(0, -1), value, nodes)}.`;
    return text + lieNote(facts, nodes);
  },
  lose: ({ node, peer, value }, nodes) =>
    `The message ${said(value)} from ${nodes.name(node)} to ${nodes.name(peer ?? 0)} is lost.`,
  withhold: ({ node, peer, held }, nodes) =>
    `${nodes.name(node)} should tell ${nodes.name(peer ?? 0)} ${said(held)}, but sends nothing.`,
  cut: ({ node, peer }, nodes) =>
    `The message from ${nodes.name(node)} to ${nodes.name(peer ?? 0)} comes too late.`,
  silence: ({ node, peer }, nodes) =>
    `${nodes.name(node)} notices that no message came from ${nodes.name(peer ?? 0)}.`,
  decide: ({ node, value }, nodes) =>
    node === nodes.commander
      ? `${nodes.name(node)} chooses ${said(value)}.`
      : `${nodes.name(node)} decides to ${said(value)}.`,
};

/** The sentences above the animation. For a lie they also say what the liar heard.
 * @type {Record<string, (facts: Facts, nodes: NodeNames) => string>} */
const TELLING = {
  ...EVENTS,
  depart: (facts, nodes) => {
    const { node, peer, value, held, lie, path } = facts;
    if (!lie) return EVENTS.depart(facts, nodes);
    const [who, to] = [nodes.name(node), nodes.name(peer ?? 0)];
    return path.length <= 1
      ? `${who} is a traitor and orders ${to} to ${said(value)}.`
      : `${who} heard ${named(held)} from ${nodes.name(path.at(-2) ?? 0)}, but tells ${to} ${named(
          value,
        )}.`;
  },
};

export const events = Object.freeze({
  /** @param {Facts} facts @param {NodeNames} nodes */
  narration: (facts, nodes) => capital(TELLING[facts.kind]?.(facts, nodes) ?? ''),
  /** @param {Facts} facts @param {NodeNames} nodes */
  event: (facts, nodes) => capital(EVENTS[facts.kind]?.(facts, nodes) ?? facts.kind),
});
