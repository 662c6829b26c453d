// The Vite plugin that gives browsers the sentences. It replaces www/i18n/catalogs.js, which reads
// the disk. Each language becomes two modules: what the first picture may need, and the rest.

import { catalogFiles, LANGUAGES, loadCatalog } from '../i18n/catalogs.js';

const PREFIX = 'virtual:catalog/';

/**
 * The messages of the second module: those of All settings, the tab Code and checks. The first
 * module has only their values, which are titles and labels, and not their attributes.
 */
const LATER =
  /^(about-|question-|editor-|core-(help|units|measures|sweep|check|exhaustive|unfinished|grade|story)$)/;

/** @param {string} part */
const loaders = (part) =>
  Object.keys(LANGUAGES)
    .filter((tag) => tag !== 'en' || part === 'later')
    .map((tag) => `'${tag}': () => import('${PREFIX}${tag}_${part}')`);

const FOR_BROWSERS = `
  export { default as ENGLISH } from '${PREFIX}en_first';
  export const LANGUAGES = ${JSON.stringify(LANGUAGES)};
  const FIRST = { ${loaders('first')} };
  const LATER = { ${loaders('later')} };
  export const loadCatalog = async (language) => (await FIRST[language]()).default;
  export const loadLaterCatalog = async (language) => (await LATER[language]()).default;
  export const reportBug = (message) => console.error(message);`;

/**
 * @param {string} language
 * @param {string} part `first` or `later`
 */
export async function messagesOf(language, part) {
  const { body } = await loadCatalog(language);
  if (part === 'later') return body.filter(({ id }) => LATER.test(id));
  return body.map((message) => (LATER.test(message.id) ? { ...message, attributes: {} } : message));
}

/** @type {import('vite').Plugin} */
export const catalogs = {
  name: 'bivouac-catalogs',
  resolveId: (id) => (id.startsWith(PREFIX) ? `\0${id}` : null),
  async load(id) {
    if (id.endsWith('/www/i18n/catalogs.js')) return FOR_BROWSERS;
    if (!id.startsWith(`\0${PREFIX}`)) return null;
    const [language, part] = id.slice(1 + PREFIX.length).split('_');
    for (const path of catalogFiles(language)) this.addWatchFile(path);
    // A browser reads JSON much faster than Fluent's syntax, or than the same value as code.
    const json = JSON.stringify({ body: await messagesOf(language, part) });
    return `export default JSON.parse(${JSON.stringify(json)});`;
  },
};
