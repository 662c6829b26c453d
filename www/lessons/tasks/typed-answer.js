// Parses the answers that the user types in a question or a worksheet, and renders their input
// field.

import { cross } from 'd3-array';
import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { t } from '../../i18n/index.js';
import { withInputValue, withSubmittedValue } from '../../ui/view.js';
import { parseNumber } from '../directives.js';

/** @import { AnswerKind } from '../../pkg/types.js' */
/** @import { LessonController } from '../controller.js' */

/** A whole number whose digits are grouped in threes, such as 3,609 or 3.609. */
const GROUPED_DIGITS = /^[1-9]\d{0,2}([.,'’])\d{3}(\1\d{3})*$/;

/**
 * Returns the numbers that a text can mean. For example, 3.609 is a whole number in German.
 * @param {string} text
 */
const readingsOf = (text) =>
  [parseNumber(text), GROUPED_DIGITS.test(text) ? Number(text.replace(/\D/g, '')) : null].filter(
    (number) => number !== null,
  );

/**
 * Reads a typed number, such as 0.208, 0,208, 26/125, 20.8 % or 3,609.
 * @param {string} text
 * @param {AnswerKind | 'number'} kind the expected kind of number. Questions pass `number`, because
 *   they do not know the unit
 * @returns {number[]} every valid interpretation of the text; empty if there is none
 */
export function readNumbers(text, kind) {
  const [, top, bottom = '1', unit] =
    /^([^/]+?)(?:\/(.+?))?(%|s)?$/.exec(text.replace(/\s/g, '')) ?? [];
  const values = cross(readingsOf(top ?? ''), readingsOf(bottom), (a, b) => a / b);
  const shares = unit === '%' ? values.map((value) => value / 100) : values;
  if (unit === 's') return kind === 'seconds' ? values.filter(Number.isFinite) : [];
  if (kind === 'probability') return shares.filter((share) => share >= 0 && share <= 1);
  if (kind === 'number') return [...values, ...shares].filter(Number.isFinite);
  return unit ? [] : values.filter(kind === 'count' ? Number.isInteger : Number.isFinite);
}

/**
 * Converts a typed answer to upper case, and removes spaces and commas.
 * @param {string} text
 */
export const readLetters = (text) => text.replace(/[\s,]/g, '').toUpperCase();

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
