// A small client of the WebDriver protocol for WebKitGTK, whose browser Playwright cannot drive. It
// opens pages and runs scripts in them, nothing else. It needs a display.

import { execFileSync, spawn } from 'node:child_process';
import { createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { find } from '../../../crate/xtask/scripts/browsers.js';

const PATIENCE_MS = 60_000;
const STEP_MS = 100;

/**
 * Makes WebKit use its older WebAssembly interpreter. On x86-64, the in-place interpreter (IPInt)
 * of WebKitGTK 2.50 restores two registers from below the stack pointer after a call. If a signal
 * arrives at that moment, its frame can overwrite them, and the page's process crashes.
 */
const WITHOUT_IPINT = { JSC_useWasmIPInt: 'false' };

/**
 * @typedef {{ open(url: string): Promise<void>, evaluate(body: string): Promise<unknown>,
 *   until(body: string): Promise<unknown>, enter(frame: number): Promise<void>, close():
 *   Promise<void> }} Browser after `enter`, scripts run in a frame of the page, until another page
 *   is opened
 */

/** Debian keeps the browser that the driver starts in the library's own folder. */
function program() {
  const files = execFileSync('dpkg', ['-L', 'libwebkit2gtk-4.1-0'], { encoding: 'utf8' });
  const path = files.split('\n').find((file) => file.endsWith('/MiniBrowser'));
  if (!path) throw new Error('libwebkit2gtk-4.1-0 brings no MiniBrowser');
  return path;
}

/** @returns {Promise<number>} a port that nobody listens on */
function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const address = server.address();
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0));
    });
  });
}

/**
 * Repeats a question until the answer is neither an error nor empty.
 * @template T
 * @param {() => Promise<T>} question
 * @returns {Promise<T>}
 */
async function patiently(question) {
  const end = Date.now() + PATIENCE_MS;
  for (;;) {
    const answer = await question().catch((error) => {
      if (Date.now() >= end) throw error;
      return null;
    });
    if (answer || Date.now() >= end) return /** @type {T} */ (answer);
    await pause(STEP_MS);
  }
}

/**
 * @param {string} url
 * @param {string} method
 * @param {object} [body]
 */
async function call(url, method, body) {
  const response = await fetch(url, { method, body: body && JSON.stringify(body) });
  const { value } = /** @type {any} */ (await response.json());
  if (!response.ok) throw new Error(`${value?.error}: ${value?.message}`);
  return value;
}

/**
 * Starts the driver and a browser.
 * @returns {Promise<Browser>}
 */
export async function launch() {
  const port = await freePort();
  const driver = spawn(String(find('webkit')), [`--port=${port}`], {
    stdio: 'ignore',
    env: { ...process.env, ...WITHOUT_IPINT },
  });
  const host = `http://127.0.0.1:${port}`;
  const options = { binary: program(), args: ['--automation'] };
  const alwaysMatch = {
    browserName: 'MiniBrowser',
    'webkitgtk:browserOptions': options,
    timeouts: { script: 180_000 },
  };
  await patiently(() => call(`${host}/status`, 'GET'));
  const { sessionId } = await call(`${host}/session`, 'POST', { capabilities: { alwaysMatch } });
  const session = `${host}/session/${sessionId}`;
  const evaluate = (/** @type {string} */ script) =>
    call(`${session}/execute/sync`, 'POST', { script, args: [] });
  return {
    open: async (url) => {
      await call(`${session}/frame`, 'POST', { id: null }).catch(() => {});
      await call(`${session}/url`, 'POST', { url });
    },
    enter: async (frame) => {
      await patiently(() => call(`${session}/frame`, 'POST', { id: frame }).then(() => true));
    },
    evaluate,
    until: (script) => patiently(() => evaluate(script)),
    close: async () => {
      await call(session, 'DELETE').catch(() => {});
      driver.kill();
    },
  };
}
