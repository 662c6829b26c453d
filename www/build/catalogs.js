// The Vite plugin that gives browsers the UI texts. It replaces www/i18n/catalogs.js, which reads
// them from the disk. Each language is split into four modules that are downloaded separately:
// `first`, `later`, `programs` and `lessons`.

import { basename, dirname } from 'node:path';
import { catalogFiles, LANGUAGES, readCatalog } from '../i18n/catalogs.js';

const PREFIX = 'virtual:catalog/';
/** The folders of www/ whose translations are downloaded with their code. */
const ON_DEMAND_FOLDERS = ['programs', 'lessons'];

/**
 * Matches the keys of the UI texts that are downloaded after the first render: those for "All
 * settings", "How it works" and the checker. The first download has only the main value of each (a
 * title or label), without its Fluent attributes.
 */
const DEFERRED_KEYS =
  /^(about-|question-|[\w-]+-help$|core-(units|measures|sweep|check|grade|story)$)/;

/**
 * The source code of one dynamic import for each language and each separately downloaded group of
 * UI texts. The English group `first` needs none, because it is bundled with the page.
 */
const loaders = Object.keys(LANGUAGES)
  .flatMap((tag) => ['first', 'later', ...ON_DEMAND_FOLDERS].map((part) => `${tag}_${part}`))
  .filter((name) => name !== 'en_first')
  .map((name) => `'${name}': () => import('${PREFIX}${name}')`);

const BROWSER_MODULE = `
  export { default as ENGLISH } from '${PREFIX}en_first';
  export const LANGUAGES = ${JSON.stringify(LANGUAGES)};
  const LOADERS = { ${loaders} };
  export const loadCatalog = async (language, part = 'first') =>
    (await LOADERS[language + '_' + part]()).default;
  export const reportBug = (message) => console.error(message);`;

/**
 * Returns the parsed Fluent messages of one language that belong to one separately downloaded
 * group.
 * @param {string} language
 * @param {string} part the group: `first`, `later`, `programs` or `lessons`
 */
export function readCatalogPart(language, part) {
  const folderOf = (/** @type {string} */ path) => basename(dirname(path));
  const files = catalogFiles(language);
  if (ON_DEMAND_FOLDERS.includes(part))
    return readCatalog(files.filter((path) => folderOf(path) === part)).body;
  const { body } = readCatalog(files.filter((path) => !ON_DEMAND_FOLDERS.includes(folderOf(path))));
  if (part === 'later') return body.filter(({ id }) => DEFERRED_KEYS.test(id));
  return body.map((message) =>
    DEFERRED_KEYS.test(message.id) ? { ...message, attributes: {} } : message,
  );
}

/** @type {import('vite').Plugin} */
export const catalogs = {
  name: 'bivouac-catalogs',
  resolveId: (id) => (id.startsWith(PREFIX) ? `\0${id}` : null),
  load(id) {
    if (id.endsWith('/www/i18n/catalogs.js')) return BROWSER_MODULE;
    if (!id.startsWith(`\0${PREFIX}`)) return null;
    const [language, part] = id.slice(1 + PREFIX.length).split('_');
    for (const path of catalogFiles(language)) this.addWatchFile(path);
    // A browser reads JSON much faster than Fluent's syntax, or than the same value as code.
    const json = JSON.stringify({ body: readCatalogPart(language, part) });
    return `export default JSON.parse(${JSON.stringify(json)});`;
  },
};
