// Serializes all edits of the run: controls, actions on the stage, settings, the editor, undo and
// redo. A run is never modified; an edit produces a new scenario text and opens it.
//
// A queued task reads the store only when it starts, so it builds on the previous edit, and fast
// input gives the same result as slow input. `afterEdits` starts a task as soon as the previous
// scenario is parsed, whereas `afterRun` waits until that scenario's run has been computed.

/** @import { createRunCommands, OpenRun } from './open-run.js' */

/** @typedef {ReturnType<typeof createEditQueue>} EditQueue */

/**
 * Creates the edit queue, which wraps the commands that open runs.
 * @param {ReturnType<typeof createRunCommands>} runCommands
 */
export function createEditQueue(runCommands) {
  /**
   * `lastTaskReleased` resolves once the last task in the queue has opened its scenario or
   * finished, so that the next task may start. A waiting task is dropped if this object has been
   * replaced.
   */
  let queue = { lastTaskReleased: Promise.resolve() };
  const clear = () => (queue = { lastTaskReleased: Promise.resolve() });

  /**
   * Appends a task to the queue of edits. The following task may start as soon as this one opens a
   * scenario, so that a further edit cancels a slow run instead of waiting for it.
   * @param {() => Promise<unknown>} waitUntilReady awaited after the earlier tasks, before this one
   *   starts
   * @param {(open: OpenRun) => unknown} task
   * @returns {Promise<void>} resolves when the task has finished, or was dropped
   */
  async function enqueue(waitUntilReady, task) {
    const queueAtStart = queue;
    const previousTask = queueAtStart.lastTaskReleased;
    let releaseNextTask = () => {};
    queueAtStart.lastTaskReleased = new Promise((resolve) => (releaseNextTask = resolve));
    /** @type {OpenRun} */
    const open = async (text, options) => {
      releaseNextTask();
      return queueAtStart === queue && runCommands.openRun(text, options);
    };
    try {
      await previousTask;
      await waitUntilReady();
      if (queueAtStart === queue) await task(open);
    } finally {
      releaseNextTask();
    }
  }

  return {
    /**
     * Queues a task that needs only the newest scenario, which is `currentStepScenario(state)`.
     * @param {(open: OpenRun) => unknown} task
     */
    afterEdits: (task) => enqueue(runCommands.whenInHistory, task),
    /**
     * Queues a task that needs the run of the newest scenario, such as a fault or a seek.
     * @param {(open: OpenRun) => unknown} task
     */
    afterRun: (task) => enqueue(runCommands.whenRunShown, task),
    /**
     * @type {OpenRun} Opens an unrelated scenario immediately, and drops the queued edits of the
     *   old one.
     */
    openRun(text, options) {
      clear();
      return runCommands.openRun(text, options);
    },
    closeRun() {
      clear();
      runCommands.closeRun();
    },
  };
}
