// Writes the events of a trace as comma-separated values, with names instead of numbers. It returns
// the text in pieces, because a run can have millions of events.

import { absent, textAt } from './decode.js';
import { kindOf } from './fields.js';
import { reportedValue } from './votes.js';

/** @import { Column, Trace } from './decode.js' */

/** @typedef {(event: number) => string | number} Writer */

const LINES = 4000;

/**
 * @param {Trace} trace
 * @returns {Generator<string, void>} the heading, then some lines at a time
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
  const none = absent(column);
  return (event) => (column[event] === none ? '' : column[event]);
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
