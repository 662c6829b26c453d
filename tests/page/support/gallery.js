// The shipped scenarios and the digests that every machine must find for them.

import { readFileSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { CARDS } from '../../../www/store/library.js';

const scenarios = new URL('../../../www/scenarios/', import.meta.url);
const ENDING = '.bivouac';
const golden = new URL('../../data/golden/', import.meta.url);

/** The entry in the table for a scenario that is refused for its cost, so it has no digest. */
export const REFUSED = '-';

/** @param {URL} file */
const read = (file) => readFileSync(file, 'utf8').trim();

/** @returns {Map<string, string>} the text of each shipped scenario by its name */
export function gallery() {
  const files = readdirSync(scenarios)
    .filter((file) => file.endsWith(ENDING))
    .sort();
  const all = new Map(
    files.map((file) => [basename(file, ENDING), read(new URL(file, scenarios))]),
  );
  for (const { name, scenario } of CARDS) all.set(name, scenario);
  return all;
}

/** @typedef {{ name: string, digest: string, scenario: string }} Golden */

/** @returns {Golden[]} the shipped scenarios */
export const goldens = () =>
  rowsOf('digests')
    .map(([name = '', digest = '', scenario = '']) => ({ name, digest, scenario }))
    .concat(CARDS);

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

/** @param {string} table @returns {string[][]} its rows without comments */
const rowsOf = (table) =>
  read(new URL(`${table}.tsv`, golden))
    .split('\n')
    .filter((row) => !row.startsWith('#'))
    .map((row) => row.split('\t'));
