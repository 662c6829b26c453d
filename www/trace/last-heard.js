// What a peer heard last: in randomised agreement the messages of one phase, in a vote the last
// message of each neighbour.

import { valueName } from './votes.js';

/** @import { Run } from './run.js' */
/** @import { Count } from '../i18n/en/votes.js' */

/**
 * @typedef {object} Heard
 * @property {Count[]} counts in the order of the values; the count of empty proposals is last
 * @property {number} total
 * @property {number} round the round of the newest message, 0 without one
 * @property {number} phase
 */

/**
 * The arrivals that still count, newest first.
 * @param {Run} run @param {number} t @param {number} node
 * @returns {number[]} messages
 */
function latest({ trace, index }, t, node) {
  const { rows, messages } = trace;
  const arrivals = index.arrivals(t, node);
  const staged = (index.votes?.phases ?? 1) > 1;
  /** @type {Map<number, number>} */
  const bySender = new Map();
  let place = -1;
  for (let i = arrivals.length - 1; i >= 0; i--) {
    const id = rows.message[arrivals[i]];
    const at = 2 * messages.round[id] + messages.phase[id];
    if (staged && at < place - 2) break;
    if (staged && at > place) {
      place = at;
      bySender.clear();
    }
    const counts = !staged || at === place;
    if (counts && !bySender.has(messages.from[id])) bySender.set(messages.from[id], id);
    if (!staged && bySender.size >= trace.header.n) break;
  }
  return [...bySender.values()];
}

/**
 * @param {Run} run @param {number} t @param {number} node
 * @returns {Heard}
 */
export function lastHeard(run, t, node) {
  const { header, messages } = run.trace;
  const ids = latest(run, t, node).filter((id) => countsIn(run, messages.from[id]));
  const names = [...header.values, 'u'];
  const said = ids.map((id) => valueName(header, messages.value[id]));
  const counts = names.map((letter) => ({
    letter,
    count: said.filter((one) => one === letter).length,
  }));
  const newest = ids[0];
  return {
    counts: counts.filter(({ count }) => count > 0),
    total: ids.length,
    round: newest === undefined ? 0 : messages.round[newest],
    phase: newest === undefined ? 0 : messages.phase[newest],
  };
}

/** Messages of clients are sent but do not count. @param {Run} run @param {number} node */
const countsIn = ({ index }, node) => node < (index.votes?.peers ?? Infinity);

/**
 * Where peers pass on what they heard: the values that a peer heard of each other peer, the most
 * common one first.
 * @param {Run} run @param {number} t @param {number} node
 * @returns {{ about: number, counts: Count[] }[]}
 */
export function heardAbout({ trace: { header, messages, rows }, index }, t, node) {
  const heard = Array.from(index.arrivals(t, node), (row) => {
    const id = rows.message[row];
    return { about: index.votes?.about(id) ?? messages.from[id], value: messages.value[id] };
  });
  const counts = (/** @type {number} */ about) =>
    header.values.map((letter, value) => ({
      letter,
      count: heard.filter((one) => one.about === about && one.value === value).length,
    }));
  return [...new Set(heard.map(({ about }) => about))]
    .sort((a, b) => a - b)
    .map((about) => ({
      about,
      counts: counts(about)
        .filter(({ count }) => count > 0)
        .sort((a, b) => b.count - a.count),
    }));
}
