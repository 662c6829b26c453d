// Reads and edits the settings in a program's first line, for example
// `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus`. The line is parsed in
// JavaScript, so that the menus above the editor update as the user types, without waiting for the
// core.

import { parseParams } from '../scenario/text.js';

/** @typedef {Record<string, string | undefined>} LineChanges a key without a value is removed */

const FIRST_LINE = /^\s*#[ \t]*bivouac:(.*)\n?/;

/** Matches one setting of that line. Only a value in brackets may contain spaces. */
const SETTING = /[^\s=]+=(?:\[[^=]*?\]|\{[^=]*?\})(?!\S)|\S+/g;

/**
 * Returns the settings in a program's `# bivouac:` line, or none if it has no such line.
 * @param {string} program
 * @returns {Record<string, string>}
 */
export const parseFirstLine = (program) =>
  parseParams(FIRST_LINE.exec(program)?.[1].match(SETTING)?.join('&') ?? '');

/**
 * Returns a program without its `# bivouac:` line.
 * @param {string} program
 */
export const programBody = (program) => program.replace(FIRST_LINE, '');

/**
 * Returns the changes that turn the `# bivouac:` line of one program into that of another.
 * @param {string} from
 * @param {string} to
 * @returns {LineChanges}
 */
export function firstLineChanges(from, to) {
  const [before, after] = [from, to].map(parseFirstLine);
  const keys = Object.keys({ ...before, ...after }).filter((key) => before[key] !== after[key]);
  return Object.fromEntries(keys.map((key) => [key, after[key]]));
}

/**
 * Changes settings in a program's `# bivouac:` line, and adds the line if necessary. If no setting
 * changes, the line keeps its formatting.
 * @param {string} program
 * @param {LineChanges} changes
 */
export function withFirstLine(program, changes) {
  const line = parseFirstLine(program);
  if (Object.keys(changes).every((key) => changes[key] === line[key])) return program;
  const words = Object.entries({ ...line, ...changes })
    .filter(([, value]) => value)
    .map((pair) => pair.join('='));
  return (words.length > 0 ? `# bivouac: ${words.join(' ')}\n` : '') + programBody(program);
}
