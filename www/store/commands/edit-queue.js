// Serializes all edits of the run: controls, actions on the stage, settings, the editor, undo and
// redo. A run is never modified; an edit produces a new scenario text and opens it.
//
// Each task reads the store only when its turn comes, so it builds on the previous edit, and fast
// input gives the same result as slow input. `afterEdits` waits only until the previous scenario is
// parsed, whereas `afterRun` waits until its run has been computed.

/** @import { createOpenRun, OpenRun } from './open-run.js' */

/** @typedef {ReturnType<typeof createEditQueue>} EditQueue */

/** @param {ReturnType<typeof createOpenRun>} runs */
export function createEditQueue(runs) {
  /** `end` resolves when the last task has had its turn. Replacing the object drops all tasks. */
  let queue = { end: Promise.resolve() };
  const clear = () => (queue = { end: Promise.resolve() });

  /**
   * Appends a task to the queue. The task's turn ends as soon as it opens a scenario, so the next
   * edit can cancel a slow run instead of waiting for it.
   * @param {() => Promise<unknown>} isReady awaited after the earlier tasks, before this one starts
   * @param {(open: OpenRun) => unknown} task
   * @returns {Promise<void>} resolves when the task has finished, or was dropped
   */
  async function enqueue(isReady, task) {
    const own = queue;
    const before = own.end;
    let endTurn = () => {};
    own.end = new Promise((resolve) => (endTurn = resolve));
    /** @type {OpenRun} */
    const open = async (text, options) => {
      endTurn();
      return own === queue && runs.openRun(text, options);
    };
    try {
      await before;
      await isReady();
      if (own === queue) await task(open);
    } finally {
      endTurn();
    }
  }

  return {
    /**
     * Queues a task that needs only the newest scenario, which is `newestScenario(state)`.
     * @param {(open: OpenRun) => unknown} task
     */
    afterEdits: (task) => enqueue(runs.whenRecorded, task),
    /**
     * Queues a task that needs the run of the newest scenario, such as a fault or a seek.
     * @param {(open: OpenRun) => unknown} task
     */
    afterRun: (task) => enqueue(runs.whenShown, task),
    /**
     * @type {OpenRun} Opens an unrelated scenario immediately, and drops the queued edits of the
     *   old one.
     */
    openRun(text, options) {
      clear();
      return runs.openRun(text, options);
    },
    closeRun() {
      clear();
      runs.closeRun();
    },
  };
}
