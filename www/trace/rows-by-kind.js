// The rows of a trace by kind. Rows are in order of time, so every list here is sorted already.

import { memoizeWeak } from './memoize.js';

/** @import { Trace } from './decode.js' */

/** @typedef {'send' | 'depart' | 'arrive' | 'lose' | 'withhold' | 'cut' | 'silence'
 *   | 'decide' | 'hold' | 'toss' | 'unanimous' | 'handle' | 'refuse' | 'miss' | 'reject' | 'offline'
 *   | 'online' | 'link' | 'unlink' | 'produce' | 'skip' | 'store' | 'mine' | 'head' | 'reorganise'
 *   | 'confirm' | 'reverse' | 'ship' | 'corrupt' | 'restore'
 *   | 'cut_link' | 'crash' | 'drop' | 'delay' | 'alter' | 'restart' | 'partition' | 'heal'
 *   | 'duplicate' | 'inject' | 'fire_early' | 'request'} Kind */
/**
 * @typedef {Object} RowsByKind
 * @property {(...kinds: Kind[]) => Uint32Array} rows  of any of these kinds, in order
 * @property {(kind: Kind) => Uint32Array} messages  the messages of those rows, in order
 */

/** @type {(trace: Trace) => RowsByKind} */
export const byKind = memoizeWeak(({ header, rows }) => {
  const { kind, message, length } = rows;
  const sizes = new Uint32Array(256);
  for (let row = 0; row < length; row++) sizes[kind[row]]++;
  const lists = Array.from(sizes, (size) => new Uint32Array(size));
  const messages = Array.from(sizes, (size) => new Uint32Array(size));
  const filled = new Uint32Array(256);
  for (let row = 0; row < length; row++) {
    const index = filled[kind[row]]++;
    lists[kind[row]][index] = row;
    messages[kind[row]][index] = message[row];
  }
  const none = new Uint32Array();
  return {
    rows: (...names) =>
      names.map((name) => lists[header.kinds.indexOf(name)] ?? none).reduce(merge),
    messages: (name) => messages[header.kinds.indexOf(name)] ?? none,
  };
});

/**
 * @param {Uint32Array} one
 * @param {Uint32Array} other @returns {Uint32Array<ArrayBuffer>} sorted
 */
function merge(one, other) {
  const both = new Uint32Array(one.length + other.length);
  both.set(one);
  both.set(other, one.length);
  return both.sort();
}
