// Builds the site from www/ into a folder: node crate/xtask/build/site.js FOLDER. The compiled core
// must already be in www/pkg. Without a folder, it only adds the other files that the page imports
// from there.

import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'vite';
import { writeGuides } from './guides.js';
import { writeLibrary } from './library.js';
import { embed, page, worker } from './vite.config.js';

const WWW = new URL('../../../www/', import.meta.url);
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
await bundle(worker, new URL('pkg/', WWW));
if (folder) {
  const site = pathToFileURL(`${folder}/`);
  await bundle(page, site);
  await bundle(embed, site);
  writeGuides(site);
}
