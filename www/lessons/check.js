// Validates a lesson with the core: every run can be computed, every question's answer is among its
// choices, and every task in which the user changes settings (a goal) is solved by the author's
// solution but not already at the start.

import { t } from '../i18n/index.js';
import { typesetFormulas } from '../markdown/parse.js';
import { movesLeft } from '../store/lesson-state.js';
import { isEditable, splitNamedMoment, parseParams, withParams } from '../trace/scenario.js';
import { errorText, noticeText, requestErrorText } from '../i18n/core-texts.js';
import { LessonError, parseLesson } from './parse.js';
import { worldScenario } from './show.js';
import {
  findCorrectAnswer,
  canEnterSolution,
  MISSING_LINE,
  parseNumber,
  puzzleOf,
  withSettings,
} from './tasks.js';

/** @import { Preview, QuestionAnswer } from '../pkg/types.js' */
/** @import { Problem } from '../store/lesson-state.js' */
/** @import { Goal, Lesson, Question, Step } from './parse.js' */

/**
 * The functions of the core that validation needs.
 * @typedef {object} Core
 * @property {(text: string) => Preview | Promise<Preview>} preview
 * @property {(question: string, text: string) => QuestionAnswer | Promise<QuestionAnswer>} ask
 */

/**
 * Records the problems of a line.
 * @typedef {(line: number, ...problems: string[]) => void} ReportProblem
 */

/**
 * The core sorts scenarios into bands by their estimated cost. The page computes runs in these
 * bands without asking the user for confirmation.
 */
const UNCONFIRMED_BANDS = ['draw', 'run'];

/**
 * The codes of the scenario parser's warnings that count as errors in a lesson, because the lesson
 * would show a different run than its author meant. In a link they are only warnings.
 */
const FATAL_NOTICE_CODES = ['UNKNOWN', 'MISSPELT', 'E_CUT'];

/** On a phone, more nodes would be too small to press. */
const PUZZLE_NODES_MAX = 25;

/** @param {Preview} preview */
const fatalNoticeTexts = ({ notices }) =>
  notices.filter(({ code }) => FATAL_NOTICE_CODES.includes(code)).map(noticeText);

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
 * Checks that each scenario of a lesson is valid and small enough, and that the nodes and settings
 * that its steps name exist.
 * @param {Lesson} lesson
 * @param {Core} core
 * @returns {Promise<Problem[]>}
 */
export async function checkRuns({ steps }, { preview }) {
  /** @type {Map<number, string>} */
  const runs = new Map(steps.map(({ runLine, scenario }) => [runLine, scenario]));
  /** @type {Problem[]} */
  const problems = [];
  /** @type {ReportProblem} */
  const report = (line, ...texts) => problems.push(...texts.map((problem) => ({ line, problem })));
  for (const [line, scenario] of runs) {
    const result = await preview(splitNamedMoment(scenario).plain);
    const { errors, parsed } = result;
    report(line, ...errorTexts(result));
    // A step in which the user chooses lies needs an even smaller run, because each message of a
    // traitor becomes a button.
    const hasLies = steps.some(({ runLine, goal }) => runLine === line && goal?.against);
    const isLarge =
      parsed !== null && !(hasLies ? ['draw'] : UNCONFIRMED_BANDS).includes(parsed.cost.band);
    if (errors.length === 0 && isLarge) report(line, t('lesson-problem-large-run'));
  }
  for (const step of steps) {
    const scenario = splitNamedMoment(await toPlainScenario(step.scenario, preview)).plain;
    for (const check of [checkShow, checkRemarks, checkSettings, checkPuzzle])
      if (problems.length === 0) await check({ ...step, scenario }, preview, report);
  }
  return problems;
}

/**
 * Checks each comment that a lesson step makes on its run (`::remark`): the settings and the node
 * that the comment names must exist.
 * @param {Step} step
 * @param {Core['preview']} preview
 * @param {ReportProblem} report
 */
async function checkRemarks({ scenario, remarks }, preview, report) {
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
 * @param {Core['preview']} preview
 * @param {ReportProblem} report
 */
async function checkShow({ scenario, show, trial }, preview, report) {
  const { follow, worlds, line } = show;
  if (line === 0) return;
  const { parsed } = await preview(scenario);
  if (!parsed) return;
  if (follow !== null && follow >= parsed.n) report(line, unknownNode('follow', follow, parsed.n));
  const choices = [{}, ...(trial?.choices.map(({ value }) => parseParams(value)) ?? [])];
  for (const world of worlds) {
    const texts = choices.map((settings) => worldScenario(scenario, world, settings));
    const problems = (await Promise.all(texts.map((text) => preview(text)))).flatMap(
      (worldPreview) => {
        const mistakes = errorTexts(worldPreview);
        if (mistakes.length > 0 || !worldPreview.parsed) return mistakes;
        if (worldPreview.parsed.cost.band !== 'draw') return t('lesson-problem-large-run');
        const hasMatchingSize =
          world.groupSize === 1 || worldPreview.parsed.n === 3 * world.groupSize;
        return hasMatchingSize ? [] : t('lesson-problem-groups', { size: world.groupSize });
      },
    );
    report(world.line, ...new Set(problems));
  }
}

/**
 * Checks that the settings that a lesson's task (`:::goal`) lets the user change, and those in its
 * solution, are known scenario keys.
 * @param {Step} step
 * @param {Core['preview']} preview
 * @param {ReportProblem} report
 */
async function checkSettings({ scenario, goal }, preview, report) {
  if (!goal) return;
  const keys = [...goal.settings.map(({ key }) => key), ...Object.keys(parseParams(goal.solution))];
  // Any value will do here, because the core reports an unknown key regardless of its value.
  const changes = Object.fromEntries(
    keys.filter((key) => key !== MISSING_LINE).map((key) => [key, 0]),
  );
  const result = await preview(withParams(scenario, changes));
  report(goal.line, ...fatalNoticeTexts(result));
}

/**
 * Checks that the stage has a puzzle's moves, and that its solution keeps to their kind and number.
 * @param {Step} step
 * @param {Core['preview']} preview
 * @param {ReportProblem} report
 */
async function checkPuzzle({ scenario, goal }, preview, report) {
  if (!goal?.change && !goal?.moves) return;
  const puzzle = puzzleOf({ scenario, goal });
  const { parsed } = await preview(scenario);
  const isSmallVote = parsed?.algorithm === 'neighbours' && parsed.n <= PUZZLE_NODES_MAX;
  if (!puzzle || !['inputs', 'edges', 'faulty'].includes(puzzle.key) || !isSmallVote)
    return report(goal.line, t('lesson-problem-puzzle', { most: PUZZLE_NODES_MAX }));
  const { key, moves } = puzzle;
  if (
    Object.keys(parseParams(goal.solution)).join() !== key ||
    movesLeft(puzzle, goal.solution) < 0
  )
    report(goal.line, t('lesson-problem-moves', { key, moves }));
}

/** @typedef {{ lesson: Lesson | null, problems: readonly Problem[] }} ParseResult */

/**
 * Converts a scenario from a shared link into plain text that can be edited. Shared links have a
 * checksum, and may be compressed or of version 1.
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
 * Parses a lesson, typesets its formulas and validates its runs. The result has either the lesson
 * or its problems.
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
 * @param {Question} question
 * @param {string} scenario
 * @param {Core} core
 * @returns {Promise<string | null>}
 */
async function checkQuestion(question, scenario, core) {
  const choices = question.answers.map(({ value }) => value);
  const { answer } = await findCorrectAnswer(question, scenario, core);
  if (choices.length === 0)
    return parseNumber(answer) === null
      ? t('lesson-problem-number', { name: 'ask', got: answer })
      : null;
  if (choices.includes(answer)) return null;
  return t('lesson-problem-answer-missing', { answer, choices: choices.join(', ') });
}

/**
 * @param {Goal} goal
 * @param {string} scenario
 * @param {Core} core
 * @returns {Promise<string | null>}
 */
async function checkGoal(goal, scenario, core) {
  const { want, solution, settings } = goal;
  if (settings.length > 0 && !canEnterSolution(goal))
    return t('lesson-problem-out-of-reach', { solution });
  if ((await core.ask(want, scenario)).answer === 'yes') return t('lesson-problem-reached-before');
  if (goal.tries) return null;
  const solutionResult = await core.ask(want, withSettings(scenario, parseParams(solution)));
  if (solutionResult.answer === 'yes') return null;
  return t('lesson-problem-not-reached', { solution });
}

/**
 * Checks with the core that the answer to each of a lesson's questions is among its choices, and
 * that the author's solution of each task works.
 * @param {Lesson} lesson
 * @param {Core} core
 * @returns {Promise<Problem[]>}
 */
export async function checkAnswers({ steps }, core) {
  /** @type {Problem[]} */
  const problems = [];
  for (const { question, goal, scenario: text } of steps) {
    const scenario = splitNamedMoment(text).plain;
    const task = question ?? goal;
    if (!task || question?.authorAnswer) continue;
    const check =
      'want' in task ? checkGoal(task, scenario, core) : checkQuestion(task, scenario, core);
    const problem = await check.catch(requestErrorText);
    if (problem) problems.push({ line: task.line, problem });
  }
  return problems;
}
