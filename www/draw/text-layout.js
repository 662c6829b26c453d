// Lays out text in a picture: breaks or shortens long lines, and keeps labels apart.

import { clamp } from '../trace/clamp.js';
import { estimateTextWidth } from './pen.js';

/** @import { Box, Size } from './pen.js' */

/** The minimum font size in pictures, in px. Text that does not fit is shortened or omitted. */
export const FONT_SIZE_MIN = 12;

/**
 * The box around a centre, with half-width `rx` and half-height `ry`.
 * @param {import('./pen.js').Point} center
 * @param {number} rx
 * @returns {Box}
 */
export function boxAround({ x, y }, rx, ry = rx) {
  return { x: x - rx, y: y - ry, width: 2 * rx, height: 2 * ry };
}

/**
 * Returns true if two boxes overlap. Boxes that only touch do not overlap.
 * @param {Box} a
 * @param {Box} b
 * @returns {boolean}
 */
export function overlaps(a, b) {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/**
 * Wraps a text into lines that fit a width, breaking it only at separators.
 * @param {string | string[]} text the text, or a list of the parts between which it may break
 * @param {number} width in px
 * @param {number} size the font size in px
 * @param {string} [separator] joins the parts within a line, and is dropped at a line break
 * @returns {string[]} the lines. A part that is too wide gets a line of its own
 */
export function wrapText(text, width, size, separator = ' ') {
  const [first, ...parts] = Array.isArray(text) ? text : text.split(separator);
  const lines = [first];
  for (const part of parts) {
    const extendedLine = `${lines[lines.length - 1]}${separator}${part}`;
    if (estimateTextWidth(extendedLine, size) <= width) lines[lines.length - 1] = extendedLine;
    else lines.push(part);
  }
  return lines;
}

/**
 * Splits an identifier at the points where a line may break. For example, `RequestVote` becomes
 * `Request` and `Vote`, and `last_index=2` becomes `last_`, `index=` and `2`.
 * @param {string} name
 */
export const identifierParts = (name) => name.split(/(?<=\p{Ll})(?=\p{Lu})|(?<=[_=-])/u);

/** Shortening keeps at least this many characters, even if they do not fit. */
const SHORTENED_LENGTH_MIN = 4;

/**
 * Shortens a text to fit a width in px. It cuts out the middle, because names often differ only at
 * the end.
 * @param {string} text
 * @param {number} width
 * @param {number} size
 * @returns {string}
 */
export function shortenToFit(text, width, size, weight = 400) {
  const characters = [...text];
  const maxCharacters = Math.floor(width / estimateTextWidth('i', size, weight));
  let keptCount = Math.max(SHORTENED_LENGTH_MIN, Math.min(characters.length - 1, maxCharacters));
  let shortened = text;
  while (
    estimateTextWidth(shortened, size, weight) > width &&
    keptCount >= SHORTENED_LENGTH_MIN &&
    keptCount < characters.length
  ) {
    const start = characters.slice(0, Math.ceil(keptCount / 2)).join('');
    const end = characters.slice(-Math.floor(keptCount / 2)).join('');
    shortened = `${start}…${end}`;
    keptCount--;
  }
  return shortened;
}

/**
 * Chooses the first candidate position for a label that overlaps none of `occupiedBoxes`.
 * @template {Box} Candidate
 * @param {Candidate[]} candidates in order of preference
 * @param {Box[]} occupiedBoxes the chosen candidate is appended to this list
 * @param {Size} [picture] if given, the label must lie inside it
 * @returns {Candidate | undefined} undefined if none is free
 */
export function placeLabel(candidates, occupiedBoxes, picture) {
  const freeBox = candidates.find(
    (box) =>
      (!picture || isInside(box, picture)) && !occupiedBoxes.some((other) => overlaps(box, other)),
  );
  if (freeBox) occupiedBoxes.push(freeBox);
  return freeBox;
}

/**
 * @param {Box} box
 * @param {Size} picture
 */
const isInside = ({ x, y, width, height }, picture) =>
  x >= 0 && y >= 0 && x + width <= picture.width && y + height <= picture.height;

/**
 * Lists the possible positions for a label next to `anchor`, in order of preference: below, above,
 * at the sides and at the corners.
 * @param {Box} anchor
 * @param {Size} label
 * @param {Size} picture
 * @param {number[]} gaps the distances to try between the anchor and the label, in px
 * @returns {Box[]}
 */
export function boxesBeside(anchor, { width, height }, picture, gaps) {
  const centeredX = clamp(anchor.x + (anchor.width - width) / 2, 0, picture.width - width);
  const centeredY = clamp(anchor.y + (anchor.height - height) / 2, 0, picture.height - height);
  return gaps.flatMap((gap) => {
    const sideXs = [anchor.x + anchor.width + gap, anchor.x - width - gap];
    const rowYs = [anchor.y + anchor.height + gap, anchor.y - height - gap];
    return [
      ...rowYs.map((y) => ({ x: centeredX, y, width, height })),
      ...[centeredY, ...rowYs].flatMap((y) => sideXs.map((x) => ({ x, y, width, height }))),
    ];
  });
}

/**
 * The centre of a box.
 * @param {Box} box
 */
export const boxCenter = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });
