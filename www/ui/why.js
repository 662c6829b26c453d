// The question “Why?” about a decision: the buttons that ask it, and the bar that ends it.

import { html } from 'lit';
import { argumentsOf, eventOf } from './events.js';
import { coloredText, plainText } from './values.js';
import { decisionRow, causalPastOf } from '../trace/causal-past.js';
import { t } from '../i18n/index.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

/** @param {Run} run @param {number} row @returns {string} the question about a row */
export function questionOf(run, row) {
  const event = eventOf(run, row);
  return t(event.kind === 'decide' ? 'why-decides' : 'why-holds', argumentsOf(run, event));
}

/** @param {Store} store @param {Run} run @param {number} row */
function showCauses(store, run, row) {
  store.dispatch({ type: 'select', target: { kind: 'node', id: run.trace.rows.node[row] } });
  store.dispatch({ type: 'why', row });
}

/** The question about a node, unless it is being answered.
 * @param {State} state @param {Store} store @param {Run} run @param {number} node */
export function whySection(state, store, run, node) {
  const row = decisionRow(run, node, state.now);
  if (row === null || row === state.why || !hasCauses(run, row)) return null;
  return html`<button class="why-ask" @click=${() => showCauses(store, run, row)}>
    <span>${coloredText(questionOf(run, row))}</span></button>`;
}

/** Whether an event gives a node a value after it has received something.
 * @param {Run} run @param {number} row */
function hasCauses(run, row) {
  const { kind, letter, node, tick } = eventOf(run, row);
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
  return html`<div class="why-bar" role="status"><p><b>${coloredText(questionOf(run, past.row))}</b>
    <span class="small">${t('why-past', counts)}</span></p>
    <button class="why-leave" aria-keyshortcuts="Escape"
      @click=${() => store.dispatch({ type: 'why', row: null })}>${t('why-close')}
      <kbd>${t('why-close.key')}</kbd></button></div>`;
}

/** The button “Why?” in the list of events, if the row is a decision.
 * @param {Store} store @param {Run} run @param {number} row */
export function whyButton(store, run, row) {
  if (!hasCauses(run, row)) return null;
  return html`<button class="why-row" aria-label=${plainText(questionOf(run, row))}
    @click=${() => showCauses(store, run, row)}>${t('why-title')}</button>`;
}
