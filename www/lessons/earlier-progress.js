// Reads the lesson progress that earlier versions of Bivouac have stored. Their documents are left
// as they are, because an older copy of Bivouac on the same host may still use them.
// tests/data/storage has what those versions really wrote.

/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonProgress } from './progress.js' */

/**
 * Converts format 1 (Bivouac 5.3), whose step numbers no longer apply. Its only typed line belongs
 * to what is now the third step of `own-rule`.
 * @param {any} stored
 * @returns {Pick<LessonProgress, 'finished' | 'lines'>}
 */
function fromFormat1(stored) {
  const line = stored?.lines?.[1];
  return { finished: stored?.finished === true, lines: line ? { 2: line } : {} };
}

/**
 * Converts format 2 (Bivouac 5.4), which kept seeds only with the answers in worksheets.
 * @param {any} stored
 * @returns {Partial<LessonProgress> & Pick<LessonProgress, 'seeds' | 'sheets'>}
 */
function fromFormat2(stored) {
  /** @type {(string | null)[]} */
  const seeds = [];
  /** @type {LessonProgress['sheets']} */
  const sheets = {};
  for (const [step, sheet] of Object.entries(stored?.sheets ?? {})) {
    if (!sheet) continue;
    seeds[+step] = sheet.seed;
    sheets[+step] = { seed: sheet.seed, answers: sheet.taskState, guess: sheet.guess };
  }
  return { ...stored, seeds, sheets };
}

/**
 * Returns a lesson's progress from both earlier formats. Format 1 is stored under the lesson's name,
 * and format 2 under the name and a hash.
 * @param {Documents} documents
 * @param {string} name
 * @returns {Partial<LessonProgress>}
 */
export function readEarlierFormats(documents, name) {
  const id = documents.ids('answers').find((one) => one.startsWith(`${name}/`));
  const first = fromFormat1(documents.read('answers', name));
  const second = fromFormat2(id && documents.read('answers', id));
  return {
    ...second,
    finished: first.finished || second.finished === true,
    lines: { ...first.lines, ...second.lines },
  };
}
