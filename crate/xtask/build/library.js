// Finds the algorithms of the library, which are the folders of www/programs, and joins their files
// into one for the page.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { LANGUAGES } from '../../../www/i18n/preference.js';

const WWW = new URL('../../../www/', import.meta.url);

/** @param {string} name of a folder */
function algorithm(name) {
  const read = (/** @type {string} */ file) =>
    readFileSync(new URL(`programs/${name}/${file}`, WWW), 'utf8').replaceAll('\r\n', '\n');
  const texts = Object.keys(LANGUAGES).map((code) => [code, JSON.parse(read(`${code}.json`))]);
  const { sources, defaults, scenarios } = JSON.parse(read('algorithm.json'));
  return {
    name,
    program: read('program.py'),
    sources,
    defaults,
    scenarios,
    texts: Object.fromEntries(texts),
  };
}

/** Writes www/pkg/library.json. */
export function writeLibrary() {
  const names = readdirSync(new URL('programs/', WWW), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
  writeFileSync(new URL('pkg/library.json', WWW), JSON.stringify(names.map(algorithm)));
}
