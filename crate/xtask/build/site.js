// Builds the site from www/ into a folder: node crate/xtask/build/site.js FOLDER. The files that
// Rust generates must already be in www/pkg.

import { cpSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'vite';
import { writeExamples } from './examples.js';
import { writeGuides } from './guides.js';
import { writeLibrary } from './library.js';
import { writePackage } from './lms.js';
import { writeMessages } from './messages.js';
import { embed, page, script } from './vite.config.js';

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

writeMessages();
writeLibrary();
// The code that draws needs the file of the library, so it is loaded only now.
(await import('./thumbnails.js')).writeThumbnails();
await bundle(script('worker/worker.js', 'worker.iife.js', 'bivouac'), new URL('pkg/', WWW));
await bundle(page, SITE, true);
await bundle(embed, SITE);
await bundle(script('embed/element.js', 'embed.js', 'bivouacScene'), new URL('v1/', SITE));
await bundle(script('embed/notebook.js', 'notebook.js'), new URL('v1/', SITE));
cpSync(new URL('embed/messages.schema.json', WWW), new URL('v1/messages.schema.json', SITE));
writeExamples(SITE);
writePackage(SITE);
writeGuides(SITE);
