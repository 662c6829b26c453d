// Parses the answers that the user types in a question or a worksheet, and renders their input
// field.

import { cross } from 'd3-array';
import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { formatNumber, t } from '../../i18n/index.js';
import { readingsOf } from '../../i18n/numbers.js';
import { withInputValue, withSubmittedValue } from '../../ui/view.js';

/** @import { AnswerKind } from '../../pkg/types.js' */
/** @import { LessonController } from '../controller.js' */

/** Splits a text such as `≈ 16 2/3 %` into its amount and its unit. */
const AMOUNT_AND_UNIT = /^(?:[≈~=]|about|ca\.|etwa)? ?(.*\d) ?(%|\p{L}*)\.?$/iu;
/** The ways to write a fraction's bar, as in `3 in 8`. */
const FRACTION_BAR = /⁄| (in|out of|of|von) /i;
/** A whole number and a fraction of whole numbers, as in `16 2/3`. */
const MIXED_NUMBER = /^(\d+) (0|[1-9]\d*) ?\/ ?(\d+)$/;

/**
 * Whether a word is the name of a unit in English or in the user's language, or an abbreviation of it.
 * @param {string} word
 * @param {'second' | 'percent'} unit
 */
function namesUnit(word, unit) {
  const translation = formatNumber(2, { style: 'unit', unit, unitDisplay: 'long' });
  const names = [`${unit}s`, translation.replace(/^2\s/, '').toLowerCase()];
  // An abbreviation may have a plural, as in "secs".
  const stem = word.toLowerCase().replace(/(?<=..)s$/, '');
  return stem !== '' && names.some((name) => name.startsWith(stem));
}

/**
 * Returns the numbers that a text without a unit can mean. It may be a fraction.
 * @param {string} text
 */
function readAmount(text) {
  const [whole, part, parts] = (MIXED_NUMBER.exec(text) ?? []).slice(1).map(Number);
  if (part < parts) return [whole + part / parts];
  const [top, bottom = '1', ...rest] = text.split('/');
  return rest.length > 0 ? [] : cross(readingsOf(top), readingsOf(bottom), (a, b) => a / b);
}

/**
 * Reads a typed number, such as 0.208, 0,208, 26/125, 16 2/3 %, 3,609 or 20 seconds.
 * @param {string} text
 * @param {AnswerKind | 'number' | 'percentage' | 'plain'} kind the expected kind of number. `25 %` is
 *   0.25 as a `number`, 25 as a `percentage`, and not a `plain` number
 * @returns {number[]} every valid interpretation of the text; empty if there is none
 */
export function readNumbers(text, kind) {
  const plainText = text
    .replace(/[¼-¾⅐-⅞]/, (fraction) => ` ${fraction.normalize('NFKD')}`)
    .replace(/\s+/g, ' ')
    .replace(FRACTION_BAR, '/');
  const [, amount = '', unit] = AMOUNT_AND_UNIT.exec(plainText.trim()) ?? [];
  const values = readAmount(amount).filter(Number.isFinite);
  if (values.length === 0) return [];
  const isPercent = unit === '%' || namesUnit(unit, 'percent');
  if (unit && !isPercent) return kind === 'seconds' && namesUnit(unit, 'second') ? values : [];
  const shares = isPercent ? values.map((value) => value / 100) : values;
  if (kind === 'probability') return shares.filter((share) => share >= 0 && share <= 1);
  if (kind === 'number') return shares;
  if (kind === 'percentage') return values;
  return isPercent ? [] : values.filter((value) => kind !== 'count' || Number.isInteger(value));
}

/**
 * Removes the last word of an answer such as "840 messages", if the question has that word too. Any
 * other word may change the amount, as in "2 thousand".
 * @param {string} text
 * @param {string} question
 */
export const withoutCountedNoun = (text, question) =>
  text.replace(/\p{L}{3,}(?=\.?\s*$)/u, (word) =>
    RegExp(`(?<!\\p{L})${word}`, 'iu').test(question) ? '' : word,
  );

/**
 * Reads typed values, such as `ara`, `A-R-A`, `[A, R, A]` or `attack, retreat, attack`.
 * @param {string} text
 * @returns {string} their letters in upper case. Anything unreadable is kept
 */
export function readLetters(text) {
  const orders = [
    ['ATTACK', 'A'],
    ['RETREAT', 'R'],
    [t('value-a').toUpperCase(), 'A'],
    [t('value-r').toUpperCase(), 'R'],
  ];
  const letterOf = (/** @type {string} */ word) =>
    orders.find(([name]) => [name, `${name}S`].includes(word))?.[1] ?? word;
  return text
    .toUpperCase()
    .split(/[\s,;./|\p{Pd}\p{Ps}\p{Pe}\p{Quotation_Mark}]+/u)
    .map(letterOf)
    .join('');
}

/**
 * @typedef {object} Field
 * @property {string} name a new name gives a new field
 * @property {string} hint says what the field accepts
 * @property {(text: string) => boolean} isReadable if false, the answer is not submitted
 * @property {(text: string) => unknown} submit
 * @property {(text: string) => unknown} type stores what the user has typed as the lesson's `guess`
 * @property {string[]} [letters] the letters of an answer. A touch screen gets a key for each instead
 *   of its own keyboard, which would cover the picture
 */

/**
 * Renders the input field for an answer. Its label is the element with the id `lesson-question`.
 * @param {LessonController} control
 * @param {Field} field
 */
export function answerField({ state, update }, { name, hint, isReadable, submit, type, letters }) {
  const { guess, problem } = state();
  const onSubmit = withSubmittedValue('answer', (text) =>
    isReadable(text) ? submit(text.trim()) : update({ problem: t('lesson-unreadable', { hint }) }),
  );
  /** @param {string} text */
  function onInput(text) {
    update({ problem: '' });
    type(text);
  }
  /** @type {(label: string, edit: (text: string) => string, name?: string) => unknown} */
  const key = (label, edit, name = label) => html`<button type="button" aria-label=${name}
    @click=${() => onInput(edit(state().guess ?? ''))}>${label}</button>`;
  const keys =
    letters &&
    html`<p class="letter-keys">${letters.map((letter) => key(letter, (text) => text + letter))}
      ${key('⌫', (text) => text.slice(0, -1), t('lesson-answer.delete'))}</p>`;
  return keyed(
    `${state().name} ${state().step} ${name}`,
    html`<form class="typed-answer" @submit=${onSubmit}>
    <input class="field" name="answer" autocomplete="off" spellcheck="false"
      inputmode=${letters ? 'none' : nothing} aria-labelledby="lesson-question"
      aria-describedby="answer-hint" aria-invalid=${problem !== ''} .value=${guess ?? ''}
      @input=${withInputValue(onInput)}>
    <button class="primary" data-action="send-answer">${t('lesson-answer')}</button>${keys}
    <p class="quiet small" id="answer-hint" ?hidden=${problem !== ''}>${hint}</p></form>`,
  );
}
