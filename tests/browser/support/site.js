// Serves the built site for the tests in a subfolder, so that an address in the page fails if it is
// not relative.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { preview } from 'vite';

/** @import { Plugin } from 'vite' */

const root = fileURLToPath(new URL('../../../www', import.meta.url));
const BASE = '/under/a/path/';
const HOSTS = new URL('hosts/', import.meta.url);
const CORE = new URL('../../../www/pkg/', import.meta.url);
/** @type {Record<string, string>} */
const TYPES = { html: 'text/html', js: 'text/javascript', wasm: 'application/wasm' };

/**
 * Adds pages that only tests need, and the core for them.
 * @returns {Plugin}
 */
function hosts() {
  return {
    name: 'bivouac-test-hosts',
    configurePreviewServer({ middlewares }) {
      middlewares.use(`${BASE}hosts/`, (request, response) => {
        const name = (request.url ?? '').split('?', 1)[0].slice(1);
        response.setHeader('content-type', TYPES[name.split('.').at(-1) ?? ''] ?? 'text/plain');
        const folder = name.startsWith('bivouac_wasm') ? CORE : HOSTS;
        response.end(/^[a-z_]+\.[a-z]+$/.test(name) ? readFileSync(new URL(name, folder)) : '');
      });
    },
  };
}

/**
 * @param {string} path
 * @returns {string} where Cargo has built it
 */
export const built = (path) => resolve(root, '..', process.env.CARGO_TARGET_DIR ?? 'target', path);

/** A core that fails when a scenario asks for it, as `cargo xtask test` builds it. */
export const sabotaged = () => readFileSync(built('sabotage/bivouac_wasm_bg.wasm'));

/**
 * Vite would compress the core again for each page that a test opens.
 * @type {Plugin}
 */
const uncompressed = {
  name: 'bivouac-uncompressed',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, _, next) => {
      delete request.headers['accept-encoding'];
      next();
    });
  },
};

/**
 * Lets the browser cache the files with a hash in their name, as most hosts do. A test's second page
 * then loads faster.
 * @type {Plugin}
 */
const cachedAssets = {
  name: 'bivouac-cached-assets',
  configurePreviewServer({ middlewares }) {
    middlewares.use(`${BASE}assets/`, (_, response, next) => {
      response.setHeader('Cache-Control', 'max-age=600');
      next();
    });
  },
};

/**
 * Answers every request for the core with another one.
 * @param {Buffer} core
 * @returns {Plugin}
 */
const exchange = (core) => ({
  name: 'exchange-core',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      if (!request.url?.includes('/bivouac_wasm_bg-')) return next();
      response.setHeader('Content-Type', 'application/wasm');
      response.end(core);
    });
  },
});

/**
 * @param {{ port?: number, core?: Buffer, folder?: string, plugins?: Plugin[] }} [how] with another
 *   core than the site's own, or another site
 * @returns {Promise<{ url: string, close: () => Promise<void> }>}
 */
export async function serve({ port = 0, core, folder = '../dist', plugins = [] } = {}) {
  const server = await preview({
    configFile: false,
    root,
    base: BASE,
    plugins: [uncompressed, ...plugins, hosts(), ...(core ? [exchange(core)] : [])],
    logLevel: 'warn',
    build: { outDir: folder },
    preview: { host: '127.0.0.1', port, strictPort: port !== 0, cors: false },
  });
  const url = server.resolvedUrls?.local[0];
  if (!url) throw new Error('the server has no address');
  return { url, close: () => server.close() };
}

/** Playwright's set-up: serves the site while the specs run. They read its address from the
 * environment. */
export default async function setUp() {
  const { url, close } = await serve({ plugins: [cachedAssets] });
  process.env.SITE = url;
  return close;
}
