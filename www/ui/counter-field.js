// A field for a whole number. It is a text field, because a browser's own number field follows the
// browser's language instead of the page's, and silently drops characters that it does not expect.

import { html } from 'lit';
import { t } from '../i18n/index.js';
import { readNumber } from '../i18n/numbers.js';
import { clamp } from '../trace/clamp.js';

/** @type {Record<string, 'less' | 'more' | undefined>} */
const ARROW_DIRECTIONS = { ArrowDown: 'less', ArrowUp: 'more' };

/**
 * Renders the field. A number outside the range is clamped, and an unreadable text is taken back.
 * @param {{ id: string, value: string, min: number, max: number }} field
 * @param {(used: string, problem: string, tooLarge: number | null) => void} choose called with the
 *   number that the field now shows. If that is not what the user typed, `problem` says why
 * @param {(direction: 'less' | 'more') => void} step called for the arrow keys
 */
export function counterField({ id, value, min, max }, choose, step) {
  /** @param {{ target: HTMLInputElement }} event */
  function onTyped({ target }) {
    const text = target.value.trim() || value;
    target.value = value;
    if (text === value) return;
    const got = readNumber(text, 'whole');
    if (typeof got === 'string') return choose(value, got, null);
    const used = clamp(got, min, max);
    target.value = String(used);
    const problem = got === used ? '' : t('control-clamped', { got: text, used, min, max });
    choose(String(used), problem, got > max ? got : null);
  }
  /** @param {KeyboardEvent & { target: HTMLInputElement }} event */
  function onKey(event) {
    // While the user is typing, Ctrl+Z takes back the typing and not the last change of the run.
    if (event.target.value !== value) event.stopPropagation();
    const direction = ARROW_DIRECTIONS[event.key];
    if (event.key === 'Enter' || direction) onTyped(event);
    if (!direction) return;
    event.preventDefault();
    step(direction);
  }
  // `change` alone is not enough. A browser omits it if the text is the same as when the typing
  // began, although the run may have another value by now.
  return html`<input id=${id} role="spinbutton" inputmode="numeric" autocomplete="off" .value=${value}
    aria-valuenow=${value} aria-valuemin=${min} aria-valuemax=${max} data-digits=${value.length}
    title=${t('control-range', { min, max })} @change=${onTyped} @blur=${onTyped} @keydown=${onKey}>`;
}
