// One worker with the core in it. It starts at the first request, and is replaced if it crashes,
// does not answer or does not stop.

import { EngineError, stopped } from './engine-error.js';

/** @import { AnswerTo, Request, Response } from '../pkg/bivouac_wasm.js' */

/**
 * @typedef {object} WorkerLike the part of a Worker that is used here
 * @property {(message: unknown) => void} postMessage
 * @property {() => void} terminate
 * @property {((event: any) => void) | null} onmessage
 * @property {((event: any) => void) | null} onerror
 */

/**
 * @typedef {object} WorkerEnvironment
 * @property {() => WorkerLike} spawn starts a worker
 * @property {() => Promise<WebAssembly.Module>} loadCore compiles the core
 * @property {(task: () => void, ms: number) => unknown} setTimer
 */

/**
 * @typedef {object} RequestOptions
 * @property {(progress: any) => void} [onProgress] is called every 40 ms of a run or a search
 * @property {AbortSignal} [signal] stops the work; its promise rejects at once
 */

/**
 * @typedef {object} PendingRequest
 * @property {{ id: number, request: Request }} message
 * @property {(value: any) => void} resolve
 * @property {(reason: unknown) => void} reject
 * @property {((progress: any) => void) | undefined} onProgress
 */

/** The silence of a worker is counted in turns: timers of this length. */
const TURN_MS = 1000;
const STALL_TURNS = 5;
const SILENT_TURNS = 20;
/** A worker that has not stopped after this time is terminated. */
const STOP_MS = 100;

export class SupervisedWorker {
  /** @type {WorkerEnvironment} */
  #environment;
  /** @type {WorkerLike | null} */
  #worker = null;
  #starting = false;
  /** Whether the worker has sent any message. */
  #heard = false;
  /** @type {Map<number, PendingRequest>} */
  #pending = new Map();
  #lastId = 0;
  #counting = false;
  #silentTurns = 0;
  #stalled = false;
  /** @type {(stalled: boolean) => void} */
  onStall = () => {};

  /** @param {WorkerEnvironment} environment */
  constructor(environment) {
    this.#environment = environment;
  }

  /**
   * @template {Request} R
   * @param {R} request
   * @param {RequestOptions} [options]
   * @returns {Promise<AnswerTo<R>>}
   */
  ask(request, { onProgress, signal } = {}) {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(stopped());
      const id = ++this.#lastId;
      const message = { id, request };
      if (this.#pending.size === 0) this.#silentTurns = 0;
      this.#pending.set(id, { message, resolve, reject, onProgress });
      signal?.addEventListener('abort', () => this.#stop(id), { once: true });
      if (this.#worker) this.#worker.postMessage(message);
      else this.#start();
      this.#countTurns();
    });
  }

  /** Counts the silence from zero again. */
  wait() {
    this.#hearSign();
  }

  /** Stops all work that reports progress. */
  stop() {
    for (const [id, { onProgress }] of this.#pending) if (onProgress) this.#stop(id);
  }

  async #start() {
    if (this.#starting) return;
    this.#starting = true;
    try {
      this.#spawn(await this.#environment.loadCore());
    } catch (cause) {
      this.#fail(
        cause instanceof EngineError
          ? cause
          : new EngineError({ code: 'NO_CORE', message: String(cause) }),
      );
    } finally {
      this.#starting = false;
    }
  }

  /** @param {WebAssembly.Module} module */
  #spawn(module) {
    const worker = this.#newWorker();
    this.#worker = worker;
    this.#heard = false;
    worker.onmessage = ({ data }) => {
      if (worker === this.#worker) this.#hear(data);
    };
    worker.onerror = (event) => {
      if (worker !== this.#worker) return;
      const code = this.#heard ? 'CRASH' : 'NO_START';
      this.#fail(new EngineError({ code, message: String(event?.message ?? event) }));
    };
    worker.postMessage(module);
    for (const { message } of this.#pending.values()) worker.postMessage(message);
  }

  /** @returns {WorkerLike} */
  #newWorker() {
    try {
      return this.#environment.spawn();
    } catch (cause) {
      throw new EngineError({ code: 'NO_START', message: String(cause) });
    }
  }

  /** @param {Response} response */
  #hear(response) {
    this.#heard = true;
    this.#hearSign();
    if (response.type === 'ready') return;
    const { id } = response;
    const pending = this.#pending.get(id);
    if (response.type === 'progress') return pending?.onProgress?.(response.value);
    this.#pending.delete(id);
    if (response.type === 'answer') return pending?.resolve(response.value);
    const error = new EngineError(response.error);
    pending?.reject(error);
    // WebAssembly never gives memory back, so the next run needs a new worker.
    if (error.code === 'E_MEMORY') this.#fail(error);
  }

  /** Ends the worker, and every open request with it. @param {unknown} reason */
  #fail(reason) {
    const open = [...this.#pending.values()];
    this.#pending.clear();
    this.#terminate();
    for (const { reject } of open) reject(reason);
  }

  #terminate() {
    this.#worker?.terminate();
    this.#worker = null;
    this.#hearSign();
  }

  /** @param {number} id */
  #stop(id) {
    const pending = this.#pending.get(id);
    if (!pending) return;
    pending.reject(stopped());
    pending.onProgress = undefined;
    if (!this.#worker) return void this.#pending.delete(id);
    this.#worker.postMessage({ id, request: null });
    this.#environment.setTimer(() => this.#stopByForce(id), STOP_MS);
  }

  /** Other requests are sent again, to the next worker. @param {number} id */
  #stopByForce(id) {
    if (!this.#pending.delete(id)) return;
    this.#terminate();
    if (this.#pending.size > 0) this.#start();
  }

  /** Counts timers of the page and not the time by the clock. So a worker is not given up because
   * the device slept or was busy. */
  #countTurns() {
    if (this.#counting) return;
    this.#counting = true;
    this.#environment.setTimer(() => {
      this.#counting = false;
      if (this.#pending.size === 0) return;
      if (this.#worker) this.#silentTurns += 1;
      if (this.#silentTurns >= SILENT_TURNS) return this.#fail(this.#silence());
      if (this.#silentTurns === STALL_TURNS) this.#tellStall(true);
      this.#countTurns();
    }, TURN_MS);
  }

  #silence() {
    return new EngineError(
      this.#heard
        ? { code: 'SILENT', message: `No message for ${SILENT_TURNS} s.` }
        : { code: 'NO_START', message: `The worker did not start within ${SILENT_TURNS} s.` },
    );
  }

  #hearSign() {
    this.#silentTurns = 0;
    this.#tellStall(false);
  }

  /** @param {boolean} stalled */
  #tellStall(stalled) {
    const reports = [...this.#pending.values()].some(({ onProgress }) => onProgress);
    if (stalled === this.#stalled || (stalled && !reports)) return;
    this.#stalled = stalled;
    this.onStall(stalled);
  }
}
