// Finds the algorithms of the library, which are the folders of www/programs, and joins their files
// into one for the page.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';

const WWW = new URL('../../../www/', import.meta.url);

/** @param {string} name of a folder */
function algorithm(name) {
  const read = (/** @type {string} */ file) =>
    readFileSync(new URL(`programs/${name}/${file}`, WWW), 'utf8').replaceAll('\r\n', '\n');
  const { sources, defaults, scenarios } = JSON.parse(read('algorithm.json'));
  return { name, program: read('program.py'), sources, defaults, scenarios };
}

/** Writes www/pkg/library.json. */
export function writeLibrary() {
  const names = readdirSync(new URL('programs/', WWW), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
  writeFileSync(new URL('pkg/library.json', WWW), JSON.stringify(names.map(algorithm)));
}
