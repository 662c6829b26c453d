// Reads the trace buffer that the core wrote into named columns. The header of the buffer gives the
// names, widths and offsets of the columns. This copies and interprets nothing. The buffer always
// comes from the page's own core, never from a file or a link.

/** @import { Header } from '../pkg/types.js' */

/**
 * @typedef {Uint8Array | Uint16Array | Uint32Array | Int32Array | Float64Array} Column  ticks are
 *   f64 in very long runs
 */
/**
 * The events, in the order of the run. `about` is the payment or the block of the event;
 * it is empty except in networks that pass payments on.
 * @typedef {{length: number, time: Column, kind: Column, node: Column, peer: Column,
 *   message: Column, cause: Column, value: Column, round: Column, about: Column}} Events
 */
/**
 * One entry for each message: `from[id]` is the sender of message `id`. `queued`, `departed` and
 * `arrived` are ticks. An empty cell, such as the departure of a message that never left, holds a
 * number above all ticks (`absent`). A lost or withheld message can have `arrived`, too: only
 * `header.outcomes[outcome[id]]` says whether it was delivered.
 *
 * `held` is the value that an honest sender would have sent. `about` and the columns after it are
 * empty if all messages are votes.
 * @typedef {{length: number, from: Column, to: Column, value: Column, held: Column,
 *   round: Column, phase: Column, queued: Column, departed: Column, arrived: Column,
 *   outcome: Column, cause: Column, path: Column, kind: Column, about: Column, bytes: Column,
 *   handled: Column, contents: Column, count: Column}} Messages
 */
/** @typedef {{length: number, node: Column}} Hops */
/**
 * The signatures, by message, in the order of signing.
 * @typedef {{length: number, message: Column, node: Column}} Signatures
 */
/**
 * The changes of the states and timers of nodes, in the order of the run.
 * @typedef {{length: number, time: Column, node: Column, kind: Column}} Changes
 */
/**
 * From `tick` on, partitions put `node` into `group`. A node without a row is in group 0. One with
 * an empty `group` reaches all groups.
 * @typedef {{length: number, tick: Column, node: Column, group: Column}} PartitionGroups
 */
/**
 * Where texts start and end in a table of UTF-8 bytes.
 * @typedef {{length: number, start: Column, end: Column}} Texts
 * @typedef {{length: number, byte: Column}} Bytes
 */
/**
 * The tables that all families share. A family reads its own ones with `readTables`, from `buffer`,
 * whose columns begin at the byte `start`.
 * @typedef {{header: Header, buffer: ArrayBuffer, start: number, events: Events,
 *   messages: Messages, hops: Hops, fields: Texts, fields_utf8: Bytes, changes: Changes,
 *   change_names: Texts, change_names_utf8: Bytes, change_values: Texts,
 *   change_values_utf8: Bytes, signatures: Signatures, groups: PartitionGroups}} Trace
 */

const MAGIC = 'BIVOUAC1';
/** The magic word and the length of the header stand before the header. */
const HEADER_START = 12;
const VERSION = 2;
const ARRAYS = {
  u8: Uint8Array,
  u16: Uint16Array,
  u32: Uint32Array,
  i32: Int32Array,
  f64: Float64Array,
};
/**
 * The columns of each table. Those that a run does not have are empty.
 * @type {Record<string, string[]>}
 */
const COLUMNS = {
  events: ['time', 'kind', 'node', 'peer', 'message', 'cause', 'value', 'round', 'about'],
  messages: [
    'from',
    'to',
    'value',
    'held',
    'round',
    'phase',
    'queued',
    'departed',
    'arrived',
    'outcome',
    'cause',
    'path',
    'kind',
    'about',
    'bytes',
    'handled',
    'contents',
    'count',
  ],
  hops: ['node'],
  fields: ['start', 'end'],
  fields_utf8: ['byte'],
  changes: ['time', 'node', 'kind'],
  change_names: ['start', 'end'],
  change_names_utf8: ['byte'],
  change_values: ['start', 'end'],
  change_values_utf8: ['byte'],
  signatures: ['message', 'node'],
  groups: ['tick', 'node', 'group'],
};

/**
 * The value of an empty cell: all bits are 1; in f64, the number closest to 2^64 - 1.
 * @param {Column} column
 * @returns {number}
 */
export function absent(column) {
  return 2 ** (8 * column.BYTES_PER_ELEMENT) - 1;
}

/**
 * @param {Column} column
 * @param {number} index
 * @returns {number | null} null if it is empty
 */
export function present(column, index) {
  const value = column[index];
  return value === undefined || value === absent(column) ? null : value;
}

const UTF8 = new TextDecoder();

/**
 * @param {Texts} texts
 * @param {Bytes} bytes
 * @param {number} at
 * @returns {string} empty if none
 */
export function textAt({ length, start, end }, { byte }, at) {
  return at < length ? UTF8.decode(byte.subarray(start[at], end[at])) : '';
}

/**
 * @param {ArrayBuffer} buffer  begins with the magic word; the columns are views of it
 * @returns {Trace}
 * @throws if it is no trace, has another version, or is cut off
 */
export function decode(buffer) {
  const text = (/** @type {number} */ at, /** @type {number} */ length) =>
    UTF8.decode(new Uint8Array(buffer, at, length));
  if (text(0, MAGIC.length) !== MAGIC) throw new Error('this is not a trace');
  const length = new DataView(buffer).getUint32(MAGIC.length, true);
  /** @type {Header} */
  const header = JSON.parse(text(HEADER_START, length));
  if (header.version !== VERSION) throw new Error(`this trace has version ${header.version}`);
  const start = Math.ceil((HEADER_START + length) / 8) * 8;
  const source = { header, buffer, start };
  return { ...source, ...readTables(source, COLUMNS) };
}

/**
 * @param {Pick<Trace, 'header' | 'buffer' | 'start'>} trace
 * @param {Record<string, string[]>} wanted  the names of the columns of each table
 * @returns {any}  the tables by name; a column that the run does not have is empty
 */
export function readTables(trace, wanted) {
  const tables = Object.entries(wanted).map(([name, keys]) => [name, readTable(trace, name, keys)]);
  return Object.fromEntries(tables);
}

/**
 * @param {Pick<Trace, 'header' | 'buffer' | 'start'>} trace
 * @param {string} name
 * @param {string[]} keys  the names of its columns
 */
function readTable({ header, buffer, start }, name, keys) {
  const { length = 0, columns = {} } = header.tables?.[name] ?? {};
  /**
   * @param {string} key
   * @returns {Column}
   */
  function read(key) {
    const column = columns[key];
    if (!column) return new Uint32Array();
    const Type = ARRAYS[/** @type {keyof typeof ARRAYS} */ (column.type)];
    return new Type(buffer, start + column.offset, length);
  }
  return { length, ...Object.fromEntries(keys.map((key) => [key, read(key)])) };
}
