// The controller of lessons: opening one, going to a step, answering a question, changing a
// setting. It opens the run of each step, and asks the core for the answers
// (crate/core/src/questions.rs).
//
// A lesson is Markdown with directives, which parse.js turns into plain data. It has no code of its
// own, and only chooses among the page's ordinary views (`Show` in store/lesson-state.js).

import { maxIndex } from 'd3-array';
import {
  splitList,
  parseParams,
  isSameRunScenario,
  splitNamedMoment,
  withParams,
} from '../trace/scenario.js';
import { pack } from '../platform/packed-text.js';
import { withRetry } from '../platform/loading.js';
import { typesetFormulas } from '../markdown/parse.js';
import { stepShowsPart } from '../store/lesson-state.js';
import { fnv1a } from '../store/share-link.js';
import { noticeAction } from '../store/state.js';
import { loadSpacetimeRenderer } from '../views/stage/frame.js';
import { firstViolatedProperty } from '../views/worlds.js';
import { checkAnswers, readLesson } from './check.js';
import { hasLabelForEachLie } from './lies.js';
import { worldScenario } from './show.js';
import { findCorrectAnswer, puzzleOf, startTick, withSettings } from './tasks.js';
import { t } from '../i18n/index.js';
import { requestErrorText } from '../i18n/core-texts.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { ParseResult } from './check.js' */
/** @import { Choice, Goal, Lesson, Step } from './parse.js' */
/** @import { Progress } from './progress.js' */

/**
 * @typedef {{ commands: Commands, progress: Progress, mayAutoplay: () => boolean,
 *   loadLesson: (name: string) => Promise<Lesson> }} Services
 */
/** @typedef {ReturnType<typeof createLessonOpener>} Opener */

/** How long the end of a failed try at a puzzle stays on the stage. */
const FAILED_TRY_MS = 4000;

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
 * @param {Store} store
 * @param {Commands} commands
 * @param {Step} step
 * @param {string} scenario
 * @param {boolean} play
 */
async function openStepRun(store, commands, step, scenario, play) {
  const { worlds } = step.show;
  if (worlds.length === 0) {
    store.dispatch({ type: 'lesson', change: { remarks: remarksFor(step, [scenario]) } });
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
  store.dispatch({ type: 'lesson', change: { runs, remarks } });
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
 * Whether the user has answered or tried something in the step. An answer that a presenter has only
 * revealed does not count, so that the question can be asked again.
 * @param {State} state
 */
const hasUserResponded = ({ lesson, opened }) =>
  lesson?.guess !== null || Object.keys(lesson.settings).length > 0 || opened?.from === 'faults';

/**
 * @param {Step} step
 * @returns {LessonState['phase']}
 */
const firstPhase = ({ question, trial, goal }) =>
  (question ?? trial) ? 'asking' : goal ? 'trying' : 'done';

/**
 * Shows a step as the user left it.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Step} step
 * @param {State} lastState
 */
async function resumeStep(store, commands, step, { lesson, opened, now, playing }) {
  store.dispatch({
    type: 'lesson',
    change: { ...lesson, settings: { ...lesson?.settings }, runs: [] },
  });
  const { text = '', from } = opened ?? {};
  const isOpen = await (from === 'faults'
    ? commands.openRun(text, { from, confirmed: true })
    : openStepRun(store, commands, step, text, false));
  if (!isOpen) return;
  store.dispatch({ type: 'seek', now });
  if (playing) store.dispatch({ type: 'play', on: true });
}

/**
 * Creates the functions that open a lesson and go to one of its steps.
 * @param {Store} store
 * @param {Services} services
 */
export function createLessonOpener(store, { commands, loadLesson, progress, mayAutoplay }) {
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
   * playing. A step that the user has worked on is resumed, unless it is the current one.
   * @param {number} at
   * @param {Partial<LessonState>} [change]
   */
  async function go(at, change = {}) {
    if (!lesson) return;
    const index = Math.min(at, lesson.steps.length - 1);
    const { question, goal, trial, scenario, show } = lesson.steps[index];
    const current = store.state().lesson;
    const key = `${change.name ?? current?.name} ${index}`;
    if (key === `${current?.name} ${current?.step}`) lastStates.delete(key);
    // Close the previous run first, because the new step may name nodes that it does not have.
    commands.closeRun();
    store.dispatch({
      type: 'lesson',
      change: {
        ...change,
        title: lesson.title,
        step: index,
        guess: null,
        answer: null,
        runSets: [],
        settings: {},
        problem: '',
        show,
        solutionTicks: [],
        hasLieLabels: false,
        puzzle: puzzleOf({ goal, scenario }),
        runs: [],
        attempts: [],
        phase: firstPhase(lesson.steps[index]),
      },
    });
    progress.save(/** @type {LessonState} */ (store.state().lesson), lesson.steps.length);
    store.dispatch({ type: 'stage', options: {} });
    const lastState = lastStates.get(key);
    if (lastState && hasUserResponded(lastState))
      return resumeStep(store, commands, lesson.steps[index], lastState);
    const shouldPlay = !(question ?? goal ?? trial) && mayAutoplay();
    const isOpen = await openStepRun(store, commands, lesson.steps[index], scenario, shouldPlay);
    if (isOpen && goal?.against && hasLabelForEachLie(store, goal)) {
      store.dispatch({ type: 'lesson', change: { hasLieLabels: true } });
      store.dispatch({ type: 'seek', now: Infinity });
    }
    if (isOpen) firstTick = store.state().now;
    if (!goal || show.parts.includes('winners')) return;
    // Playback pauses for the user wherever the author's solution has an entry in its schedule.
    const text = withSettings(scenario, parseParams(goal.solution));
    const solved = await commands
      .queryOnce({ parse: { text, file: true } })
      .catch(requestErrorText);
    if (store.state().lesson?.show !== show) return;
    if (typeof solved === 'string') return store.dispatch(noticeAction('E_LESSON', solved));
    const solutionTicks = solved.parsed?.schedule.map(({ tick }) => tick) ?? [];
    store.dispatch({ type: 'lesson', change: { solutionTicks } });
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
   * @param {number} at
   */
  async function open(name, at) {
    const loadedLesson = await loadLesson(name);
    await typesetFormulas(loadedLesson);
    await select(loadedLesson);
    await go(at, {
      name,
      packed: '',
      problems: [],
    });
  }

  /**
   * Opens a lesson that is not built in, after it has been parsed and validated. If it has errors,
   * shows those instead.
   * @param {string} text
   * @param {number} at
   * @param {ParseResult} parseResult
   */
  async function openParsed(text, at, { lesson: parsedLesson, problems }) {
    await select(problems.length === 0 ? parsedLesson : null);
    const lessonFields = { name: `text-${fnv1a(text).toString(36)}`, packed: pack(text), problems };
    if (lesson) await go(at, lessonFields);
    else store.dispatch({ type: 'lesson', change: { ...lessonFields, step: 0, phase: 'done' } });
  }

  /**
   * Opens a custom lesson from a link.
   * @param {string} text
   * @param {number} at
   */
  const openText = async (text, at) => openParsed(text, at, await readLesson(text, commands));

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
    return hasPlayed || !isInFirstPhase || hasUserResponded(state);
  }

  return { open, openText, openFile, go, hasStepBegun, lesson: () => lesson };
}

/** @typedef {ReturnType<typeof createLessonController>} LessonController */

/**
 * Plays from the tick at which a step begins. If the step shows a chart in place of the run, jumps
 * to the run's end instead.
 * @param {Store} store
 * @param {Step} step
 */
function replayFromStepStart(store, { scenario }) {
  if (stepShowsPart(store.state(), 'chart')) return store.dispatch({ type: 'seek', now: Infinity });
  store.dispatch({ type: 'seek', now: startTick(scenario) });
  store.dispatch({ type: 'play', on: true });
}

/**
 * Returns true once the run that demonstrates the answer to a lesson's task has played to its end,
 * or if that run cannot be displayed.
 * @param {State} state
 */
const hasShownAnswer = ({ lesson, phase, now, ticks }) =>
  lesson?.phase === 'playing' && lesson.answer !== null && (phase !== 'ready' || now >= ticks);

/**
 * Adds the lies that the user has just chosen to the list of attempts at a lesson's task, unless
 * the user has already tried the same lies.
 * @param {LessonState['attempts']} attempts
 * @param {Record<string, string>} settings
 */
function withAttempt(attempts, { schedule }) {
  const value = splitList(schedule).sort().join();
  const isNew = value !== '' && attempts.every((attempt) => attempt.value !== value);
  return isNew ? [...attempts, { value, failedByRun: [] }] : attempts;
}

/**
 * Creates the controller that the lesson panel calls to answer, try settings and navigate.
 * @param {Store} store
 * @param {object} services
 * @param {Commands} services.commands
 * @param {Progress} services.progress
 * @param {Opener} services.opener
 * @param {readonly string[]} services.names the built-in lessons, in order
 * @param {string} services.firstRun the run to show if there is no lesson and no run
 */
export function createLessonController(store, { commands, progress, opener, names, firstRun }) {
  const state = () => /** @type {LessonState} */ (store.state().lesson);
  const step = () => /** @type {Step} */ (opener.lesson()?.steps[state().step]);
  /** @param {Partial<LessonState>} change */
  const update = (change) => store.dispatch({ type: 'lesson', change });
  /**
   * @param {string} scenario
   * @param {boolean} play
   */
  const showRun = (scenario, play) => openStepRun(store, commands, step(), scenario, play);
  /**
   * Whether the page jumps to the end of a run, because the answer comes from many runs and this
   * one is only an example. A run on which the step has several remarks plays instead.
   * @param {string} scenario
   * @param {LessonState['runSets']} runSets
   */
  const isOnlyExample = (scenario, runSets) =>
    runSets.length > 0 && remarksFor(step(), [scenario]).length <= 1;
  const jumpToEnd = () => store.dispatch({ type: 'seek', now: Infinity });
  /**
   * Returns true if the user has gone to another lesson step or changed a setting since the lesson
   * state `before`, so that a pending result is stale. Every such change creates a new `settings`
   * object, so comparing identity is enough.
   * @param {LessonState} before
   */
  const hasMovedOn = (before) => store.state().lesson?.settings !== before.settings;
  /**
   * @type {Commands['ask']} Asks the core a question, and cancels the request if the user moves on.
   */
  function ask(question, text) {
    const before = state();
    const controller = new AbortController();
    const unsubscribe = store.subscribe(() => hasMovedOn(before) && controller.abort());
    return commands.ask(question, text, controller.signal).finally(unsubscribe);
  }

  /**
   * Records the user's guess for the current lesson question, and plays the step's run. The run
   * starts at once, because the correct answer may have to wait for a download or a search. If
   * that answer comes with another run, such as a counterexample, that one plays next.
   * @param {string | null} guess null if the presenter reveals the answer without a guess
   */
  async function answer(guess) {
    const { question } = step();
    const scenario = splitNamedMoment(step().scenario).plain;
    if (!question || state().phase !== 'asking') return;
    update({ guess, phase: 'playing', problem: '' });
    const stateBefore = state();
    const finding = findCorrectAnswer(question, scenario, { ask }).catch(requestErrorText);
    // If the user answered before the step's run was ready, it must be opened again.
    const isComputed = state().runs.length === step().show.worlds.length;
    if (store.state().phase === 'ready' && isComputed) replayFromStepStart(store, step());
    else await showRun(scenario, true);
    const result = await finding;
    if (hasMovedOn(stateBefore)) return;
    if (typeof result === 'string') return update({ phase: 'asking', problem: result });
    // If the question is about many runs, keep showing the step's own run until the user clicks one
    // of the others in the chart.
    if (isOnlyExample(scenario, result.runs)) jumpToEnd();
    else if (result.runs.length === 0 && result.scenario && result.scenario !== scenario)
      await showRun(result.scenario, true);
    if (hasMovedOn(stateBefore)) return;
    update({ answer: result.answer, runSets: result.runs });
    if (result.scenario === null) finishStep();
  }

  /**
   * Applies the user's changes to the settings of a lesson's task, asks the core whether they solve
   * the task, and shows the resulting run.
   * @param {Record<string, string>} changes
   */
  async function change(changes) {
    const { goal, scenario } = step();
    if (!goal) return;
    const settings = { ...state().settings, ...changes };
    update({ settings, problem: '', phase: 'checking' });
    const stateBefore = state();
    const changedScenario = withSettings(splitNamedMoment(scenario).plain, settings);
    const result = await ask(goal.want, changedScenario).catch(requestErrorText);
    if (hasMovedOn(stateBefore)) return;
    // The core can reject the change, for example if the user's line of code has an error.
    if (typeof result === 'string')
      return update({ phase: 'trying', problem: result, runSets: [] });
    const shownScenario = result.scenario ?? changedScenario;
    const skips = isOnlyExample(shownScenario, result.runs);
    if ((await showRun(shownScenario, !skips)) && skips) jumpToEnd();
    if (hasMovedOn(stateBefore)) return;
    recordAttempt(goal, result.answer);
    update({ runSets: result.runs });
  }

  /**
   * Records whether the current settings reach the goal. The step ends if they do, or if the user
   * has no tries left.
   * @param {Goal} goal
   * @param {string} answer
   */
  function recordAttempt({ tries }, answer) {
    const attempts = withAttempt(state().attempts, state().settings);
    const isOver = answer === 'yes' || attempts.length >= (tries || Infinity);
    update({ answer, attempts, phase: isOver ? 'playing' : 'trying' });
  }

  /**
   * Asks the core whether the user's actions on the stage, such as crashing a node, solve the
   * lesson's task. The run keeps playing meanwhile.
   * @param {string} scenario
   */
  async function judgeActions(scenario) {
    const { goal } = step();
    if (!goal) return;
    // The list of lies continues from those that were chosen on the stage.
    const { schedule = '' } = parseParams(scenario);
    update({
      settings: goal.against ? { schedule } : {},
      problem: '',
      answer: null,
      phase: 'playing',
    });
    const stateBefore = state();
    const result = await ask(goal.want, scenario).catch(requestErrorText);
    if (hasMovedOn(stateBefore)) return;
    if (typeof result === 'string') return update({ phase: 'trying', problem: result });
    recordAttempt(goal, result.answer);
  }

  /**
   * Plays the side-by-side runs with one choice of a trial (a task that compares several choices).
   * The step is done once all choices have been tried.
   * @param {Choice} choice
   */
  async function attempt({ value }) {
    const { scenario, trial } = step();
    const others = state().attempts.filter((earlier) => earlier.value !== value);
    update({ settings: parseParams(value), guess: value, attempts: others });
    if (state().phase === 'asking') update({ phase: 'trying' });
    const stateBefore = state();
    if (!(await showRun(scenario, true)) || hasMovedOn(stateBefore)) return;
    const fails = state().runs.map((run) => firstViolatedProperty(run, Infinity) !== null);
    const attempts = [...others, { value, failedByRun: fails }];
    const isLast = state().phase === 'trying' && attempts.length === trial?.choices.length;
    update(isLast ? { attempts, phase: 'playing', answer: 'yes' } : { attempts });
  }

  function finishStep() {
    update({ phase: 'done' });
    progress.save(state(), opener.lesson()?.steps.length ?? 0);
  }

  /**
   * Reveals the solution of the current lesson step. In a task that compares several choices, it
   * plays the next untried choice. Otherwise it applies the author's solution, or ends a task that
   * is deliberately unsolvable.
   */
  async function showSolution() {
    const triedValues = state().attempts.map(({ value }) => value);
    const next = step().trial?.choices.find(({ value }) => !triedValues.includes(value));
    if (next) return attempt(next);
    if (!step().goal?.tries) return change(parseParams(step().goal?.solution ?? ''));
    update({ answer: 'no' });
    return finishStep();
  }

  /** After a failed try at a puzzle, shows its end for a moment, and then the arrangement again. */
  function returnToArrangement() {
    const { now, opened } = store.state();
    update({ problem: t('lesson-puzzle.failed') });
    setTimeout(() => {
      const later = store.state();
      if (later.lesson?.puzzle && later.opened === opened && later.now === now)
        store.dispatch({ type: 'seek', now: later.lesson.puzzle.start });
    }, FAILED_TRY_MS);
  }

  store.subscribe((after, before) => {
    const hasPlayedOut = before.playing && after.now >= after.ticks && after.phase === 'ready';
    if (hasPlayedOut && after.lesson?.puzzle && after.lesson.phase === 'trying')
      returnToArrangement();
    if (before.lesson && !after.lesson) progress.leave();
    const hasActed =
      after.lesson && after.opened?.from === 'faults' && after.preview !== before.preview;
    if (hasActed) judgeActions(after.scenario);
    if (hasShownAnswer(store.state())) finishStep();
  });

  return {
    ...opener,
    progress,
    answer,
    /** @param {string} guess a number that is not submitted yet */
    typeGuess: (guess) => update({ guess }),
    change,
    /**
     * Plays one of the many runs from which the answer to a lesson's question was computed.
     * @param {string} scenario
     */
    watch: (scenario) => showRun(scenario, true),
    /** Plays the step's run again, without the faults that the user has added. */
    playAgain: () =>
      stepShowsPart(store.state(), 'winners') || state().hasLieLabels || state().puzzle
        ? opener.go(state().step)
        : showRun(step().scenario, true),
    play: () => replayFromStepStart(store, step()),
    attempt,
    showSolution,
    commands,
    /** The name of the lesson after the open one, or null. */
    next() {
      const index = names.indexOf(store.state().lesson?.name ?? '');
      return index >= 0 ? (names[index + 1] ?? null) : null;
    },
    /** Closes the lesson. Its run stays on the page. */
    close() {
      const { scenario, lesson } = store.state();
      store.dispatch({ type: 'lesson', change: null });
      if (!scenario && lesson?.problems.length) commands.openRun(firstRun);
    },
  };
}
