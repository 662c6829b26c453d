// The functions of the engine. One worker answers: a new run ends the run before it, and questions
// about a run are about the last one.

import { SupervisedWorker } from './supervised-worker.js';

/** @import { Description, Goal, Progress, SearchProgress } from '../pkg/types.js' */
/** @import { RunAnswer } from '../pkg/bivouac_wasm.js' */
/** @import { WorkerEnvironment } from './supervised-worker.js' */

/**
 * @template P
 * @typedef {{ onProgress?: (progress: P) => void, signal?: AbortSignal }} WorkOptions
 */

export class Client {
  #worker;
  /** @type {Promise<Description> | null} */
  #description = null;

  /** @param {WorkerEnvironment} environment */
  constructor(environment) {
    this.#worker = new SupervisedWorker(environment);
  }

  /** @param {(stalled: boolean) => void} listener is called when a run or a search has reported
   *   nothing for 5 s, and when it reports again or is over */
  set onStall(listener) {
    this.#worker.onStall = listener;
  }

  /** What a scenario can say: algorithms, parameters, names. */
  describe() {
    if (!this.#description) {
      this.#description = this.#worker.ask({ describe: {} });
      // Another worker may succeed.
      this.#description.catch(() => {
        this.#description = null;
      });
    }
    return this.#description;
  }

  /** The meaning, the cost and the errors of a text.
   * @param {string} text @param {boolean} [file] only a link must begin with `v=1` */
  parse(text, file = false) {
    return this.#worker.ask({ parse: { text, file } });
  }

  /** @param {string} text @param {WorkOptions<Progress>} [options] @returns {Promise<RunAnswer>} */
  run(text, options = {}) {
    return this.#worker.ask({ run: { text } }, options);
  }

  /** Looks for the fewest lies of the traitors that reach a goal.
   * @param {string} text @param {Goal} goal
   * @param {number} budget how many tables of lies are tried at most
   * @param {WorkOptions<SearchProgress>} [options] */
  search(text, goal, budget, options = {}) {
    return this.#worker.ask({ search: { text, goal, budget } }, options);
  }

  /** What a general would decide at tick `t`. @param {number} t @param {number} node */
  answers(t, node) {
    return this.#worker.ask({ answers: { t, node } });
  }

  /** The reports that a general has at tick `t`, and the majorities taken of them.
   * @param {number} t @param {number} node */
  reportTree(t, node) {
    return this.#worker.ask({ report_tree: { t, node } });
  }

  /** What a peer's program did in its last call up to tick `t`; any peer's for null.
   * @param {number} t @param {number | null} node */
  programCall(t, node) {
    return this.#worker.ask({ program_call: { t, node } });
  }

  /** When a line of the last run's program ran. @param {number} line */
  lineMoments(line) {
    return this.#worker.ask({ line_moments: { line } });
  }

  /** The messages along a path of a scenario that is too large to run.
   * @param {string} text @param {number[]} path */
  pathMessages(text, path) {
    return this.#worker.ask({ path_messages: { text, path } });
  }

  /** Answers a question about a scenario, as lessons ask it.
   * @param {string} question @param {string} text */
  ask(question, text) {
    return this.#worker.ask({ question: { question, text } });
  }

  /** A new seed, as text: a JavaScript number cannot hold all 64 bits. */
  randomSeed() {
    return this.#worker.ask({ random_seed: {} });
  }

  /** Ends the run or the search that has stalled. */
  stop() {
    this.#worker.stop();
  }

  /** Gives a silent worker more time. */
  wait() {
    this.#worker.wait();
  }
}
