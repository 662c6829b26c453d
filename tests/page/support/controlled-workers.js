// Workers and timers that a test controls, so that nothing waits.

/** @import { WorkerEnvironment, WorkerLike } from '../../../www/worker/supervised-worker.js' */

/** A worker that does nothing by itself. @implements {WorkerLike} */
export class ControlledWorker {
  /** @type {any[]} */
  heard = [];
  ended = false;
  /** @type {((event: any) => void) | null} */
  onmessage = null;
  /** @type {((event: any) => void) | null} */
  onerror = null;

  /** @param {any} message */
  postMessage(message) {
    this.heard.push(message);
  }
  terminate() {
    this.ended = true;
  }

  ready() {
    this.onmessage?.({ data: { type: 'ready' } });
  }
  crash(message = 'Uncaught Error: panicked: entered unreachable code') {
    this.onerror?.({ message });
  }

  /**
   * The last request of this name.
   * @param {string} name
   */
  asked(name) {
    return this.heard.findLast(({ request }) => request?.[name]);
  }
  /**
   * @param {string} name
   * @param {any} value
   */
  answer(name, value) {
    this.#say(name, { type: 'answer', value });
  }
  /**
   * @param {string} name
   * @param {any} value
   */
  progress(name, value) {
    this.#say(name, { type: 'progress', value });
  }
  /**
   * @param {string} name
   * @param {any} error
   */
  fail(name, error) {
    this.#say(name, { type: 'failure', error });
  }

  /**
   * @param {string} name
   * @param {object} response
   */
  #say(name, response) {
    this.onmessage?.({ data: { id: this.asked(name)?.id, ...response } });
  }
}

/** Lets all promises go on. */
export const settle = () =>
  new Promise((resolve) => {
    setImmediate(resolve);
  });

/**
 * @param {Promise<unknown>} promise
 * @returns {Promise<string>} the code it fails with
 */
export const codeOf = (promise) =>
  promise.then(
    () => 'no error',
    (error) => error.code,
  );

export function controlledWorkers() {
  /** @type {ControlledWorker[]} */
  const workers = [];
  /** @type {{ task: () => void, at: number }[]} */
  let timers = [];
  let now = 0;
  /** @type {WorkerEnvironment} */
  const environment = {
    loadCore: async () => ({}),
    spawn: () => {
      workers.push(new ControlledWorker());
      return workers[workers.length - 1];
    },
    setTimer: (task, ms) => {
      timers.push({ task, at: now + ms });
    },
  };

  /**
   * Moves the clock, and runs the page's callbacks meanwhile.
   * @param {number} ms
   */
  function pass(ms) {
    const end = now + ms;
    for (;;) {
      const next = timers.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at)[0];
      if (!next) break;
      timers = timers.filter((timer) => timer !== next);
      now = next.at;
      next.task();
    }
    now = end;
  }

  /**
   * Moves the clock as if the machine slept: each due timer is called once, at the end.
   * @param {number} ms
   */
  function sleep(ms) {
    now += ms;
    const due = timers.filter(({ at }) => at <= now);
    timers = timers.filter(({ at }) => at > now);
    for (const { task } of due) task();
  }
  return { environment, workers, pass, sleep };
}
