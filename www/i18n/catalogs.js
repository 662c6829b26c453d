// Finds the languages and their Fluent files on disk. A catalog is all files of one language,
// parsed. This module runs in Node. For browsers, www/build/catalogs.js replaces it by
// one with the same exports, which contains what was found here.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { FluentResource } from '@fluent/bundle';

const I18N = fileURLToPath(new URL('.', import.meta.url));
/** The directories whose subfolders each have their own Fluent files. */
const PARTS = ['../families', '../../crate/programs/library'].map((folder) => join(I18N, folder));
const OF_CLI = ['examples', 'translations'].map((folder) => join(I18N, '../../crate/cli', folder));

/**
 * @param {string} folder
 * @returns {string[]} the paths of what it contains
 */
const pathsIn = (folder) =>
  readdirSync(folder)
    .sort()
    .map((name) => join(folder, name));

/**
 * Lists the Fluent files of a language. It reads the disk, so it runs only in Node.
 * @param {string} language
 * @returns {string[]} the paths of its Fluent files
 */
export const catalogFiles = (language) => [
  ...pathsIn(join(I18N, language)).filter((path) => path.endsWith('.ftl')),
  ...[...OF_CLI, ...PARTS.flatMap(pathsIn)]
    .map((folder) => join(folder, `${language}.ftl`))
    .filter(existsSync),
];

/** @param {string} language */
const readCatalog = (language) =>
  new FluentResource(
    catalogFiles(language)
      .map((path) => readFileSync(path, 'utf8').replaceAll('\r\n', '\n'))
      .join('\n'),
  );

/** @param {string} tag the name of a folder */
function nameOf(tag) {
  const [message] = new FluentResource(readFileSync(join(I18N, tag, 'language.ftl'), 'utf8')).body;
  return String(message.value);
}

/**
 * The name of each language in that language, by its tag. English comes first.
 * @type {Record<string, string>}
 */
export const LANGUAGES = Object.fromEntries(
  ['en', ...readdirSync(I18N).sort()]
    .filter((tag) => existsSync(join(I18N, tag, 'language.ftl')))
    .map((tag) => [tag, nameOf(tag)]),
);

/** The English catalog is always there, because it fills the gaps of the others. */
export const ENGLISH = readCatalog('en');

/**
 * @param {string} language
 * @returns {Promise<FluentResource>}
 */
export const loadCatalog = async (language) => readCatalog(language);

/** In a browser, the sentences that `loadCatalog` has left out. Here it leaves out none. */
export const loadLaterCatalog = loadCatalog;

/**
 * Stops a test or a build. A browser only logs the mistake.
 * @type {(message: string) => void}
 */
export const reportBug = (message) => {
  throw new Error(message);
};
