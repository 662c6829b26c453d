// Runs the development server for `cargo xtask dev`. Vite serves the page from its sources, and
// generated files are rebuilt when their sources change. Usage: `node www/build/dev.js PORT`.

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join, relative } from 'node:path';
import { promisify } from 'node:util';
import { createServer, normalizePath, preview } from 'vite';
import { page } from './vite.config.js';

const ROOT = join(import.meta.dirname, '../..');
const HOST = '127.0.0.1';
/**
 * Matches the sources of www/pkg. The page depends on that folder, so a change triggers a build
 * immediately.
 */
const PKG_SOURCES = /\.rs$|\.toml$|^crate\/(programs\/library|core\/examples)\/|^www\/worker\//;
/**
 * Matches the URLs that exist only in the built site. The site is rebuilt when a browser requests
 * one.
 */
const BUILT_URLS = /^\/(embed\.html|docs\/|decks\/|[\w-]+\.txt)/;

// Set NODE_ENV now, or Vite's `preview` would set it to production for the whole process. Builds
// get the original environment.
const env = { ...process.env };
process.env.NODE_ENV = 'development';

// Whether the built site is out of date. It is not built at startup, because the page itself does
// not need it.
let isStale = true;
let lastBuild = Promise.resolve(true);

/** @returns {Promise<boolean>} false after an error, which the terminal and the page show */
async function build() {
  isStale = false;
  console.log('Building…');
  try {
    await promisify(execFile)('cargo', ['xtask', 'build', '--quick'], { cwd: ROOT, env });
    console.log('Built.');
    return true;
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    console.error(message);
    server.ws.send({ type: 'error', err: { message, stack: '' } });
    return false;
  }
}

/** Builds run one at a time. All changes during a build share the next one. */
function buildIfStale() {
  // `cargo xtask test` replaces the site by one without the guides.
  const needsBuild = () => isStale || !existsSync(join(ROOT, 'dist/docs'));
  lastBuild = lastBuild.then((succeeded) => (needsBuild() ? build() : succeeded));
  return lastBuild;
}

function reload() {
  server.environments.client.moduleGraph.invalidateAll();
  server.ws.send({ type: 'full-reload' });
}

/** @type {import('vite').Plugin} */
const buildOnRequest = {
  name: 'bivouac-build-on-request',
  configureServer({ middlewares }) {
    middlewares.use(async (request, _, next) => {
      if (BUILT_URLS.test(request.url ?? '')) await buildIfStale();
      next();
    });
  },
};

const site = await preview({ configFile: false, root: ROOT, preview: { host: HOST, port: 0 } });
const server = await createServer({
  ...page,
  configFile: false,
  clearScreen: false,
  plugins: [page.plugins, buildOnRequest],
  // Exclude Node's modules, because Vite's dependency scan also reads i18n/catalogs.js, which a
  // plugin replaces for browsers.
  optimizeDeps: { entries: 'index.html', exclude: builtinModules.map((name) => `node:${name}`) },
  server: {
    host: HOST,
    port: Number(process.argv[2]),
    proxy: { [BUILT_URLS.source]: { target: site.resolvedUrls?.local[0] } },
    // The page must not reload while a build has written only some of the files.
    watch: { ignored: '**/www/pkg/**' },
  },
});

server.watcher.add(['Cargo.toml', 'crate', 'docs'].map((path) => join(ROOT, path)));
server.watcher.on('all', async (_, file) => {
  const path = normalizePath(relative(ROOT, file));
  isStale = true;
  if (PKG_SOURCES.test(path)) {
    if (await buildIfStale()) reload();
  } else if (path.endsWith('.ftl')) {
    // Trigger the reload here, because Vite does not know that the page's UI texts depend on a
    // newly created .ftl file.
    reload();
  }
});
await server.listen();
server.printUrls();
