// Implements the client through which the page talks to the core, which runs in a worker. The
// client has methods for the common requests, and `request` sends any other. The worker holds one
// run at a time: a new run cancels the previous one, and queries refer to the latest.
//
// The site has two builds of the core. The small one (Cargo feature `small`) leaves out Python
// programs, the checker and sweeps. The client uses it until a request needs the full build. Once
// the full core has answered a request, it also computes all later runs. The development server and
// embed.html have only the full core.

import { SupervisedWorker } from './supervised-worker.js';

/** @import { Description, Progress } from '../pkg/types.js' */
/** @import { AnswerTo, Request, RunAnswer } from '../pkg/bivouac_wasm.js' */
/** @import { RequestOptions, WorkerEnvironment } from './supervised-worker.js' */

/**
 * @template P
 * @typedef {{ onProgress?: (progress: P) => void, signal?: AbortSignal }} WorkOptions
 */

/** Sends requests to the core, choosing between the small and the full build. */
export class Client {
  /** @type {SupervisedWorker} */
  #fullCore;
  /** @type {SupervisedWorker | null} */
  #smallCore;
  #fitsSmallCore;
  #fullCoreHasAnswered = false;
  /** @type {Map<SupervisedWorker, Description>} */
  #descriptions = new Map();

  /** @type {SupervisedWorker['onStall']} */
  onStall = () => {};

  /**
   * @param {WorkerEnvironment} fullCore
   * @param {(WorkerEnvironment & { fits: (text: string) => Promise<boolean> }) | null} [smallCore]
   */
  constructor(fullCore, smallCore = null) {
    this.#fullCore = new SupervisedWorker(fullCore);
    this.#smallCore = smallCore && new SupervisedWorker(smallCore);
    this.#fitsSmallCore = smallCore?.fits;
    for (const worker of this.#workers()) worker.onStall = (stalled) => this.onStall(stalled);
  }

  #workers() {
    return this.#smallCore ? [this.#fullCore, this.#smallCore] : [this.#fullCore];
  }

  /**
   * Returns the worker for a request that both WebAssembly modules can answer: the one with the
   * small module, until the full module has answered its first request.
   */
  #preferredWorker() {
    return (!this.#fullCoreHasAnswered && this.#smallCore) || this.#fullCore;
  }

  /** @param {Request} request */
  async #workerFor(request) {
    // These go to the worker that has the run.
    if (['report_tree', 'block_hashes', 'hash_block'].some((name) => name in request))
      return this.#smallCore ?? this.#fullCore;
    if ('random_seed' in request) return this.#preferredWorker();
    const scenario = 'run' in request ? request.run : 'parse' in request && request.parse;
    return scenario && (await this.#fitsSmallCore?.(scenario.text))
      ? this.#preferredWorker()
      : this.#fullCore;
  }

  /**
   * @template {Request} R
   * @param {R} request
   * @param {RequestOptions} [options]
   * @returns {Promise<AnswerTo<R>>}
   */
  async request(request, options) {
    const worker = this.#smallCore ? await this.#workerFor(request) : this.#fullCore;
    if (worker === this.#fullCore && 'run' in request) {
      this.#smallCore?.close();
      this.#smallCore = null;
    }
    const answer = await worker.request(request, options);
    this.#fullCoreHasAnswered ||= worker === this.#fullCore;
    return answer;
  }

  /**
   * Starts the worker that a scenario will need. Errors are ignored, because the first run reports
   * them.
   * @param {string} text
   */
  async prepare(text) {
    const worker = await this.#workerFor({ run: { text } });
    await this.describe(worker).catch(() => {});
  }

  /**
   * Stops all long requests, such as runs. These are the requests that have an `onProgress`
   * callback.
   */
  stop() {
    for (const worker of this.#workers()) worker.stop();
  }

  /** Restarts the timeout after which an unresponsive worker is reported. */
  resetWatchdog() {
    for (const worker of this.#workers()) worker.resetWatchdog();
  }

  /**
   * Fetches the core's description of all algorithms and their settings, cached per worker. By
   * default it comes from the full WebAssembly module once that has been used, and from the small
   * one before.
   */
  async describe(worker = this.#preferredWorker()) {
    const description = this.#descriptions.get(worker) ?? (await worker.request({ describe: {} }));
    this.#descriptions.set(worker, description);
    return description;
  }

  /**
   * Parses a scenario, and returns its settings, cost and errors.
   * @param {string} text
   * @param {boolean} [file] true if the text is not from a link, and so need not begin with `v=2`
   */
  parse(text, file = false) {
    return this.request({ parse: { text, file } });
  }

  /**
   * Simulates a scenario. The answer has the report and the trace buffer.
   * @param {string} text
   * @param {WorkOptions<Progress>} [options]
   * @returns {Promise<RunAnswer>}
   */
  run(text, options = {}) {
    return this.request({ run: { text } }, options);
  }

  /** A new seed, as text: a JavaScript number cannot hold all 64 bits. */
  randomSeed() {
    return this.request({ random_seed: {} });
  }
}
