// Asks the core about the run on the page, for details that are not in its trace.

import { latest } from './task.js';

/** @import { AnswerTo, Request } from '../../pkg/bivouac_wasm.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Store } from '../store.js' */

/** While time moves, two requests of one view are at least this far apart. */
const THROTTLE_MS = 120;

/**
 * @param {Store} store
 * @param {Client} client
 * @param {(ms: number) => Promise<void>} sleep
 */
export function createQueries(store, client, sleep) {
  /**
   * Makes a function that a view calls whenever it renders. The core is asked only if the request
   * or the run is new. A request that fails changes nothing.
   * @param {() => void} onAnswer
   * @returns {<R extends Request>(request: R) => AnswerTo<R> | null} the newest answer about this
   *   run, which may be that to an earlier request
   */
  function createQuery(onAnswer) {
    const send = latest((_, /** @type {() => Promise<void>} */ work) => work());
    /** @type {{ run: unknown, key: string, answer: any }} */
    let known = { run: null, key: '', answer: null };
    return (request) => {
      const run = store.run();
      const key = JSON.stringify(request);
      if (known.run !== run) known = { run, key: '', answer: null };
      const asked = known;
      if (run && asked.key !== key) {
        asked.key = key;
        send(async () => {
          asked.answer = await client.request(request).catch(() => asked.answer);
          if (store.run() === run) onAnswer();
          await sleep(THROTTLE_MS);
        });
      }
      return asked.answer;
    };
  }

  /** @type {<R extends Request>(request: R) => Promise<AnswerTo<R>>} asks once */
  const query = (request) => client.request(request);

  return { createQuery, query };
}
