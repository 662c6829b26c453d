// What Page Down and Page Up do in a lesson. A presenter's clicker sends these keys.

/** @import { Store } from '../store/store.js' */
/** @import { LessonController } from './controller.js' */

/**
 * Handles Page Down or Page Up in a lesson. Page Down first reveals the step's answer or solution,
 * and then goes to the next step.
 * @param {Store} store
 * @param {LessonController} control
 * @param {1 | -1} direction
 * @returns {boolean} false at either end of the lesson
 */
export function handleClickerPress(store, { lesson, answer, showSolution, go }, direction) {
  const { lesson: lessonState, ticks } = store.state();
  const steps = lesson()?.steps ?? [];
  if (!lessonState || !steps[lessonState.step]) return false;
  const { step, phase } = lessonState;
  if (direction === -1 || phase === 'done') {
    if (!steps[step + direction]) return false;
    go(step + direction);
  } else if (phase === 'asking' && steps[step].question) answer(null);
  else if (phase === 'playing') store.dispatch({ type: 'seek', now: ticks });
  else if (phase !== 'checking') showSolution();
  return true;
}
