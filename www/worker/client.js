// The common requests to the core; `request` sends any other. One worker answers: a new run ends
// the run before it, and questions about a run are about the last one.
//
// Where the site has a small core, a second worker with that core answers at first. The whole core
// takes over with the first run after it has answered anything.

import { SupervisedWorker } from './supervised-worker.js';

/** @import { Description, Progress } from '../pkg/types.js' */
/** @import { AnswerTo, Request, RunAnswer } from '../pkg/bivouac_wasm.js' */
/** @import { RequestOptions, WorkerEnvironment } from './supervised-worker.js' */

/**
 * @template P
 * @typedef {{ onProgress?: (progress: P) => void, signal?: AbortSignal }} WorkOptions
 */

export class Client {
  /** @type {SupervisedWorker} */
  #whole;
  /** @type {SupervisedWorker | null} */
  #small;
  #fitsSmall;
  #wholeHasAnswered = false;
  /** @type {Map<SupervisedWorker, Description>} */
  #descriptions = new Map();

  /** @type {SupervisedWorker['onStall']} */
  onStall = () => {};

  /**
   * @param {WorkerEnvironment} whole
   * @param {(WorkerEnvironment & { fits: (text: string) => Promise<boolean> }) | null} [small]
   */
  constructor(whole, small = null) {
    this.#whole = new SupervisedWorker(whole);
    this.#small = small && new SupervisedWorker(small);
    this.#fitsSmall = small?.fits;
    for (const worker of this.#workers()) worker.onStall = (stalled) => this.onStall(stalled);
  }

  #workers() {
    return this.#small ? [this.#whole, this.#small] : [this.#whole];
  }

  /** The worker for a request that both cores can answer. */
  #preferred() {
    return (!this.#wholeHasAnswered && this.#small) || this.#whole;
  }

  /** @param {Request} request */
  async #workerFor(request) {
    if ('report_tree' in request) return this.#small ?? this.#whole;
    if ('random_seed' in request) return this.#preferred();
    const scenario = 'run' in request ? request.run : 'parse' in request && request.parse;
    return scenario && (await this.#fitsSmall?.(scenario.text)) ? this.#preferred() : this.#whole;
  }

  /**
   * @template {Request} R
   * @param {R} request
   * @param {RequestOptions} [options]
   * @returns {Promise<AnswerTo<R>>}
   */
  async request(request, options) {
    const worker = this.#small ? await this.#workerFor(request) : this.#whole;
    if (worker === this.#whole && 'run' in request) {
      this.#small?.close();
      this.#small = null;
    }
    const answer = await worker.request(request, options);
    this.#wholeHasAnswered ||= worker === this.#whole;
    return answer;
  }

  /**
   * Starts the worker that a scenario will need. The first run reports a failure.
   * @param {string} text
   */
  async prepare(text) {
    const worker = await this.#workerFor({ run: { text } });
    await this.describe(worker).catch(() => {});
  }

  /** Stops all work that reports progress. */
  stop() {
    for (const worker of this.#workers()) worker.stop();
  }

  /** Gives a silent worker more time. */
  resetWatchdog() {
    for (const worker of this.#workers()) worker.resetWatchdog();
  }

  /** What a scenario can say: algorithms, parameters, names. It covers all texts parsed so far. */
  async describe(worker = this.#preferred()) {
    const description = this.#descriptions.get(worker) ?? (await worker.request({ describe: {} }));
    this.#descriptions.set(worker, description);
    return description;
  }

  /**
   * The meaning, the cost and the errors of a text.
   * @param {string} text
   * @param {boolean} [file] only a link must begin with `v=2`
   */
  parse(text, file = false) {
    return this.request({ parse: { text, file } });
  }

  /**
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
