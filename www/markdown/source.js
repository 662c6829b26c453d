// Checks the size limits of a Markdown text before it is parsed. Deep nesting and long paragraphs
// make the parser disproportionately slow, so this module rejects them first, in linear time.

import { t } from '../i18n/index.js';
import { truncate } from '../trace/fields.js';
import { withPlainSyntax } from './typography.js';

/** @import { Problem } from '../store/lesson-state.js' */

/** The maximum length of a lesson, including its scenarios and images, in characters. */
const LESSON_LENGTH_MAX = 750_000;
/** The limits for the Markdown itself, after long scenarios and images are taken out. */
const TEXT_LIMITS = { characters: 32 * 1024, lines: 2000, items: 1000, markup: 3000 };
const PARAGRAPH_LIMITS = { characters: 5000, lines: 100, items: 100, markup: 200 };
/** The last column in which a list or quote marker may end, which limits the nesting depth. */
const LIST_COLUMN_MAX = 12;
const QUOTED_LENGTH_MAX = 60;

const LONG_RUN_DIRECTIVE = /^\s*::run\{scenario="([^"]{200}[^"]*)"\}\s*$/;
/** Matches a long data URL of an image, in `![…](…)` or in a definition `[…]: …`. */
const LONG_IMAGE_URL =
  /(\]\(|\]: *)(data:image\/[a-z+]{3,7};base64,)([a-z\d+/=]{100}[a-z\d+/=]*)/gi;

/**
 * @param {string} line
 * @returns {string} the start of the line, up to its last list or quote marker
 */
const listMarkers = (line) => /^(?:[ \t]*(?:>|(?:[-+*]|\d+[.)])(?![^ \t])))*/.exec(line)?.[0] ?? '';

/**
 * Truncates a text for quoting in an error message.
 * @param {string} text
 * @returns {string}
 */
export const truncateForQuote = (text) => truncate(text, QUOTED_LENGTH_MAX);

/**
 * Splits a text at its line breaks, including those that word processors use within a paragraph.
 * @param {string} text
 */
const splitLines = (text) => text.split(/\r\n|[\n\r\v\u2028\u2029]/);

/**
 * Whether a line closes a container directive.
 * @param {string} line
 * @param {string} fence the colons that opened the directive
 */
const closesDirective = (line, fence) => line.startsWith(fence) && /^:+[ \t]*$/.test(line);

/**
 * @param {string[]} lines
 * @param {Record<string, number>} limits
 * @param {'text' | 'paragraph'} partName
 * @param {number} line
 * @returns {Problem[]}
 */
function checkSize(lines, limits, partName, line) {
  const text = lines.join('\n');
  const size = {
    characters: text.length,
    lines: lines.length,
    items: lines.flatMap((sourceLine) => listMarkers(sourceLine).match(/>|[^\s>]+/g) ?? []).length,
    markup: text.replace(/[^*_`[{$]+/g, '').length,
  };
  return Object.entries(size)
    .filter(([unit, got]) => got > limits[unit])
    .map(([unit, got]) => ({
      line,
      problem: t(`lesson-problem-large-${partName}`, { got, unit, max: limits[unit] }),
    }));
}

/**
 * @param {string[]} lines
 * @returns {Problem[]}
 */
function checkParagraphs(lines) {
  let start = 0;
  return [...lines, ''].flatMap((content, index) => {
    if (/[^ \t]/.test(content)) return [];
    const problems = checkSize(lines.slice(start, index), PARAGRAPH_LIMITS, 'paragraph', start + 1);
    start = index + 1;
    return problems;
  });
}

/**
 * @param {{ line: number, fence: string }} openDirective the start of a `:::` directive that never
 *   ends
 */
const notClosedProblem = ({ line, fence }) => ({
  line,
  problem: t('lesson-problem-not-closed', { fence }),
});

/**
 * Checks that lists are not nested too deeply, and that `:::` directives are closed and not inside
 * a list or each other.
 * @param {string[]} lines
 * @returns {Problem[]}
 */
function checkNesting(lines) {
  /** @type {Problem[]} */
  const problems = [];
  let openDirective = null;
  for (const [index, content] of lines.entries()) {
    const line = index + 1;
    const markers = listMarkers(content);
    const [fence] = /^:{3,}/.exec(content) ?? [];
    const column = markers.replaceAll('\t', '    ').length;
    if (column > LIST_COLUMN_MAX) {
      problems.push({
        line,
        problem: t('lesson-problem-deep-list', { got: column, max: LIST_COLUMN_MAX }),
      });
    } else if (openDirective && closesDirective(content, openDirective.fence)) {
      openDirective = null;
    } else if (fence && !closesDirective(content, fence)) {
      if (openDirective) problems.push(notClosedProblem(openDirective));
      openDirective = { line, fence };
    } else if (!fence && /^\s*:::/.test(content.slice(markers.length))) {
      problems.push({ line, problem: t('lesson-problem-indented') });
    }
  }
  return openDirective ? [...problems, notClosedProblem(openDirective)] : problems;
}

/**
 * Replaces long scenarios and images with placeholders, then checks the remaining text against the
 * size limits.
 * @param {string} text
 * @returns {{ markdown: string, scenarios: Map<number, string>, pictures: Map<string, string>,
 *   problems: Problem[] }} `scenarios` is keyed by line number, and `pictures` by placeholder
 */
export function preprocessSource(text) {
  const scenarios = new Map();
  const pictures = new Map();
  /** @type {(all: string, before: string, type: string, data: string) => string} */
  const replaceWithPlaceholder = (_, before, type, data) => {
    const placeholder = `${type}…${pictures.size}`;
    pictures.set(placeholder, type + data);
    return before + placeholder;
  };
  if (text.length > LESSON_LENGTH_MAX) {
    const problem = t('lesson-problem-long', { got: text.length, max: LESSON_LENGTH_MAX });
    return { markdown: '', scenarios, pictures, problems: [{ line: 1, problem }] };
  }
  const lines = withPlainSyntax(splitLines(text)).map((content, index) => {
    const [, scenario] = LONG_RUN_DIRECTIVE.exec(content) ?? [];
    if (!scenario) return content.replace(LONG_IMAGE_URL, replaceWithPlaceholder);
    scenarios.set(index + 1, scenario.replaceAll('&amp;', '&'));
    return content.replace(scenario, '…');
  });
  const sizeProblems = checkSize(lines, TEXT_LIMITS, 'text', 1);
  return {
    markdown: lines.join('\n'),
    scenarios,
    pictures,
    problems:
      sizeProblems.length > 0 ? sizeProblems : [...checkNesting(lines), ...checkParagraphs(lines)],
  };
}
