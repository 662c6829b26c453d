// The game “Find the traitor”: the roles are hidden, and the reader watches the run and chooses the
// traitors. Then the page says how many choices fit the messages, and who the traitors were.

import { html, nothing } from 'lit';
import { judgeSuspects } from './suspects.js';
import { fullName } from '../ui/node-names.js';
import * as icons from '../ui/icons.js';
import { strings } from '../i18n/strings.js';
import { drawText } from './markdown.js';

/** @import { Store } from '../store/store.js' */
/** @import { Accusation } from './parse.js' */

const words = strings.teaching.accuse;

/** The generals who are accused now. @param {Record<string, string>} settings */
const accusedIn = ({ accused = '' }) => accused.split('.').filter(Boolean).map(Number);

/** @param {Accusation} accusation @param {Store} store */
export function accusePart(accusation, store) {
  const state = store.state();
  const run = state.phase === 'ready' ? store.run() : null;
  if (!run || !state.lesson) return nothing;
  const { phase, settings } = state.lesson;
  const accused = accusedIn(settings);
  const isOver = phase === 'done';
  const turn = (/** @type {number} */ node) => {
    const others = accused.filter((one) => one !== node);
    const next = others.length < accused.length ? others : [...others, node];
    store.dispatch({ type: 'lesson', change: { settings: { accused: next.join('.') } } });
  };
  const end = () => store.dispatch({ type: 'lesson', change: { phase: 'done' } });
  return html`<div class="lesson-question">${drawText(accusation.text)}</div>
    <p>${words.count(state.bad.length)}</p>
    <ul class="answers suspects">${Array.from(
      { length: state.n },
      (_, node) => html`<li>
      <button class="answer ${accused.includes(node) ? 'answer-chosen' : ''}" data-suspect=${node}
        aria-pressed=${accused.includes(node) ? 'true' : 'false'} ?disabled=${isOver}
        @click=${() => turn(node)}>${fullName(state, node)}</button></li>`,
    )}</ul>
    ${
      isOver
        ? nothing
        : html`<div><button class="primary" data-action="accuse" @click=${end}
      ?disabled=${accused.length !== state.bad.length}>${words.accuse}</button></div>`
    }
    <div role="status">${
      isOver
        ? outcome(
            accusation,
            judgeSuspects(run, accused),
            state.bad.map((node) => fullName(state, node)),
          )
        : nothing
    }</div>`;
}

/** @param {Accusation} accusation @param {import('./suspects.js').Judgement} judgement
 * @param {string[]} traitors */
const outcome = ({ reached }, { fits, fitting, all }, traitors) => html`<div
  class="outcome ${fits ? 'outcome-right' : 'outcome-wrong'}">
  <p class="outcome-head">${fits ? icons.verdict.held : icons.verdict.violated}${
    fits ? words.fits : words.doesNotFit
  }</p>
  <p>${words.fitting(fitting, all)} ${words.were(traitors.join(', '))}</p>${drawText(
    reached,
  )}</div>`;
