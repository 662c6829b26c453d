// Reads the trace buffer that the core wrote (crate/protocol/src/encode.rs) as tables of typed
// arrays, without copying. The buffer always comes from the page's own core, never from a file or a
// link, so it is not validated.
//
// The build asks the core for the names of all tables and columns, and writes them to
// pkg/tables.json. The type `Trace` is derived from that file, so a misspelt name is a type error.
// Each table is documented in the Rust module that writes it.

import TABLES from '../pkg/tables.json' with { type: 'json' };

/** @import { Header } from '../pkg/types.js' */

/**
 * @typedef {Uint8Array | Uint16Array | Uint32Array | Int32Array | Float64Array} Column a column of
 *   a trace table. Ticks are stored as f64 in very long runs
 */
/**
 * The record of a run, as tables of columns. For example, `messages.from[id]` is the sender of
 * message `id`. `events` is in chronological order.
 * - A table or column that the run does not use is empty. For example, `events.about` (the payment
 *   or block of an event) is filled only in networks that relay payments.
 * - `messages.held` is the value that an honest sender would have sent.
 * - `queued`, `departed` and `arrived` are ticks (microseconds).
 * - An empty cell, such as the departure of a message that never left, holds a number above all
 *   ticks (see `emptyCellValue`).
 * - Lost and withheld messages can have `arrived`, too. Only `header.outcomes[outcome[id]]` says
 *   whether a message was delivered.
 * @typedef {{ header: Header } & { [Name in keyof typeof TABLES]:
 *   { length: number } & Record<keyof typeof TABLES[Name], Column> }} Trace
 */

/** The buffer begins with a magic word of eight bytes, and the length of the header as a u32. */
const HEADER_LENGTH_OFFSET = 8;
const HEADER_OFFSET = 12;
const ARRAY_TYPES = {
  u8: Uint8Array,
  u16: Uint16Array,
  u32: Uint32Array,
  i32: Int32Array,
  f64: Float64Array,
};

/**
 * Returns the sentinel value that marks an empty cell. In an integer column, all its bits are set.
 * In an f64 column, it is the number closest to 2^64 - 1.
 * @param {Column} column
 * @returns {number}
 */
export function emptyCellValue(column) {
  return 2 ** (8 * column.BYTES_PER_ELEMENT) - 1;
}

/**
 * Reads a cell of a column.
 * @param {Column} column
 * @param {number} index
 * @returns {number | null} null if the cell is empty or out of range
 */
export function readCell(column, index) {
  const value = column[index];
  return value === undefined || value === emptyCellValue(column) ? null : value;
}

const UTF8_DECODER = new TextDecoder();

/**
 * Reads the string with index `at`. Strings are stored in two tables, one for their offsets and one
 * for their bytes.
 * @param {Trace['fields']} texts where each text starts and ends
 * @param {Trace['fields_utf8']} bytes the UTF-8 bytes of all strings
 * @param {number} at
 * @returns {string} empty if the index is out of range
 */
export function readString({ length, start, end }, { byte }, at) {
  return at < length ? UTF8_DECODER.decode(byte.subarray(start[at], end[at])) : '';
}

/**
 * Decodes a trace buffer from the core.
 * @param {ArrayBuffer} buffer the buffer that a `run` request returned. It is not copied, so the
 *   columns are views into it
 * @returns {Trace}
 * @throws {RangeError} if the buffer is truncated
 */
export function decode(buffer) {
  const size = new DataView(buffer).getUint32(HEADER_LENGTH_OFFSET, true);
  /** @type {Header} */
  const header = JSON.parse(UTF8_DECODER.decode(new Uint8Array(buffer, HEADER_OFFSET, size)));
  const start = Math.ceil((HEADER_OFFSET + size) / 8) * 8;
  const tables = Object.entries(TABLES).map(([name, declaredColumns]) => {
    const { length = 0, columns = {} } = header.tables[name] ?? {};
    /** @param {string} key */
    function read(key) {
      if (!columns[key]) return new Uint32Array();
      const { type, offset } = columns[key];
      return new ARRAY_TYPES[type](buffer, start + offset, length);
    }
    const views = Object.keys(declaredColumns).map((key) => [key, read(key)]);
    return [name, { length, ...Object.fromEntries(views) }];
  });
  return { header, ...Object.fromEntries(tables) };
}

/**
 * The kind of an event, such as "send" or "decide".
 * @param {Trace} trace
 * @param {number} event
 */
export const eventKind = ({ header, events }, event) => header.kinds[events.kind[event]];

/**
 * Returns the outcome that the trace records for a message, such as "delivered" or "lost". Use
 * `finalOutcome` to also detect messages that arrived too late.
 * @param {Trace} trace
 * @param {number} id
 */
export const recordedOutcome = ({ header, messages }, id) => header.outcomes[messages.outcome[id]];
