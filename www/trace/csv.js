// Writes the events of a trace as comma-separated values, with names instead of numbers. It returns
// the text in pieces, because a run can have millions of events.

import { absent, textAt } from './decode.js';
import { kindOf } from './fields.js';
import { reportedValue } from './votes.js';

/** @import { Column, Trace } from './decode.js' */

/** @typedef {(row: number) => string | number} Writer */

const LINES = 4000;

/** @param {Trace} trace @returns {Generator<string, void>} the heading, then some lines at a time */
export function* csvOf(trace) {
  const { rows, fields, fields_utf8: bytes } = trace;
  const columns = /** @type {[string, Column][]} */ (
    Object.entries(rows).filter(([key]) => key !== 'length')
  );
  /** @type {Writer[]} */
  const writers = [
    ...columns.map(([key, column]) => writerOf(trace, key, column)),
    (row) => written(kindOf(trace, rows.message[row])),
    (row) => written(textAt(fields, bytes, rows.message[row])),
  ];
  yield `row,${columns.map(([key]) => key).join(',')},message_kind,fields\n`;
  for (let first = 0; first < rows.length; first += LINES) {
    let text = '';
    for (let row = first; row < Math.min(first + LINES, rows.length); row++) {
      text += `${row},${writers.map((write) => write(row)).join(',')}\n`;
    }
    yield text;
  }
}

/** @param {Trace} trace @param {string} key @param {Column} column @returns {Writer} */
function writerOf({ header }, key, column) {
  if (key === 'kind') return (row) => header.kinds[column[row]];
  if (key === 'value') return (row) => written(reportedValue(header, column[row]));
  const none = absent(column);
  return (row) => (column[row] === none ? '' : column[row]);
}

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
