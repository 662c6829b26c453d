// The common requests to the core; `request` sends any other. One worker answers: a new run ends
// the run before it, and questions about a run are about the last one.

import { SupervisedWorker } from './supervised-worker.js';

/** @import { Description, Progress } from '../pkg/types.js' */
/** @import { RunAnswer } from '../pkg/bivouac_wasm.js' */

/**
 * @template P
 * @typedef {{ onProgress?: (progress: P) => void, signal?: AbortSignal }} WorkOptions
 */

export class Client extends SupervisedWorker {
  /** @type {Promise<Description> | null} */
  #description = null;

  /** What a scenario can say: algorithms, parameters, names. */
  describe() {
    if (!this.#description) {
      this.#description = this.request({ describe: {} });
      // Another worker may succeed.
      this.#description.catch(() => {
        this.#description = null;
      });
    }
    return this.#description;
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
