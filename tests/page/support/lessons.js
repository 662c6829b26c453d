// The page's own lessons, read from their files.

import { readdirSync, readFileSync } from 'node:fs';
import { parseLesson } from '../../../www/lessons/parse.js';
import { withPrograms } from '../../../www/lessons/programs.js';
import { emptyPage } from './commands.js';
import { ask, parse } from './core.js';

/** What the page needs to validate a lesson. */
export const LESSON_CORE = { preview: parse, ask, computeRuns: emptyPage().computeRuns };

const CONTENT = new URL('../../../www/lessons/content/', import.meta.url);

/** @param {string} path */
const read = (path) => readFileSync(new URL(path, CONTENT), 'utf8');

export const lessonNames = (language = 'en') =>
  readdirSync(new URL(language, CONTENT))
    .map((file) => file.replace(/\.md$/, ''))
    .sort();

/** @param {string} name */
export const lessonText = (name, language = 'en') =>
  withPrograms(read(`${language}/${name}.md`), (file) => read(`programs/${file}`));

/**
 * A step with its task under the name of its kind. Lies, puzzles and chosen winners are goals.
 * @typedef {import('../../../www/lessons/parse.js').Step & {
 *   question: import('../../../www/lessons/tasks/question.js').Question | null,
 *   trial: import('../../../www/lessons/tasks/trial.js').Trial | null,
 *   goal: import('../../../www/lessons/tasks/goal.js').Goal
 *     & { until?: number, tries?: number, key?: string, moves?: number } | null,
 *   worksheet: import('../../../www/lessons/tasks/worksheet.js').Worksheet | null,
 *   isLies: boolean }} NamedStep
 */

/**
 * @param {import('../../../www/lessons/parse.js').Step} step
 * @returns {NamedStep}
 */
export function withNamedTask(step) {
  /** @type {(...directives: string[]) => any} */
  const named = (...directives) =>
    directives.includes(String(step.task?.kind.directive)) ? step.task : null;
  const tasks = { question: named('question'), trial: named('try'), goal: named('goal', 'lies') };
  return Object.assign(step, tasks, {
    worksheet: named('worksheet'),
    isLies: named('lies') !== null,
  });
}

/** @param {string} text */
export function lessonFrom(text) {
  const lesson = parseLesson(text);
  return { ...lesson, steps: lesson.steps.map(withNamedTask) };
}

/** @param {string} name */
export const lessonOf = (name, language = 'en') => lessonFrom(lessonText(name, language));

/** The lessons on the generals, the neighbours and the lottery, and their comparison. */
export const MAIN_LESSONS = [
  'three-generals',
  'oral-messages',
  'signed-messages',
  'neighbours',
  'lottery',
  'attacks',
  'which-payment',
];
