// Defines the Vite plugin that delivers the UI texts to browsers. It replaces www/i18n/catalogs.js,
// which reads the texts from disk. Each language is split into groups that are downloaded
// separately. The `Part` type in i18n/catalogs.js describes the groups.

import { basename, dirname, join } from 'node:path';
import { catalogFiles, LANGUAGES, readCatalog } from '../i18n/catalogs.js';

const PREFIX = 'virtual:catalog/';

/**
 * The folders of www/ that contain the translations of each group. These groups are downloaded
 * together with the code that uses them. An algorithm's group has the name of its family.
 */
export const FOLDERS_BY_PART = {
  generals: ['algorithms/generals'],
  votes: ['algorithms/neighbours', 'algorithms/ben_or'],
  payments: ['algorithms/gossip', 'algorithms/lottery'],
  programs: ['programs'],
  lessons: ['lessons'],
  homework: ['lessons/homework'],
};
/** The groups of the built-in algorithms. The group `later` repeats all of them. */
const ALGORITHM_PARTS = ['generals', 'votes', 'payments'];

/**
 * Matches the keys in an algorithm's folder that other algorithms need too: its title for the menu,
 * and the labels of its settings.
 */
const SHARED_KEYS = /^(about|param)-/;

/**
 * Matches the keys of the UI texts that are downloaded after the first render: those for "All
 * settings", "How it works", the glossary, the checker and edge lists. The first download has only
 * the main value of each (a title or label), without its Fluent attributes.
 */
const DEFERRED_KEYS =
  /^(about-|question-|term-|[\w-]+-help$|core-(units|measures|sweep|check|grade|story|edge-list)$)/;

/**
 * The source code of one dynamic import for each language and each separately downloaded group of
 * UI texts. The English group `first` needs none, because it is bundled with the page.
 */
const loaders = Object.keys(LANGUAGES)
  .flatMap((tag) =>
    ['first', 'later', ...Object.keys(FOLDERS_BY_PART)].map((part) => `${tag}_${part}`),
  )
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
 * The group whose folder has a Fluent file. The files of all other folders are in `first`, except the
 * one for the charts of "Many runs".
 * @param {string} path
 */
function partOfFile(path) {
  if (basename(path) === 'many-runs.ftl') return 'later';
  const hasFile = (/** @type {string} */ folder) =>
    join(import.meta.dirname, '..', folder) === dirname(path);
  return (
    Object.entries(FOLDERS_BY_PART).find(([, folders]) => folders.some(hasFile))?.[0] ?? 'first'
  );
}

/**
 * Reads one group of a language's Fluent messages. Browsers download each group separately.
 * @param {string} language
 * @param {string} part the group, such as `first` or `lessons`
 */
export function readCatalogPart(language, part) {
  /** @param {string[]} parts */
  const messagesIn = (...parts) =>
    readCatalog(catalogFiles(language).filter((path) => parts.includes(partOfFile(path)))).body;
  /** @param {{ id: string }} message */
  const isShared = ({ id }) => SHARED_KEYS.test(id);
  /** @param {{ id: string }} message */
  const isDeferred = ({ id }) => DEFERRED_KEYS.test(id);
  if (ALGORITHM_PARTS.includes(part))
    return messagesIn(part).filter((message) => !isShared(message) && !isDeferred(message));
  // A lesson can show the chart of its runs without waiting for the group `later`.
  if (part === 'lessons') return messagesIn(part, 'later');
  if (part in FOLDERS_BY_PART) return messagesIn(part);
  const ofAlgorithms = messagesIn(...ALGORITHM_PARTS);
  if (part === 'later') {
    const unshared = ofAlgorithms.filter((message) => isDeferred(message) || !isShared(message));
    return [...messagesIn('later'), ...messagesIn('first').filter(isDeferred), ...unshared];
  }
  return [...messagesIn('first'), ...ofAlgorithms.filter(isShared)].map((message) =>
    isDeferred(message) ? { ...message, attributes: {} } : message,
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
