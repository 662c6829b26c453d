// The first visit with a link to a run: how long it takes until the stage is drawn. Each visit has
// a new browser with an empty cache, and no debugger, which would make it read every script twice.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import config from '../browser/playwright.config.js';
import { serve } from '../browser/site.js';
import { earlier } from './lib/earlier.js';
import { race, within } from './lib/rows.js';

const { executablePath = '', args = [] } = config.projects?.[0].use?.launchOptions ?? {};
const RUN = 'v=1&alg=om&n=7&t=2';
const ROUNDS = 9;

/** In the page: tells the server when the first picture of the run has been drawn. */
function watch() {
  const canvas = /** @type {HTMLCanvasElement | null} */ (document.querySelector('#stage canvas'));
  const drawn = document.querySelector('[data-digest]') && canvas?.dataset.inFlight;
  if (!drawn) requestAnimationFrame(watch);
  else
    requestAnimationFrame((now) => {
      fetch(`drawn?${now}`);
    });
}

/** The browser has no time for a page while it starts. */
const WAITING = `<script>setTimeout(() => location.replace('./' + location.hash), 1500)</script>`;

/** @type {(ms: number) => void} */
let tell = () => {};

/** Serves a site whose page tells when it is drawn. @param {string} folder */
const watched = (folder) =>
  serve({
    folder,
    plugins: [
      {
        name: 'bivouac-watch-visit',
        configurePreviewServer({ middlewares }) {
          middlewares.use((request, response, next) => {
            const [path, query] = (request.url ?? '').split('?');
            const name = path.split('/').at(-1);
            const html = () => readFileSync(join(folder, 'index.html'), 'utf8');
            if (name === 'drawn') tell(Number(query));
            response.setHeader(
              'Content-Type',
              name === 'watch.js' ? 'text/javascript' : 'text/html',
            );
            if (name === 'drawn') response.end();
            else if (name === 'watch.js') response.end(`${watch}\nwatch();`);
            else if (name === 'waiting') response.end(WAITING);
            else if (name === '') {
              response.end(html().replace('</head>', '<script src="./watch.js"></script></head>'));
            } else {
              response.removeHeader('Content-Type');
              next();
            }
          });
        },
      },
    ],
  });

/** @param {string} url @returns {Promise<number>} milliseconds */
async function visit(url) {
  const profile = mkdtempSync(join(tmpdir(), 'bivouac-visit-'));
  const drawn = new Promise((resolve) => {
    tell = resolve;
  });
  const browser = spawn(
    executablePath,
    [
      ...args,
      '--headless=new',
      '--window-size=1440,900',
      `--user-data-dir=${profile}`,
      `${url}waiting#${RUN}`,
    ],
    { stdio: 'ignore', detached: true },
  );
  const time = await drawn;
  // The browser has many processes, which write into the profile until they end.
  process.kill(-Number(browser.pid), 'SIGKILL');
  await once(browser, 'exit');
  rmSync(profile, { recursive: true, force: true, maxRetries: 9, retryDelay: 200 });
  return time;
}

const [now, before] = [
  await watched(join(import.meta.dirname, '../../dist')),
  await watched(earlier.folder),
];
try {
  const { time, ratio } = await race(
    () => visit(now.url),
    () => visit(before.url),
    ROUNDS,
  );
  within('First visit with a link, until the stage is drawn', time, 'ms', 1000, {
    say: 'Whoever opens a link for the first time sees the run after {}.',
  });
  within('The same against the earlier build', ratio, '×', 0.85, {
    why: 'It reads more sentences and styles now, and draws more parts.',
  });
} finally {
  await Promise.all([now.close(), before.close()]);
}
