// Undoes what word processors do to the syntax of a lesson while it is typed: curly quotes, dashes,
// bullets and non-breaking spaces. The same characters in the lesson's sentences are kept.

/** A directive's colons, its name, and its label and attributes. */
const DIRECTIVE_LINE = /^([ \t]*:{2,})\s*(?:(\w[\w-]*)\s*([[{].*)?)?$/;
const STRAIGHT_ATTRIBUTES = /^\{(?:\s*[\w-]+="[^"]*")*\s*\}$/;
/** Indentation, and any marker of a heading, quote or list item with the spaces after it. */
const LINE_START = /^\s*(?:(?:#{1,6}|[-+*>•–]|\d{1,9}[.)])\s+)?/;

/** @param {string} text */
const withPlainSpaces = (text) => text.replace(/[^\S\t]/g, ' ');

/**
 * Straightens the quotes in `{…}`. If the values already have straight quotes around them, any curly
 * ones are meant as text.
 * @param {string} attributes
 */
const withStraightQuotes = (attributes) =>
  STRAIGHT_ATTRIBUTES.test(attributes)
    ? attributes
    : attributes.replace(/« | »|[“”„‟«»]/g, '"').replace(/[‘’‚‛‹›]/g, "'");

/**
 * Rewrites a directive in the form that the parser accepts, which has no spaces between its parts.
 * Pandoc and Quarto allow them.
 * @param {string} line
 */
function plainDirective(line) {
  const [, colons, name = '', rest = ''] = DIRECTIVE_LINE.exec(line) ?? [];
  if (!colons) return line;
  // A label may contain braces, so the attributes begin at the first brace that follows it.
  const start = rest.startsWith('{') ? 0 : rest.search(/(?<=\])\s*\{/);
  if (start < 0) return colons + name + rest.trimEnd();
  const attributes = withStraightQuotes(withPlainSpaces(rest.slice(start).trim()));
  return colons + name + rest.slice(0, start) + attributes;
}

/**
 * Restores the syntax in the lines of a text.
 * @param {string[]} lines
 * @returns {string[]} as many lines
 */
export function withPlainSyntax(lines) {
  let isInTask = false;
  return lines.map((original) => {
    const line = plainDirective(original.replace(LINE_START, withPlainSpaces));
    if (line.startsWith(':::')) isInTask = /[^:]/.test(line);
    // Outside a task, dashes and bullets mean nothing to a lesson, so they can stay as they are.
    if (!isInTask) return line;
    return /^-?[–—][-–—]*\s*$/.test(line) ? '---' : line.replace(/^[•–][ \t]+/, '- ');
  });
}
