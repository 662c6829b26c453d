// The text of a lesson before it is parsed: its limits, and the text without the notes. The time
// of the Markdown parser grows much faster than the depth of nesting and the size of a paragraph,
// so these are checked first, in linear time.

import { t } from '../i18n/index.js';

/** @import { Problem } from '../store/lesson-state.js' */

/** The most characters of a lesson with all its runs. */
const LESSON_MAX = 750_000;
/** These limits are for the Markdown, which does not include long scenarios. */
const TEXT_MAX = { characters: 32 * 1024, lines: 2000, items: 1000, markup: 3000 };
const PARAGRAPH_MAX = { characters: 5000, lines: 100, items: 100, markup: 200 };
/** The last column in which a list marker may end. This limits the depth of lists. */
const LIST_COLUMN_MAX = 12;

const LONG_RUN = /^\s*::run\{scenario="([^"]{200}[^"]*)"\}\s*$/;

/** @param {string} line @returns {string} its start, up to the last list marker */
const markersOf = (line) => /^(?:[ \t]*(?:[-+*]|\d+[.)])(?![^ \t]))*/.exec(line)?.[0] ?? '';

/** @param {string} text */
const linesOf = (text) => text.replace(/^\uFEFF/, '').split(/\r\n?|\n/);

/** @param {string} line @param {string} fence the colons that opened a part */
const closes = (line, fence) => line.startsWith(fence) && /^:+[ \t]*$/.test(line);

/** @param {string[]} lines @param {typeof TEXT_MAX} limits @param {'text' | 'paragraph'} what
 * @param {number} line @returns {Problem[]} */
function problemsOfSize(lines, limits, what, line) {
  const text = lines.join('\n');
  const size = {
    characters: text.length,
    lines: lines.length,
    items: lines.flatMap((one) => markersOf(one).match(/\S+/g) ?? []).length,
    markup: text.replace(/[^*_`[{]+/g, '').length,
  };
  return /** @type {(keyof typeof size)[]} */ (Object.keys(size))
    .filter((unit) => size[unit] > limits[unit])
    .map((unit) => ({
      line,
      problem: t(`lesson-problem-large-${what}`, { got: size[unit], unit, most: limits[unit] }),
    }));
}

/** @param {string[]} lines @returns {Problem[]} */
function problemsOfParagraphs(lines) {
  let start = 0;
  return [...lines, ''].flatMap((content, index) => {
    if (/[^ \t]/.test(content)) return [];
    const found = problemsOfSize(lines.slice(start, index), PARAGRAPH_MAX, 'paragraph', start + 1);
    start = index + 1;
    return found;
  });
}

/** A part is never inside a list or another part. @param {string[]} lines @returns {Problem[]} */
function problemsOfNesting(lines) {
  /** @type {Problem[]} */
  const problems = [];
  let open = null;
  for (const [index, content] of lines.entries()) {
    const line = index + 1;
    const markers = markersOf(content);
    const [fence] = /^:{3,}/.exec(content) ?? [];
    const column = markers.replaceAll('\t', '    ').length;
    if (column > LIST_COLUMN_MAX) {
      problems.push({
        line,
        problem: t('lesson-problem-deep-list', { got: column, most: LIST_COLUMN_MAX }),
      });
    } else if (open && closes(content, open.fence)) {
      open = null;
    } else if (fence && !closes(content, fence)) {
      if (open)
        problems.push({
          line: open.line,
          problem: t('lesson-problem-not-closed', { fence: open.fence }),
        });
      open = { line, fence };
    } else if (!fence && /^\s*:::/.test(content.slice(markers.length))) {
      problems.push({ line, problem: t('lesson-problem-indented') });
    }
  }
  return open
    ? [
        ...problems,
        { line: open.line, problem: t('lesson-problem-not-closed', { fence: open.fence }) },
      ]
    : problems;
}

/**
 * Takes the long scenarios out of a text, and checks the limits of the rest.
 * @param {string} text
 * @returns {{ markdown: string, scenarios: Map<number, string>, problems: Problem[] }} the
 *   scenarios are listed by their line
 */
export function readSource(text) {
  const scenarios = new Map();
  if (text.length > LESSON_MAX) {
    const problem = t('lesson-problem-long', { got: text.length, most: LESSON_MAX });
    return { markdown: '', scenarios, problems: [{ line: 1, problem }] };
  }
  const lines = linesOf(text).map((content, index) => {
    const [, scenario] = LONG_RUN.exec(content) ?? [];
    // Pandoc and Quarto allow a space before the name of a part. The parser does not.
    if (!scenario) return content.replace(/^(:{3,})[ \t]+/, '$1');
    scenarios.set(index + 1, scenario.replaceAll('&amp;', '&'));
    return content.replace(scenario, '…');
  });
  const tooLarge = problemsOfSize(lines, TEXT_MAX, 'text', 1);
  return {
    markdown: lines.join('\n'),
    scenarios,
    problems:
      tooLarge.length > 0
        ? tooLarge
        : [...problemsOfNesting(lines), ...problemsOfParagraphs(lines)],
  };
}

/** The text that students get. This also works for a text with mistakes. @param {string} text */
export function withoutNotes(text) {
  let fence = '';
  return linesOf(text)
    .flatMap((line) => {
      if (fence) {
        if (closes(line.trimStart(), fence)) fence = '';
        return [];
      }
      fence = /^\s*(:{3,})\s*notes\b/i.exec(line)?.[1] ?? '';
      return fence ? '' : line;
    })
    .join('\n');
}
