// Lays out text in a picture: breaks or shortens long lines, and keeps labels apart.

import { textWidth } from './pen.js';

/** @typedef {import('./pen.js').Box} Box */

/**
 * @param {import('./pen.js').Point} center
 * @param {number} rx
 * @returns {Box}
 */
export function boxAround({ x, y }, rx, ry = rx) {
  return { x: x - rx, y: y - ry, width: 2 * rx, height: 2 * ry };
}

/**
 * @param {Box} a
 * @param {Box} b
 * @returns {boolean} whether the boxes overlap
 */
export function overlap(a, b) {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/**
 * Breaks a text between its parts so that every line fits.
 * @param {string} text
 * @param {number} width in px
 * @param {number} size of the type, in px
 * @param {string} [separator] between two parts; a line never begins or ends with it
 * @returns {string[]} lines; a part that is too long for a line has one of its own
 */
export function wrapText(text, width, size, separator = ' ') {
  const [first, ...parts] = text.split(separator);
  const lines = [first];
  for (const part of parts) {
    const longer = `${lines[lines.length - 1]}${separator}${part}`;
    if (textWidth(longer, size) <= width) lines[lines.length - 1] = longer;
    else lines.push(part);
  }
  return lines;
}

/** A shortened text keeps so many characters, even if they do not fit. */
const KEPT_MIN = 4;

/**
 * Leaves out the middle of a text that is too long, because names often differ at their end.
 * @param {string} text
 * @param {number} width
 * @param {number} size
 * @returns {string}
 */
export function fitted(text, width, size, weight = 400) {
  const characters = [...text];
  const mayFit = Math.floor(width / textWidth('i', size, weight));
  let kept = Math.max(KEPT_MIN, Math.min(characters.length - 1, mayFit));
  let short = text;
  while (textWidth(short, size, weight) > width && kept >= KEPT_MIN && kept < characters.length) {
    const start = characters.slice(0, Math.ceil(kept / 2)).join('');
    const end = characters.slice(-Math.floor(kept / 2)).join('');
    short = `${start}…${end}`;
    kept--;
  }
  return short;
}

/**
 * @typedef {object} Label
 * @property {number} x its mark, in pixels; the label starts there if it has length
 * @property {number} width
 * @property {number} rank labels with a lower rank are placed first
 */

const GAP = 10;
/** How far a label may start after its mark. Further away it would seem to belong to another. */
const LATE_MAX = 4;

/**
 * Places labels along a line so that each is at its mark and they do not touch each other.
 * @param {Label[]} labels
 * @param {number} length the length of the line in pixels
 * @returns {(number | null)[]} the start of each label, null if there is no space for it
 */
export function placeLabels(labels, length) {
  /** @type {{ from: number, to: number }[]} */
  const taken = [];
  /** @type {(number | null)[]} */
  const starts = labels.map(() => null);
  const order = labels.map((_, index) => index).sort((a, b) => labels[a].rank - labels[b].rank);
  for (const index of order) {
    const { x, width } = labels[index];
    const wanted = Math.max(Math.min(x, length - width), 0);
    const free = [wanted, ...taken.flatMap(({ from, to }) => [to + GAP, from - GAP - width])]
      .filter((at) => at >= 0 && at + width <= length && at <= x + LATE_MAX && at + width >= x)
      .filter((at) => taken.every(({ from, to }) => at >= to + GAP || at + width <= from - GAP))
      .sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted));
    if (free[0] === undefined) continue;
    starts[index] = free[0];
    taken.push({ from: free[0], to: free[0] + width });
  }
  return starts;
}

/**
 * How much of a box the others cover.
 * @param {Box} box
 * @param {Box[]} others
 * @returns {number} in square px
 */
export const coveredBy = ({ x, y, width, height }, others) =>
  others.reduce(
    (area, other) =>
      area +
      Math.max(0, Math.min(x + width, other.x + other.width) - Math.max(x, other.x)) *
        Math.max(0, Math.min(y + height, other.y + other.height) - Math.max(y, other.y)),
    0,
  );
