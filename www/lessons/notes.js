// Removes the lecturer's notes from the text of a lesson.

import { closes, linesOf } from '../markdown/source.js';

const PICTURE_DEFINITION = /^\[([^\]]+)\]: *data:/;

/** Leaves out the definitions of pictures that no line names. @param {string[]} lines */
function withoutUnusedPictures(lines) {
  const nameOf = (/** @type {string} */ label) => label.replace(/[\s[\]]/g, '').toLowerCase();
  const others = lines.filter((line) => !PICTURE_DEFINITION.test(line)).join('\n');
  const named = new Set(others.match(/\[[^[\]]+\]/g)?.map(nameOf));
  return lines.filter((line) => {
    const [, label] = PICTURE_DEFINITION.exec(line) ?? [];
    return !label || named.has(nameOf(label));
  });
}

/** The text that students get. This also works for a text with mistakes. @param {string} text */
export function withoutNotes(text) {
  let fence = '';
  const lines = linesOf(text).flatMap((line) => {
    if (fence) {
      if (closes(line.trimStart(), fence)) fence = '';
      return [];
    }
    fence = /^\s*(:{3,})\s*notes\b/i.exec(line)?.[1] ?? '';
    return fence ? '' : line;
  });
  return withoutUnusedPictures(lines).join('\n');
}
