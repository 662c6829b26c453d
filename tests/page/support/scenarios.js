// The examples, further scenarios that tests use, and the digests that every machine must find.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { EXAMPLES } from '../../../www/store/examples.js';
import { LIBRARY } from '../../../www/programs/library.js';
import { namesIn } from './folders.js';

const further = new URL('../../data/scenarios/', import.meta.url);
const golden = new URL('../../data/golden/', import.meta.url);

/** The entry in the table for a scenario that is refused for its cost, so it has no digest. */
export const REFUSED = '-';

/** @param {URL} file */
const read = (file) => readFileSync(file, 'utf8').trim();

/** @returns {Map<string, string>} the text of each example and further scenario by its name */
export const scenarios = () =>
  new Map([
    ...namesIn(further).map(
      (file) => /** @type {const} */ ([basename(file, '.bivouac'), read(new URL(file, further))]),
    ),
    ...EXAMPLES.map(({ name, text }) => /** @type {const} */ ([name, text])),
  ]);

/** The examples that are programs of the library, which stores their digests. */
const libraryGoldens = () =>
  LIBRARY.flatMap(({ name: algorithm, scenarios }) =>
    Object.entries(scenarios).flatMap(([key, { digest }]) =>
      EXAMPLES.filter(({ name }) => name === `${algorithm}-${key}`).map(({ name, text }) => ({
        name,
        digest,
        scenario: text,
      })),
    ),
  );

/** @typedef {{ name: string, digest: string, scenario: string }} Golden */

/** @returns {Golden[]} the examples and further scenarios */
export const goldens = () =>
  rowsOf('digests')
    .map(([name = '', digest = '', scenario = '']) => ({ name, digest, scenario }))
    .concat(libraryGoldens());

/** @returns {Golden[]} programs that do the same as the built-in algorithms, a thousand of each */
export const programs = () =>
  ['ben-or', 'majority', 'oral-messages'].flatMap((name) => {
    const program = read(new URL(`../program/${name}.py`, golden));
    return rowsOf(`programs/${name}`).map(([digest = '', settings = '']) => ({
      name,
      digest,
      scenario: `v=2&alg=program&${settings}&py=${encodeURIComponent(program)}`,
    }));
  });

/**
 * @param {string} table
 * @returns {string[][]} its rows without comments
 */
const rowsOf = (table) =>
  read(new URL(`${table}.tsv`, golden))
    .split('\n')
    .filter((event) => !event.startsWith('#'))
    .map((event) => event.split('\t'));
