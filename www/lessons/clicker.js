// What Page Down and Page Up do in a lesson. A presenter's clicker sends these keys.

/** @import { Store } from '../store/store.js' */
/** @import { LessonControl } from './control.js' */

/**
 * Handles Page Down or Page Up in a lesson. Page Down first reveals the step's answer or solution,
 * and then goes to the next step.
 * @param {Store} store
 * @param {LessonControl} control
 * @param {1 | -1} by
 * @returns {boolean} false at either end of the lesson
 */
export function advance(store, { lesson, answer, showSolution, go }, by) {
  const { lesson: lessonState, ticks } = store.state();
  const steps = lesson()?.steps ?? [];
  if (!lessonState || !steps[lessonState.step]) return false;
  const { step, phase } = lessonState;
  if (by === -1 || phase === 'done') {
    if (!steps[step + by]) return false;
    go(step + by);
  } else if (phase === 'asking' && steps[step].question) answer(null);
  else if (phase === 'playing') store.dispatch({ type: 'seek', now: ticks });
  else if (phase !== 'checking') showSolution();
  return true;
}
