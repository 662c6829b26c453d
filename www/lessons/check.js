// Validates a lesson with the core: every run can be computed, every question's answer is among its
// choices, and every task in which the user changes settings (a goal) is solved by the author's
// solution but not already at the start.

import { t } from '../i18n/index.js';
import { typeset } from '../markdown/parse.js';
import { isEditable, withoutMoment, paramsOf, withParams } from '../trace/scenario.js';
import { errorText, noticeText, reasonOf } from '../i18n/core.js';
import { LessonError, parseLesson } from './parse.js';
import { worldScenario } from './show.js';
import { answerTo, isWithinReach, MISSING_LINE, numberIn, withSettings } from './tasks.js';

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
const QUICK = ['draw', 'run'];

/**
 * The codes of the scenario parser's warnings that count as errors in a lesson, because the lesson
 * would show a different run than its author meant. In a link they are only warnings.
 */
const MISTAKES = ['UNKNOWN', 'MISSPELT', 'E_CUT'];

/** @param {Preview} preview */
const mistakenKeys = ({ notices }) =>
  notices.filter(({ code }) => MISTAKES.includes(code)).map(noticeText);

/**
 * @param {Preview} preview
 * @returns {string[]} the errors that make the scenario unusable in a lesson
 */
const mistakesIn = (preview) => [...preview.errors.map(errorText), ...mistakenKeys(preview)];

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
export async function problemsOfRuns({ steps }, { preview }) {
  /** @type {Map<number, string>} */
  const runs = new Map(steps.map(({ runLine, scenario }) => [runLine, scenario]));
  /** @type {Problem[]} */
  const problems = [];
  /** @type {ReportProblem} */
  const report = (line, ...found) => problems.push(...found.map((problem) => ({ line, problem })));
  for (const [line, scenario] of runs) {
    const found = await preview(withoutMoment(scenario).plain);
    const { errors, parsed } = found;
    report(line, ...mistakesIn(found));
    // A step in which the user chooses lies needs an even smaller run, because each message of a
    // traitor becomes a button.
    const hasLies = steps.some(({ runLine, goal }) => runLine === line && goal?.against);
    const isLarge = parsed !== null && !(hasLies ? ['draw'] : QUICK).includes(parsed.cost.band);
    if (errors.length === 0 && isLarge) report(line, t('lesson-problem-large-run'));
  }
  for (const step of steps) {
    const scenario = withoutMoment(await unpacked(step.scenario, preview)).plain;
    for (const check of [checkShow, checkRemarks, checkSettings])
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
    const found = await preview(worldScenario(scenario, { changes }));
    report(line, ...mistakesIn(found));
    const n = found.parsed ? found.parsed.n + found.parsed.clients : Infinity;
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
  const choices = [{}, ...(trial?.choices.map(({ value }) => paramsOf(value)) ?? [])];
  for (const world of worlds) {
    const texts = choices.map((settings) => worldScenario(scenario, world, settings));
    const found = (await Promise.all(texts.map((text) => preview(text)))).flatMap((one) => {
      const mistakes = mistakesIn(one);
      if (mistakes.length > 0 || !one.parsed) return mistakes;
      if (one.parsed.cost.band !== 'draw') return t('lesson-problem-large-run');
      const fits = world.groupSize === 1 || one.parsed.n === 3 * world.groupSize;
      return fits ? [] : t('lesson-problem-groups', { size: world.groupSize });
    });
    report(world.line, ...new Set(found));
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
  const keys = [...goal.settings.map(({ key }) => key), ...Object.keys(paramsOf(goal.solution))];
  // Any value will do here, because the core reports an unknown key regardless of its value.
  const changes = Object.fromEntries(
    keys.filter((key) => key !== MISSING_LINE).map((key) => [key, 0]),
  );
  const found = await preview(withParams(scenario, changes));
  report(goal.line, ...mistakenKeys(found));
}

/** @typedef {{ lesson: Lesson | null, problems: readonly Problem[] }} Reading */

/**
 * Converts a scenario from a shared link into plain text that can be edited. Shared links have a
 * checksum, and may be compressed or of version 1.
 * @param {string} scenario
 * @param {Core['preview']} preview
 * @returns {Promise<string>} the plain text
 */
async function unpacked(scenario, preview) {
  if (!paramsOf(scenario).c && isEditable(scenario)) return scenario;
  const { plain, moment } = withoutMoment(scenario);
  const { parsed } = await preview(plain);
  return withParams(parsed?.scenario ?? plain, { c: null, ...(moment && { at: moment }) });
}

/**
 * Parses a lesson, typesets its formulas and validates its runs. The result has either the lesson
 * or its problems.
 * @param {string} text
 * @param {Core} core
 * @returns {Promise<Reading>}
 */
export async function readLesson(text, core) {
  try {
    const lesson = parseLesson(text);
    const problems = [...(await typeset(lesson)), ...(await problemsOfRuns(lesson, core))];
    if (problems.length > 0) return { lesson: null, problems };
    for (const step of lesson.steps) step.scenario = await unpacked(step.scenario, core.preview);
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
async function problemOfQuestion(question, scenario, core) {
  const choices = question.answers.map(({ value }) => value);
  const { answer } = await answerTo(question, scenario, core);
  if (choices.length === 0)
    return numberIn(answer) === null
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
async function problemOfGoal(goal, scenario, core) {
  const { want, solution, settings } = goal;
  if (settings.length > 0 && !isWithinReach(goal))
    return t('lesson-problem-out-of-reach', { solution });
  if ((await core.ask(want, scenario)).answer === 'yes') return t('lesson-problem-reached-before');
  if (goal.tries) return null;
  const solved = await core.ask(want, withSettings(scenario, paramsOf(solution)));
  if (solved.answer === 'yes') return null;
  return t('lesson-problem-not-reached', { solution });
}

/**
 * Checks with the core that the answer to each of a lesson's questions is among its choices, and
 * that the author's solution of each task works.
 * @param {Lesson} lesson
 * @param {Core} core
 * @returns {Promise<Problem[]>}
 */
export async function problemsOfAnswers({ steps }, core) {
  /** @type {Problem[]} */
  const problems = [];
  for (const { question, goal, scenario: text } of steps) {
    const scenario = withoutMoment(text).plain;
    const asked = question ?? goal;
    if (!asked || question?.right) continue;
    const check =
      'want' in asked
        ? problemOfGoal(asked, scenario, core)
        : problemOfQuestion(asked, scenario, core);
    const problem = await check.catch(reasonOf);
    if (problem) problems.push({ line: asked.line, problem });
  }
  return problems;
}
