// Serializes all edits of the run: controls, actions on the stage, settings, the editor, undo and
// redo. A run is never modified; an edit produces a new scenario text and opens it.
//
// A queued task reads the store only when it starts, so it builds on the previous edit, and fast
// input gives the same result as slow input. `afterEdits` starts a task as soon as the previous
// scenario is parsed, whereas `afterRun` waits until that scenario's run has been computed.

/** @import { createOpenRun, OpenRun } from './open-run.js' */

/** @typedef {ReturnType<typeof createEditQueue>} EditQueue */

/**
 * Creates the edit queue around the commands that open runs.
 * @param {ReturnType<typeof createOpenRun>} runs
 */
export function createEditQueue(runs) {
  /**
   * `end` resolves once the last task in the queue has opened its scenario or finished, so that the
   * next task may start. Replacing this object drops all waiting tasks.
   */
  let queue = { end: Promise.resolve() };
  const clear = () => (queue = { end: Promise.resolve() });

  /**
   * Appends a task to the queue of edits. The following task may start as soon as this one opens a
   * scenario, so that a further edit cancels a slow run instead of waiting for it.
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
