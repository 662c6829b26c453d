// Events as a list of sentences. A click on one goes to its moment.

import { html } from 'lit';
import { nodeNamesOf } from './node-names.js';
import { networkEvent } from './network-sentences.js';
import { coloredText } from './colored-text.js';
import { shape } from './value.js';
import { strings } from '../i18n/strings.js';

/** @import { Facts } from '../explain/event-facts.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */

/** @param {Facts} facts @param {Run} run @param {string} [when] said over it */
export function eventSentence(facts, run, when) {
  const sentence = html`<span class="event-text">${coloredText(eventText(facts, run))}</span>`;
  return html`<span class="event-sign">${signOf(facts)}</span>
    ${
      when
        ? html`<span class="event-dated"><span class="event-when">${when}</span>
      ${sentence}</span>`
        : sentence
    }`;
}

/** @param {Facts} facts @param {Run} run @returns {string} */
export function eventText(facts, run) {
  const printed = (facts.printed ?? []).map(({ node, text }) =>
    strings.capital(strings.program.prints(nodeNamesOf(run.trace.header).name(node), text)),
  );
  return [whatHappened(facts, run), ...printed].join(' ');
}

/** @param {Facts} facts @param {Run} run @returns {string} */
function whatHappened(facts, run) {
  if (facts.kind === 'hidden') return strings.verdictHidden;
  if (facts.kind in strings.interventions.events) return interventionText(facts, run);
  if (run.index.network) return networkEvent(run, facts);
  if (facts.kind === 'miss')
    return strings.interventions.missedBy(facts, nodeNamesOf(run.trace.header));
  const tell = run.index.votes ? strings.votes.event : strings.event;
  return tell(facts, nodeNamesOf(run.trace.header));
}

/** The sentence about an intervention. @param {Facts} facts @param {Run} run @returns {string} */
function interventionText(facts, { trace: { header } }) {
  const { interventions } = strings;
  const { letter } = facts;
  const name =
    header.commander === null ? letter?.toUpperCase() : interventions.order(facts.value ?? -1);
  const word = letter === 'u' ? interventions.noProposal : name;
  const value = facts.payload && facts.value === facts.held ? '' : `{${letter}:${word}}`;
  const said = interventions.saysNow([value, facts.payload].filter(Boolean).join(', '));
  return interventions.event(facts, nodeNamesOf(header), said);
}

/** @param {Facts} facts */
function signOf({ letter }) {
  return letter ? html`<span class="value-${letter}">${shape(letter)}</span>` : null;
}

/** Highlights the message of an event in the animation.
 * @param {Store} store @param {Facts | null} facts */
export function point(store, facts) {
  const id = facts?.message ?? null;
  store.dispatch({ type: 'hover', pick: id === null ? null : { kind: 'message', id } });
}

/** @param {Facts[]} events @param {Store} store @param {Run} run */
export function eventList(events, store, run) {
  return html`<ol class="events">${events.map(
    (facts) => html`<li>
    <button class="event ${facts.lie ? 'event-lie' : ''}"
      @pointerenter=${() => point(store, facts)} @pointerleave=${() => point(store, null)}
      @click=${() => store.dispatch({ type: 'seek', t: facts.t })}>${eventSentence(
        facts,
        run,
      )}</button>
  </li>`,
  )}</ol>`;
}
