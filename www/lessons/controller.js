// The lesson controller is what the panel and the tasks call. It opens a lesson (open.js) and moves
// between its steps (steps.js). Within a step, the step's task (tasks/) decides what happens.
//
// A lesson is Markdown with directives, which parse.js reads. It has no code of its own, and only
// chooses among Bivouac's ordinary views (see rules.js).

import { showsMove } from '../store/scenario-sources.js';
import { seedOfAnotherExercise } from './exercise.js';
import { createOpener } from './open.js';
import { createSession } from './session.js';
import { startTick } from './settings.js';
import { createSteps, hasUserResponded, openStepRun } from './steps.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { Lesson } from './parse.js' */

/** @typedef {ReturnType<typeof createLessonController>} LessonController */

/**
 * Returns true once the run that demonstrates the answer to a lesson's task has played to its end,
 * or if that run cannot be displayed.
 * @param {State} state
 */
const hasShownAnswer = ({ lesson, phase, now, ticks }) =>
  lesson?.phase === 'playing' && lesson.answer !== null && (phase !== 'ready' || now >= ticks);

/**
 * Creates the lesson controller.
 * @param {Store} store
 * @param {import('./session.js').Services} services
 */
export function createLessonController(store, services) {
  const { commands, progress, names, firstRun } = services;
  const session = createSession(store, services);
  const { state, step, update } = session;
  const { go, hasStepBegun } = createSteps(session, tellTask);

  /**
   * Calls a function of the current task's kind, if there is a task and the kind has that function.
   * @param {'openRun' | 'onOpen' | 'onMove' | 'onChange' | 'reveal'} name
   * @returns {unknown}
   */
  function tellTask(name) {
    const task = step()?.task;
    return task?.kind[name]?.(task, control);
  }

  const control = {
    ...session,
    ...createOpener(session, go),
    go,
    hasStepBegun,
    /** @type {(scenario: string, play: boolean) => Promise<boolean>} */
    showRun: (scenario, play) => openStepRun(session, scenario, play),
    /** Plays from the tick at which the step begins. If the run is not shown, jumps to its end. */
    play() {
      if (store.state().rules.isStill) return control.jumpToEnd();
      store.dispatch({ type: 'seek', now: startTick(step().scenario) });
      // A step that begins at the end of its run has nothing to play.
      store.dispatch({ type: 'play', on: store.state().now < store.state().ticks });
    },
    /** @type {() => void} */
    jumpToEnd: () => store.dispatch({ type: 'seek', now: Infinity }),
    /** Plays the step's run again, without the user's moves. */
    playAgain: () =>
      store.state().rules.editTick === undefined
        ? openStepRun(session, step().scenario, true)
        : go(state().step),
    /** Gives the answer or solution away. The task then counts only if its kind says so. */
    async reveal() {
      const isEarned =
        hasUserResponded(store.state()) && step().task?.kind.countsAfterReveal?.(control);
      if (!isEarned) update({ isRevealed: true });
      update({ revealTicks: [...state().revealTicks, store.state().now] });
      await tellTask('reveal');
    },
    /** Begins the current step again, with newly drawn settings. */
    async drawAnother() {
      const hasMovedOn = session.watchForMovingOn();
      const lesson = /** @type {Lesson} */ (session.lesson());
      const { steps } = lesson;
      const seed = await seedOfAnotherExercise(lesson, state(), session);
      if (hasMovedOn()) return;
      const seeds = state().seeds.map((old, i) =>
        steps[i].runLine === step().runLine ? seed : old,
      );
      await go(state().step, { seeds });
    },
    /**
     * Saves the answers in the step's worksheet, with the lesson's `guess`. A worksheet that was
     * revealed is not saved, so it is asked again.
     * @param {string[]} answers
     */
    saveSheet(answers) {
      const { seed, guess, isRevealed } = state();
      progress.saveForStep(state(), 'sheets', isRevealed ? undefined : { seed, answers, guess });
    },
    /**
     * Returns the saved answers to the step's exercise, if there are any. A slide ignores them, so
     * that a rehearsal does not give the answers away in the lecture.
     */
    savedSheet() {
      const sheet = progress.read(state()).sheets[state().step];
      const isSameExercise = !step().draw || sheet?.seed === state().seed;
      return isSameExercise && !services.isSlide ? sheet : undefined;
    },
    finish: () => update({ phase: 'done' }),
    /** The name of the lesson after the open one, or null. */
    next() {
      const index = names.indexOf(store.state().lesson?.name ?? '');
      return index >= 0 ? (names[index + 1] ?? null) : null;
    },
    /** Closes the lesson. Its run stays on the page. */
    close() {
      const { scenario, phase, isOpening } = store.state();
      store.dispatch({ type: 'freePlay' });
      // A lesson that has errors, or is closed early, may not have opened any run.
      if (phase === 'starting' && !isOpening) commands.openRun(scenario || firstRun);
    },
  };

  store.subscribe((after, before) => {
    if (before.lesson && !after.lesson) progress.leave();
    if (showsMove(after) && after.preview !== before.preview) tellTask('onMove');
    if (hasShownAnswer(store.state())) control.finish();
    tellTask('onChange');
    const lesson = session.lesson();
    if (state() && lesson) progress.save(state(), lesson);
  });
  return control;
}
