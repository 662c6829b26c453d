// The card of a whole run of generals: what each general heard, how each decides by either rule,
// the totals, and the common plan.

import { html } from 'lit';
import { titleOf } from '../../ui/node-names.js';
import { interventionList } from '../../ui/fault-menus.js';
import { mapLink } from '../../ui/map-link.js';
import { generalsTable } from './generals-table.js';
import { worstLie } from './worst-lie.js';
import { valueNumber, valueWord } from '../../ui/value.js';
import { hasPart } from '../../store/state.js';
import { strings } from '../../i18n/strings.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Valid } from '../../pkg/types.js' */

/** @param {State} state @param {Run} run @returns {number[][]} by node, how often each value */
function heardBy({ t }, { trace, index }) {
  return Array.from({ length: trace.header.n }, (_, node) => index.heard(t, node));
}

/** @param {State} state @param {Store} store @param {Run} run */
function table(state, store, run) {
  const { trace, index, report } = run;
  const over = state.t >= state.ticks;
  const heard = heardBy(state, run);
  const sum = (/** @type {number} */ value) =>
    heard.reduce((total, counts) => total + counts[value], 0);
  return generalsTable(state, {
    bad: index.interventions.traitors(state.t),
    settled: true,
    total: strings.heardPair(sum(1), sum(0)),
    point: (id) =>
      store.dispatch({ type: 'hover', pick: id === null ? null : { kind: 'node', id } }),
    pick: (id) => store.dispatch({ type: 'select', pick: { kind: 'node', id } }),
    rows: heard.map(([r, a], node) => ({
      heard: strings.heardPair(a, r),
      flat: (over && report.flat?.decisions[node]) || null,
      fold: (over && report.recursive?.decisions[node]) || null,
      decides: index.decision(state.t, node),
    })),
  });
}

/** @param {State} state @param {Run} run */
function plan(state, run) {
  const { index, report } = run;
  const isKnown = state.t >= state.ticks || index.verdict(state.t, 'agreement').status === 'held';
  return isKnown ? valueWord(valueNumber(report.plan), strings.planNone) : strings.planPending;
}

/** @param {State} state @param {Store} store @param {Run} run @param {Commands} commands */
export function generalsRunCard(state, store, run, commands) {
  const over = state.t >= state.ticks;
  return html`<article class="card">
    <h2>${titleOf(state)}</h2>
    <p class="role">${strings.hintSelect}</p>
    <label class="check"><input type="checkbox" .checked=${state.hideTraitors}
      @change=${() => store.dispatch({ type: 'hideTraitors', on: !state.hideTraitors })}>
      ${strings.hideTraitors}</label>
    ${table(state, store, run)}
    ${
      state.hideTraitors
        ? null
        : html`<dl class="facts"><div class="fact">
      <dt>${strings.planNow}</dt><dd data-figure="plan">${plan(state, run)}</dd></div></dl>`
    }
    <p class="small quiet">${over ? strings.countsEnd : strings.countsNow}</p>
    ${interventionList(state, store, run, commands)}
    ${hasPart(state, 'search') && !state.hideTraitors ? worstLie(state, commands) : null}
    ${mapLink(store)}
  </article>`;
}

/** The same table for a run that is too large to compute, from a formula for its result.
 * @param {State} state @param {Valid} valid */
export function predictedRun(state, { forecast, bad }) {
  if (!forecast) return null;
  const { heard, flat, recursive } = forecast;
  const sum = (/** @type {'a' | 'r'} */ key) =>
    heard.reduce((total, counts) => total + BigInt(counts[key]), 0n);
  return html`<p class="role">${strings.predictedRun}</p>
    ${generalsTable(state, {
      bad,
      pick: null,
      point: () => {},
      settled: false,
      total: strings.heardPair(sum('a'), sum('r')),
      rows: heard.map(({ a, r }, node) => ({
        heard: strings.heardPair(a, r),
        flat: flat.decisions[node],
        fold: recursive.decisions[node],
        decides: null,
      })),
    })}`;
}
