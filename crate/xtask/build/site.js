// Builds the site from www/ into a folder: node crate/xtask/build/site.js FOLDER. The files that
// Rust generates must already be in www/pkg.

import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'vite';
import { writeGuides } from './guides.js';
import { writeLibrary } from './library.js';
import { embed, page, worker } from './vite.config.js';

const WWW = new URL('../../../www/', import.meta.url);
const SITE = pathToFileURL(`${process.argv[2]}/`);

/** @param {import('vite').UserConfig} config @param {URL} folder @param {boolean} [empty] */
async function bundle(config, folder, empty = false) {
  const outDir = fileURLToPath(folder);
  await build({
    ...config,
    configFile: false,
    logLevel: 'warn',
    build: { ...config.build, outDir, emptyOutDir: empty },
  });
}

writeLibrary();
// The code that draws needs the file of the library, so it is loaded only now.
(await import('./thumbnails.js')).writeThumbnails();
await bundle(worker, new URL('pkg/', WWW));
await bundle(page, SITE, true);
await bundle(embed, SITE);
writeGuides(SITE);
