// Traces that are small enough to check by hand. A test writes the rows, and a run of the core
// supplies everything else: the header, the width of each column, and the numbers of the names.

import assert from 'node:assert/strict';
import { emptyCellValue, decode } from '../../../www/trace/decode.js';
import { run } from './core.js';

/**
 * A cell that is left out is absent. The columns `kind` and `outcome` have names.
 * @typedef {Record<string, number | string | undefined>} Row
 */

/**
 * @param {string} scenario of the same algorithm
 * @param {object} changes to the header
 * @param {Record<string, Row[]>} tables all other tables are empty
 * @returns {import('../../../www/trace/decode.js').Trace}
 */
export function handMadeTrace(scenario, changes, tables) {
  const { header, ...real } = decode(run(scenario).buffer);
  /** @type {Record<string, string[]>} */
  const names = {
    'events.kind': header.kinds,
    'messages.outcome': header.outcomes,
    'messages.kind': header.message_kinds.map(({ name }) => name),
  };
  /** @type {any} */
  const trace = { header: { ...header, round_spans: [], verdicts: [], ...changes } };
  for (const [table, { length: _, ...columns }] of Object.entries(real)) {
    const rows = tables[table] ?? [];
    trace[table] = { length: rows.length };
    for (const [key, column] of Object.entries(columns)) {
      trace[table][key] = Reflect.get(column, 'constructor').from(
        rows,
        (/** @type {Row} */ row) => {
          const cell = row[key] ?? emptyCellValue(column);
          if (typeof cell === 'number') return cell;
          assert.ok(names[`${table}.${key}`].includes(cell), `no ${key} is called ${cell}`);
          return names[`${table}.${key}`].indexOf(cell);
        },
      );
    }
  }
  for (const [table, rows] of Object.entries(tables))
    for (const key of rows.flatMap(Object.keys)) assert.ok(key in trace[table], `${table}.${key}`);
  return trace;
}
