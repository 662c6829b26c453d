// The lesson controller opens a lesson, moves between its steps, and shows each step's run. Within
// a step, the step's task (tasks/) decides what happens, using services that the controller
// provides.
//
// A lesson is Markdown with directives, which parse.js reads. It has no code of its own, and only
// chooses among Bivouac's ordinary views (`Show` in store/lesson-state.js).

import { maxIndex } from 'd3-array';
import { memoizeLast } from '../trace/memoize.js';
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
import { chooseSeeds, drawExercise, isExercise, withExercise } from './exercise.js';
import { homeworkFingerprint } from './fingerprint.js';
import { worldScenario } from './show.js';
import { startTick, withSettings } from './settings.js';
import { requestErrorText } from '../i18n/core-texts.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { LessonState, Rules } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Core, ParseResult } from './check.js' */
/** @import { Lesson, Step } from './parse.js' */
/** @import { Progress } from './progress.js' */

/**
 * @typedef {{ commands: Commands, progress: Progress, mayAutoplay: () => boolean,
 *   loadLesson: (name: string) => Promise<Lesson>, isSlide?: boolean }} Services
 */
/** @typedef {Services & { store: Store, update: (change: Partial<LessonState> | null) => void }} Page */

/** A fresh seed has only this many digits, so that a link is easy to pass on. */
const SEED_DIGITS = 6;

/** @param {Commands} commands */
const freshSeed = async (commands) => String(+(await commands.randomSeed()).slice(-SEED_DIGITS));

/**
 * Returns a function that says whether the user has since gone to another step, changed a setting or
 * left the lesson, so that a pending result is stale. Every such change creates a new `settings` object.
 * @param {Store} store
 */
function watchForMovingOn(store) {
  const settings = store.state().lesson?.settings;
  return () => store.state().lesson?.settings !== settings;
}

/**
 * Returns the functions of the core for the current step. Their work stops when the user moves on.
 * @param {Page} page
 * @returns {Omit<Core, 'ask'> & Pick<Commands, 'ask'>}
 */
function coreForStep({ store, commands }) {
  const hasMovedOn = watchForMovingOn(store);
  const controller = new AbortController();
  const { signal } = controller;
  const unsubscribe = store.subscribe(() => hasMovedOn() && controller.abort());
  signal.addEventListener('abort', unsubscribe);
  return {
    preview: commands.preview,
    ask: (question, text) => commands.ask(question, text, signal),
    findExercise: (request) => commands.findExercise(request, signal),
    computeRuns: (scenarios) => commands.computeRuns(scenarios, signal),
  };
}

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
async function openStepRun(page, step, scenario, shouldPlay) {
  const { store, commands, update } = page;
  const play = shouldPlay && !store.state().lesson?.rules.isStill;
  const { worlds } = step.show;
  if (worlds.length === 0) {
    update({ remarks: remarksFor(step, [scenario]) });
    return commands.openRun(scenario, { from: 'lesson', play });
  }
  const settings = store.state().lesson?.settings;
  const scenarios = worlds.map((world) => worldScenario(step.scenario, world, settings));
  const runs = await coreForStep(page).computeRuns(scenarios).catch(requestErrorText);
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
  const { seeds } = /** @type {LessonState} */ (store.state().lesson);
  update({ ...lesson, seeds, settings: { ...lesson?.settings }, runs: [] });
  const { text = '', from } = opened ?? {};
  const isOpen = await (showsMove(lastState)
    ? commands.openRun(text, { from, confirmed: true })
    : openStepRun(page, step, text, false));
  if (!isOpen) return;
  store.dispatch({ type: 'seek', now });
  if (playing) store.dispatch({ type: 'play', on: true });
}

/** @param {string} text the Markdown of a lesson that is not built in */
const customSource = (text) => ({ name: `text-${fnv1a(text).toString(36)}`, packed: pack(text) });

/**
 * Returns a step as it is shown. Until its exercise is drawn, it has only its heading.
 * @type {(step: Step, exercise: LessonState['exercise']) => Step}
 */
const shownStep = memoizeLast((step, exercise) => {
  if (exercise) return withExercise(step, exercise);
  return isExercise(step) ? { ...step, text: [], task: null } : step;
});

/**
 * Draws the exercise of the current step, or shows why there is none.
 * @param {Page} page
 * @param {Lesson} lesson
 * @returns {Promise<boolean>} whether the step can now be shown
 */
async function prepareExercise(page, lesson) {
  const { step: index, seed } = /** @type {LessonState} */ (page.store.state().lesson);
  const step = lesson.steps[index];
  const hasMovedOn = watchForMovingOn(page.store);
  const exercise = await drawExercise(lesson, step, seed, coreForStep(page));
  if (hasMovedOn()) return false;
  if ('problem' in exercise) page.update({ problem: exercise.problem });
  else page.update({ exercise, phase: firstPhase(step), show: shownStep(step, exercise).show });
  return !('problem' in exercise);
}

/**
 * Creates the functions that open a lesson and go to one of its steps.
 * @param {Page} page
 * @param {(name: 'openRun' | 'onOpen') => unknown} tellTask
 */
function createLessonOpener(page, tellTask) {
  const { store, commands, update, loadLesson, progress, mayAutoplay } = page;
  /** @type {Lesson | null} the open lesson; null while it is being read, or if its text has errors */
  let lesson = null;
  /** @type {Map<string, State>} the last state of each step, until the lessons are closed */
  const lastStates = new Map();
  /** The tick at which the current step opened. */
  let firstTick = 0;
  const state = () => /** @type {LessonState} */ (store.state().lesson);
  const step = () =>
    /** @type {Step} */ (lesson && shownStep(lesson.steps[state().step], state().exercise));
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
    if (!lesson) return;
    const index = Math.min(at, lesson.steps.length - 1);
    const { task, show } = lesson.steps[index];
    const needsExercise = isExercise(lesson.steps[index]);
    const key = `${state().name} ${index}`;
    const seed = (change.seeds ?? state().seeds)[index] ?? null;
    if (index === state().step && !change.fingerprint) {
      lastStates.delete(key);
      progress.saveForStep(state(), 'sheets', undefined);
    }
    // Close the previous run first, because the new step may name nodes that it does not have.
    commands.closeRun();
    update({
      ...change,
      title: lesson.title,
      step: index,
      seed,
      exercise: null,
      guess: null,
      answer: null,
      isRevealed: false,
      revealTicks: [],
      runSets: [],
      // It must be a new object; see `watchForMovingOn`.
      settings: {},
      problem: '',
      show,
      rules: { ...rulesFor(show), ...task?.kind.rules?.(task, lesson.steps[index]) },
      runs: [],
      taskState: task?.kind.initialState ?? null,
      phase: needsExercise ? 'checking' : firstPhase(lesson.steps[index]),
    });
    progress.save(state(), lesson);
    store.dispatch({ type: 'stage', options: {} });
    const last = lastStates.get(key);
    // A task that was only revealed is asked again.
    if (last?.lesson?.seed === seed && hasUserResponded(last) && !last.lesson.isRevealed)
      return resumeStep(page, shownStep(lesson.steps[index], last.lesson.exercise), last);
    if (needsExercise && !(await prepareExercise(page, lesson))) return;
    const isOpen = await (tellTask('openRun') ??
      openStepRun(page, step(), step().scenario, !task && mayAutoplay()));
    if (!isOpen) return;
    const opening = tellTask('onOpen');
    firstTick = store.state().now;
    await opening;
  }

  /**
   * Opens a lesson once `read` has supplied it, or shows its errors. Meanwhile the panel shows that it
   * is waiting, and the user can close it or open something else, which drops the result.
   * @param {Pick<LessonState, 'name' | 'packed'>} source
   * @param {(core: Core) => Promise<ParseResult>} read
   * @param {number} [at] by default where the user left the lesson, unless it is finished
   * @param {string | null} [givenSeed] the seed in the lesson's URL
   */
  async function openWith(source, read, at, givenSeed) {
    lesson = null;
    update(null);
    update({ ...source, step: at ?? 0, seed: givenSeed ?? null, phase: 'checking', settings: {} });
    const hasMovedOn = watchForMovingOn(store);
    const { lesson: next, problems } = await read(coreForStep(page)).catch((error) => {
      if (hasMovedOn()) return { lesson: null, problems: [] };
      throw error;
    });
    if (next?.steps.some(({ show }) => show.view === 'spacetime'))
      await withRetry(loadSpacetimeRenderer);
    const hasDraws = next?.steps.some(({ draw }) => draw);
    const seed = hasDraws ? (givenSeed ?? (await freshSeed(commands))) : null;
    if (hasMovedOn()) return;
    if (!next || problems.length > 0) return update({ problems, step: 0, phase: 'done' });
    lesson = next;
    const stored = progress.open(source);
    const first = Math.min(at ?? (stored.finished ? 0 : stored.step), next.steps.length - 1);
    const seeds = seed ? chooseSeeds(next, stored, { step: first, seed: givenSeed }, seed) : [];
    await go(first, { seeds, fingerprint: homeworkFingerprint(source, next) });
  }

  /**
   * Opens a built-in lesson. The arguments are those of `openWith`.
   * @param {string} name
   * @param {number} [at]
   * @param {string | null} [seed]
   */
  function open(name, at, seed) {
    async function read() {
      const loadedLesson = await loadLesson(name);
      return { lesson: loadedLesson, problems: await typesetFormulas(loadedLesson) };
    }
    return openWith({ name, packed: '' }, read, at, seed);
  }

  /**
   * Opens a custom lesson from a link.
   * @param {string} text
   * @param {number} at
   * @param {string | null} [seed]
   */
  const openText = (text, at, seed) =>
    openWith(customSource(text), (core) => readLesson(text, core), at, seed);

  /**
   * Opens a lesson from a file. Files are usually opened by their author, so the answers and
   * solutions are checked too.
   * @param {string} text
   */
  function openFile(text) {
    /** @param {Core} core */
    async function read(core) {
      const result = await readLesson(text, core);
      return result.lesson
        ? { ...result, problems: await checkAnswers(result.lesson, core) }
        : result;
    }
    return openWith(customSource(text), read, 0);
  }

  /** Whether the current step has been answered, tried or played since it opened. */
  function hasStepBegun() {
    const { phase, playing, now } = store.state();
    if (!lesson || !state()) return false;
    const hasPlayed = phase === 'ready' && (playing || now > firstTick);
    const isInFirstPhase = state().phase === firstPhase(lesson.steps[state().step]);
    return hasPlayed || !isInFirstPhase || state().isRevealed || hasUserResponded(store.state());
  }

  return { open, openText, openFile, go, hasStepBegun, state, step, lesson: () => lesson };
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
 * Creates the lesson controller.
 * @param {Store} store
 * @param {Services & { names: readonly string[], firstRun: string }} services `names` lists the
 *   built-in lessons in order. `firstRun` is the scenario to show when no lesson or run is open
 */
export function createLessonController(store, services) {
  const { commands, progress, names, firstRun } = services;
  /** @type {Page['update']} */
  const update = (change) => store.dispatch({ type: 'lesson', change });
  const page = { ...services, store, update };
  const opener = createLessonOpener(page, tellTask);
  const { state, step } = opener;

  /**
   * Calls a function of the current task's kind, if there is a task and the kind has that function.
   * @param {'openRun' | 'onOpen' | 'onMove' | 'onChange' | 'reveal'} name
   * @returns {unknown}
   */
  function tellTask(name) {
    const task = store.state().lesson && step()?.task;
    return task?.kind[name]?.(task, control);
  }

  const control = {
    ...opener,
    ...page,
    watchForMovingOn: () => watchForMovingOn(store),
    /** @param {Partial<Rules>} change */
    allow: (change) => update({ rules: { ...state().rules, ...change } }),
    /**
     * Asks the core a question, and cancels the request if the user moves on.
     * @type {Commands['ask']}
     */
    ask: (question, text) => coreForStep(page).ask(question, text),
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
      update({ revealTicks: [...state().revealTicks, store.state().now] });
      await tellTask('reveal');
    },
    /** Begins the current step again, with newly drawn settings. */
    async drawAnother() {
      const hasMovedOn = watchForMovingOn(store);
      const seed = await freshSeed(commands);
      if (hasMovedOn()) return;
      const { steps } = /** @type {Lesson} */ (opener.lesson());
      const seeds = state().seeds.map((old, i) =>
        steps[i].runLine === step().runLine ? seed : old,
      );
      await opener.go(state().step, { seeds });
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
      update(null);
      // A lesson that has errors, or is closed early, may not have opened any run.
      if (phase === 'starting' && !isOpening) commands.openRun(scenario || firstRun);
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
