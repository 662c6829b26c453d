// Goes to a step of the open lesson and shows its run, either from the start or as the user left it.

import { maxIndex } from 'd3-array';
import { requestErrorText } from '../i18n/core-texts.js';
import { showsMove } from '../store/scenario-sources.js';
import { noticeAction } from '../store/state.js';
import { isSameRunScenario, splitNamedMoment, withParams } from '../scenario/text.js';
import { drawExercise, isExercise } from './exercise.js';
import { NEW_STEP } from './session.js';
import { withSettings } from './settings.js';
import { worldScenario } from './show.js';

/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Lesson, Step } from './parse.js' */
/** @import { Session } from './session.js' */

/**
 * Returns the comments of a lesson step (its remarks) that apply to the displayed runs. Each
 * comment is written for one particular scenario, and may be false for any other.
 * @param {Step} step
 * @param {string[]} shownScenarios the scenarios on the stage
 */
const remarksFor = ({ scenario, remarks }, shownScenarios) =>
  remarks.filter((remark) =>
    shownScenarios.some((text) =>
      isSameRunScenario(splitNamedMoment(text).plain, worldScenario(scenario, remark)),
    ),
  );

/**
 * Opens the run of the current step. If the step shows several runs side by side, it computes them all and
 * opens the longest, so that the timeline covers them all.
 * @param {Session} session
 * @param {string} scenario
 * @param {boolean} shouldPlay ignored if the step does not show its run
 */
export async function openStepRun(session, scenario, shouldPlay) {
  const { store, commands, update } = session;
  const step = session.step();
  const play = shouldPlay && !store.state().rules.isStill;
  const { worlds } = step.show;
  if (worlds.length === 0) {
    update({ remarks: remarksFor(step, [scenario]) });
    return commands.openRun(scenario, { from: 'lesson', play });
  }
  const { settings } = session.state();
  const hasMovedOn = session.watchForMovingOn();
  const scenarios = worlds.map((world) => worldScenario(step.scenario, world, settings));
  const runs = await session.core().computeRuns(scenarios).catch(requestErrorText);
  if (hasMovedOn()) return false;
  if (typeof runs === 'string') {
    store.dispatch(noticeAction('E_LESSON', runs));
    return false;
  }
  store.dispatch({ type: 'seek', now: 0 });
  const remarks = remarksFor(step, [withSettings(step.scenario, settings), ...scenarios]);
  update({ runs, remarks });
  const longest = scenarios[maxIndex(runs, ({ trace }) => trace.header.ticks)];
  const { moment } = splitNamedMoment(step.scenario);
  return commands.openRun(moment && !play ? withParams(longest, { at: moment }) : longest, {
    from: 'lesson',
    play,
  });
}

/**
 * Whether the step's run is shown, and no answer of the core is awaited.
 * @param {State} state
 */
function isStepRunReady({ lesson, phase, isOpening }) {
  const isAnswerPending =
    lesson?.phase === 'checking' || (lesson?.phase === 'playing' && !lesson.answer);
  return phase === 'ready' && !isOpening && !isAnswerPending;
}

/**
 * Whether the user has answered or tried something in the step.
 * @param {State} state
 */
export const hasUserResponded = (state) =>
  state.lesson?.guess !== null || Object.keys(state.lesson.settings).length > 0 || showsMove(state);

/**
 * @param {Step} step
 * @returns {LessonState['phase']}
 */
const firstPhase = ({ task }) => task?.kind.firstPhase ?? 'done';

/**
 * Shows a step as the user left it.
 * @param {Session} session
 * @param {State} lastState
 */
async function resumeStep(session, lastState) {
  const { store, commands, update, state } = session;
  const { lesson, opened, now, playing } = lastState;
  update({ ...lesson, seeds: state().seeds, runs: [] });
  const { text = '', from } = opened ?? {};
  const isOpen = await (showsMove(lastState)
    ? commands.openRun(text, { from, confirmed: true })
    : openStepRun(session, text, false));
  if (!isOpen) return;
  store.dispatch({ type: 'seek', now });
  if (playing) store.dispatch({ type: 'play', on: true });
}

/**
 * Draws the exercise of the current step, or shows why there is none.
 * @param {Session} session
 * @param {Lesson} lesson
 * @returns {Promise<boolean>} whether the step can now be shown
 */
async function prepareExercise({ state, update, core, watchForMovingOn }, lesson) {
  const { step: index, seed } = state();
  const step = lesson.steps[index];
  const hasMovedOn = watchForMovingOn();
  const exercise = await drawExercise(lesson, step, seed, core());
  if (hasMovedOn()) return false;
  if ('problem' in exercise) update({ problem: exercise.problem });
  else update({ exercise, phase: firstPhase(step) });
  return !('problem' in exercise);
}

/**
 * @param {Session} session
 * @param {(name: 'openRun' | 'onOpen') => unknown} tellTask
 */
export function createSteps(session, tellTask) {
  const { store, commands, progress, state, step } = session;
  /** @type {Map<string, State>} the last state of each step, until the lessons are closed */
  const lastStates = new Map();
  /** The tick at which the current step opened. */
  let firstTick = 0;
  store.subscribe((next) => {
    if (!next.lesson) lastStates.clear();
    else if (isStepRunReady(next)) lastStates.set(`${next.lesson.name} ${next.lesson.step}`, next);
  });

  /**
   * Goes to a step of the open lesson, and opens its run at the start. A step without a task starts
   * playing. A step that the user has worked on is resumed, unless it is the current one, or its run
   * has got another seed.
   * @param {number} at
   * @param {Partial<LessonState>} [change] has a `fingerprint` if the lesson has only just opened
   */
  async function go(at, change = {}) {
    const lesson = session.lesson();
    if (!lesson) return;
    const index = Math.min(at, lesson.steps.length - 1);
    const next = lesson.steps[index];
    const { task } = next;
    const needsExercise = isExercise(next);
    const key = `${state().name} ${index}`;
    const seed = (change.seeds ?? state().seeds)[index] ?? null;
    if (index === state().step && !change.fingerprint) {
      lastStates.delete(key);
      progress.saveForStep(state(), 'sheets', undefined);
    }
    // Close the previous run first, because the new step may name nodes that it does not have.
    commands.closeRun();
    session.begin({
      ...change,
      ...NEW_STEP,
      step: index,
      seed,
      taskState: task?.kind.initialState ?? null,
      phase: needsExercise ? 'checking' : firstPhase(next),
    });
    progress.save(state(), lesson);
    store.dispatch({ type: 'stage' });
    const last = lastStates.get(key);
    // A task that was only revealed is asked again.
    if (last?.lesson?.seed === seed && hasUserResponded(last) && !last.lesson.isRevealed)
      return resumeStep(session, last);
    if (needsExercise && !(await prepareExercise(session, lesson))) return;
    const isOpen = await (tellTask('openRun') ??
      openStepRun(session, step().scenario, !task && session.mayAutoplay()));
    if (!isOpen) return;
    const opening = tellTask('onOpen');
    firstTick = store.state().now;
    await opening;
  }

  /** Whether the current step has been answered, tried or played since it opened. */
  function hasStepBegun() {
    const { phase, playing, now } = store.state();
    const hasPlayed = phase === 'ready' && (playing || now > firstTick);
    const isInFirstPhase = state().phase === firstPhase(step());
    return hasPlayed || !isInFirstPhase || state().isRevealed || hasUserResponded(store.state());
  }

  return { go, hasStepBegun };
}
