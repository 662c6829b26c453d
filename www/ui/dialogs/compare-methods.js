// The dialog that compares the algorithms that can decide between versions after gossip.

import { html } from 'lit';
import { conditionList, refusalOf } from '../cost.js';
import {
  METHOD_RUNS_MAX,
  methodsOf,
  methodText,
  settledOf,
  withoutMethod,
} from '../../store/commands/methods.js';
import { wilsonInterval } from '../wilson-interval.js';
import { strings } from '../../i18n/strings.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { MethodRow } from '../../store/batch-state.js' */
/** @import { Distribution, Outcome } from '../../pkg/types.js' */

const words = strings.methodsDialog;

/** @param {Distribution | undefined} spread */
const mean = (spread) => (spread?.mean == null ? '—' : words.number(spread.mean));

/** @param {number} count @param {number} all */
function share(count, all) {
  if (all === 0) return '—';
  return html`${words.ofAll(count, all)}<br><span class="small quiet">${words.interval(
    wilsonInterval(count, all),
  )}</span>`;
}

/** @param {MethodRow} way @param {Outcome} row */
function outcome({ preview }, row) {
  const { settled, about, valid } = settledOf(row);
  const agreed = row.verdicts.agreed?.count ?? 0;
  const { way: _, ...names } = words.columns;
  const cells = [
    share(settled, about),
    words.ofAll(valid, settled),
    html`${share(agreed, row.runs - row.errors)}${
      row.errors > 0 ? html`<br><b>${strings.sweepDialog.errors}: ${row.errors}</b>` : null
    }`,
    html`${mean(row.distributions.rounds)}${
      preview?.valid?.traits.blocks
        ? html`<br><span class="small quiet">${words.height}</span>`
        : null
    }`,
    mean(row.distributions.then_messages),
  ];
  return Object.values(names).map(
    (name, i) => html`<td data-label=${name}><div>${cells[i]}</div></td>`,
  );
}

/** @param {MethodRow} way @param {State} state @param {Commands} commands */
function line(way, { scenario, description }, { openRun }) {
  const { then, preview, outcome: row } = way;
  const name = words.way[then] ?? then;
  const open = () => openRun(methodText(scenario, then, description));
  return html`<tr data-method=${then}><th scope="row"><button class="plain link"
    aria-label=${words.open(name)} @click=${open}>${name}</button></th>
    ${
      row && row.runs > 0
        ? outcome(way, row)
        : html`<td colspan="5">${
            row || !preview?.ok ? `${words.refused}: ${refusalOf(preview)}` : '…'
          }</td>`
    }</tr>
    <tr class="method-conditions"><td colspan="6">${
      preview?.valid && conditionList(preview.valid)
    }${words.sure[then] ?? null}</td></tr>`;
}

/** @param {State} state @param {Commands} commands */
function table(state, commands) {
  return html`<div class="scroll-x" tabindex="0" role="region" aria-label=${words.caption}>
    <table class="tally stack compare-table"><caption class="unseen">${words.caption}</caption>
    <thead><tr>${Object.values(words.columns).map(
      (name) => html`<th scope="col">${name}</th>`,
    )}</tr></thead>
    <tbody>${state.methods.rows.map((way) => line(way, state, commands))}</tbody></table></div>
    <p class="small quiet">${words.note}</p>`;
}

/** @param {Store} store @param {Commands} commands */
export function methodsDialog(store, commands) {
  const state = store.state();
  const { methods: now, scenario, preview, description } = state;
  const ways = methodsOf(description, preview?.valid);
  if (ways.length === 0) return html`<p>${words.notHere}</p>`;
  const count = Number(now.runs);
  const fits = /^\d+$/.test(now.runs) && count >= 1 && count <= METHOD_RUNS_MAX;
  const busy = now.phase === 'running';
  const go = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (busy) commands.compareMethods.abort();
    else if (fits) commands.compareMethods();
  };
  const write = (/** @type {Event} */ { target }) =>
    store.dispatch({
      type: 'methods',
      change: { runs: /** @type {HTMLInputElement} */ (target).value },
    });
  const current = now.text === withoutMethod(scenario);
  return html`<p class="dialog-intro">${words.intro}</p>
    <form class="sweep-form" @submit=${go}>
      <label>${words.runs}<input class="field number" name="runs" inputmode="numeric"
        .value=${now.runs} @input=${write}></label>
      <button class="primary" data-action="run-compare">${busy ? words.stop : words.run}</button>
    </form>
    <p role="status" data-compare=${now.phase}>${
      !fits ? words.noRuns(METHOD_RUNS_MAX) : now.message || (busy ? words.left(now.left) : '')
    }</p>
    ${current && now.rows.length > 0 ? table(state, commands) : null}`;
}
