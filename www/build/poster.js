// Defines the Vite plugins that make the poster (algorithms/generals/poster.js) one small and early
// download.

import { basename } from 'node:path';
import { build } from 'vite';

/** @import { Plugin, Rolldown } from 'vite' */

/** Of all that the poster imports, only the pen's styles are needed for their side effects. */
const moduleSideEffects = (/** @type {string} */ id) => id.endsWith('pen-styles.js');

/**
 * Bundles the poster with its own copies of the few functions that it uses. It must not wait for the
 * large chunks that have them, and a shared chunk would cost every link another download.
 * @type {Plugin}
 */
export const posterChunk = {
  name: 'bivouac-poster-chunk',
  apply: 'build',
  async load(entry) {
    if (!entry.endsWith('/generals/poster.js')) return null;
    const bundles = await build({
      configFile: false,
      logLevel: 'warn',
      build: {
        write: false,
        lib: { entry, formats: ['es'] },
        rollupOptions: { treeshake: { moduleSideEffects } },
      },
    });
    return /** @type {Rolldown.RolldownOutput[]} */ (bundles)[0].output[0].code;
  },
};

/** The path of the script that preloads the poster, once the build has named it. */
let preloader = '';

/**
 * Preloads the poster at the plain URL. main.js would ask for it about 0.4 s later on a slow line,
 * because it waits for the style sheet. A `<link>` cannot depend on the URL, and the content security
 * policy forbids inline scripts, so this needs a script file of one line.
 * @type {Plugin}
 */
export const preloadPoster = {
  name: 'bivouac-preload-poster',
  apply: 'build',
  generateBundle(_, bundle) {
    const poster = Object.values(bundle).find(({ name }) => name === 'poster');
    if (!poster) throw new Error('the poster has no chunk of its own');
    const load = `import('./${basename(poster.fileName)}').catch(() => {})`;
    const source = `if (!location.hash && !location.search) ${load};`;
    preloader = this.getFileName(this.emitFile({ type: 'asset', name: 'preload.js', source }));
  },
  transformIndexHtml: {
    order: 'post',
    handler: () => [
      {
        tag: 'script',
        injectTo: 'head',
        attrs: { type: 'module', async: true, fetchpriority: 'high', src: `./${preloader}` },
      },
    ],
  },
};
