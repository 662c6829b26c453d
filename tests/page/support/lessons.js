// The page's own lessons, read from their files.

import { readFileSync } from 'node:fs';
import { parseLesson } from '../../../www/lessons/parse.js';
import { withPrograms } from '../../../www/lessons/programs.js';
import { memoize } from '../../../www/trace/memoize.js';
import { emptyPage } from './commands.js';
import { ask, parse } from './core.js';
import { namesIn } from './folders.js';

/** @import { Lesson } from '../../../www/lessons/parse.js' */

/** What the page needs to validate a lesson. */
export const LESSON_CORE = { ...emptyPage(), preview: parse, ask };

const CONTENT = new URL('../../../www/lessons/content/', import.meta.url);

/** @param {string} path */
const read = (path) => readFileSync(new URL(path, CONTENT), 'utf8');

export const lessonNames = (language = 'en') =>
  namesIn(new URL(language, CONTENT))
    .map((file) => file.replace(/\.md$/, ''))
    .sort();

/** @param {string} name */
export const lessonText = (name, language = 'en') =>
  withPrograms(read(`${language}/${name}.md`), (file) => read(`programs/${file}`));

/**
 * A step whose task may have the fields of any kind.
 * @typedef {Omit<import('../../../www/lessons/parse.js').Step, 'task'> & { task: any }} Step
 */

const parseOnce = memoize(parseLesson);

/** @type {(name: string, language?: string) => Omit<Lesson, 'steps'> & { steps: Step[] }} */
export const lessonOf = (name, language) => parseOnce(lessonText(name, language));

/** The lessons on the generals, the neighbours and the lottery, and their comparison. */
export const MAIN_LESSONS = [
  'three-generals',
  'oral-messages',
  'every-general',
  'signed-messages',
  'neighbours',
  'lottery',
  'attacks',
  'selfish-mining',
  'which-payment',
];
