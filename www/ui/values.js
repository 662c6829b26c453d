// Shows a value with its colour, shape and name, so that nobody needs to see colours. A
// sentence gets a value as markup, which coloredText and plainText read.

import { html } from 'lit';
import { CORNERS, countedValue, valueStyle } from '../draw/values.js';
import { capitalize, formatNumber, has, t } from '../i18n/index.js';
import { groupBy } from '../trace/binary-search.js';
import { literalOf, valueName, valueNames } from '../trace/votes.js';

/** @import { Header } from '../pkg/types.js' */

/** The most characters of a literal, and the most values that a sentence counts. */
const LITERAL_MAX = 24;
const COUNTS_MAX = 10;

/**
 * @param {string} letter
 * @returns {string} its shape as a path in a box of 10
 */
function outline(letter) {
  const at = (/** @type {number} */ part) => (5 + 4.5 * part).toFixed(1);
  const corners = CORNERS[valueStyle(letter).shape].map(([x, y]) => `${at(x)} ${at(y)}`);
  return `M${corners.join('L')}z`;
}

/** @param {string} letter */
export function shape(letter) {
  return html`<svg class="shape" viewBox="0 0 10 10" aria-hidden="true"><path
    d=${outline(letter)} /></svg>`;
}

/**
 * @param {{ family: string }} subject
 * @param {string} letter
 * @returns {string} the word that a family has for a value, such as “attack”; else empty
 */
export const wordOf = ({ family }, letter) =>
  has(`${family}-word.${letter}`) ? t(`${family}-word.${letter}`) : '';

/**
 * A value in a vote.
 * @param {string | null} letter
 */
export function letterLabel(letter) {
  if (letter === null) return html`<span class="quiet">—</span>`;
  const literal = literalOf(letter);
  if (literal) {
    return html`<b class="value value-${letter[0]} literal" title=${literal}
      >${valueStyle(letter, LITERAL_MAX).letter}</b>`;
  }
  return html`<b class="value value-${letter}">${shape(letter)} ${valueStyle(letter).letter}</b>`;
}

/**
 * A value as an argument of a sentence, which coloredText colours: its word, or else its
 * letter.
 * @param {{ family: string }} subject
 * @param {string | null} letter
 */
export function markedValue(subject, letter) {
  if (letter === null) return t('value-none');
  // Braces would end the markup. Python escapes these two noncharacters, so no value has them.
  const name = letter.replaceAll('{', '\ufffe').replaceAll('}', '\uffff');
  return `{${letter[0]}:${wordOf(subject, letter) || valueStyle(name, LITERAL_MAX).letter}}`;
}

/**
 * A value of a run as an argument of a sentence.
 * @param {Header} header
 * @param {number | null} value
 */
export const valueText = (header, value) => markedValue(header, valueName(header, value));

/**
 * A value of a run.
 * @param {Header} header
 * @param {number | null} value
 */
export function valueLabel(header, value) {
  const letter = valueName(header, value);
  const word = letter && wordOf(header, letter);
  if (!word) return letterLabel(letter);
  return html`<b class="value value-${letter}">${shape(letter)} ${capitalize(word)}</b>`;
}

/**
 * How often each value occurs, in the order of values.
 * @param {Header} header
 * @param {(number | null)[]} values
 */
export function countValues(header, values) {
  const groups = [...groupBy(values, (value) => value)];
  const counts = new Map(groups.map(([value, { length }]) => [valueName(header, value), length]));
  return [...new Set([...valueNames(header), 't', 'u'])]
    .map((letter) => ({ letter, count: counts.get(letter) ?? 0 }))
    .filter(({ count }) => count > 0);
}

/**
 * How often each value occurs, as an argument of a sentence: "A ×3 · B ×2".
 * @param {Header} header
 * @param {(number | null)[]} values
 */
export function countsText(header, values) {
  const counts = countValues(header, values).map(({ letter, count }) =>
    countedValue(letter, formatNumber(count), markedValue(header, letter)),
  );
  if (counts.length > COUNTS_MAX) counts.splice(COUNTS_MAX, Infinity, '…');
  return counts.join(' · ') || t('value-none');
}

/** A value in a sentence: {a}, {r} or {c:C}. Everything else is text and stays text. */
const MARK = /\{([a-hrtu])(?::([^{}]*))?\}/;

/** @param {string} sentence */
function segments(sentence) {
  const found = [];
  let rest = sentence;
  for (let hit = MARK.exec(rest); hit; hit = MARK.exec(rest)) {
    const letter = hit[1];
    found.push({ text: rest.slice(0, hit.index), letter: null });
    const own = hit[2]?.replaceAll('\ufffe', '{').replaceAll('\uffff', '}');
    found.push({ text: own ?? ('ar'.includes(letter) ? t(`value-${letter}`) : hit[0]), letter });
    rest = rest.slice(hit.index + hit[0].length);
  }
  return [...found, { text: rest, letter: null }].filter((piece) => piece.text);
}

/** @param {string} sentence */
export function coloredText(sentence) {
  return segments(sentence).map(({ text, letter }) =>
    letter ? html`<b class="value value-${letter}">${text}</b>` : text,
  );
}

/**
 * A sentence about a key. If the sentence begins with the key, the key is shown as code.
 * @param {string} sentence
 * @param {string | null} key
 */
export function withKeyAsCode(sentence, key) {
  if (!key || !sentence.startsWith(key) || !' :'.includes(sentence[key.length])) return sentence;
  return html`<code>${key}</code>${sentence.slice(key.length)}`;
}

/**
 * @param {string} sentence
 * @returns {string}
 */
export function plainText(sentence) {
  return segments(sentence)
    .map((piece) => piece.text)
    .join('');
}
