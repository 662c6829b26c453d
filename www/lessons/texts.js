// The lessons in their order, and their texts. A lesson is a file in the folder of each language.

import { parseLesson } from './parse.js';

/** @import { Lesson } from './parse.js' */

const FILES = /** @type {Record<string, () => Promise<string>>} */ (
  import.meta.glob('./*/*.md', { query: '?raw', import: 'default' })
);

/** The names of their files, in the recommended order. */
export const LESSONS = [
  'three-generals',
  'two-generals',
  'count-sources',
  'three-m-plus-one',
  'own-plans',
  'signatures',
  'crash-or-lie',
  'chance',
  'neighbours',
  'gossip',
  'longest-chain',
  'selfish-miner',
  'own-rule',
  'incidents',
];

/** @param {string} language @param {string} name @returns {Promise<Lesson>} */
export const loadLesson = async (language, name) =>
  parseLesson(await FILES[`./${language}/${name}.md`]());
