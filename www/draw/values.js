// Defines how values look. Each value has a letter and a shape as well as a colour, so that values
// can be told apart without colour vision. Generals use the letters a (attack), r (retreat) and
// n (unknown), votes use a to h, and u is an empty proposal. The generals' named values and any
// other values of a Python program reuse the colours of a to h.

import { range } from 'd3-array';
import {
  truncate,
  readMessageFields,
  fieldsText,
  programMessageKind,
  valueFieldText,
} from '../trace/fields.js';
import { literalOf, valueName } from '../trace/votes.js';
import { FONT_SIZE_MIN } from './text-layout.js';
import { isolateName } from '../i18n/custom-name.js';

/**
 * @typedef {'up' | 'down' | 'square' | 'diamond' | 'pentagon' | 'plus' | 'hexagon' | 'bar'
 *   | 'ring'} Shape
 */
/** @typedef {{letter: string, token: string, shape: Shape}} ValueStyle */

/**
 * The corners of each shape, for a radius of 1.
 * @type {Record<Shape, [number, number][]>}
 */
export const SHAPE_CORNERS = {
  up: [
    [-1, 0.8],
    [1, 0.8],
    [0, -0.9],
  ],
  down: [
    [-1, -0.8],
    [1, -0.8],
    [0, 0.9],
  ],
  square: [
    [-0.85, -0.85],
    [0.85, -0.85],
    [0.85, 0.85],
    [-0.85, 0.85],
  ],
  diamond: [
    [0, -1.1],
    [1, 0],
    [0, 1.1],
    [-1, 0],
  ],
  pentagon: regularPolygon(5, -0.25),
  plus: [
    [-0.35, -1],
    [0.35, -1],
    [0.35, -0.35],
    [1, -0.35],
    [1, 0.35],
    [0.35, 0.35],
    [0.35, 1],
    [-0.35, 1],
    [-0.35, 0.35],
    [-1, 0.35],
    [-1, -0.35],
    [-0.35, -0.35],
  ],
  hexagon: regularPolygon(6, 0),
  bar: [
    [-1, -0.5],
    [1, -0.5],
    [1, 0.5],
    [-1, 0.5],
  ],
  ring: regularPolygon(12, 0),
};

/**
 * The corners of a regular polygon with radius 1.
 * @param {number} sides
 * @param {number} turn the rotation, as a fraction of a full turn
 * @returns {[number, number][]}
 */
function regularPolygon(sides, turn) {
  return range(sides).map((i) => {
    const angle = 2 * Math.PI * (i / sides + turn);
    return [Math.cos(angle), Math.sin(angle)];
  });
}

/** @type {Record<string, ValueStyle>} */
const VALUE_STYLES = {
  a: { letter: 'A', token: 'attack', shape: 'up' },
  r: { letter: 'R', token: 'retreat', shape: 'down' },
  b: { letter: 'B', token: 'retreat', shape: 'down' },
  c: { letter: 'C', token: 'value-c', shape: 'square' },
  d: { letter: 'D', token: 'value-d', shape: 'diamond' },
  e: { letter: 'E', token: 'value-e', shape: 'pentagon' },
  f: { letter: 'F', token: 'value-f', shape: 'plus' },
  g: { letter: 'G', token: 'value-g', shape: 'hexagon' },
  h: { letter: 'H', token: 'value-h', shape: 'bar' },
  u: { letter: '?', token: 'ink-2', shape: 'ring' },
  n: { letter: '?', token: 'ink-2', shape: 'ring' },
  // A tampered value uses the text colour, because red would be too close to the colour of A. The
  // shape must not be a cross, because a cross marks a rejected or lost message.
  t: { letter: 'T', token: 'ink', shape: 'diamond' },
};

/** Python literals are truncated to this many characters in pictures. */
const LITERAL_LENGTH_MAX = 14;

/**
 * The letter, colour token and shape of a value. For a Python literal, `letter` is the literal.
 * @param {string} value the value's name, from `valueName`
 * @param {number} [maxLength] the maximum length of a literal
 * @returns {ValueStyle}
 */
export function valueStyle(value, maxLength = LITERAL_LENGTH_MAX) {
  const style = VALUE_STYLES[value[0]] ?? {
    letter: value.toUpperCase(),
    token: 'ink-2',
    shape: 'square',
  };
  const literal = literalOf(value);
  return literal ? { ...style, letter: isolateName(truncate(literal, maxLength)) } : style;
}

/**
 * Fits the text of a value into a width in px, first by shrinking the font and then by truncating.
 * @param {string} value
 * @param {number} width
 * @param {number} size the maximum font size
 */
export function fitValueText(value, width, size) {
  const { length } = literalOf(value);
  // A character is about 0.6 times as wide as the font is high.
  const fontSize = Math.max(FONT_SIZE_MIN, Math.min(size, width / (0.6 * length)));
  const { letter } = valueStyle(value, Math.max(1, Math.round(width / (0.6 * fontSize))));
  return { text: letter, size: fontSize };
}

/**
 * Formats a value with its count, such as "A ×3".
 * @param {string} value
 * @param {number | string} count
 * @param {string} [label]
 */
export const valueCountText = (value, count, label = valueStyle(value).letter) =>
  `${label} ×${count}`;

/** Message kinds are truncated to this many characters in pictures. */
export const KIND_LENGTH_MAX = 24;

/**
 * Returns a message's label for a picture. It shows the kind that a Python program gave the
 * message, the letter of the message's value, or both. A message with neither is labelled with its
 * fields.
 * @param {import('../trace/decode.js').Trace} trace
 * @param {number} id a message
 * @returns {string}
 */
export function messageLabel(trace, id, value = trace.messages.value[id]) {
  const kind = programMessageKind(trace, id);
  const valueField = valueFieldText(trace, id);
  const showsValueField = valueField && value === trace.messages.value[id];
  const name = showsValueField ? `u:${valueField}` : (valueName(trace.header, value) ?? 'u');
  const fields =
    !kind && name === 'u' && trace.header.program && fieldsText(readMessageFields(trace, id));
  if (fields) return isolateName(truncate(fields, KIND_LENGTH_MAX));
  return `${truncate(kind, KIND_LENGTH_MAX)} ${kind && name === 'u' ? '' : valueStyle(name).letter}`.trim();
}
