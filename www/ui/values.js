// Renders values (such as A and B, or attack and retreat) with a colour, a shape and a name, so
// that they can be told apart without colour vision. Inside a sentence, a value is written as
// markup such as `{a:attack}`, which `coloredText` renders and `plainText` strips.

import { rollup } from 'd3-array';
import { html } from 'lit';
import { SHAPE_CORNERS, valueCountText, valueStyle } from '../draw/values.js';
import { capitalize, formatNumber, hasTranslation, t } from '../i18n/index.js';
import { literalOf, valueName, valueNames } from '../trace/votes.js';

/** @import { Header } from '../pkg/types.js' */

/**
 * In a sentence, a Python literal is truncated to `LITERAL_LENGTH_MAX` characters, and a list of
 * counts such as "A ×3 · B ×2" names at most `LISTED_COUNTS_MAX` values.
 */
const LITERAL_LENGTH_MAX = 24;
const LISTED_COUNTS_MAX = 10;

/**
 * @param {string} letter
 * @returns {string} the value's shape as an SVG path in a 10 × 10 box
 */
function shapePath(letter) {
  const at = (/** @type {number} */ part) => (5 + 4.5 * part).toFixed(1);
  const corners = SHAPE_CORNERS[valueStyle(letter).shape].map(([x, y]) => `${at(x)} ${at(y)}`);
  return `M${corners.join('L')}z`;
}

/**
 * Renders the shape of a value as an inline icon.
 * @param {string} letter
 */
export function shapeIcon(letter) {
  return html`<svg class="shape" viewBox="0 0 10 10" aria-hidden="true"><path
    d=${shapePath(letter)} /></svg>`;
}

/**
 * Looks up the word that an algorithm uses for a value instead of its letter.
 * @param {{ family: string }} subject
 * @param {string} letter
 * @returns {string} the algorithm's word for a value, such as “attack”; empty if it has none
 */
export const valueWord = ({ family }, letter) =>
  hasTranslation(`${family}-word.${letter}`) ? t(`${family}-word.${letter}`) : '';

/**
 * Renders a value as its coloured shape and letter, or a dash for null.
 * @param {string | null} letter
 */
export function letterLabel(letter) {
  if (letter === null) return html`<span class="quiet">—</span>`;
  const literal = literalOf(letter);
  if (literal) {
    return html`<b class="value value-${letter[0]} literal" title=${literal}
      >${valueStyle(letter, LITERAL_LENGTH_MAX).letter}</b>`;
  }
  return html`<b class="value value-${letter}">${shapeIcon(letter)} ${valueStyle(letter).letter}</b>`;
}

/**
 * Returns the markup that `coloredText` needs to show a value in a sentence, such as `{a:attack}`.
 * If the algorithm has no word for the value, the value's letter is used.
 * @param {{ family: string }} subject
 * @param {string | null} letter
 */
export function valueMarkup(subject, letter) {
  if (letter === null) return t('value-none');
  // Braces in a literal would break the markup, so replace them with two Unicode noncharacters. No
  // value contains those, because Python escapes them.
  const name = letter.replaceAll('{', '\ufffe').replaceAll('}', '\uffff');
  return `{${letter[0]}:${valueWord(subject, letter) || valueStyle(name, LITERAL_LENGTH_MAX).letter}}`;
}

/**
 * Like `valueMarkup`, but takes the value's numeric code from the trace.
 * @param {Header} header
 * @param {number | null} value
 */
export const valueText = (header, value) => valueMarkup(header, valueName(header, value));

/**
 * Renders a value from the trace as a coloured shape, followed by the value's word (such as
 * “attack”) or letter.
 * @param {Header} header
 * @param {number | null} value
 */
export function valueLabel(header, value) {
  const letter = valueName(header, value);
  const word = letter && valueWord(header, letter);
  if (!word) return letterLabel(letter);
  return html`<b class="value value-${letter}">${shapeIcon(letter)} ${capitalize(word)}</b>`;
}

/**
 * Counts how often each value occurs. The counts are in the same order as `header.values`.
 * @param {Header} header
 * @param {(number | null)[]} values
 */
export function countValues(header, values) {
  const counts = rollup(
    values,
    (group) => group.length,
    (value) => valueName(header, value),
  );
  return [...new Set([...valueNames(header), 't', 'u'])]
    .map((letter) => ({ letter, count: counts.get(letter) ?? 0 }))
    .filter(({ count }) => count > 0);
}

/** The counts of more values than this do not fit in a headline. */
export const HEADLINE_VALUES_MAX = 3;

/**
 * Lists how often each value occurs, such as "A ×3 · B ×2", with markup for `coloredText`.
 * @param {Header} header
 * @param {(number | null)[]} values
 */
export function countsText(header, values) {
  const counts = countValues(header, values).map(({ letter, count }) =>
    valueCountText(letter, formatNumber(count), valueMarkup(header, letter)),
  );
  if (counts.length > LISTED_COUNTS_MAX) counts.splice(LISTED_COUNTS_MAX, Infinity, '…');
  return counts.join(' · ') || t('value-none');
}

/**
 * Matches the markup for a value in a sentence: {a}, {r} or {c:C}. Other braces are left as text.
 */
const VALUE_MARKUP = /\{([a-hnrtu])(?::([^{}]*))?\}/;

/**
 * The text that a match of `VALUE_MARKUP` stands for.
 * @param {RegExpExecArray} match
 */
const markupLabel = ([markup, letter, label]) =>
  label?.replaceAll('\ufffe', '{').replaceAll('\uffff', '}') ??
  ('ar'.includes(letter) ? t(`value-${letter}`) : markup);

/**
 * Like `String.replaceAll`, but returns the pieces as a list, so that they can be templates.
 * @param {string} text
 * @param {RegExp} pattern without the flag `g`
 * @param {(match: RegExpExecArray) => unknown} replace
 * @returns {unknown[]}
 */
export function replaceMarkup(text, pattern, replace) {
  const pieces = [];
  let rest = text;
  for (let match = pattern.exec(rest); match; match = pattern.exec(rest)) {
    pieces.push(rest.slice(0, match.index), replace(match));
    rest = rest.slice(match.index + match[0].length);
  }
  return [...pieces, rest].filter(Boolean);
}

/**
 * Renders a sentence that contains value markup, such as `{a:attack}`. Each value appears in its
 * own colour.
 * @param {string} sentence
 */
export const coloredText = (sentence) =>
  replaceMarkup(
    sentence,
    VALUE_MARKUP,
    (match) => html`<b class="value value-${match[1]}">${markupLabel(match)}</b>`,
  );

/**
 * Renders a sentence about a scenario key. If the sentence begins with the key, the key is shown as
 * code.
 * @param {string} sentence
 * @param {string | null} [key]
 */
export function withKeyAsCode(sentence, key) {
  if (!key || !sentence.startsWith(key) || !' :'.includes(sentence[key.length])) return sentence;
  return html`<code>${key}</code>${sentence.slice(key.length)}`;
}

/**
 * Removes the value markup from a sentence, keeping the words.
 * @param {string} sentence
 * @returns {string}
 */
export const plainText = (sentence) => replaceMarkup(sentence, VALUE_MARKUP, markupLabel).join('');
