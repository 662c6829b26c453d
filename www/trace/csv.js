// Writes the events of a trace as comma-separated values, with names instead of numbers. It returns
// the text in pieces, because a run can have millions of events.

import { readCell, readString } from './decode.js';
import { messageKind } from './fields.js';
import { reportedValue } from './votes.js';

/** @import { Column, Trace } from './decode.js' */

/** @typedef {(event: number) => string | number} CellReader */

const ROWS_PER_CHUNK = 4000;
/** Matches a number with a sign, which is no formula. Data tools also read `-inf` as a number. */
const SIGNED_NUMBER = /^[+-]((\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?|inf|infinity|nan)$/i;

/**
 * Converts the events of a trace to CSV.
 * @param {Trace} trace
 * @returns {Generator<string, void>} the header line, then the rows in chunks
 */
export function* toCsvChunks(trace) {
  const { events, fields, fields_utf8: bytes } = trace;
  const columns = /** @type {[string, Column][]} */ (
    Object.entries(events).filter(([key]) => key !== 'length')
  );
  /** @type {CellReader[]} */
  const cellReaders = [
    ...columns.map(([key, column]) => createCellReader(trace, key, column)),
    (event) => escapeCell(messageKind(trace, events.message[event])),
    (event) => escapeCell(readString(fields, bytes, events.message[event])),
  ];
  yield `row,${columns.map(([key]) => key).join(',')},message_kind,fields\n`;
  for (let first = 0; first < events.length; first += ROWS_PER_CHUNK) {
    let text = '';
    for (let event = first; event < Math.min(first + ROWS_PER_CHUNK, events.length); event++) {
      text += `${event},${cellReaders.map((read) => read(event)).join(',')}\n`;
    }
    yield text;
  }
}

/**
 * @param {Trace} trace
 * @param {string} key
 * @param {Column} column
 * @returns {CellReader}
 */
function createCellReader({ header }, key, column) {
  if (key === 'kind') return (event) => header.kinds[column[event]];
  if (key === 'value') return (event) => escapeCell(reportedValue(header, column[event]));
  return (event) => readCell(column, event) ?? '';
}

/**
 * Formats a CSV cell, quoting it if it contains a separator. Text that a spreadsheet would treat as
 * a formula is prefixed with an apostrophe. Control characters are escaped as in JSON, and so is a
 * semicolon before a formula, because in many countries a spreadsheet begins a new cell there.
 * The CLI does the same.
 * @param {string | number | null} cell
 * @returns {string}
 */
export function escapeCell(cell) {
  const plain = String(cell ?? '');
  const isFormula = /^ *[=+\-@]/.test(plain) && !SIGNED_NUMBER.test(plain);
  const text = (isFormula ? `'${plain}` : plain).replace(
    /\p{Cc}|;(?=[ "]*[=+\-@])/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return /[",]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
