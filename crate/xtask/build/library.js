// Finds the algorithms of the library, which are the folders of www/content/programs, and joins their files
// into one for the page. The page also needs a part of the table of parameters without a worker.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { call, initSync } from '../../../www/pkg/bivouac_wasm.js';

const WWW = new URL('../../../www/', import.meta.url);

/** @param {string} name of a folder */
function algorithm(name) {
  const read = (/** @type {string} */ file) =>
    readFileSync(new URL(`content/programs/${name}/${file}`, WWW), 'utf8').replaceAll('\r\n', '\n');
  const { sources, defaults, scenarios } = JSON.parse(read('algorithm.json'));
  return { name, program: read('program.py'), sources, defaults, scenarios };
}

/** The parameters, without what only the settings need. */
function params() {
  initSync({ module: readFileSync(new URL('pkg/bivouac_wasm_bg.wasm', WWW)) });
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

/** Writes library.json and params.json into www/pkg. */
export function writeLibrary() {
  const names = readdirSync(new URL('content/programs/', WWW), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
  writeFileSync(new URL('pkg/library.json', WWW), JSON.stringify(names.map(algorithm)));
  writeFileSync(new URL('pkg/params.json', WWW), params());
}
