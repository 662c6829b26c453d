// Schedules all of the page's work in one shared animation frame. Tasks that change the state run
// before tasks that draw, so a change is visible in the same frame.

/**
 * @typedef {object} Scheduler
 * @property {(task: (now: number) => void) => void} update runs a task that changes the state once
 *   in the next frame, before all drawing tasks
 * @property {(task: () => void) => void} paint runs a drawing task once in the next frame, even if
 *   it is requested several times
 * @property {() => void} flush runs all pending `paint` tasks immediately
 */

/**
 * Creates the frame scheduler.
 * @param {(callback: (now: number) => void) => unknown} requestFrame such as requestAnimationFrame
 * @returns {Scheduler}
 */
export function createScheduler(requestFrame) {
  /** @type {Set<(now: number) => void>} */
  let updates = new Set();
  /** @type {Set<() => void>} */
  let paints = new Set();
  let isScheduled = false;

  /** @param {number} now */
  function runFrame(now) {
    isScheduled = false;
    const dueUpdates = updates;
    updates = new Set();
    for (const update of dueUpdates) update(now);
    flush();
  }

  function flush() {
    const duePaints = paints;
    paints = new Set();
    for (const paint of duePaints) paint();
  }

  function schedule() {
    if (isScheduled) return;
    isScheduled = true;
    requestFrame(runFrame);
  }

  return {
    flush,
    update(task) {
      updates.add(task);
      schedule();
    },
    paint(task) {
      paints.add(task);
      schedule();
    },
  };
}
