// The messages that a traitor will send after a moment, grouped by subject. Each has the value that
// it will say if nobody intervenes, and its place in a list of scripted lies.

import { paramOf } from '../../trace/scenario.js';
import { valueName } from '../../trace/votes.js';

/** @import { Run } from '../../trace/run.js' */

/**
 * `says` is the name of the value, or x for silence.
 * @typedef {{ place: string, to: number, says: string, scripted: boolean }} PendingMessage
 */
/**
 * @typedef {object} MessageGroup messages about the same subject
 * @property {string} key
 * @property {number} round
 * @property {number} phase
 * @property {number[]} path the nodes that pass it on, from the commander to the traitor
 * @property {PendingMessage[]} lines
 */

/**
 * @param {Run} run
 * @param {string} scenario the text of the scenario
 * @param {number} node
 * @param {number} t only messages after this moment; at the very start all
 * @returns {MessageGroup[]} by round, then in the order of sending
 */
export function pendingMessages({ trace, index }, scenario, node, t) {
  const { header, messages } = trace;
  const orders = header.commander !== null;
  const script = new Set(
    (paramOf(scenario, 'say') ?? '').split('.').map((lie) => lie.slice(0, lie.lastIndexOf('-'))),
  );
  const silent = header.outcomes.indexOf('withheld');
  /** @type {Map<string, MessageGroup>} */
  const groups = new Map();
  for (let id = 0; id < messages.length; id++) {
    const later = t === 0 ? messages.queued[id] >= 0 : messages.queued[id] > t;
    if (messages.from[id] !== node || !later) continue;
    const path = index.path(id);
    const [round, phase, to] = [messages.round[id], messages.phase[id], messages.to[id]];
    const key = orders ? path.join('-') : `${round}-${phase}-${node}`;
    const says =
      messages.outcome[id] === silent ? 'x' : (valueName(header, messages.value[id]) ?? 'x');
    const place = `${key}-${to}`;
    const group = groups.get(key) ?? { key, round, phase, path, lines: [] };
    group.lines.push({ place, to, says, scripted: script.has(place) });
    groups.set(key, group);
  }
  return [...groups.values()].sort(
    (one, other) => one.round - other.round || one.phase - other.phase,
  );
}
