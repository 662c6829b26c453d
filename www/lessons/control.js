// What a user can do with a lesson: open it, go to a step, answer a question, change a setting.
// This opens the run of each step, and asks the core for the answers.

import { listOf, paramsOf, sameRun, withoutMoment, withParams } from '../trace/scenario.js';
import { pack } from '../platform/packed-text.js';
import { typeset } from '../markdown/parse.js';
import { fnv1a } from '../store/share-link.js';
import { showNotice } from '../store/state.js';
import { violationIn } from '../views/worlds.js';
import { problemsOfAnswers, readLesson, reasonOf } from './check.js';
import { worldScenario } from './show.js';
import { answerTo, solutionTicksOf, withSettings } from './tasks.js';
import { parseTime } from '../trace/time.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { Reading } from './check.js' */
/** @import { Choice, Lesson, Step } from './parse.js' */
/** @import { Progress } from './progress.js' */

/**
 * @typedef {{ commands: Commands, progress: Progress, reducesMotion: () => boolean, loadLesson:
 *   (name: string) => Promise<Lesson> }} Services
 */
/** @typedef {ReturnType<typeof createOpener>} Opener */

/**
 * A remark is written for one run, and may be false in any other.
 * @param {Step} step
 * @param {string[]} shown the scenarios on the stage
 */
const remarksFor = ({ scenario, remarks }, shown) =>
  remarks.filter((remark) =>
    shown.some((text) => sameRun(withoutMoment(text).plain, worldScenario(scenario, remark))),
  );

/**
 * Opens a run of a step. If the step has worlds, they are computed instead, and the longest of them
 * is opened, so that the timeline has room for all.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Step} step
 * @param {string} scenario
 */
async function openStepRun(store, commands, step, scenario, play = false) {
  const { worlds } = step.show;
  if (worlds.length === 0) {
    store.dispatch({ type: 'lesson', change: { remarks: remarksFor(step, [scenario]) } });
    return commands.openRun(scenario, { from: 'lesson', play });
  }
  const settings = store.state().lesson?.settings;
  const scenarios = worlds.map((world) => worldScenario(step.scenario, world, settings));
  const runs = await commands.computeRuns(scenarios).catch(reasonOf);
  if (store.state().lesson?.settings !== settings) return false;
  if (typeof runs === 'string') {
    store.dispatch(showNotice('E_LESSON', runs));
    return false;
  }
  const ticks = runs.map(({ trace }) => trace.header.ticks);
  store.dispatch({ type: 'seek', now: 0 });
  const remarks = remarksFor(step, [withSettings(step.scenario, settings ?? {}), ...scenarios]);
  store.dispatch({ type: 'lesson', change: { runs, remarks } });
  const longest = scenarios[Math.max(0, ticks.indexOf(Math.max(...ticks)))];
  const { moment } = withoutMoment(step.scenario);
  return commands.openRun(moment && !play ? withParams(longest, { at: moment }) : longest, {
    from: 'lesson',
    play,
  });
}

/**
 * @param {Store} store
 * @param {Services} services
 */
export function createOpener(store, { commands, loadLesson, progress, reducesMotion }) {
  /** @type {Lesson | null} null: the text has mistakes */
  let lesson = null;

  /**
   * Shows a step of the open lesson, with its run at the start. A step without a task plays.
   * @param {number} at
   * @param {Partial<LessonState>} [change]
   */
  async function go(at, change = {}) {
    if (!lesson) return;
    const index = Math.min(at, lesson.steps.length - 1);
    const { question, goal, trial, scenario, show } = lesson.steps[index];
    // The step may name nodes that the run before does not have.
    commands.closeRun();
    store.dispatch({
      type: 'lesson',
      change: {
        ...change,
        step: index,
        guess: null,
        answer: null,
        runSets: [],
        settings: {},
        problem: '',
        show,
        solutionTicks: solutionTicksOf(goal),
        runs: [],
        attempts: [],
        phase: (question ?? trial) ? 'asking' : goal ? 'trying' : 'done',
      },
    });
    progress.save(/** @type {LessonState} */ (store.state().lesson), lesson.steps.length);
    store.dispatch({ type: 'stage', options: {} });
    const plays = !(question ?? goal ?? trial) && !reducesMotion();
    await openStepRun(store, commands, lesson.steps[index], scenario, plays);
  }

  /**
   * Opens one of the page's lessons.
   * @param {string} name
   * @param {number} at
   */
  async function open(name, at) {
    const loaded = await loadLesson(name);
    await typeset(loaded);
    lesson = loaded;
    await go(at, {
      name,
      packed: '',
      problems: [],
    });
  }

  /**
   * Opens a text, or shows what is wrong with it.
   * @param {string} text
   * @param {number} at
   * @param {Reading} reading
   */
  async function openReading(text, at, { lesson: read, problems }) {
    lesson = problems.length === 0 ? read : null;
    const own = { name: `text-${fnv1a(text).toString(36)}`, packed: pack(text), problems };
    if (lesson) await go(at, own);
    else store.dispatch({ type: 'lesson', change: { ...own, step: 0, phase: 'done' } });
  }

  /**
   * Opens the text of a link.
   * @param {string} text
   * @param {number} at
   */
  const openText = async (text, at) => openReading(text, at, await readLesson(text, commands));

  /**
   * Opens the file of an author, for whom the core also checks the answers and the solutions.
   * @param {string} text
   */
  async function openFile(text) {
    const reading = await readLesson(text, commands);
    if (reading.lesson) reading.problems = await problemsOfAnswers(reading.lesson, commands);
    await openReading(text, 0, reading);
  }

  return { open, openText, openFile, go, lesson: () => lesson };
}

/** @typedef {ReturnType<typeof createControl>} LessonControl */

/**
 * Plays from the tick at which a step begins.
 * @param {Store} store
 * @param {Step} step
 */
function replay(store, { scenario }) {
  store.dispatch({ type: 'seek', now: parseTime(paramsOf(scenario).at) ?? 0 });
  store.dispatch({ type: 'play', on: true });
}

/**
 * Whether the run that shows the answer has ended, or cannot be shown.
 * @param {State} state
 */
const isShown = ({ lesson, phase, now, ticks }) =>
  lesson?.phase === 'playing' && lesson.answer !== null && (phase !== 'ready' || now >= ticks);

/**
 * Whether the user went to the end of the run.
 * @param {State} state
 * @param {number} from
 */
const hasSkipped = ({ now, ticks }, from) => now !== from && now >= ticks;

/**
 * @param {Store} store
 * @param {Opener} opener
 * @param {Progress} progress
 */
function finishStep(store, opener, progress) {
  store.dispatch({ type: 'lesson', change: { phase: 'done' } });
  const lesson = /** @type {LessonState} */ (store.state().lesson);
  progress.save(lesson, opener.lesson()?.steps.length ?? 0);
}

/**
 * Plays the worlds with one choice of a trial. The step is done once all choices are tried.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Step} step
 * @param {Choice} choice
 */
async function attempt(store, commands, step, { value }) {
  const settings = paramsOf(value);
  const others = store.state().lesson?.attempts.filter((one) => one.value !== value) ?? [];
  store.dispatch({ type: 'lesson', change: { settings, guess: value, attempts: others } });
  if (store.state().lesson?.phase === 'asking')
    store.dispatch({ type: 'lesson', change: { phase: 'trying' } });
  const isOpen = await openStepRun(store, commands, step, step.scenario, true);
  const { lesson } = store.state();
  if (!isOpen || lesson?.settings !== settings) return;
  const fails = lesson.runs.map((run) => violationIn(run, Infinity) !== null);
  const attempts = [...others, { value, fails }];
  const isLast = lesson.phase === 'trying' && attempts.length === step.trial?.choices.length;
  const end = /** @type {const} */ ({ phase: 'playing', answer: 'yes' });
  store.dispatch({ type: 'lesson', change: { attempts, ...(isLast ? end : {}) } });
}

/**
 * Counts a try of a goal, unless the user has had these lies before.
 * @param {LessonState['attempts']} attempts
 * @param {Record<string, string>} settings
 */
function withAttempt(attempts, { schedule }) {
  const value = listOf(schedule).sort().join();
  const isNew = value !== '' && attempts.every((one) => one.value !== value);
  return isNew ? [...attempts, { value, fails: [] }] : attempts;
}

/**
 * @param {State} state
 * @param {readonly string[]} names
 * @returns {string | null}
 */
function nextLesson(state, names) {
  const index = names.indexOf(state.lesson?.name ?? '');
  return index >= 0 ? (names[index + 1] ?? null) : null;
}

/**
 * Closes the lesson. Its run stays on the page.
 * @param {Store} store
 * @param {Commands} commands
 * @param {string} firstRun
 */
function close(store, commands, firstRun) {
  const { scenario, lesson } = store.state();
  store.dispatch({ type: 'lesson', change: null });
  if (!scenario && lesson?.problems.length) commands.openRun(firstRun);
}

/**
 * @param {Store} store
 * @param {object} services
 * @param {Commands} services.commands
 * @param {Progress} services.progress
 * @param {Opener} services.opener
 * @param {readonly string[]} services.names of the page's lessons, in order
 * @param {string} services.firstRun the run to show if there is no lesson and no run
 */
export function createControl(store, { commands, progress, opener, names, firstRun }) {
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
   * One run among many is only an example, so the user need not wait for its end.
   * @param {string} scenario
   * @param {LessonState['runSets']} runSets
   */
  async function showAnswer(scenario, runSets) {
    const isOpen = await showRun(scenario, runSets.length === 0);
    if (isOpen && runSets.length > 0) store.dispatch({ type: 'seek', now: store.state().ticks });
  }
  /**
   * Whether the step or its settings have changed since `before`. Each change makes new `settings`.
   * @param {LessonState} before
   */
  const hasMovedOn = (before) => store.state().lesson?.settings !== before.settings;
  /** @type {Commands['ask']} A long check is stopped when the user moves on. */
  function ask(question, text) {
    const before = state();
    const asked = new AbortController();
    const end = store.subscribe(() => hasMovedOn(before) && asked.abort());
    return commands.ask(question, text, asked.signal).finally(end);
  }

  /**
   * Takes a guess, and plays the run that shows the answer.
   * @param {string | null} guess null: the audience has guessed
   */
  async function answer(guess) {
    const { question } = step();
    const scenario = withoutMoment(step().scenario).plain;
    if (!question || state().phase !== 'asking') return;
    update({ guess, phase: 'playing', problem: '' });
    const asked = state();
    const { now } = store.state();
    const found = await answerTo(question, scenario, { ask }).catch(reasonOf);
    if (hasMovedOn(asked)) return;
    if (typeof found === 'string') return update({ phase: 'asking', problem: found });
    // If the user answers before the run is ready, it is opened again.
    const isComputed = state().runs.length === step().show.worlds.length;
    const isOpen = found.scenario === scenario && store.state().phase === 'ready' && isComputed;
    // After a question about many runs, the step's run stays until the user picks one of them.
    if (found.runs.length > 0) await showAnswer(scenario, found.runs);
    else if (!isOpen && found.scenario !== null) await showAnswer(found.scenario, found.runs);
    else if (isOpen && !hasSkipped(store.state(), now)) replay(store, step());
    if (hasMovedOn(asked)) return;
    update({ answer: found.answer, runSets: found.runs });
    if (found.scenario === null) finishStep(store, opener, progress);
  }

  /**
   * Runs the step with changed settings.
   * @param {Record<string, string>} changes
   */
  async function change(changes) {
    const { goal, scenario } = step();
    if (!goal) return;
    const settings = { ...state().settings, ...changes };
    update({ settings, problem: '', phase: 'checking' });
    const tried = state();
    const changed = withSettings(withoutMoment(scenario).plain, settings);
    const found = await ask(goal.want, changed).catch(reasonOf);
    const isReached = typeof found !== 'string' && found.answer === 'yes';
    if (hasMovedOn(tried)) return;
    // The line of the user may have errors.
    if (typeof found === 'string') return update({ phase: 'trying', problem: found, runSets: [] });
    await showAnswer(found.scenario ?? changed, found.runs);
    if (hasMovedOn(tried)) return;
    const attempts = withAttempt(state().attempts, settings);
    const isOver = isReached || attempts.length >= (goal.tries || Infinity);
    const phase = isOver ? 'playing' : 'trying';
    update({ runSets: found.runs, answer: found.answer, attempts, phase });
  }

  /**
   * Finds out whether what the user did at the nodes reaches the goal. Its run plays meanwhile.
   * @param {string} scenario
   */
  async function judgeActions(scenario) {
    const { goal } = step();
    if (!goal) return;
    update({ settings: {}, problem: '', answer: null, phase: 'playing' });
    const tried = state();
    const found = await ask(goal.want, scenario).catch(reasonOf);
    if (hasMovedOn(tried)) return;
    if (typeof found === 'string') return update({ phase: 'trying', problem: found });
    update(found.answer === 'yes' ? { answer: found.answer } : { phase: 'trying' });
  }

  /** The solution of a goal, its end if it has none, or in a trial the next untried choice. */
  function showSolution() {
    const tried = state().attempts.map(({ value }) => value);
    const next = step().trial?.choices.find(({ value }) => !tried.includes(value));
    if (next) return attempt(store, commands, step(), next);
    if (!step().goal?.tries) return change(paramsOf(step().goal?.solution ?? ''));
    update({ answer: 'no' });
    return finishStep(store, opener, progress);
  }

  store.subscribe((after, before) => {
    if (before.lesson && !after.lesson) progress.leave();
    const hasActed =
      after.lesson && after.opened?.from === 'faults' && after.preview !== before.preview;
    if (hasActed) judgeActions(after.scenario);
    if (isShown(store.state())) finishStep(store, opener, progress);
  });

  return {
    ...opener,
    progress,
    answer,
    change,
    /**
     * Plays one of the runs behind an answer.
     * @param {string} scenario
     */
    watch: (scenario) => showRun(scenario, true),
    /** Plays the step's run again, without the faults that the user has added. */
    playAgain: () => (store.state().edit ? showRun(step().scenario, true) : replay(store, step())),
    attempt: (/** @type {Choice} */ choice) => attempt(store, commands, step(), choice),
    showSolution,
    editRun: commands.editRun,
    next: () => nextLesson(store.state(), names),
    close: () => close(store, commands, firstRun),
  };
}
