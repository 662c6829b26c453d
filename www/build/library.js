// Generates the JSON files that the page imports: the Python library, the examples, the titles of
// the assignments, a summary of the parameters, the core's limits, and the names of the trace's
// tables. The page needs these without waiting for a worker.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { call, initSync } from '../pkg/bivouac_wasm.js';

const WWW = new URL('../', import.meta.url);
const LIBRARY = new URL('../crate/programs/library/', WWW);
const EXAMPLES = new URL('../crate/core/examples/', WWW);

/**
 * Reads one algorithm of the library.
 * @param {string} name the name of its folder
 */
function readAlgorithm(name) {
  const read = (/** @type {string} */ file) =>
    readFileSync(new URL(`${name}/${file}`, LIBRARY), 'utf8').replaceAll('\r\n', '\n');
  const { sources, defaults, nodes_per_fault, menu, scenarios } = JSON.parse(
    read('algorithm.json'),
  );
  return { name, program: read('program.py'), sources, defaults, nodes_per_fault, menu, scenarios };
}

/**
 * Returns a summary of all scenario settings as JSON, without the details that only the dialog "All
 * settings" needs.
 */
function summarizeParams() {
  const rows = call({ describe: {} }).params.map(({ key, role, kind, overridden_by, ...rest }) =>
    JSON.stringify({
      key,
      role,
      type: kind.type,
      formula: rest.default.type === 'derived' ? rest.default.text : undefined,
      overriddenBy: overridden_by ?? undefined,
    }),
  );
  return `[${[...new Set(rows)]}]`;
}

/**
 * The tables of a trace with their columns, as in `{ events: { time: 0, kind: 0 } }`. The names are
 * keys, because TypeScript infers the keys of a JSON file but not its strings. Each algorithm
 * writes all of its columns with its default settings, so one run of each finds them all.
 */
function collectTables() {
  /** @type {Record<string, Record<string, 0>>} */
  const all = {};
  for (const { name } of call({ describe: {} }).algorithms) {
    // Only a sampled vote has the table `asked`.
    const text = `v=2&alg=${name}&n=4${name === 'neighbours' ? '&sample=1' : ''}`;
    if (call({ parse: { text, file: false } }).parsed?.has_program) continue;
    const buffer = Buffer.from(call({ run: { text } }).buffer);
    /** @type {import('../pkg/types.js').Header} */
    const header = JSON.parse(buffer.toString('utf8', 12, 12 + buffer.readUInt32LE(8)));
    for (const [table, { columns }] of Object.entries(header.tables)) {
      // The export of events as CSV keeps the order in which the core writes the columns.
      const keys = Object.keys(columns).sort((a, b) => columns[a].offset - columns[b].offset);
      for (const key of keys) (all[table] ??= {})[key] = 0;
    }
  }
  return all;
}

/**
 * Collects the example scenarios from crate/core/examples and from the library of Python programs.
 * Each gets its algorithm and its `family`, the group of algorithms by which the page chooses a UI.
 * Those of the library also get their algorithm's place in the header's `menu`.
 * @param {ReturnType<typeof readAlgorithm>[]} library
 */
function collectExamples(library) {
  const files = readdirSync(EXAMPLES)
    .filter((file) => file.endsWith('.bivouac'))
    .map((file) => [file.split('.')[0], readFileSync(new URL(file, EXAMPLES), 'utf8').trim()]);
  const programs = library.flatMap(({ name, scenarios }) =>
    Object.keys(scenarios).map((key) => [
      `${name}-${key}`,
      `v=2&alg=${name}&${scenarios[key].settings}`,
    ]),
  );
  return [...files, ...programs].map(([name, text]) => {
    const { parsed } = call({ parse: { text, file: true } });
    if (!parsed) throw new Error(`the scenario ${name} is not valid: ${text}`);
    const { algorithm, family } = parsed;
    const menu = library.find((one) => one.name === algorithm)?.menu;
    return { name, text, algorithm, family, menu };
  });
}

/** The title of each built-in assignment in all its languages, by the assignment's name. */
const assignmentTitles = () =>
  Object.fromEntries(call({ assignments: {} }).map(([name, { title }]) => [name, title]));

/** Writes the JSON files into www/pkg. */
export function writeLibrary() {
  initSync({ module: readFileSync(new URL('pkg/bivouac_wasm_bg.wasm', WWW)) });
  const names = readdirSync(LIBRARY, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
  const library = names.map(readAlgorithm);
  writeFileSync(new URL('pkg/library.json', WWW), JSON.stringify(library));
  writeFileSync(new URL('pkg/examples.json', WWW), JSON.stringify(collectExamples(library)));
  writeFileSync(new URL('pkg/assignments.json', WWW), JSON.stringify(assignmentTitles()));
  writeFileSync(new URL('pkg/params.json', WWW), summarizeParams());
  writeFileSync(new URL('pkg/tables.json', WWW), JSON.stringify(collectTables()));
  writeFileSync(new URL('pkg/limits.json', WWW), JSON.stringify(call({ describe: {} }).limits));
}
