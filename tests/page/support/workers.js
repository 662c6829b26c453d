// Workers under Node: threads that run the page's own worker script on the real core, so that a
// pool can be tested without a browser.

import { readFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';

/** @import { WorkerEnvironment, WorkerLike } from '../../../www/worker/supervised-worker.js' */

const script = readFileSync(
  new URL('../../../www/pkg/bivouac_wasm.worker.js', import.meta.url),
  'utf8',
);
const wasm = new URL('../../../www/pkg/bivouac_wasm_bg.wasm', import.meta.url);
const module = WebAssembly.compile(readFileSync(wasm));

/** The functions of a browser's worker that the script uses. */
const PRELUDE = `const { parentPort } = require('node:worker_threads');
globalThis.self = globalThis;
globalThis.postMessage = (message, transfer) => parentPort.postMessage(message, transfer);
parentPort.on('message', (data) => globalThis.onmessage?.({ data }));
`;

/** @returns {WorkerLike} */
function spawn() {
  const thread = new Worker(PRELUDE + script, { eval: true });
  /** @type {WorkerLike} */
  const worker = {
    postMessage: (message) => thread.postMessage(message),
    terminate: () => {
      thread.terminate();
    },
    onmessage: null,
    onerror: null,
  };
  thread.on('message', (data) => worker.onmessage?.({ data }));
  thread.on('error', (error) => worker.onerror?.(error));
  return worker;
}

/** `started` has all workers, and `end` ends them. */
export function threads() {
  /** @type {WorkerLike[]} */
  const started = [];
  /** @type {WorkerEnvironment} */
  const environment = {
    loadCore: () => module,
    spawn: () => {
      started.push(spawn());
      return started[started.length - 1];
    },
    setTimer: (task, ms) => setTimeout(task, ms).unref(),
  };
  return {
    environment,
    started,
    end: () => {
      for (const worker of started) worker.terminate();
    },
  };
}
