// The address of a step of a lesson: `#lesson=three-generals.2`. The text of any other lesson is in
// the address itself, compressed: `#lesson-text=7Vdt….2`.

/** @import { LessonState } from './state.js' */

/** @typedef {{ name: string, packed: string, step: number }} LessonAddress one of `name` and
 *   `packed` is empty */

/** Chat tools leave out punctuation at the end of a link, so a packed text is never at the end.
 * @param {Pick<LessonState, 'name' | 'packed' | 'step'>} lesson
 * @returns {string} the fragment, without # */
export function lessonAddress({ name, packed, step }) {
  if (packed) return `lesson-text=${packed}.${step + 1}`;
  return `lesson=${name}${step > 0 ? `.${step + 1}` : ''}`;
}

/** @param {string} text a fragment @returns {LessonAddress | null} */
export function lessonIn(text) {
  const found = /^lesson(-text)?=([\w-]+)(?:\.(\d{1,2}))?$/.exec(text);
  if (!found) return null;
  const [, isText, value, step] = found;
  return {
    name: isText ? '' : value,
    packed: isText ? value : '',
    step: Math.max(Number(step ?? 1), 1) - 1,
  };
}
