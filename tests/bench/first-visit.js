// The first visit: how long it takes until the poster and the stage are drawn, over loopback and over a
// slow line, and how long the first answer then waits. Each visit has a new browser with an empty
// cache, and no debugger, which would make it read every script twice.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { eightFrames } from '../browser/support/embeds.js';
import { inBrowser, LAUNCH, newPage } from './support/browser.js';
import { WAIT } from './support/rows.js';
import { FOLDERS, measure } from './support/sites.js';
import { slowLine } from './support/slow-line.js';

const { executablePath = '', args = [] } = LAUNCH;
const GENERALS = 'v=2&alg=om&n=7&t=2';
const ROUNDS = { loopback: 7, slow: 3 };
const SLOW = 'First visit at 1.6 Mbit/s and 150 ms for each request';
/** The goal for the poster on the slow line, in ms. */
const POSTER_WAIT = 1200;

/** The addresses that are opened over the slow line. */
const SLOW_VISITS = {
  'a link to the generals': `#${GENERALS}`,
  'a link to the neighbours': '#v=2&alg=neighbours&n=9',
  'a link to the lottery': '#v=2&alg=lottery&n=4',
  'a link to Raft': '#v=2&alg=raft&n=5',
  'a frame of the site': `?controls=basic#${GENERALS}`,
  'embed.html': `embed.html#${GENERALS}`,
};

/** @type {Record<string, string>} */
const TYPES = { '.js': 'text/javascript', '.css': 'text/css', '.wasm': 'application/wasm' };

/**
 * In the page: tells the server when the first frame with the stage has ended, and the first with
 * either the stage or the poster. With `?answer`, it answers the first question two seconds later
 * instead, and reports the times from then until the run moves, and until the answer is judged.
 */
async function watch() {
  const answers = location.search === '?answer';
  const attribute = (/** @type {string} */ selector, /** @type {string} */ name) =>
    document.querySelector(selector)?.getAttribute(name);
  /** @param {() => unknown} holds */
  async function timeWhen(holds) {
    while (!holds()) await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
    return performance.now();
  }
  const hasStage = () =>
    Number(attribute('.stage-canvas', 'width')) && attribute('[data-digest]', 'data-digest');
  const pictured = await timeWhen(() => hasStage() || attribute('#poster', 'width'));
  const drawn = await timeWhen(hasStage);
  if (!answers) return fetch(`times?${drawn},${pictured}`);
  await new Promise((resolve) => setTimeout(resolve, 2000));
  const answered = performance.now();
  /** @type {HTMLElement} */ (document.querySelector('[data-answer]')).click();
  const moved = await timeWhen(() => attribute('#timeline .track', 'aria-valuenow') !== '0');
  const judged = await timeWhen(() => attribute('body', 'data-lesson') === 'done');
  return fetch(`times?${moved - answered},${judged - answered}`);
}

/** The browser has no time for a page while it starts. */
const WAITING = `<script>setTimeout(() => location.replace('./' + location.hash.slice(1)), 1500)</script>`;

/** @type {(times: number[]) => void} */
let tell = () => {};

/**
 * The files of a site. In its pages, the script that watches replaces the policy that forbids it.
 * @param {string} folder
 */
function watchedFiles(folder) {
  const page = (/** @type {string} */ name) =>
    readFileSync(join(folder, name), 'utf8').replace(
      /<meta http-equiv[^>]*>/,
      `<script>(${watch})()</script>`,
    );
  /** @type {Map<string, Buffer>} */
  const files = new Map();
  files.set('/', Buffer.from(page('index.html')));
  files.set('/embed.html', Buffer.from(page('embed.html')));
  for (const name of readdirSync(join(folder, 'assets')))
    files.set(`/assets/${name}`, readFileSync(join(folder, 'assets', name)));
  return files;
}

/** @param {{ folder?: string, isSlow?: boolean }} options */
async function host({ folder = '', isSlow = false } = {}) {
  const files = watchedFiles(folder);
  const line = slowLine(files);
  const server = createServer(({ url = '' }, response) => {
    const [path, query] = url.split('?');
    response.setHeader('Content-Type', TYPES[extname(path)] ?? 'text/html');
    if (path === '/waiting') line.bytes = 0;
    if (path === '/times') tell(query.split(',').map(Number));
    // The core is the last file that a picture waits for. What loads after the run is not counted.
    if (isSlow && path.endsWith('.wasm'))
      response.on('finish', () => console.log(`  ${line.bytes} bytes up to ${path} of ${folder}`));
    if (isSlow && files.has(path)) line.send(path, response);
    else response.end(path === '/waiting' ? WAITING : files.get(path));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}/`, line, close: async () => void server.close() };
}

/**
 * @param {string} url of the site
 * @param {string} address relative to it
 * @returns {Promise<number[]>} milliseconds
 */
async function visit(url, address) {
  const profile = mkdtempSync(join(tmpdir(), 'bivouac-visit-'));
  const reported = new Promise((resolve) => {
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
      `${url}waiting#${address}`,
    ],
    { stdio: 'ignore', detached: true },
  );
  const times = await reported;
  // The browser has many processes, which write into the profile until they end.
  process.kill(-Number(browser.pid), 'SIGKILL');
  await once(browser, 'exit');
  rmSync(profile, { recursive: true, force: true, maxRetries: 9, retryDelay: 200 });
  if (times === undefined) throw new Error(`${address}: the page reported nothing within a minute`);
  return times;
}

await measure(
  [{ what: 'First visit with a link, until the stage is drawn', goal: WAIT }],
  (url) => visit(url, `#${GENERALS}`),
  ROUNDS.loopback,
  host,
);

for (const [name, address] of Object.entries(SLOW_VISITS)) {
  await measure(
    [{ what: `${SLOW}: ${name}` }],
    (url) => visit(url, address),
    ROUNDS.slow,
    (site) => host({ ...site, isSlow: true }),
  );
}

await measure(
  [
    { what: `${SLOW}: the first lesson` },
    { what: `${SLOW}: the first picture`, goal: POSTER_WAIT },
  ],
  (url) => visit(url, ''),
  ROUNDS.slow,
  (site) => host({ ...site, isSlow: true }),
);

await measure(
  [
    { what: 'From the first answer of such a visit until its run moves', goal: WAIT / 2 },
    { what: 'From that answer until it is judged, after its run has played' },
  ],
  (url) => visit(url, '?answer'),
  ROUNDS.slow,
  (site) => host({ ...site, isSlow: true }),
);

await inBrowser(async (browser) => {
  const { url, line, close } = await host({ folder: FOLDERS[0], isSlow: true });
  const page = await newPage(browser);
  await page.goto(`${url.replace('127.0.0.1', 'localhost')}notes`);
  await page.setContent(eightFrames(url));
  for (const frame of page.mainFrame().childFrames())
    await frame.locator('[data-digest]').first().waitFor({ state: 'attached' });
  // Fonts and further sentences load after the first picture.
  await line.idle();
  console.log(`Eight frames load ${Math.round(line.bytes / 1000)} KB together.`);
  await close();
});
