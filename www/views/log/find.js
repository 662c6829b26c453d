// Searches the sentences of the log, forwards or backwards, and starts again at the other end. A
// long log is searched in parts, one for each press of the button, so that the page never hangs.

import { html } from 'lit';
import { eventText } from '../../ui/events.js';
import * as icons from '../../ui/icons.js';
import { plainText } from '../../ui/colored-text.js';
import { factsOf } from '../../explain/event-facts.js';
import { strings } from '../../i18n/strings.js';

/** @import { Run } from '../../trace/run.js' */

/** @typedef {{ wanted: string, row: number | null, looked: number }} Find the text to find, the row
 * that contains it, and how many rows have been searched so far */
/** @typedef {1 | -1} Step */

/** @type {Find} */
export const NOTHING = Object.freeze({ wanted: '', row: null, looked: 0 });
/** How many rows one press of the button searches. */
export const PIECE = 50_000;

/**
 * @param {Run} run @param {string} wanted
 * @param {{ from: number, step: Step, hideTraitors: boolean, most?: number }} how `from`: the first
 *   row to search, which may be before the first or after the last one
 * @returns {{ row: number | null, looked: number }}
 */
export function findEvent(run, wanted, { from, step, hideTraitors, most = PIECE }) {
  const { length } = run.trace.rows;
  const words = wanted.trim().toLowerCase();
  const all = words === '' ? 0 : Math.min(length, most);
  for (let i = 0; i < all; i++) {
    const row = (((from + step * i) % length) + length) % length;
    const text = plainText(eventText(factsOf(run, row, hideTraitors), run));
    if (text.toLowerCase().includes(words)) return { row, looked: i + 1 };
  }
  return { row: null, looked: all };
}

/** @param {Find} find @param {number} rows @returns {string} a sentence on the result */
function wordsOf({ wanted, row, looked }, rows) {
  if (wanted.trim() === '' || row !== null || looked === 0) return '';
  return looked < rows ? strings.log.notYet(looked) : strings.log.none;
}

/** @param {Find} find @param {number} rows
 * @param {(wanted: string, step: Step) => void} look @param {(wanted: string) => void} forget */
export function findBar(find, rows, look, forget) {
  const field = (/** @type {Event} */ { currentTarget }) =>
    /** @type {HTMLInputElement} */ (
      /** @type {HTMLElement} */ (currentTarget).closest('form')?.elements.namedItem('wanted')
    ).value;
  return html`<form class="log-find" role="search" @submit=${(/** @type {Event} */ event) => {
    event.preventDefault();
    look(field(event), 1);
  }}>
    <input class="field" type="search" name="wanted" maxlength="80" aria-label=${strings.log.find}
      placeholder=${strings.log.find}
      @input=${(/** @type {Event} */ event) => forget(field(event))}>
    <button class="tool" type="button" data-find="back" aria-label=${strings.log.back}
      title=${strings.log.back} @click=${(/** @type {Event} */ event) => look(field(event), -1)}>${
        icons.stepBack
      }</button>
    <button class="tool" data-find="on" aria-label=${strings.log.on} title=${strings.log.on}>${
      icons.stepOn
    }</button>
    <span class="small quiet" role="status">${wordsOf(find, rows)}</span></form>`;
}
