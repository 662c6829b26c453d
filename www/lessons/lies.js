// The game “Be the traitor”: each message of the traitors is a button that makes it a lie, or true
// again.

import { html, nothing } from 'lit';
import { pendingMessages } from '../ui/interventions/pending-messages.js';
import { nodeNamesOf } from '../ui/node-names.js';
import { about } from '../ui/fault-menus.js';
import { valueNumber, valueWord } from '../ui/value.js';
import { strings } from '../i18n/strings.js';

/** @import { State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { MessageGroup, PendingMessage } from '../ui/interventions/pending-messages.js' */
/** @import { LessonControl } from './control.js' */

const words = strings.teaching.lies;

/** @param {string} [say] @returns {string[]} */
const liesIn = (say = '') => say.split('.').filter(Boolean);

/** @param {Store} store @param {LessonControl} control
 * @returns {(state: State) => unknown} the messages, and how many lies there are */
export function createLies(store, control) {
  /** The buttons stay while the next run is computed. @type {Run | null} */
  let run = null;

  /** @param {string[]} told @param {PendingMessage} message */
  function flip(told, { place, says, scripted }) {
    const others = told.filter((lie) => lie !== `${place}-${says}`);
    const next = scripted ? others : [...told, `${place}-${says === 'a' ? 'r' : 'a'}`];
    control.change({ say: next.join('.') });
  }

  /** @param {Run} now @param {string[]} told @param {MessageGroup} group */
  function messages(now, told, group) {
    const { name } = nodeNamesOf(now.trace.header);
    return html`<fieldset class="lie-form"><legend>${strings.capital(
      name(group.path[group.path.length - 1]),
    )} · ${about(now, group)}</legend>
      <ul class="answers">${group.lines.map(
        (line) => html`<li>
        <button class="answer ${line.scripted ? 'answer-chosen' : ''}" data-lie=${line.place}
          aria-pressed=${line.scripted ? 'true' : 'false'} @click=${() => flip(told, line)}>
          <span>${strings.capital(name(line.to))}</span>
          ${valueWord(valueNumber(line.says))}</button></li>`,
      )}</ul></fieldset>`;
  }

  return (state) => {
    run = (state.phase === 'ready' ? store.run() : null) ?? run;
    if (!run || !state.lesson) return nothing;
    const now = run;
    const { settings, answer } = state.lesson;
    const told = liesIn(settings.say);
    const groups = now.trace.header.bad.flatMap((node) =>
      pendingMessages(now, now.trace.header.scenario, node, 0),
    );
    return html`<div class="lies">${groups.map((group) => messages(now, told, group))}</div>
      <p class="small" data-figure="lies">${words.count(told.length, answer)}</p>`;
  };
}
