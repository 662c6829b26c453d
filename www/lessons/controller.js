// The controller of lessons: it opens one, goes from step to step, and shows the run of each. What
// happens within a step is up to its task (tasks/), for which the controller has some services.
//
// A lesson is Markdown with directives, which parse.js reads. It has no code of its own, and only
// chooses among the page's ordinary views (`Show` in store/lesson-state.js).

import { maxIndex } from 'd3-array';
import { isSameRunScenario, splitNamedMoment, withParams } from '../trace/scenario.js';
import { pack } from '../platform/packed-text.js';
import { withRetry } from '../platform/loading.js';
import { typesetFormulas } from '../markdown/parse.js';
import { rulesFor } from '../store/lesson-state.js';
import { showsMove } from '../store/scenario-sources.js';
import { fnv1a } from '../store/share-link.js';
import { noticeAction } from '../store/state.js';
import { loadSpacetimeRenderer } from '../views/stage/frame.js';
import { checkAnswers, readLesson } from './check.js';
import { taskFingerprint } from './progress.js';
import { worldScenario } from './show.js';
import { startTick, withSettings } from './settings.js';
import { requestErrorText } from '../i18n/core-texts.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { LessonState, Rules } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { ParseResult } from './check.js' */
/** @import { Lesson, Step } from './parse.js' */
/** @import { Progress } from './progress.js' */

/**
 * @typedef {{ commands: Commands, progress: Progress, mayAutoplay: () => boolean,
 *   loadLesson: (name: string) => Promise<Lesson> }} Services
 */
/** @typedef {Services & { store: Store, update: (change: Partial<LessonState> | null) => void }} Page */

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
 * Opens the run of a step. If the step shows several runs side by side, it computes them all and
 * opens the longest, so that the timeline covers them all.
 * @param {Page} page
 * @param {Step} step
 * @param {string} scenario
 * @param {boolean} shouldPlay ignored if the step does not show its run
 */
async function openStepRun({ store, commands, update }, step, scenario, shouldPlay) {
  const play = shouldPlay && !store.state().lesson?.rules.isStill;
  const { worlds } = step.show;
  if (worlds.length === 0) {
    update({ remarks: remarksFor(step, [scenario]) });
    return commands.openRun(scenario, { from: 'lesson', play });
  }
  const settings = store.state().lesson?.settings;
  const scenarios = worlds.map((world) => worldScenario(step.scenario, world, settings));
  const runs = await commands.computeRuns(scenarios).catch(requestErrorText);
  if (store.state().lesson?.settings !== settings) return false;
  if (typeof runs === 'string') {
    store.dispatch(noticeAction('E_LESSON', runs));
    return false;
  }
  store.dispatch({ type: 'seek', now: 0 });
  const remarks = remarksFor(step, [withSettings(step.scenario, settings ?? {}), ...scenarios]);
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
const hasUserResponded = (state) =>
  state.lesson?.guess !== null || Object.keys(state.lesson.settings).length > 0 || showsMove(state);

/**
 * @param {Step} step
 * @returns {LessonState['phase']}
 */
const firstPhase = ({ task }) => task?.kind.firstPhase ?? 'done';

/**
 * Shows a step as the user left it.
 * @param {Page} page
 * @param {Step} step
 * @param {State} lastState
 */
async function resumeStep(page, step, lastState) {
  const { store, commands, update } = page;
  const { lesson, opened, now, playing } = lastState;
  update({ ...lesson, settings: { ...lesson?.settings }, runs: [] });
  const { text = '', from } = opened ?? {};
  const isOpen = await (showsMove(lastState)
    ? commands.openRun(text, { from, confirmed: true })
    : openStepRun(page, step, text, false));
  if (!isOpen) return;
  store.dispatch({ type: 'seek', now });
  if (playing) store.dispatch({ type: 'play', on: true });
}

/**
 * Creates the functions that open a lesson and go to one of its steps.
 * @param {Page} page
 * @param {(name: 'openRun' | 'onOpen') => unknown} tellTask
 */
function createLessonOpener(page, tellTask) {
  const { store, commands, update, loadLesson, progress, mayAutoplay } = page;
  /** @type {Lesson | null} the open lesson; null if its text has errors */
  let lesson = null;
  /** @type {Map<string, State>} the last state of each step, until the lessons are closed */
  const lastStates = new Map();
  /** The tick at which the current step opened. */
  let firstTick = 0;
  store.subscribe((state) => {
    if (!state.lesson) lastStates.clear();
    else if (isStepRunReady(state))
      lastStates.set(`${state.lesson.name} ${state.lesson.step}`, state);
  });

  /**
   * Goes to a step of the open lesson, and opens its run at the start. A step without a task starts
   * playing. A step that the user has worked on is resumed, unless it is the current one, or
   * `change` has a seed.
   * @param {number} at
   * @param {Partial<LessonState>} [change]
   */
  async function go(at, change = {}) {
    if (!lesson) return;
    const index = Math.min(at, lesson.steps.length - 1);
    const step = lesson.steps[index];
    const { task, scenario, show } = step;
    const current = store.state().lesson;
    const key = `${change.name ?? current?.name} ${index}`;
    const seed = change.seed ?? lastStates.get(key)?.lesson?.seed ?? null;
    if (key === `${current?.name} ${current?.step}` || change.seed) lastStates.delete(key);
    // Close the previous run first, because the new step may name nodes that it does not have.
    commands.closeRun();
    update({
      ...change,
      title: lesson.title,
      step: index,
      seed,
      guess: null,
      answer: null,
      isRevealed: false,
      runSets: [],
      // It must be a new object; see `watchForMovingOn`.
      settings: {},
      problem: '',
      show,
      rules: { ...rulesFor(show), ...task?.kind.rules?.(task, step) },
      runs: [],
      taskState: task?.kind.initialState ?? null,
      phase: firstPhase(step),
    });
    progress.save(/** @type {LessonState} */ (store.state().lesson), lesson);
    store.dispatch({ type: 'stage', options: {} });
    const lastState = lastStates.get(key);
    // A task that was only revealed is asked again.
    if (lastState && hasUserResponded(lastState) && !lastState.lesson?.isRevealed)
      return resumeStep(page, step, lastState);
    const isOpen = await (tellTask('openRun') ??
      openStepRun(page, step, scenario, !task && mayAutoplay()));
    if (!isOpen) return;
    const opening = tellTask('onOpen');
    firstTick = store.state().now;
    await opening;
  }

  /**
   * Makes a lesson the open one, once the page can draw all of its steps.
   * @param {Lesson | null} next
   */
  async function select(next) {
    if (next?.steps.some(({ show }) => show.view === 'spacetime'))
      await withRetry(loadSpacetimeRenderer);
    lesson = next;
  }

  /**
   * Opens a built-in lesson at step `at`.
   * @param {string} name
   * @param {number} [at] by default where the user left the lesson, unless it is finished
   * @param {string | null} [seed]
   */
  async function open(name, at, seed) {
    const loadedLesson = await loadLesson(name);
    await typesetFormulas(loadedLesson);
    await select(loadedLesson);
    const key = { name, fingerprint: taskFingerprint(loadedLesson) };
    const { step, finished } = progress.read(key);
    await go(at ?? (finished ? 0 : step), { ...key, seed, packed: '', problems: [] });
  }

  /**
   * Opens a lesson that is not built in, after it has been parsed and validated. If it has errors,
   * shows those instead.
   * @param {string} text
   * @param {number} at
   * @param {ParseResult} parseResult
   * @param {string | null} [seed]
   */
  async function openParsed(text, at, { lesson: parsedLesson, problems }, seed) {
    await select(problems.length === 0 ? parsedLesson : null);
    const lessonFields = { name: `text-${fnv1a(text).toString(36)}`, packed: pack(text), problems };
    if (lesson) await go(at, { ...lessonFields, seed, fingerprint: taskFingerprint(lesson, true) });
    else update({ ...lessonFields, step: 0, phase: 'done' });
  }

  /**
   * Opens a custom lesson from a link.
   * @param {string} text
   * @param {number} at
   * @param {string | null} [seed]
   */
  const openText = async (text, at, seed) =>
    openParsed(text, at, await readLesson(text, commands), seed);

  /**
   * Opens a lesson from a file. Files are usually opened by their author, so the answers and
   * solutions are checked too.
   * @param {string} text
   */
  async function openFile(text) {
    const parseResult = await readLesson(text, commands);
    if (parseResult.lesson) parseResult.problems = await checkAnswers(parseResult.lesson, commands);
    await openParsed(text, 0, parseResult);
  }

  /** Whether the current step has been answered, tried or played since it opened. */
  function hasStepBegun() {
    const state = store.state();
    if (!lesson || !state.lesson) return false;
    const hasPlayed = state.phase === 'ready' && (state.playing || state.now > firstTick);
    const isInFirstPhase = state.lesson.phase === firstPhase(lesson.steps[state.lesson.step]);
    return hasPlayed || !isInFirstPhase || state.lesson.isRevealed || hasUserResponded(state);
  }

  return { open, openText, openFile, go, hasStepBegun, lesson: () => lesson };
}

/** @typedef {ReturnType<typeof createLessonController>} LessonController */

/**
 * Returns true once the run that demonstrates the answer to a lesson's task has played to its end,
 * or if that run cannot be displayed.
 * @param {State} state
 */
const hasShownAnswer = ({ lesson, phase, now, ticks }) =>
  lesson?.phase === 'playing' && lesson.answer !== null && (phase !== 'ready' || now >= ticks);

/**
 * Creates the controller of lessons.
 * @param {Store} store
 * @param {Services & { names: readonly string[], firstRun: string }} services `names` are the
 *   built-in lessons in their order, and `firstRun` is shown if there is no lesson and no run
 */
export function createLessonController(store, services) {
  const { commands, progress, names, firstRun } = services;
  /** @type {Page['update']} */
  const update = (change) => store.dispatch({ type: 'lesson', change });
  const page = { ...services, store, update };
  const opener = createLessonOpener(page, tellTask);
  const state = () => /** @type {LessonState} */ (store.state().lesson);
  const step = () => /** @type {Step} */ (opener.lesson()?.steps[state().step]);

  /**
   * Calls a function of the current task's kind, if there is a task and the kind has that function.
   * @param {'openRun' | 'onOpen' | 'onMove' | 'onChange' | 'reveal'} name
   * @returns {unknown}
   */
  function tellTask(name) {
    const task = store.state().lesson && step()?.task;
    return task?.kind[name]?.(task, control);
  }

  /**
   * Returns a function that says whether the user has since gone to another step or changed a
   * setting, so that a pending result is stale. Every such change creates a new `settings` object.
   */
  function watchForMovingOn() {
    const { settings } = state();
    return () => store.state().lesson?.settings !== settings;
  }

  const control = {
    ...opener,
    ...page,
    state,
    step,
    watchForMovingOn,
    /** @param {Partial<Rules>} change */
    allow: (change) => update({ rules: { ...state().rules, ...change } }),
    /**
     * Asks the core a question, and cancels the request if the user moves on.
     * @type {Commands['ask']}
     */
    ask(question, text) {
      const hasMovedOn = watchForMovingOn();
      const controller = new AbortController();
      const unsubscribe = store.subscribe(() => hasMovedOn() && controller.abort());
      return commands.ask(question, text, controller.signal).finally(unsubscribe);
    },
    /** @type {(scenario: string, play: boolean) => Promise<boolean>} */
    showRun: (scenario, play) => openStepRun(page, step(), scenario, play),
    /** Plays from the tick at which the step begins. If the run is not shown, jumps to its end. */
    play() {
      if (state().rules.isStill) return control.jumpToEnd();
      store.dispatch({ type: 'seek', now: startTick(step().scenario) });
      // A step that begins at the end of its run has nothing to play.
      store.dispatch({ type: 'play', on: store.state().now < store.state().ticks });
    },
    /** @type {() => void} */
    jumpToEnd: () => store.dispatch({ type: 'seek', now: Infinity }),
    /** Plays the step's run again, without the user's moves. */
    playAgain: () =>
      state().rules.editTick === null
        ? openStepRun(page, step(), step().scenario, true)
        : opener.go(state().step),
    /** Gives the answer or solution away. The task then counts only if its kind says so. */
    async reveal() {
      const isEarned =
        hasUserResponded(store.state()) && step().task?.kind.countsAfterReveal?.(control);
      if (!isEarned) update({ isRevealed: true });
      await tellTask('reveal');
    },
    finish: () => update({ phase: 'done' }),
    /** The name of the lesson after the open one, or null. */
    next() {
      const index = names.indexOf(store.state().lesson?.name ?? '');
      return index >= 0 ? (names[index + 1] ?? null) : null;
    },
    /** Closes the lesson. Its run stays on the page. */
    close() {
      const { scenario, lesson } = store.state();
      update(null);
      if (!scenario && lesson?.problems.length) commands.openRun(firstRun);
    },
  };

  store.subscribe((after, before) => {
    if (before.lesson && !after.lesson) progress.leave();
    if (showsMove(after) && after.preview !== before.preview) tellTask('onMove');
    if (hasShownAnswer(store.state())) control.finish();
    tellTask('onChange');
    const lesson = opener.lesson();
    if (store.state().lesson && lesson) progress.save(state(), lesson);
  });
  return control;
}
