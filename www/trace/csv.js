// Writes the events of a trace as comma-separated values, with names instead of numbers. It returns
// the text in pieces, because a run can have millions of events.

import { present, textAt } from './decode.js';
import { kindOf } from './fields.js';
import { reportedValue } from './votes.js';

/** @import { Column, Trace } from './decode.js' */

/** @typedef {(event: number) => string | number} Writer */

const LINES = 4000;

/**
 * Converts the events of a trace to CSV.
 * @param {Trace} trace
 * @returns {Generator<string, void>} the header line, then the rows in chunks
 */
export function* csvOf(trace) {
  const { events, fields, fields_utf8: bytes } = trace;
  const columns = /** @type {[string, Column][]} */ (
    Object.entries(events).filter(([key]) => key !== 'length')
  );
  /** @type {Writer[]} */
  const writers = [
    ...columns.map(([key, column]) => writerOf(trace, key, column)),
    (event) => written(kindOf(trace, events.message[event])),
    (event) => written(textAt(fields, bytes, events.message[event])),
  ];
  yield `row,${columns.map(([key]) => key).join(',')},message_kind,fields\n`;
  for (let first = 0; first < events.length; first += LINES) {
    let text = '';
    for (let event = first; event < Math.min(first + LINES, events.length); event++) {
      text += `${event},${writers.map((write) => write(event)).join(',')}\n`;
    }
    yield text;
  }
}

/**
 * @param {Trace} trace
 * @param {string} key
 * @param {Column} column
 * @returns {Writer}
 */
function writerOf({ header }, key, column) {
  if (key === 'kind') return (event) => header.kinds[column[event]];
  if (key === 'value') return (event) => written(reportedValue(header, column[event]));
  return (event) => present(column, event) ?? '';
}

/**
 * Formats a CSV cell, quoting it if it contains a separator. Text that a spreadsheet would treat as
 * a formula is prefixed with an apostrophe.
 * @param {string | number | null} cell
 * @returns {string}
 */
function written(cell) {
  const plain = String(cell ?? '');
  const formula = /^[=+\-@\t\r]/.test(plain) && !Number.isFinite(Number(plain));
  const text = formula ? `'${plain}` : plain;
  return /[",\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
