// Handles Page Down and Page Up in a lesson. These are the keys that a presenter's clicker sends.
// Also repeats their effect in the speaker view's copy of the lesson.

import { isLockstep } from '../trace/lockstep.js';
import { displayedStory } from '../views/story/displayed.js';
import { stopAction } from '../views/story/step.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { LessonController } from './controller.js' */

/**
 * The tick at which playback stops for each remark, normally where the remark begins. In lockstep,
 * a remark describes the round that follows, so its stop is just before the next remark. The stop
 * of the last remark is the end of the run.
 * @param {Store} store
 */
function remarkStops(store) {
  const run = store.run();
  const remarks = displayedStory(store.state(), run).filter(({ isRemark }) => isRemark);
  const isRounds = run && isLockstep(run.trace.header);
  return remarks.map(({ tick }, i) => {
    if (!remarks[i + 1]) return store.state().ticks;
    return isRounds ? remarks[i + 1].tick - 1 : tick;
  });
}

/**
 * Makes a run that has just begun to play stop at its first remark.
 * @param {Store} store
 */
function stopAtFirstRemark(store) {
  const state = store.state();
  const now = remarkStops(store).find((tick) => tick >= state.now);
  if (state.playing && now !== undefined)
    store.dispatch(stopAction({ ...state, playing: false }, { now }));
}

/** @param {Store} store */
const nextRemark = (store) => remarkStops(store).find((tick) => tick > store.state().now);

/**
 * Plays the run up to the next remark, or to the end if there is none. If the run is already
 * playing, jumps there instead.
 * @param {Store} store
 */
export const playToNextRemark = (store) =>
  store.dispatch(stopAction(store.state(), { now: nextRemark(store) ?? store.state().ticks }));

/**
 * Handles Page Down or Page Up in a lesson. Successive presses of Page Down reveal the step's
 * answer or solution, go through its remarks, and then open the next step. Page Up goes to the
 * previous step. On a slide, it first restarts the current step if the user has already begun it.
 * @param {Store} store
 * @param {LessonController} control
 * @param {1 | -1} direction
 * @param {string} [slide] `hold` if the slide shows a whole lesson, or `step` if it shows a single
 *   step
 * @returns {boolean} false if there is no further step in that direction
 */
export function handleClickerPress(store, control, direction, slide) {
  if (!control.step()) return false;
  const { step, phase } = control.state();
  const pause = () => stopAtFirstRemark(store);
  if (direction === -1 && slide && control.hasStepBegun()) control.go(step);
  else if (direction === -1 || (phase === 'done' && nextRemark(store) === undefined)) {
    if (slide === 'step' || !control.lesson()?.steps[step + direction]) return false;
    control.go(step + direction).then(pause);
  } else if (phase === 'playing' || phase === 'done') playToNextRemark(store);
  else if (phase !== 'checking') control.reveal().then(pause);
  return true;
}

/**
 * @typedef {Pick<LessonState, 'step' | 'seeds' | 'revealTicks'> & { isAnswered: boolean }}
 *   LessonPosition how far a presenter has got in a lesson. It contains none of the user's answers
 */

/**
 * @param {LessonController} control
 * @returns {LessonPosition | undefined} undefined until a lesson is open
 */
export function lessonPosition(control) {
  if (!control.step()) return undefined;
  const { step, seeds, revealTicks, phase } = control.state();
  return { step, seeds, revealTicks, isAnswered: phase === 'playing' || phase === 'done' };
}

/**
 * Brings a copy of a lesson to the position of the original, by repeating the requests to reveal
 * the answer. If the presenter has answered by hand, the copy shows the lesson's own answer.
 * @param {Store} store
 * @param {LessonController} control
 * @param {LessonPosition} position
 */
export async function followLesson(store, control, { step, seeds, revealTicks, isAnswered }) {
  const own = lessonPosition(control);
  const isWaiting = () => ['asking', 'trying'].includes(control.state().phase);
  if (!own || control.state().phase === 'checking') return;
  const isAhead = !isAnswered && own.revealTicks.length > revealTicks.length;
  if (own.step !== step || own.seeds[step] !== seeds[step] || isAhead)
    await control.go(step, { seeds });
  for (const now of revealTicks.slice(control.state().revealTicks.length)) {
    store.dispatch({ type: 'seek', now });
    await control.reveal();
  }
  if (isAnswered && isWaiting()) await control.reveal();
}
