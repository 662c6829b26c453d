// The question “Why?” about a decision: a button that asks it, the messages that led to the
// decision, and a button that ends it.

import { html } from 'lit';
import { nodeNamesOf } from './node-names.js';
import { coloredText, plainText } from './colored-text.js';
import { valueStyle } from '../draw/values.js';
import { decisionRow, causalPastOf } from '../trace/causal-past.js';
import { valueName } from '../trace/votes.js';
import { strings } from '../i18n/strings.js';

/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

const words = strings.why;
const REPORTS_MAX = 8;

/** @param {Run} run @param {number} row @returns {string} the question about a row */
export function questionOf({ trace: { header, rows }, index }, row) {
  const who = nodeNamesOf(header).name(rows.node[row]);
  const letter = valueName(header, rows.value[row]) ?? 'u';
  const value = index.votes ? `{${letter}:${valueStyle(letter).letter}}` : `{${letter}}`;
  const decided = header.kinds[rows.kind[row]] === 'decide';
  return decided ? words.decides(who, value) : words.holds(who, value);
}

/** @param {Store} store @param {Run} run @param {number} row */
export function ask(store, run, row) {
  store.dispatch({ type: 'select', pick: { kind: 'node', id: run.trace.rows.node[row] } });
  store.dispatch({ type: 'why', row });
}

/** The question about a node, or the messages that can change its decision. @param {State} state
 * @param {Store} store
 * @param {Run} run @param {number} node */
export function whyPart(state, store, run, node) {
  const asked = state.why !== null && run.trace.rows.node[state.why] === node ? state.why : null;
  const row = asked ?? decisionRow(run, node, state.t);
  if (row === null || node === run.trace.header.commander) return null;
  if (state.hideTraitors && run.trace.rows.time[row] > state.t) return null;
  const question = questionOf(run, row);
  if (asked === null) {
    return html`<section class="part why-part"><h3>${words.title}</h3>
      <button class="why-ask" @click=${() => ask(store, run, row)}>
        <span>${coloredText(question)}</span></button></section>`;
  }
  if (run.index.votes) return null;
  return html`<section class="part why-part"><h3>${words.turns}</h3>
    ${pivots(state, store, run, row)}</section>`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {number} row */
function pivots({ reportTree, preview, t }, store, run, row) {
  const { trace } = run;
  if (!reportTree || reportTree.node !== trace.rows.node[row]) return null;
  const column = preview?.valid?.values.rule === 'flat' ? 'flat' : 'alone';
  const ids = reportTree.levels.flatMap((level) =>
    level.message.filter((id, place) => id !== null && level[column][place] === '1'),
  );
  const nodeNames = nodeNamesOf(trace.header);
  return html`<p class="small">${words.pivots(ids.length, trace.rows.time[row] <= t)}</p>
    <ul class="pivots">${ids.slice(0, REPORTS_MAX).map((found) => {
      const id = /** @type {number} */ (found);
      const value = valueName(trace.header, trace.messages.value[id]) ?? 'u';
      const way = [...run.index.path(id), trace.messages.to[id]].map((node) =>
        nodeNames.name(node),
      );
      const pick = /** @type {const} */ ({ kind: 'message', id });
      return html`<li><button class="plain pivot"
        @pointerenter=${() => store.dispatch({ type: 'hover', pick })}
        @pointerleave=${() => store.dispatch({ type: 'hover', pick: null })}
        @click=${() => store.dispatch({ type: 'select', pick })}><span>${coloredText(
          words.report(way, `{${value}}`),
        )}</span></button></li>`;
    })}</ul>
    ${
      ids.length > REPORTS_MAX
        ? html`<p class="small quiet">${words.more(ids.length - REPORTS_MAX)}</p>`
        : null
    }`;
}

/** The line above the views while they highlight what led to a decision. @param {Store} store */
export function whyBar(store) {
  const { why } = store.state();
  const run = store.run();
  const past = run && causalPastOf(run, why);
  if (!run || !past) return null;
  return html`<div class="why-bar" role="status"><p><b>${coloredText(questionOf(run, past.row))}</b>
    <span class="small">${words.past(past.count, run.trace.messages.length)}</span></p>
    <button class="why-leave" aria-keyshortcuts="Escape"
      @click=${() => store.dispatch({ type: 'why', row: null })}>${words.leave}
      <kbd>${words.escape}</kbd></button></div>`;
}

/** The button “Why?” in a row of the log, if the row is a decision.
 * @param {Store} store @param {Run} run @param {number} row */
export function whyOfRow(store, run, row) {
  const { header, rows } = run.trace;
  const kind = header.kinds[rows.kind[row]];
  const asks = kind === 'decide' || (kind === 'hold' && rows.round[row] > 0);
  if (!asks || rows.node[row] === header.commander) return null;
  return html`<button class="why-row" aria-label=${plainText(questionOf(run, row))}
    @click=${() => ask(store, run, row)}>${words.short}</button>`;
}
