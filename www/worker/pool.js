// Several workers for many small tasks. A free worker takes the next task; the answers are returned
// in the order of the tasks.

import { EngineError, stopped, SupervisedWorker } from './supervised-worker.js';
import { clamp } from '../trace/clamp.js';

/** @import { Request } from '../pkg/bivouac_wasm.js' */
/** @import { WorkerEnvironment } from './supervised-worker.js' */

/**
 * @typedef {object} JobOptions
 * @property {(index: number, value: any) => void} [onAnswer] is called with each answer at once
 * @property {(progress: any) => void} [onProgress] is called during long work
 * @property {AbortSignal} [signal] ends the job
 * @property {boolean} [first] goes before the tasks that wait
 */

/**
 * @typedef {object} Task
 * @property {Request} request
 * @property {AbortSignal} signal is aborted when the job is over
 * @property {JobOptions['onProgress']} onProgress
 * @property {number} tries how many workers have failed at it
 * @property {(value: any) => void} resolve
 * @property {(reason: unknown) => void} reject
 */

/** After these failures the worker was replaced, and another one may succeed. */
const REPLACED = ['CRASH', 'NO_START', 'SILENT'];
const TRIES_MAX = 3;
const WORKERS_MAX = 8;

/**
 * @param {{ hardwareConcurrency?: number }} machine
 * @returns {number} how many workers to start
 */
export function workerCountFor({ hardwareConcurrency }) {
  return clamp(Math.floor(hardwareConcurrency || 1), 1, WORKERS_MAX);
}

export class Pool {
  /** @type {SupervisedWorker[]} */
  #free;
  /** @type {Task[]} */
  #queue = [];

  /**
   * @param {WorkerEnvironment} environment
   * @param {number} size how many workers
   */
  constructor(environment, size) {
    this.#free = Array.from({ length: size }, () => new SupervisedWorker(environment));
  }

  /**
   * @param {Request[]} requests
   * @param {JobOptions} [options]
   * @returns {Promise<any[]>} the answers, in the order of the requests
   */
  run(requests, { onAnswer = () => {}, onProgress, signal, first = false } = {}) {
    return new Promise((resolve, reject) => {
      const job = new AbortController();
      /** @type {any[]} */
      const answers = Array(requests.length);
      let left = requests.length;
      const end = (/** @type {unknown} */ reason) => {
        reject(reason);
        job.abort();
      };
      if (signal?.aborted) return end(stopped());
      if (left === 0) return resolve([]);
      signal?.addEventListener('abort', () => end(stopped()), { once: true });
      const tasks = requests.map((request, index) => ({
        request,
        signal: job.signal,
        onProgress,
        tries: 0,
        reject: end,
        resolve: (/** @type {any} */ value) => {
          answers[index] = value;
          left -= 1;
          onAnswer(index, value);
          if (left === 0) resolve(answers);
        },
      }));
      this.#queue = first ? [...tasks, ...this.#queue] : [...this.#queue, ...tasks];
      this.#schedule();
    });
  }

  /** Gives the tasks that wait to the workers that are free. */
  #schedule() {
    this.#queue = this.#queue.filter(({ signal }) => !signal.aborted);
    while (this.#queue.length > 0) {
      const worker = this.#free.pop();
      if (!worker) return;
      this.#work(worker, /** @type {Task} */ (this.#queue.shift()));
    }
  }

  /**
   * @param {SupervisedWorker} worker
   * @param {Task} task
   */
  async #work(worker, task) {
    const { request, signal, onProgress } = task;
    try {
      const value = await worker.request(request, { signal, onProgress });
      if (!signal.aborted) task.resolve(value);
    } catch (cause) {
      this.#retry(task, cause);
    }
    this.#free.push(worker);
    this.#schedule();
  }

  /**
   * Gives a task to another worker, unless the task itself caused the failure.
   * @param {Task} task
   * @param {unknown} cause
   */
  #retry(task, cause) {
    task.tries += 1;
    const lost = cause instanceof EngineError && REPLACED.includes(cause.code);
    if (!lost) task.reject(cause);
    else if (task.tries < TRIES_MAX) this.#queue.unshift(task);
    else task.reject(new EngineError({ code: cause.code, message: failed(task, cause.message) }));
  }
}

/**
 * @param {Task} task
 * @param {string} message
 */
const failed = ({ request, tries }, message) =>
  `${JSON.stringify(request).slice(0, 200)} failed ${tries} times. ${message}`;
