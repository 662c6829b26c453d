// Asks the core whether a lesson works: every run can be computed, every question has its answer
// among the choices, and every goal is reached by its solution and not before.

import { t } from '../i18n/index.js';
import { typeset } from '../markdown/parse.js';
import { isEditable, withoutMoment, paramsOf, withParams } from '../trace/scenario.js';
import { errorText, noticeText } from '../i18n/core.js';
import { LessonError, parseLesson } from './parse.js';
import { worldScenario } from './show.js';
import { answerTo, isWithinReach, MISSING_LINE, numberIn, withSettings } from './tasks.js';

/** @import { InputError, Preview, QuestionAnswer } from '../pkg/types.js' */
/** @import { Problem } from '../store/lesson-state.js' */
/** @import { Goal, Lesson, Question, Step } from './parse.js' */

/**
 * The functions of the core that this needs.
 * @typedef {object} Core
 * @property {(text: string) => Preview | Promise<Preview>} preview
 * @property {(question: string, text: string) => QuestionAnswer | Promise<QuestionAnswer>} ask
 */

/** Runs that the page computes without asking the user first. */
const QUICK = ['draw', 'run'];

/** A link opens in spite of these notices, but a lesson would teach from another run than meant. */
const MISTAKES = ['UNKNOWN', 'MISSPELT', 'E_CUT'];

/** @param {Preview} preview */
const mistakenKeys = ({ notices }) =>
  notices.filter(({ code }) => MISTAKES.includes(code)).map(noticeText);

/**
 * @param {Preview} preview
 * @returns {string[]} what keeps its text from being used in a lesson
 */
const mistakesIn = (preview) => [...preview.errors.map(errorText), ...mistakenKeys(preview)];

/**
 * @param {Lesson} lesson
 * @param {Core} core
 * @returns {Promise<Problem[]>} what is wrong with its runs
 */
export async function problemsOfRuns({ steps }, { preview }) {
  /** @type {Map<number, string>} */
  const runs = new Map(steps.map(({ runLine, scenario }) => [runLine, scenario]));
  /** @type {Problem[]} */
  const problems = [];
  for (const [line, scenario] of runs) {
    const found = await preview(withoutMoment(scenario).plain);
    const { errors, valid } = found;
    for (const problem of mistakesIn(found)) problems.push({ line, problem });
    // To choose lies, each message of a traitor is a button.
    const hasLies = steps.some(({ runLine, goal }) => runLine === line && goal?.against);
    const isLarge = valid !== null && !(hasLies ? ['draw'] : QUICK).includes(valid.cost.band);
    if (errors.length === 0 && isLarge)
      problems.push({ line, problem: t('lesson-problem-large-run') });
  }
  for (const step of steps) {
    if (problems.length === 0) problems.push(...(await problemsOfShow(step, preview)));
    if (problems.length === 0) problems.push(...(await problemsOfRemarks(step, preview)));
    if (problems.length === 0) problems.push(...(await problemsOfSettings(step, preview)));
  }
  return problems;
}

/**
 * Whether the settings and the nodes that a remark names exist in its run.
 * @param {Step} step
 * @param {Core['preview']} preview
 * @returns {Promise<Problem[]>}
 */
async function problemsOfRemarks({ scenario, remarks }, preview) {
  /** @type {Problem[]} */
  const problems = [];
  for (const { node, changes, line } of remarks) {
    const plain = await unpacked(scenario, { preview });
    const found = await preview(worldScenario(plain, { changes }));
    for (const problem of mistakesIn(found)) problems.push({ line, problem });
    const n = found.valid ? found.valid.n + found.valid.clients : Infinity;
    if (node !== null && node >= n) {
      const wrong = { name: 'node', got: String(node), allowed: `0 … ${n - 1}` };
      problems.push({ line, problem: t('lesson-problem-value', wrong) });
    }
  }
  return problems;
}

/**
 * Whether the run has the node that a step names, and its worlds can be drawn.
 * @param {Step} step
 * @param {Core['preview']} preview
 * @returns {Promise<Problem[]>}
 */
async function problemsOfShow({ scenario, show, trial }, preview) {
  const { follow, worlds, line } = show;
  if (line === 0) return [];
  const plain = await unpacked(scenario, { preview });
  const { valid } = await preview(withoutMoment(plain).plain);
  if (!valid) return [];
  /** @type {Problem[]} */
  const problems = [];
  if (follow !== null && follow >= valid.n) {
    const wrong = { name: 'follow', got: String(follow), allowed: `0 … ${valid.n - 1}` };
    problems.push({ line, problem: t('lesson-problem-value', wrong) });
  }
  const choices = [{}, ...(trial?.choices.map(({ value }) => paramsOf(value)) ?? [])];
  for (const world of worlds) {
    const texts = choices.map((settings) => worldScenario(plain, world, settings));
    const found = (await Promise.all(texts.map((text) => preview(text)))).flatMap((one) => {
      const mistakes = mistakesIn(one);
      if (mistakes.length > 0 || !one.valid) return mistakes;
      if (one.valid.cost.band !== 'draw') return t('lesson-problem-large-run');
      const fits = world.groupSize === 1 || one.valid.n === 3 * world.groupSize;
      return fits ? [] : t('lesson-problem-groups', { size: world.groupSize });
    });
    for (const problem of new Set(found)) problems.push({ line: world.line, problem });
  }
  return problems;
}

/**
 * Whether the keys that a goal lets the student change, and those of its solution, exist.
 * @param {Step} step
 * @param {Core['preview']} preview
 * @returns {Promise<Problem[]>}
 */
async function problemsOfSettings({ scenario, goal }, preview) {
  if (!goal) return [];
  const keys = [...goal.settings.map(({ key }) => key), ...Object.keys(paramsOf(goal.solution))];
  // The core reports an unknown key whatever its value is.
  const changes = Object.fromEntries(
    keys.filter((key) => key !== MISSING_LINE).map((key) => [key, 0]),
  );
  const { plain } = withoutMoment(await unpacked(scenario, { preview }));
  const found = await preview(withParams(plain, changes));
  return mistakenKeys(found).map((problem) => ({ line: goal.line, problem }));
}

/** @typedef {{ lesson: Lesson | null, problems: readonly Problem[] }} Reading */

/**
 * Reads a text without asking the core.
 * @param {string} text
 * @returns {Reading}
 */
function tryLesson(text) {
  try {
    return { lesson: parseLesson(text), problems: [] };
  } catch (error) {
    if (error instanceof LessonError) return { lesson: null, problems: error.problems };
    throw error;
  }
}

/**
 * A share link has a checksum and may be packed or old, so its settings cannot be changed as text.
 * @param {string} scenario
 * @param {Pick<Core, 'preview'>} core
 * @returns {Promise<string>} the plain text
 */
async function unpacked(scenario, { preview }) {
  if (!paramsOf(scenario).c && isEditable(scenario)) return scenario;
  const { plain, moment } = withoutMoment(scenario);
  const { valid } = await preview(plain);
  return withParams(valid?.scenario ?? plain, { c: null, ...(moment ? { at: moment } : {}) });
}

/**
 * @param {string} text
 * @param {Core} core
 * @returns {Promise<Reading>}
 */
export async function readLesson(text, core) {
  const read = tryLesson(text);
  const problems = read.lesson
    ? [...(await typeset(read.lesson)), ...(await problemsOfRuns(read.lesson, core))]
    : read.problems;
  if (!read.lesson || problems.length > 0) return { lesson: null, problems };
  for (const step of read.lesson.steps) step.scenario = await unpacked(step.scenario, core);
  return read;
}

/**
 * @param {unknown} cause an error of the core
 * @returns {string} its message for the user
 */
export function reasonOf(cause) {
  const { errors, message } = /** @type {{ errors?: InputError[], message: string }} */ (cause);
  return errors?.length ? errors.map(errorText).join(' ') : message;
}

/**
 * @param {Question} question
 * @param {string} scenario
 * @param {Core} core
 * @returns {Promise<string | null>}
 */
async function problemOfQuestion(question, scenario, core) {
  const { answers } = question;
  const { answer } = await answerTo(question, scenario, core);
  if (answers.length === 0 && numberIn(answer) === null)
    return t('lesson-problem-number', { name: 'ask', got: answer });
  if (answers.length === 0) return null;
  return answers.some(({ value }) => value === answer)
    ? null
    : t('lesson-problem-answer-missing', {
        answer,
        choices: answers.map(({ value }) => value).join(', '),
      });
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
 * @param {Lesson} lesson
 * @param {Core} core
 * @returns {Promise<Problem[]>} what is wrong with its questions and goals
 */
export async function problemsOfAnswers({ steps }, core) {
  /** @type {Problem[]} */
  const problems = [];
  for (const { question, goal, scenario: text } of steps) {
    const scenario = withoutMoment(text).plain;
    const asked = question ?? goal;
    if (!asked || question?.right) continue;
    try {
      const problem = question
        ? await problemOfQuestion(question, scenario, core)
        : goal && (await problemOfGoal(goal, scenario, core));
      if (problem) problems.push({ line: asked.line, problem });
    } catch (cause) {
      problems.push({ line: asked.line, problem: reasonOf(cause) });
    }
  }
  return problems;
}
