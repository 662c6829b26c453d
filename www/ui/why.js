// The question “Why?” about a decision: a button that asks it, the messages that led to the
// decision, and a button that ends it.

import { html } from 'lit';
import { argumentsOf, eventOf } from './events.js';
import { nodeNamesOf } from './names.js';
import { coloredText, markedValue, plainText } from './values.js';
import { decisionRow, causalPastOf } from '../trace/causal-past.js';
import { valueName } from '../trace/votes.js';
import { capitalize, t } from '../i18n/index.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

const REPORTS_MAX = 8;

/** @param {Run} run @param {number} row @returns {string} the question about a row */
export function questionOf(run, row) {
  const event = eventOf(run, row);
  const args = argumentsOf(run, event);
  if (run.trace.header.commander !== null) args.value = `{${event.letter}}`;
  if (event.kind !== 'decide') return t('why-holds', args);
  return t(args.item === 'none' ? 'why-decides.no-item' : 'why-decides', args);
}

/** @param {Store} store @param {Run} run @param {number} row */
function showCauses(store, run, row) {
  store.dispatch({ type: 'select', target: { kind: 'node', id: run.trace.rows.node[row] } });
  store.dispatch({ type: 'why', row });
}

/** The question about a node, or the messages that can change its decision. @param {State} state
 * @param {Store} store
 * @param {Run} run @param {number} node */
export function whySection(state, store, run, node) {
  const asked = state.why !== null && run.trace.rows.node[state.why] === node ? state.why : null;
  const row = asked ?? decisionRow(run, node, state.t);
  if (row === null || node === run.trace.header.commander) return null;
  const question = questionOf(run, row);
  if (asked === null) {
    return html`<section class="part why-part"><h3>${t('why-title')}</h3>
      <button class="why-ask" @click=${() => showCauses(store, run, row)}>
        <span>${coloredText(question)}</span></button></section>`;
  }
  if (run.index.votes) return null;
  return html`<section class="part why-part"><h3>${t('why-pivots.title')}</h3>
    ${pivots(state, store, run, row)}</section>`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {number} row */
function pivots({ reportTree, preview, t: now }, store, run, row) {
  const { trace } = run;
  if (!reportTree || reportTree.node !== trace.rows.node[row]) return null;
  const column = preview?.valid?.values.rule === 'flat' ? 'flat' : 'alone';
  const ids = reportTree.levels.flatMap((level) =>
    level.message.flatMap((id, i) => (id !== null && level[column][i] === '1' ? [id] : [])),
  );
  const { name } = nodeNamesOf(trace.header);
  const items = ids.slice(0, REPORTS_MAX).map((id) => {
    const value = markedValue(trace.header, valueName(trace.header, trace.messages.value[id]));
    const path = [...run.index.path(id), trace.messages.to[id]].map(name).join(' › ');
    const target = /** @type {const} */ ({ kind: 'message', id });
    return html`<li><button class="plain pivot"
      @pointerenter=${() => store.dispatch({ type: 'hover', target })}
      @pointerleave=${() => store.dispatch({ type: 'hover', target: null })}
      @click=${() => store.dispatch({ type: 'select', target })}>
      <span>${capitalize(path)}: ${coloredText(value)}</span>
    </button></li>`;
  });
  const summary = t('why-pivots', { count: ids.length, decided: trace.rows.time[row] <= now });
  const count = ids.length - items.length;
  return html`<p class="small">${summary}</p>
    <ul class="pivots">${items}</ul>
    ${count > 0 ? html`<p class="small quiet">${t('why-pivots.more', { count })}</p>` : null}`;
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
  const { header, rows } = run.trace;
  const kind = header.kinds[rows.kind[row]];
  const asks = kind === 'decide' || (kind === 'hold' && rows.round[row] > 0);
  if (!asks || rows.node[row] === header.commander) return null;
  return html`<button class="why-row" aria-label=${plainText(questionOf(run, row))}
    @click=${() => showCauses(store, run, row)}>${t('why-title')}</button>`;
}
