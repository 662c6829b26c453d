// Builds the site from www/ into a folder: node www/build/site.js FOLDER. The compiled cores must
// already be in www/pkg. Without a folder, it only generates the other files of www/pkg.

import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'vite';
import { SMALL_CORE, FULL_CORE, writeCores } from './cores.js';
import { writeDecks } from './decks.js';
import { writeLibrary } from './library.js';
import { embed, page, worker } from './vite.config.js';

const PKG = new URL('../pkg/', import.meta.url);
const [, , folder] = process.argv;

/**
 * @param {import('vite').UserConfig} config
 * @param {URL} into
 */
async function bundle(config, into) {
  const outDir = fileURLToPath(into);
  await build({
    ...config,
    configFile: false,
    logLevel: 'warn',
    build: { emptyOutDir: false, ...config.build, outDir },
  });
}

writeLibrary();
await bundle(worker(FULL_CORE), PKG);
await writeCores({ hasSmall: false });
if (folder) {
  const site = pathToFileURL(`${folder}/`);
  await bundle(worker(SMALL_CORE), PKG);
  await writeCores({ hasSmall: true });
  await bundle(page, site);
  // embed.html and the development server use only the full core.
  await writeCores({ hasSmall: false });
  await bundle(embed, site);
  writeDecks(site);
}
