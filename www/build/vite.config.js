// Configures the three Vite builds: the site, the same page as a single file (embed.html), and the
// worker's script.

import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { catalogs } from './catalogs.js';
import { linkPreview } from './link-preview.js';
import { oneFile } from './one-file.js';
import { pagePolicy } from './policy.js';
import { posterChunk, preloadPoster } from './poster.js';

/** @import { UserConfig } from 'vite' */

const root = fileURLToPath(new URL('..', import.meta.url));
const target = 'es2022';

/**
 * Use this package's Node version. Its browser version decodes entities with `innerHTML`, which the
 * content security policy forbids.
 */
const entities = 'decode-named-character-reference';
/**
 * A module lies in only one chunk, and the first download has fflate for links. So the code that writes
 * zips imports it by this name, and gets a copy of its own.
 */
const zips = 'fflate/browser';
const pathOf = (/** @type {string} */ name) => fileURLToPath(import.meta.resolve(name));
const resolve = { alias: { [entities]: pathOf(entities), [zips]: `${pathOf(zips)}?zips` } };

/**
 * Removes `@font-face` rules. Temml's style sheet declares a font for `\mathscr`, which the page
 * does not ship.
 */
const withoutFonts = {
  postcssPlugin: 'bivouac-without-fonts',
  /** @param {import('postcss').Root} sheet */
  Once: (sheet) => void sheet.walkAtRules('font-face', (rule) => void rule.remove()),
};

/** @param {string} text */
const pxToRem = (text) => text.replace(/(\d*\.?\d+)px\b/g, (_, px) => `${px / 16}rem`);

/**
 * The style sheets give lengths in px, like the drawing code. The build converts them to rem, so
 * that the whole page follows one scale: the font size of the root element (style/tokens.css).
 */
const scalableLengths = {
  postcssPlugin: 'bivouac-scalable-lengths',
  /** @param {import('postcss').Root} sheet */
  Once(sheet) {
    sheet.walkDecls((declaration) => void (declaration.value = pxToRem(declaration.value)));
    sheet.walkAtRules((rule) => void (rule.params = pxToRem(rule.params)));
  },
};

/**
 * Repeats the tokens of a dark system for the user who chooses the dark theme. One rule of CSS
 * cannot apply under either a media query or a selector.
 */
const chosenDarkTheme = {
  postcssPlugin: 'bivouac-chosen-dark-theme',
  /** @param {import('postcss').Root} sheet */
  Once(sheet) {
    sheet.walkAtRules('media', (media) => {
      if (media.params !== 'screen and (prefers-color-scheme: dark)') return;
      const copy = media.cloneAfter({ params: 'screen' });
      copy.walkRules((rule) => void (rule.selector = ":root[data-theme='dark']"));
    });
  },
};
const plugins = [withoutFonts, scalableLengths, chosenDarkTheme];

/**
 * The configuration shared by the site and embed.html. All paths are relative, so the page works at
 * any URL.
 * @type {UserConfig}
 */
const sharedConfig = { root, base: './', resolve, css: { postcss: { plugins } } };

/**
 * Preloads the chunks that main.js imports, so that the browser downloads them in parallel.
 * @type {import('vite').Plugin}
 */
const preloadPage = {
  name: 'bivouac-preload-page',
  transformIndexHtml: {
    order: 'post',
    handler: (_, { bundle }) =>
      Object.values(bundle ?? {})
        .filter(
          (chunk) => chunk.type === 'chunk' && /^(i18n|site|rolldown-runtime)$/.test(chunk.name),
        )
        .map(({ fileName }) => ({
          tag: 'link',
          injectTo: 'head',
          attrs: { rel: 'modulepreload', crossorigin: true, href: `./${fileName}` },
        })),
  },
};

/**
 * Records the source modules of each chunk in www/pkg/chunks.json. With that list,
 * tests/browser/loading.spec.js checks which sources a link downloads.
 * @type {import('vite').Plugin}
 */
const listChunks = {
  name: 'bivouac-list-chunks',
  generateBundle(_, bundle) {
    const sources = Object.values(bundle).flatMap((chunk) =>
      chunk.type === 'chunk' ? [[chunk.fileName, chunk.moduleIds]] : [],
    );
    writeFileSync(`${root}/pkg/chunks.json`, JSON.stringify(Object.fromEntries(sources)));
  },
};

/**
 * The configuration for the normal site, with code splitting.
 * @type {UserConfig}
 */
export const page = {
  ...sharedConfig,
  plugins: [catalogs, posterChunk, preloadPoster, preloadPage, linkPreview, pagePolicy, listChunks],
  build: {
    emptyOutDir: true,
    target,
    // The page has one style sheet, because Vite never repeats the failed download of a further one.
    cssCodeSplit: false,
    // No polyfill is needed: every browser that can run the page supports module preloading.
    modulePreload: { polyfill: false },
    // `cargo xtask` makes LICENSES.txt from this list.
    license: { fileName: 'packages.json' },
    // The page starts with three chunks: `main` starts the worker, `i18n` has the English
    // translations, and `site` is the page. Without these groups, the bundler would make about
    // forty chunks, because the page shares modules with lazily loaded views.
    rollupOptions: {
      output: {
        codeSplitting: {
          groups: [
            { name: 'main', test: /www[\\/]main\.js$/, priority: 2 },
            { name: 'i18n', test: /www[\\/]i18n[\\/]preference\.js$/, priority: 1 },
            { name: 'site', test: /www[\\/]app[\\/]site\.js$/ },
          ],
        },
      },
    },
  },
};

/**
 * The configuration for embed.html, which has the whole page in one file.
 * @type {UserConfig}
 */
export const embed = {
  ...sharedConfig,
  plugins: [catalogs, oneFile('embed.html')],
  build: {
    target,
    modulePreload: false,
    cssCodeSplit: false,
    assetsInlineLimit: (path) => path.endsWith('.woff2') || undefined,
    // Bundle everything into one script. Lazily imported modules still run only when they are
    // imported.
    rollupOptions: { output: { codeSplitting: false } },
    chunkSizeWarningLimit: Infinity,
  },
};

/**
 * Returns the build configuration for a worker's script, which is a classic script rather than a
 * module. Each core has its own JavaScript bindings and therefore needs its own script.
 * @param {string} core the base name of the core's files
 * @returns {UserConfig}
 */
export const worker = (core) => ({
  root,
  resolve: { alias: { '../pkg/bivouac_wasm.js': `${root}/pkg/${core}.js` } },
  build: {
    target,
    lib: {
      entry: 'worker/worker.js',
      formats: ['iife'],
      name: 'bivouac',
      fileName: () => `${core}.worker.js`,
    },
  },
});
