// Asks the core for details about the displayed run that are not in its trace.

import { latestOnly } from './cancellation.js';
import { sleep } from '../../platform/browser.js';

/** @import { AnswerTo, Request } from '../../pkg/bivouac_wasm.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Store } from '../store.js' */

/**
 * The minimum interval between two queries that one view sends to the worker. Without it, a view
 * would send one in every frame during playback.
 */
const THROTTLE_MS = 120;

/**
 * Creates the commands `createCachedQuery` and `queryOnce`.
 * @param {Store} store
 * @param {Client} client
 */
export function createQueries(store, client) {
  /**
   * Creates a throttled, cached query function that a view can call on every render. It asks the
   * core only when the request or the run has changed, and calls `onAnswer` when the answer
   * arrives. A failed request keeps the previous answer.
   * @param {() => void} onAnswer
   * @returns {<R extends Request>(request: R) => AnswerTo<R> | null} returns the latest answer for
   *   this run, which may still belong to an earlier request
   */
  function createCachedQuery(onAnswer) {
    const send = latestOnly((_, /** @type {() => Promise<void>} */ work) => work());
    /** @type {{ run: unknown, key: string, answer: any }} */
    let cache = { run: null, key: '', answer: null };
    return (request) => {
      const run = store.run();
      const key = JSON.stringify(request);
      if (cache.run !== run) cache = { run, key: '', answer: null };
      const cacheEntry = cache;
      if (run && cacheEntry.key !== key) {
        cacheEntry.key = key;
        send(async () => {
          cacheEntry.answer = await client.request(request).catch(() => cacheEntry.answer);
          if (store.run() === run) onAnswer();
          await sleep(THROTTLE_MS);
        });
      }
      return cacheEntry.answer;
    };
  }

  /**
   * @type {<R extends Request>(request: R) => Promise<AnswerTo<R>>} sends a single request, without
   *   caching
   */
  const queryOnce = (request) => client.request(request);

  return { createCachedQuery, queryOnce };
}
