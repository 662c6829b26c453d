// The keys with which a lecturer presents a lesson, among them those of a clicker.

import { currentEntry, storyOf } from '../views/story/shown.js';

/** @import { Store } from '../store/store.js' */
/** @import { LessonControl } from './control.js' */

const FIELDS = 'input, textarea, select, dialog[open]';

/**
 * In a text field, the keys write text.
 * @param {KeyboardEvent} event
 */
const isTyping = ({ target, ctrlKey, metaKey, altKey }) =>
  ctrlKey || metaKey || altKey || Boolean(/** @type {Element} */ (target)?.closest?.(FIELDS));

/**
 * What a presenter's clicker asks for. Forward shows the answer of a question and the solution of
 * a goal before it goes to the next step.
 * @param {Store} store
 * @param {LessonControl} control
 * @param {1 | -1} by
 * @returns {boolean} false at either end of the lesson
 */
function advance(store, { lesson, answer, showSolution, go }, by) {
  const { lesson: lessonState, ticks } = store.state();
  const steps = lesson()?.steps ?? [];
  if (!lessonState || !steps[lessonState.step]) return false;
  const next = lessonState.step + by;
  if (by === 1 && lessonState.phase === 'checking') return true;
  if (by === 1 && lessonState.phase === 'asking' && steps[lessonState.step].question) answer(null);
  else if (by === 1 && lessonState.phase === 'playing')
    store.dispatch({ type: 'seek', now: ticks });
  else if (by === 1 && lessonState.phase !== 'done') showSolution();
  else if (!steps[next]) return false;
  else go(next);
  return true;
}

/**
 * Goes to the next entry of the story.
 * @param {Store} store
 */
function nextEntry(store) {
  const story = storyOf(store.state(), store.run());
  const entry = currentEntry(store.state(), story) + 1;
  if (story[entry]) store.dispatch({ type: 'seek', now: story[entry].tick, entry });
}

/**
 * What each key does while a lesson is open. PageDown and PageUp are those of a clicker.
 * @param {Store} store
 * @param {LessonControl} control
 * @returns {Record<string, () => unknown>}
 */
const keysFor = (store, control) => ({
  PageDown: () => advance(store, control, 1),
  PageUp: () => advance(store, control, -1),
  m: () => nextEntry(store),
  b: () => {
    document.body.classList.toggle('blank');
  },
  f: () =>
    document.fullscreenElement
      ? document.exitFullscreen()
      : document.documentElement.requestFullscreen().catch(() => {}),
});

/**
 * @param {Store} store
 * @param {LessonControl} control
 */
export function listen(store, control) {
  const keys = keysFor(store, control);
  document.addEventListener('keydown', (event) => {
    const act = store.state().lesson && !isTyping(event) ? keys[event.key] : null;
    if (!act) return;
    if (event.key !== 'b') document.body.classList.remove('blank');
    // At the end of a lesson, slides that contain the page may use the key.
    if (act() !== false) event.preventDefault();
  });
}
