// Homework: the student's answers as a code to send, and the lecturer's table of such codes. Every
// answer is marked again, so a code cannot claim a goal that its settings do not reach.
// It cannot tell who gave the answers.

import { base64url } from '../platform/packed-text.js';
import { checksum } from '../store/share-link.js';
import { isRight, lessonId, tasksOf } from './tasks.js';

/** @import { Core } from './check.js' */
/** @import { Lesson, Step } from './parse.js' */
/** @import { Results } from '../store/lesson-state.js' */

/** @typedef {{ name: string, who: string, results: Results }} Homework  `name` is the lesson's */
/** @typedef {'right' | 'wrong' | 'shown' | 'missing' | 'unchecked'} Mark */
/** @typedef {{ who: string, problem: 'damaged' | 'other' | 'copy' | null, marks: Mark[] }} Row  a
 *   mark for each step that has a question or a goal; a `copy` is a code that came before */

const BEGIN = 'bivouac-homework.';
const CODE = /^([\w-]+)\.([0-9a-f]{4})/;
/** Characters that mail programs add to long lines. */
const BREAKS = /[\s>]+/g;
const NAME_MAX = 80;

/** A student can put any text into a code. @param {string} who @returns {string} one short line
 * without invisible characters */
const plainName = (who) =>
  who
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, NAME_MAX);

/** @param {Homework} homework @returns {string} */
export function homeworkCode({ name, who, results }) {
  const body = base64url(new TextEncoder().encode(JSON.stringify([name, who, results])));
  return `${BEGIN}${body}.${checksum(body)}`;
}

/** @param {string} body @returns {Homework | null} */
function decoded(body) {
  try {
    const bytes = Uint8Array.from(atob(body.replaceAll('-', '+').replaceAll('_', '/')), (letter) =>
      letter.charCodeAt(0),
    );
    const [name, who, results] = JSON.parse(new TextDecoder().decode(bytes));
    const isValid =
      typeof name === 'string' &&
      typeof who === 'string' &&
      typeof results === 'object' &&
      results !== null;
    return isValid ? { name, who: plainName(who), results } : null;
  } catch {
    return null;
  }
}

/** @param {Step} step @param {unknown} given @param {Core} core @returns {Promise<Mark>} */
async function markOf(step, given, core) {
  if (typeof given !== 'string') return given === null ? 'shown' : 'missing';
  const right = given ? await isRight(step, given, core) : null;
  return right === null ? 'unchecked' : right ? 'right' : 'wrong';
}

/**
 * @param {string} text contains codes; other text between them is ignored
 * @param {Lesson} lesson @param {Core} core
 * @returns {Promise<Row[]>}
 */
export async function readHomework(text, lesson, core) {
  const [name, tasks] = [lessonId(lesson), tasksOf(lesson)];
  /** Most students give the same few answers. @type {Map<string, Mark>} */
  const known = new Map();
  /** @type {Row[]} */
  const rows = [];
  const seen = new Set();
  for (const code of text.split(BEGIN).slice(1)) {
    const [, body = '', sum] = CODE.exec(code.replace(BREAKS, '')) ?? [];
    const homework = checksum(body) === sum ? decoded(body) : null;
    const problem = !homework
      ? 'damaged'
      : homework.name !== name
        ? 'other'
        : seen.has(body)
          ? 'copy'
          : null;
    if (homework) seen.add(body);
    /** @type {Mark[]} */
    const marks = [];
    for (const { id, step } of problem ? [] : tasks) {
      const given = homework?.results[id]?.given;
      const key = JSON.stringify({ id, given });
      const mark = known.get(key) ?? (await markOf(lesson.steps[step], given, core));
      known.set(key, mark);
      marks.push(mark);
    }
    rows.push({ who: homework?.who ?? '', problem, marks });
  }
  return rows;
}
