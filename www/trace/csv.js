// Writes a trace as comma-separated values: one line for each row or message, with names instead of
// numbers. It returns the text in pieces, because a run can have millions of lines.

import { absent, textAt } from './decode.js';
import { kindOf } from './fields.js';
import { reportedValue } from './votes.js';

/** @import { Column, Trace } from './decode.js' */

/** @typedef {(index: number) => string | number} Writer */

const LINES = 4000;

/**
 * @param {Trace} trace
 * @param {'rows' | 'messages'} name
 * @returns {Generator<string, void>}  the heading, then some lines at a time
 */
export function* csvOf(trace, name) {
  const table = trace[name];
  const names = Object.keys(table)
    .filter((key) => key !== 'length')
    .concat(name === 'rows' ? ['message_kind', 'fields'] : ['fields']);
  const columns = /** @type {Record<string, Column>} */ (/** @type {unknown} */ (table));
  const writers = names.map((key) => writerOf(trace, name, key, columns[key]));
  yield `${[name === 'rows' ? 'row' : 'message', ...names].join(',')}\n`;
  for (let first = 0; first < table.length; first += LINES) {
    let text = '';
    const last = Math.min(first + LINES, table.length);
    for (let index = first; index < last; index++) {
      text += `${index},${writers.map((write) => write(index)).join(',')}\n`;
    }
    yield text;
  }
}

/**
 * @param {Trace} trace @param {'rows' | 'messages'} table @param {string} key
 * @param {Column} column
 * @returns {Writer}
 */
function writerOf(trace, table, key, column) {
  const { header, rows, messages, hops, fields, fields_utf8: bytes } = trace;
  const message = (/** @type {number} */ index) => (table === 'rows' ? rows.message[index] : index);
  if (key === 'fields') return (index) => written(textAt(fields, bytes, message(index)));
  if (key === 'message_kind' || column === messages.kind) {
    return (index) => written(kindOf(trace, message(index)));
  }
  const none = absent(column);
  if (key === 'path' && table === 'messages') {
    if (header.commander === null) return () => '';
    return (id) =>
      Array.from(hops.node.subarray(column[id], column[id] + messages.round[id])).join('>');
  }
  /** @type {Record<string, readonly string[]>} */
  const lists = { kind: header.kinds, outcome: header.outcomes };
  const list = lists[key];
  if (list) return (index) => list[column[index]] ?? '';
  if (key === 'value' || key === 'held') {
    return (index) => written(reportedValue(header, column[index]));
  }
  return (index) => (column[index] === none ? '' : column[index]);
}

/**
 * @typedef {(string | number | null)[][]} Cells  a table of plain values, with the heading first
 */

/**
 * Writes a cell, in quotes if it contains a separator. A text that a spreadsheet would take for a
 * formula gets an apostrophe in front.
 * @param {string | number | null} cell
 * @returns {string}
 */
function written(cell) {
  const plain = cell === null ? '' : String(cell);
  const formula = /^[=+\-@\t\r]/.test(plain) && !Number.isFinite(Number(plain));
  const text = formula ? `'${plain}` : plain;
  return /[",\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** @param {Cells} cells @returns {Generator<string, void>} some lines at a time */
export function* csvOfCells(cells) {
  for (let first = 0; first < cells.length; first += LINES) {
    yield cells
      .slice(first, first + LINES)
      .map((line) => `${line.map(written).join(',')}\n`)
      .join('');
  }
}
