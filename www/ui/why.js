// The question “Why?” about a decision: the buttons that ask it, and the bar that ends it.

import { html } from 'lit';
import { argumentsOf, eventOf } from './events.js';
import { coloredText, plainText } from './values.js';
import { decisionEvent, causalPastOf } from '../trace/causal-past.js';
import { t } from '../i18n/index.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

/** @param {Run} run @param {number} id @returns {string} the question about an event */
export function questionOf(run, id) {
  const event = eventOf(run, id);
  return t(event.kind === 'decide' ? 'why-decides' : 'why-holds', argumentsOf(run, event));
}

/** @param {Store} store @param {Run} run @param {number} event */
function showCauses(store, run, event) {
  store.dispatch({ type: 'select', target: { kind: 'node', id: run.trace.events.node[event] } });
  store.dispatch({ type: 'why', event });
}

/** The question about a node, unless it is being answered.
 * @param {State} state @param {Store} store @param {Run} run @param {number} node */
export function whySection(state, store, run, node) {
  const event = decisionEvent(run, node, state.now);
  if (event === null || event === state.why || !hasCauses(run, event)) return null;
  return html`<button class="why-ask" @click=${() => showCauses(store, run, event)}>
    <span>${coloredText(questionOf(run, event))}</span></button>`;
}

/** Whether an event gives a node a value after it has received something.
 * @param {Run} run @param {number} event */
function hasCauses(run, event) {
  const { kind, letter, node, tick } = eventOf(run, event);
  const isValue = letter !== null && (kind === 'decide' || kind === 'hold');
  return isValue && run.index.arrivals(tick, node).length > 0;
}

/** The line above the views while they highlight what led to a decision. @param {Store} store */
export function whyBar(store) {
  const { why } = store.state();
  const run = store.run();
  const past = run && causalPastOf(run, why);
  if (!run || !past) return null;
  const counts = { count: past.count, all: run.trace.messages.length };
  return html`<div class="why-bar" role="status"><p><b>${coloredText(questionOf(run, past.event))}</b>
    <span class="small">${t('why-past', counts)}</span></p>
    <button class="why-leave" aria-keyshortcuts="Escape"
      @click=${() => store.dispatch({ type: 'why', event: null })}>${t('why-close')}
      <kbd>${t('why-close.key')}</kbd></button></div>`;
}

/** The button “Why?” in the list of events, if the event is a decision.
 * @param {Store} store @param {Run} run @param {number} event */
export function whyButton(store, run, event) {
  if (!hasCauses(run, event)) return null;
  return html`<button class="why-row" aria-label=${plainText(questionOf(run, event))}
    @click=${() => showCauses(store, run, event)}>${t('why-title')}</button>`;
}
