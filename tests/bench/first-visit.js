// The first visit with a link to a run: how long it takes until the stage is drawn. Each visit has
// a new browser with an empty cache, and no debugger, which would make it read every script twice.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../browser/support/site.js';
import { LAUNCH } from './support/browser.js';
import { WAIT } from './support/rows.js';
import { measure } from './support/sites.js';

const { executablePath = '', args = [] } = LAUNCH;
const RUN = 'v=2&alg=om&n=7&t=2';
const ROUNDS = 7;

/** In the page: tells the server when the first frame with a picture of the run has ended. */
function watch() {
  const stage = document.querySelector('#stage');
  const drawn = document.querySelector('[data-digest]') && stage && 'drawn' in stage;
  if (drawn) fetch(`drawn?${performance.now()}`);
  else requestAnimationFrame(() => setTimeout(watch));
}

/** The browser has no time for a page while it starts. */
const WAITING = `<script>setTimeout(() => location.replace('./' + location.hash), 1500)</script>`;

/** @type {(ms: number) => void} */
let tell = () => {};

/**
 * Serves a site whose page tells when it is drawn.
 * @type {typeof serve}
 */
const watched = ({ folder = '' } = {}) =>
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

/**
 * @param {string} url
 * @returns {Promise<number[]>} milliseconds
 */
async function visit(url) {
  const profile = mkdtempSync(join(tmpdir(), 'bivouac-visit-'));
  const drawn = new Promise((resolve) => {
    tell = resolve;
    setTimeout(resolve, 60_000).unref();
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
  if (time === undefined) throw new Error('the stage was not drawn within a minute');
  return [time];
}

await measure(
  [{ what: 'First visit with a link, until the stage is drawn', goal: WAIT }],
  visit,
  ROUNDS,
  watched,
);
