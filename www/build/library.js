// Joins the folders of the library and the examples into files for the page. The page also needs a
// part of the table of parameters without a worker.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { call, initSync } from '../pkg/bivouac_wasm.js';

const WWW = new URL('../', import.meta.url);
const LIBRARY = new URL('../crate/programs/library/', WWW);
const EXAMPLES = new URL('../crate/cli/examples/', WWW);

/** @param {string} name of a folder */
function algorithm(name) {
  const read = (/** @type {string} */ file) =>
    readFileSync(new URL(`${name}/${file}`, LIBRARY), 'utf8').replaceAll('\r\n', '\n');
  const { sources, defaults, scenarios } = JSON.parse(read('algorithm.json'));
  return { name, program: read('program.py'), sources, defaults, scenarios };
}

/** The parameters, without what only the settings need. */
function params() {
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
 * The scenarios of crate/cli/examples and of the library, each with its algorithm and family.
 * @param {ReturnType<typeof algorithm>[]} library
 */
function examples(library) {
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
    const { valid } = call({ parse: { text, file: true } });
    if (!valid) throw new Error(`the scenario ${name} is not valid: ${text}`);
    return { name, text, algorithm: valid.algorithm, family: valid.family };
  });
}

/** Writes library.json, examples.json and params.json into www/pkg. */
export function writeLibrary() {
  initSync({ module: readFileSync(new URL('pkg/bivouac_wasm_bg.wasm', WWW)) });
  const names = readdirSync(LIBRARY, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
  const library = names.map(algorithm);
  writeFileSync(new URL('pkg/library.json', WWW), JSON.stringify(library));
  writeFileSync(new URL('pkg/examples.json', WWW), JSON.stringify(examples(library)));
  writeFileSync(new URL('pkg/params.json', WWW), params());
}
