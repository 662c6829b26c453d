// The Vite plugin that gives browsers the sentences. It replaces www/i18n/catalogs.js, which reads
// the disk. Each language but English becomes a module that is fetched when it is chosen.

import { catalogFiles, LANGUAGES, loadCatalog } from '../../../www/i18n/catalogs.js';

const PREFIX = 'virtual:catalog/';

const loaders = Object.keys(LANGUAGES)
  .filter((tag) => tag !== 'en')
  .map((tag) => `'${tag}': () => import('${PREFIX}${tag}')`);

const FOR_BROWSERS = `
  export { default as ENGLISH } from '${PREFIX}en';
  export const LANGUAGES = ${JSON.stringify(LANGUAGES)};
  const LOADERS = { ${loaders.join(', ')} };
  export const loadCatalog = async (language) => (await LOADERS[language]()).default;
  export const reportBug = (message) => console.error(message);`;

/** @type {import('vite').Plugin} */
export const catalogs = {
  name: 'bivouac-catalogs',
  resolveId: (id) => (id.startsWith(PREFIX) ? `\0${id}` : null),
  async load(id) {
    if (id.endsWith('/www/i18n/catalogs.js')) return FOR_BROWSERS;
    if (!id.startsWith(`\0${PREFIX}`)) return null;
    const language = id.slice(1 + PREFIX.length);
    for (const path of catalogFiles(language)) this.addWatchFile(path);
    // A browser reads JSON much faster than Fluent's syntax, or than the same value as code.
    const json = JSON.stringify(await loadCatalog(language));
    return `export default JSON.parse(${JSON.stringify(json)});`;
  },
};
