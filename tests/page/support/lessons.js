// The page's own lessons, read from their files.

import { readdirSync, readFileSync } from 'node:fs';
import { parseLesson } from '../../../www/lessons/parse.js';
import { withPrograms } from '../../../www/lessons/programs.js';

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

/** @param {string} name */
export const lessonOf = (name, language = 'en') => parseLesson(lessonText(name, language));

/** The lessons on the generals, the neighbours and the lottery. */
export const MAIN_LESSONS = [
  'three-generals',
  'oral-messages',
  'signed-messages',
  'neighbours',
  'lottery',
  'attacks',
];
