// Reads the trace buffer that the core wrote into named columns. The header of the buffer gives the
// names, widths and offsets of the columns. This copies and interprets nothing.

/** @import { Header, Column as ColumnInfo } from '../pkg/types.js' */

/**
 * @typedef {Uint8Array | Uint16Array | Uint32Array | Int32Array | Float64Array} Column  ticks are
 *   f64 in very long runs
 */
/**
 * One row for each event, in the order of the run. `about` is the item or the block of the event;
 * it is empty except in networks that pass items on.
 * @typedef {{length: number, time: Column, kind: Column, node: Column, peer: Column,
 *   message: Column, cause: Column, value: Column, round: Column, about: Column}} Rows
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
 * The versions of items in messages and blocks: those of a message are contents[start..start +
 * count).
 * @typedef {{length: number, item: Column, value: Column}} Versions
 */
/**
 * The items that clients made. `versions` is 1 or 2; the client itself records the last one.
 * @typedef {{length: number, tick: Column, id: Column, client: Column, counter: Column,
 *   versions: Column, diff_a: Column, balance_a: Column, diff_b: Column, balance_b: Column}} Items
 */
/** @typedef {{length: number, tick: Column, id: Column, parent: Column, height: Column,
 *   miner: Column, payments: Column, count: Column}} Blocks */
/**
 * The characters of both hashes of every item.
 * @typedef {{length: number, letter: Column}} Hashes
 */
/**
 * The signatures, by message, in the order of signing.
 * @typedef {{length: number, message: Column, node: Column}} Signatures
 */
/**
 * The changes of the states and timers of nodes, in the order of the run.
 * @typedef {{length: number, time: Column, node: Column, kind: Column}} Changes
 */
/**
 * Where texts start and end in a table of UTF-8 bytes.
 * @typedef {{length: number, start: Column, end: Column}} Texts
 * @typedef {{length: number, byte: Column}} Bytes
 */
/** @typedef {{header: Header, rows: Rows, messages: Messages, hops: Hops, contents: Versions,
 *   items: Items, blocks: Blocks, payments: Versions, hashes: Hashes,
 *   fields: Texts, fields_utf8: Bytes, changes: Changes, change_names: Texts,
 *   change_names_utf8: Bytes, change_values: Texts, change_values_utf8: Bytes,
 *   signatures: Signatures}} Trace */

const MAGIC = 'BIVOUAC1';
const VERSION = 1;
const ARRAYS = {
  u8: Uint8Array,
  u16: Uint16Array,
  u32: Uint32Array,
  i32: Int32Array,
  f64: Float64Array,
};
const NEEDED = {
  rows: ['time', 'kind', 'node', 'peer', 'message', 'cause', 'value', 'round'],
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
  ],
  hops: ['node'],
};
/**
 * The tables that only some runs have. A missing table or column is empty.
 * @type {Record<string, string[]>}
 */
const OPTIONAL = {
  rows: ['about'],
  messages: ['kind', 'about', 'bytes', 'handled', 'contents', 'count'],
  hops: [],
  fields: ['start', 'end'],
  fields_utf8: ['byte'],
  changes: ['time', 'node', 'kind'],
  change_names: ['start', 'end'],
  change_names_utf8: ['byte'],
  change_values: ['start', 'end'],
  change_values_utf8: ['byte'],
  contents: ['item', 'value'],
  items: [
    'tick',
    'id',
    'client',
    'counter',
    'versions',
    'diff_a',
    'balance_a',
    'diff_b',
    'balance_b',
  ],
  blocks: ['tick', 'id', 'parent', 'height', 'miner', 'payments', 'count'],
  payments: ['item', 'value'],
  hashes: ['letter'],
  signatures: ['message', 'node'],
};

/** The buffer is not a trace, or a trace of another version. */
export class TraceError extends Error {
  /** @param {string} message */
  constructor(message) {
    super(message);
    this.name = 'TraceError';
  }
}

/**
 * The value of an empty cell: all bits are 1; in f64, the number closest to 2^64 - 1.
 * @param {Column} column
 * @returns {number}
 */
export function absent(column) {
  return 2 ** (8 * column.BYTES_PER_ELEMENT) - 1;
}

/** @param {Column} column @param {number} index @returns {number | null} null if it is empty */
export function present(column, index) {
  const value = column[index];
  return value === undefined || value === absent(column) ? null : value;
}

const UTF8 = new TextDecoder();

/** @param {Texts} texts @param {Bytes} bytes @param {number} at @returns {string} empty if none */
export function textAt({ length, start, end }, { byte }, at) {
  return at < length ? UTF8.decode(byte.subarray(start[at], end[at])) : '';
}

/**
 * @param {ArrayBuffer} buffer  begins with the magic word; the columns are views of it
 * @returns {Trace}
 * @throws {TraceError}
 */
export function decode(buffer) {
  const { header, start } = readHeader(buffer);
  const tables = Object.fromEntries(
    Object.keys(OPTIONAL).map((name) => [name, readTable(buffer, header, start, name)]),
  );
  const trace = /** @type {Trace} */ (/** @type {unknown} */ ({ header, ...tables }));
  checkMessages(trace);
  checkCarried(trace);
  return trace;
}

/**
 * @param {ArrayBuffer} buffer
 * @returns {{header: Header, start: number}}  and the offset where the columns begin
 */
function readHeader(buffer) {
  const bytes = new Uint8Array(buffer);
  const magic = String.fromCharCode(...bytes.subarray(0, MAGIC.length));
  if (magic !== MAGIC) throw new TraceError(`not a trace: it starts with "${magic}"`);
  if (bytes.length < 12) throw new TraceError('the trace is cut off before its header');
  const length = new DataView(buffer).getUint32(8, true);
  if (12 + length > bytes.length) throw new TraceError('the trace is cut off in its header');
  const header = parseHeader(new TextDecoder().decode(bytes.subarray(12, 12 + length)));
  if (header.version !== VERSION) {
    throw new TraceError(`this trace has version ${header.version}, the page reads ${VERSION}`);
  }
  return { header, start: Math.ceil((12 + length) / 8) * 8 };
}

/**
 * @param {string} text
 * @returns {Header}
 */
function parseHeader(text) {
  try {
    return JSON.parse(text);
  } catch {
    throw new TraceError('the header of the trace is not JSON');
  }
}

/**
 * @param {ArrayBuffer} buffer
 * @param {Header} header
 * @param {number} start
 * @param {string} name
 * @returns {Record<string, Column | number>}
 */
function readTable(buffer, header, start, name) {
  const info = header.tables?.[name];
  const needed = /** @type {Record<string, string[]>} */ (NEEDED)[name] ?? [];
  if (!info && needed.length > 0) throw new TraceError(`the trace has no table "${name}"`);
  /** @type {Record<string, Column | number>} */
  const table = { length: info?.length ?? 0 };
  for (const key of [...needed, ...OPTIONAL[name]]) {
    const column = info?.columns[key];
    if (!column && needed.includes(key)) {
      throw new TraceError(`the trace has no column "${name}.${key}"`);
    }
    table[key] =
      column && info
        ? readColumn(buffer, start, column, info.length, `${name}.${key}`)
        : new Uint32Array();
  }
  return table;
}

/**
 * @param {ArrayBuffer} buffer
 * @param {number} start
 * @param {ColumnInfo} info
 * @param {number} length
 * @param {string} name
 * @returns {Column}
 */
function readColumn(buffer, start, info, length, name) {
  const Type = ARRAYS[/** @type {keyof typeof ARRAYS} */ (info.type)];
  if (!Type) throw new TraceError(`column "${name}" has the unknown type "${info.type}"`);
  const at = start + info.offset;
  if (at + length * Type.BYTES_PER_ELEMENT > buffer.byteLength) {
    throw new TraceError(`the trace is cut off in column "${name}"`);
  }
  return new Type(buffer, at, length);
}

/**
 * Checks what the pictures assume about messages: their nodes exist, and their paths, if they have
 * any, are inside the table of hops.
 * @param {Trace} trace
 */
function checkMessages({ header, messages, hops }) {
  for (let id = 0; id < messages.length; id++) {
    if (messages.from[id] >= header.n || messages.to[id] >= header.n) {
      throw new TraceError(`message ${id} goes from or to a node that is not there`);
    }
    if (hops.length > 0 && messages.path[id] + messages.round[id] > hops.length) {
      throw new TraceError(`the path of message ${id} is cut off`);
    }
  }
}

/**
 * Checks that the contents of messages are inside their table, and that items and blocks belong to
 * nodes that exist.
 * @param {Trace} trace
 */
function checkCarried({ header, messages, contents, items, blocks, payments }) {
  const cut = (
    /** @type {Column} */ start,
    /** @type {Column} */ count,
    /** @type {number} */ length,
  ) => start.some((from, i) => count[i] > 0 && from + count[i] > length);
  if (cut(messages.contents, messages.count, contents.length)) {
    throw new TraceError('the contents of a message are cut off');
  }
  if (cut(blocks.payments, blocks.count, payments.length)) {
    throw new TraceError('the payments of a block are cut off');
  }
  if (items.client.some((node) => node >= header.n)) {
    throw new TraceError('an item was made by a node that is not there');
  }
}
