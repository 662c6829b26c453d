// Shows a value with its colour, shape and name, so that nobody needs to see colours.

import { html } from 'lit';
import { CORNERS, valueStyle } from '../draw/values.js';
import { formatNumber, t } from '../i18n/index.js';
import { valueName } from '../trace/votes.js';

/** @import { Header } from '../pkg/types.js' */

/** @param {string} letter @returns {string} its shape as a path in a box of 10 */
function outline(letter) {
  const at = (/** @type {number} */ part) => (5 + 4.5 * part).toFixed(1);
  const corners = CORNERS[valueStyle(letter).shape].map(([x, y]) => `${at(x)} ${at(y)}`);
  return `M${corners.join('L')}z`;
}

/** @param {number | null} value */
export function letterOf(value) {
  return value === 1 ? 'a' : value === 0 ? 'r' : null;
}

/** @param {string} letter */
export function shape(letter) {
  return html`<svg class="shape" viewBox="0 0 10 10" aria-hidden="true"><path
    d=${outline(letter)} /></svg>`;
}

/** @param {number | null} value @param {string} [otherwise] when there is none */
export function valueWord(value, otherwise = '—') {
  const letter = letterOf(value);
  if (!letter) return html`<span class="quiet">${otherwise}</span>`;
  return html`<b class="value value-${letter}">${shape(letter)} ${t(`value-${letter}`)}</b>`;
}

/** @param {string | null | undefined} letter as the core's reports write it */
export function valueNumber(letter) {
  return letter === 'a' ? 1 : letter === 'r' ? 0 : null;
}

/** A value in a vote. @param {string | null} letter @param {string} [otherwise] */
export function voteWord(letter, otherwise = '—') {
  if (letter === null) return html`<span class="quiet">${otherwise}</span>`;
  return html`<b class="value value-${letter}">${shape(letter)} ${valueStyle(letter).letter}</b>`;
}

/** A value as an argument of a sentence, which coloredText colours: "attack" among generals, else
 * its letter. @param {{ commander: number | null }} header @param {string | null} letter */
export function markedValue({ commander }, letter) {
  if (letter === null) return t('value-none');
  return `{${letter}:${commander === null ? valueStyle(letter).letter : t(`value-${letter}.inline`)}}`;
}

/** Both values of generals, as arguments of a sentence. */
export const markedOrders = () => ({
  attack: markedValue({ commander: 0 }, 'a'),
  retreat: markedValue({ commander: 0 }, 'r'),
});

/** A value of a run. @param {Header} header @param {number | null} value @param {string} [otherwise] */
export const valueLabel = (header, value, otherwise) =>
  header.commander === null
    ? voteWord(valueName(header, value), otherwise)
    : valueWord(value, otherwise);

/** How often each value occurs, in the order of values.
 * @param {Header} header @param {(number | null)[]} values */
export function countValues(header, values) {
  const letters = values.map((value) => valueName(header, value));
  return [...new Set([...header.values, 't', 'u'])]
    .map((letter) => ({ letter, count: letters.filter((one) => one === letter).length }))
    .filter(({ count }) => count > 0);
}

/** The same as an argument of a sentence, such as "A 3 · B 2".
 * @param {Header} header @param {(number | null)[]} values */
export const countsText = (header, values) =>
  countValues(header, values)
    .map(({ letter, count }) => `${markedValue(header, letter)} ${formatNumber(count)}`)
    .join(' · ') || t('value-none');
