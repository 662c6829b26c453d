// Supervises one Web Worker that runs the core. The worker starts at the first request, and is
// replaced if it crashes, stops responding or ignores a request to stop.

/** @import { EngineFailure, AnswerTo, Request, Response } from '../pkg/bivouac_wasm.js' */

/**
 * An error from the worker. `code` is machine-readable, `message` is for error reports, and
 * `errors` lists the problems in a scenario's text, if any.
 */
export class EngineError extends Error {
  /** @param {Pick<EngineFailure, 'code' | 'message'> & Partial<EngineFailure>} failure */
  constructor({ code, message, errors = [] }) {
    super(message);
    this.code = code;
    this.errors = errors;
  }
}

/** The error with which a cancelled request is rejected. */
export const stoppedError = () => new EngineError({ code: 'STOPPED', message: 'Stopped.' });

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

/**
 * The watchdog's interval, and the seconds of silence after which a worker is reported as stalled
 * and then terminated.
 */
const WATCHDOG_INTERVAL_MS = 1000;
const STALL_AFTER_SECONDS = 5;
const TERMINATE_AFTER_SECONDS = 20;
/** A worker that has not stopped after this time is terminated. */
const STOP_TIMEOUT_MS = 100;
/**
 * How browsers report the trap with which Rust ends a failed allocation. A panic does not trap: it
 * throws its own message (crate/wasm/src/browser.rs).
 */
const OUT_OF_MEMORY_MESSAGE = /^(Uncaught )?(RuntimeError: )?unreachable/i;

/**
 * Sends requests to one worker, matches the answers to them, and restarts the worker after a
 * failure.
 */
export class SupervisedWorker {
  /** @type {WorkerEnvironment} */
  #environment;
  /** @type {WorkerLike | null} */
  #worker = null;
  #hasCore = false;
  /** Whether the worker has sent any message. */
  #hasStarted = false;
  /** @type {Map<number, PendingRequest>} */
  #pending = new Map();
  #lastId = 0;
  #isWatching = false;
  #silentSeconds = 0;
  #isStalled = false;
  /**
   * Called with true when a run or search has reported no progress for 5 s, and with false when the
   * stall ends.
   * @type {(isStalled: boolean) => void}
   */
  onStall = () => {};

  /** @param {WorkerEnvironment} environment */
  constructor(environment) {
    this.#environment = environment;
  }

  /**
   * Sends a request to the worker, starting the worker if necessary. Rejects with an `EngineError`.
   * @template {Request} R
   * @param {R} request
   * @param {RequestOptions} [options]
   * @returns {Promise<AnswerTo<R>>}
   */
  request(request, { onProgress, signal } = {}) {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(stoppedError());
      const id = ++this.#lastId;
      const message = { id, request };
      if (this.#pending.size === 0) this.#silentSeconds = 0;
      this.#pending.set(id, { message, resolve, reject, onProgress });
      signal?.addEventListener('abort', () => this.#stop(id), { once: true });
      if (!this.#worker) this.#start();
      else if (this.#hasCore) this.#worker.postMessage(message);
      this.#runWatchdog();
    });
  }

  /**
   * Stops all long requests, such as runs and searches. These are the requests that have an
   * `onProgress` callback.
   */
  stop() {
    for (const [id, { onProgress }] of this.#pending) if (onProgress) this.#stop(id);
  }

  /** Ends the worker, which frees its memory. */
  close() {
    this.#fail(stoppedError());
  }

  /**
   * Starts a worker while the core is being compiled, then sends it the core and the pending
   * requests.
   */
  async #start() {
    const worker = this.#spawn();
    if (!worker) return;
    try {
      const module = await this.#environment.loadCore();
      if (worker !== this.#worker) return;
      worker.postMessage(module);
      this.#hasCore = true;
      for (const { message } of this.#pending.values()) worker.postMessage(message);
    } catch (cause) {
      if (worker !== this.#worker) return;
      const failure = { code: 'NO_CORE', message: String(cause) };
      this.#fail(cause instanceof EngineError ? cause : new EngineError(failure));
    }
  }

  /** @returns {WorkerLike | null} null if the browser refuses to create a worker */
  #spawn() {
    try {
      this.#worker = this.#environment.spawn();
    } catch (cause) {
      this.#fail(new EngineError({ code: 'NO_WORKER', message: String(cause) }));
      return null;
    }
    const worker = this.#worker;
    this.#hasStarted = false;
    worker.onmessage = ({ data }) => {
      if (worker === this.#worker) this.#onMessage(data);
    };
    worker.onerror = (event) => {
      if (worker !== this.#worker) return;
      if (this.#hasStarted && OUT_OF_MEMORY_MESSAGE.test(event?.message))
        return this.#fail(new EngineError({ code: 'E_MEMORY', message: 'Out of memory.' }));
      // If a security policy blocked the worker, no script has run and the error has no message.
      const code = this.#hasStarted ? 'CRASH' : event?.message ? 'NO_START' : 'NO_WORKER';
      this.#fail(new EngineError({ code, message: String(event?.message ?? event) }));
    };
    return worker;
  }

  /** @param {Response} response */
  #onMessage(response) {
    this.#hasStarted = true;
    this.resetWatchdog();
    if (response.type === 'ready') return;
    const { id } = response;
    const pending = this.#pending.get(id);
    if (response.type === 'progress') return pending?.onProgress?.(response.value);
    this.#pending.delete(id);
    if (response.type === 'answer') return pending?.resolve(response.value);
    pending?.reject(new EngineError(response.error));
  }

  /**
   * Terminates the worker and rejects all pending requests.
   * @param {unknown} reason
   */
  #fail(reason) {
    const requests = [...this.#pending.values()];
    this.#pending.clear();
    this.#terminate();
    for (const { reject } of requests) reject(reason);
  }

  #terminate() {
    this.#worker?.terminate();
    this.#worker = null;
    this.#hasCore = false;
    this.resetWatchdog();
  }

  /** @param {number} id */
  #stop(id) {
    const pending = this.#pending.get(id);
    if (!pending) return;
    pending.reject(stoppedError());
    pending.onProgress = undefined;
    if (!this.#hasCore) return void this.#pending.delete(id);
    this.#worker?.postMessage({ id, request: null });
    this.#environment.setTimer(() => this.#stopByForce(id), STOP_TIMEOUT_MS);
  }

  /**
   * Terminates a worker that has not stopped a request in time. The other pending requests are
   * resent to a new worker.
   * @param {number} id
   */
  #stopByForce(id) {
    if (!this.#pending.delete(id)) return;
    this.#terminate();
    if (this.#pending.size > 0) this.#start();
  }

  /**
   * Runs the watchdog while requests are pending. It counts timer callbacks rather than wall-clock
   * time, so that a worker is not terminated merely because the device was asleep or busy.
   */
  #runWatchdog() {
    if (this.#isWatching) return;
    this.#isWatching = true;
    this.#environment.setTimer(() => {
      this.#isWatching = false;
      if (this.#pending.size === 0) return;
      if (this.#hasCore) this.#silentSeconds += 1;
      if (this.#silentSeconds >= TERMINATE_AFTER_SECONDS) return this.#fail(this.#timeoutError());
      if (this.#silentSeconds === STALL_AFTER_SECONDS) this.#setStalled(true);
      this.#runWatchdog();
    }, WATCHDOG_INTERVAL_MS);
  }

  #timeoutError() {
    return new EngineError(
      this.#hasStarted
        ? { code: 'SILENT', message: `No message for ${TERMINATE_AFTER_SECONDS} s.` }
        : {
            code: 'NO_START',
            message: `The worker did not start within ${TERMINATE_AFTER_SECONDS} s.`,
          },
    );
  }

  /** Restarts the timeout after which an unresponsive worker is reported and terminated. */
  resetWatchdog() {
    this.#silentSeconds = 0;
    this.#setStalled(false);
  }

  /** @param {boolean} isStalled */
  #setStalled(isStalled) {
    const hasLongRequest = [...this.#pending.values()].some(({ onProgress }) => onProgress);
    if (isStalled === this.#isStalled || (isStalled && !hasLongRequest)) return;
    this.#isStalled = isStalled;
    this.onStall(isStalled);
  }
}
