// Finds the languages and their Fluent files on disk. A catalog holds the parsed files of one
// language. This module runs only in Node. For browsers, www/build/catalogs.js substitutes a module
// with the same exports, which downloads each catalog in several parts.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { FluentResource } from '@fluent/bundle';

/**
 * The groups of UI texts that are downloaded separately. `first` is loaded with the page. `later`
 * follows the first run, and has the texts for "All settings", "How it works", "Many runs", the
 * checker and all built-in algorithms. The other groups are loaded with the code that uses them. They
 * are named after a family of algorithms or a feature, such as `votes` or `lessons`
 * (www/build/catalogs.js).
 * @typedef {string} Part
 */

const I18N_FOLDER = fileURLToPath(new URL('.', import.meta.url));

/**
 * The sorted paths of a folder's entries.
 * @param {string} folder
 * @returns {string[]}
 */
const pathsIn = (folder) =>
  readdirSync(folder)
    .sort()
    .map((name) => join(folder, name));

/** The folders that have a Fluent file for each language, such as `en.ftl`. */
const FEATURE_FOLDERS = [
  ...['../algorithms', '../../crate/algorithms/src', '../../crate/programs/library'].flatMap(
    (folder) => pathsIn(join(I18N_FOLDER, folder)),
  ),
  ...[
    '../programs',
    '../lessons',
    '../lessons/homework',
    '../../crate/core/examples',
    '../../crate/core/translations',
  ].map((folder) => join(I18N_FOLDER, folder)),
];

/**
 * The paths of all Fluent files of a language.
 * @param {string} language
 * @returns {string[]}
 */
export const catalogFiles = (language) => [
  ...pathsIn(join(I18N_FOLDER, language)).filter((path) => path.endsWith('.ftl')),
  ...FEATURE_FOLDERS.map((folder) => join(folder, `${language}.ftl`)).filter(existsSync),
];

/**
 * Parses Fluent files into one catalog.
 * @param {string[]} paths
 */
export const readCatalog = (paths) =>
  new FluentResource(
    paths.map((path) => readFileSync(path, 'utf8').replaceAll('\r\n', '\n')).join('\n'),
  );

/**
 * Reads a language's own name for itself, such as "Deutsch".
 * @param {string} tag the language tag, which is also the name of its folder
 */
function readLanguageName(tag) {
  const [message] = new FluentResource(readFileSync(join(I18N_FOLDER, tag, 'language.ftl'), 'utf8'))
    .body;
  return String(message.value);
}

/**
 * Maps each language tag to the language's native name. English comes first.
 * @type {Record<string, string>}
 */
export const LANGUAGES = Object.fromEntries(
  ['en', ...readdirSync(I18N_FOLDER).sort()]
    .filter((tag) => existsSync(join(I18N_FOLDER, tag, 'language.ftl')))
    .map((tag) => [tag, readLanguageName(tag)]),
);

/**
 * The English catalog. It is always loaded, because it is the fallback for missing translations.
 */
export const ENGLISH = readCatalog(catalogFiles('en'));

/**
 * Loads one group of a language's UI texts. This version for Node.js ignores `part` and loads all
 * groups. In the browser, `part` defaults to `first`.
 * @type {(language: string, part?: Part) => Promise<FluentResource>}
 */
export const loadCatalog = async (language) => readCatalog(catalogFiles(language));

/**
 * Reports a missing or broken translation. This Node version throws, to fail the test or build. In
 * the browser it only logs.
 * @type {(message: string) => void}
 */
export const reportBug = (message) => {
  throw new Error(message);
};
