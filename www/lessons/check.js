// Validates a lesson by asking the core whether every run can be computed, and whether the author's
// answer or solution for each task is correct.

import { t } from '../i18n/index.js';
import { typesetFormulas } from '../markdown/parse.js';
import { isEditable, splitNamedMoment, parseParams, withParams } from '../scenario/text.js';
import { errorText, requestErrorText } from '../i18n/core-texts.js';
import { drawExercise, isExercise, withExercise } from './exercise.js';
import { LessonError, parseLesson } from './parse.js';
import { worldScenario } from './show.js';
import { fatalNoticeTexts } from './settings.js';

/** @import { Preview, QuestionAnswer } from '../pkg/types.js' */
/** @import { Problem } from '../store/lesson-state.js' */
/** @import { Lesson, Step } from './parse.js' */

/**
 * The functions of the core that validation needs.
 * @typedef {object} Core
 * @property {(text: string) => Preview | Promise<Preview>} preview
 * @property {(question: string, text: string) => QuestionAnswer | Promise<QuestionAnswer>} ask
 * @property {import('../store/commands/index.js').Commands['findExercise']} findExercise
 * @property {(texts: string[]) => Promise<import('../trace/run.js').Run[]>} computeRuns
 */

/**
 * Records the problems of a line.
 * @typedef {(line: number, ...problems: string[]) => void} ReportLine
 */

/**
 * The core sorts scenarios into bands by their estimated cost. The page computes runs in these
 * bands without asking the user for confirmation.
 */
const UNCONFIRMED_BANDS = ['draw', 'run'];

/**
 * @param {Preview} preview
 * @returns {string[]} the errors that make the scenario unusable in a lesson
 */
const errorTexts = (preview) => [...preview.errors.map(errorText), ...fatalNoticeTexts(preview)];

/**
 * Returns the error text for a lesson attribute whose value is not the id of one of the run's `n`
 * nodes.
 * @param {string} name
 * @param {number} node
 * @param {number} n
 */
const unknownNode = (name, node, n) =>
  t('lesson-problem-value', { name, got: String(node), allowed: `0 … ${n - 1}` });

/**
 * Returns the steps of a lesson as they are shown with the seed 1, up to the first for which no
 * exercise is found.
 * @param {Lesson} lesson
 * @param {Core} core
 * @param {ReportLine} [report]
 * @returns {Promise<Step[]>}
 */
async function drawSteps(lesson, core, report) {
  const steps = [];
  for (const step of lesson.steps) {
    const exercise = isExercise(step) ? await drawExercise(lesson, step, '1', core) : null;
    if (exercise && 'problem' in exercise) {
      report?.(exercise.line, exercise.problem);
      break;
    }
    steps.push(exercise ? withExercise(step, exercise, report) : step);
  }
  return steps;
}

/**
 * Checks that each scenario of a lesson is valid and small enough, and that the steps refer only to
 * nodes and settings that exist.
 * @param {Lesson} lesson
 * @param {Core} core
 * @returns {Promise<Problem[]>}
 */
export async function checkRuns(lesson, core) {
  const { preview } = core;
  /** @type {Problem[]} */
  const problems = [];
  /** @type {ReportLine} */
  const report = (line, ...texts) => problems.push(...texts.map((problem) => ({ line, problem })));
  const steps = await drawSteps(lesson, core, report);
  /** @type {Map<number, string>} */
  const runs = new Map(steps.map(({ runLine, scenario }) => [runLine, scenario]));
  for (const [line, scenario] of runs) {
    const result = await preview(splitNamedMoment(scenario).plain);
    const { errors, parsed } = result;
    report(line, ...errorTexts(result));
    const isLarge = parsed !== null && !UNCONFIRMED_BANDS.includes(parsed.cost.band);
    if (errors.length === 0 && isLarge) report(line, t('lesson-problem-large-run'));
  }
  for (const step of steps) {
    const scenario = splitNamedMoment(await toPlainScenario(step.scenario, preview)).plain;
    for (const check of [checkShow, checkRemarks, checkTask])
      if (problems.length === 0) await check({ ...step, scenario }, core, report);
  }
  return problems;
}

/** @type {typeof checkRemarks} */
const checkTask = async (step, core, report) =>
  void (await step.task?.kind.checkScenario?.(step.task, step, core, report));

/**
 * Checks each comment that a lesson step makes on its run (`::remark`): the settings and the node
 * that the comment names must exist.
 * @param {Step} step
 * @param {Core} core
 * @param {ReportLine} report
 */
async function checkRemarks({ scenario, remarks }, { preview }, report) {
  for (const { node, changes, line } of remarks) {
    const result = await preview(worldScenario(scenario, { changes }));
    report(line, ...errorTexts(result));
    const n = result.parsed ? result.parsed.n + result.parsed.clients : Infinity;
    if (node !== null && node >= n) report(line, unknownNode('node', node, n));
  }
}

/**
 * Checks a lesson step's `::show` and `::world` directives: the node whose viewpoint is shown must
 * exist, and the side-by-side runs must be valid and small enough.
 * @param {Step} step
 * @param {Core} core
 * @param {ReportLine} report
 */
async function checkShow({ scenario, show, task }, { preview }, report) {
  const { follow, worlds, line } = show;
  if (line === 0) return;
  const { parsed } = await preview(scenario);
  if (!parsed) return;
  if (follow !== null && follow >= parsed.n) report(line, unknownNode('follow', follow, parsed.n));
  const choices = [{}, ...(task?.kind.variants?.(task) ?? [])];
  for (const world of worlds) {
    const texts = choices.map((settings) => worldScenario(scenario, world, settings));
    const problems = (await Promise.all(texts.map((text) => preview(text)))).flatMap(
      (worldPreview) => {
        const mistakes = errorTexts(worldPreview);
        if (mistakes.length > 0 || !worldPreview.parsed) return mistakes;
        return worldPreview.parsed.cost.band === 'draw' ? [] : t('lesson-problem-large-run');
      },
    );
    report(world.line, ...new Set(problems));
  }
}

/** @typedef {{ lesson: Lesson | null, problems: readonly Problem[] }} ParseResult */

/**
 * Converts a scenario from a shared link into plain text that can be edited. Shared links have a
 * checksum, and may be compressed.
 * @param {string} scenario
 * @param {Core['preview']} preview
 * @returns {Promise<string>} the plain text
 */
async function toPlainScenario(scenario, preview) {
  if (!parseParams(scenario).c && isEditable(scenario)) return scenario;
  const { plain, moment } = splitNamedMoment(scenario);
  const { parsed } = await preview(plain);
  return withParams(parsed?.scenario ?? plain, { c: null, ...(moment && { at: moment }) });
}

/**
 * Parses a lesson, typesets its formulas and validates its runs. Returns either the lesson or the
 * errors found in it.
 * @param {string} text
 * @param {Core} core
 * @returns {Promise<ParseResult>}
 */
export async function readLesson(text, core) {
  try {
    const lesson = parseLesson(text);
    const problems = [...(await typesetFormulas(lesson)), ...(await checkRuns(lesson, core))];
    if (problems.length > 0) return { lesson: null, problems };
    for (const step of lesson.steps)
      step.scenario = await toPlainScenario(step.scenario, core.preview);
    return { lesson, problems };
  } catch (error) {
    if (error instanceof LessonError) return { lesson: null, problems: error.problems };
    throw error;
  }
}

/**
 * Uses the core to check a lesson's tasks. Each question must offer the correct answer as a choice,
 * and each of the author's solutions must work.
 * @param {Lesson} lesson
 * @param {Core} core
 * @returns {Promise<Problem[]>}
 */
export async function checkAnswers(lesson, core) {
  /** @type {Problem[]} */
  const problems = [];
  for (const { task, scenario } of await drawSteps(lesson, core)) {
    const checking = task?.kind.checkAnswer?.(task, splitNamedMoment(scenario).plain, core);
    const problem = await checking?.catch(requestErrorText);
    if (task && problem) problems.push({ line: task.line, problem });
  }
  return problems;
}
