// The dialog that runs a list of cases, each several times, and shows a table of the results. The
// name of a case opens one of its runs.

import { html } from 'lit';
import { behaviourOf } from '../../store/algorithms.js';
import {
  casesOf,
  caseText,
  CASES_MAX,
  hasResults,
  readCases,
  RUNS_MAX,
  sweepText,
} from '../../store/commands/cases.js';
import { labelOf, optionName } from '../fields.js';
import { behaviourLine, fewHonest, programFault } from '../many-runs.js';
import { strings } from '../../i18n/strings.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Sweep } from '../../store/batch-state.js' */
/** @import { Distribution, Outcome } from '../../pkg/types.js' */
/** @import { TemplateResult } from 'lit' */

const words = strings.sweepDialog;

/** @param {Event} event */
const valueIn = (event) => /** @type {HTMLInputElement} */ (event.target).value;

/** The share of the runs that could be judged. @param {Outcome} row @param {string} name */
function share({ verdicts, runs, errors }, name) {
  const known = verdicts[name];
  const rule = /^(.*)(valid|agreed_but_wrong)$/.exec(name)?.[1];
  const of =
    rule === undefined
      ? runs - errors
      : ((verdicts[`${rule}valid`] ?? verdicts[`${rule}invalid`])?.of ?? 0);
  if (of === 0) return html`—`;
  return html`<span title=${words.interval(known)}>${words.share(known)}${
    of < runs ? ` ${words.judged(of)}` : ''
  }</span>`;
}

/** @param {Distribution | undefined} spread */
const mean = (spread) => (spread?.mean == null ? '—' : words.number(spread.mean));

/** @param {Outcome} row @returns {TemplateResult} how often which plan was agreed on */
function plan(row) {
  const count = (/** @type {string} */ name) => row.verdicts[name]?.count ?? 0;
  const parts = [
    ['plan_attack', strings.value(1)],
    ['plan_retreat', strings.value(0)],
    ['plan_none', words.none],
  ];
  const held = parts.filter(([name]) => count(name ?? '') > 0);
  const text = held
    .map(([name, value]) => (held.length === 1 ? value : `${value} ${count(name ?? '')}`))
    .join(', ');
  return html`${text || '—'}`;
}

/** The columns of the tables, each with its heading and a function for its cells.
 * @type {Record<'generals' | 'votes', [string, (row: Outcome) => TemplateResult][]>} */
const COLUMNS = {
  generals: [
    [words.columns.plan, plan],
    [
      words.columns.heard,
      ({ distributions }) =>
        html`${mean(distributions.heard_attack)} / ${mean(distributions.heard_retreat)}`,
    ],
    [words.columns.agreed, (row) => share(row, 'agreed')],
    [words.columns.om, (row) => share(row, 'recursive_valid')],
    [words.columns.flat, (row) => share(row, 'flat_valid')],
  ],
  votes: [
    [words.columns.agreed, (row) => share(row, 'agreed')],
    [words.columns.wrong, (row) => share(row, 'agreed_but_wrong')],
    [words.columns.undecided, (row) => share(row, 'undecided')],
    [
      words.columns.rounds,
      ({ distributions: { rounds } }) =>
        html`${mean(rounds)}, ${rounds?.p90 ?? '—'}, ${rounds?.max ?? '—'}`,
    ],
  ],
};

/** @param {Sweep} sweep @param {Commands} commands */
function table({ rows, text, commander }, { openRun }) {
  const columns = [...COLUMNS[commander ? 'generals' : 'votes']];
  const broken = rows.find(({ fault }) => fault);
  if (broken) columns.unshift([words.errors, ({ errors }) => html`${errors}`]);
  return html`<div class="scroll-x"><table class="tally stack" data-runs>
    <caption class="unseen">${words.caption}</caption>
    <thead><tr><th scope="col">${words.columns.case}</th><th scope="col">${words.columns.runs}</th>
      ${columns.map(([name]) => html`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${rows.map(
      ({ n, t, outcome }) => html`<tr data-case=${`${n},${t}`}><th scope="row"
        data-label=${words.columns.case}>
        <div><button class="plain" aria-label=${words.open({ n, t })} @click=${() =>
          openRun(caseText(text, { n, t }))}>${words.caseName({ n, t })}</button>${fewHonest({
          n,
          t,
        })}</div></th><td data-label=${words.columns.runs}><div>${
          outcome?.runs ?? '…'
        }</div></td>${cells(outcome, columns)}</tr>`,
    )}</tbody></table></div>
    ${broken?.fault ? programFault({ n: broken.n, t: broken.t }, broken.fault) : null}
    ${commander ? null : html`<p class="small quiet">${words.note}</p>`}`;
}

/** What the faulty do in all runs. @param {State} state @param {(adv: string) => void} choose */
function behaviour(state, choose) {
  const { choices, now } = behaviourOf(state, sweepText(state));
  const valid = state.preview?.valid;
  if (!valid || choices.length === 0) return { field: null, line: null };
  return {
    field: html`<label>${labelOf(valid, 'adv')}<select class="field" name="adv"
      ?disabled=${state.sweep.phase === 'running'}
      @change=${(/** @type {Event} */ event) => choose(valueIn(event))}>
      ${choices.map(
        (one) =>
          html`<option value=${one} .selected=${one === now}>${optionName(
            valid,
            'adv',
            one,
          )}</option>`,
      )}</select></label>`,
    line: behaviourLine(valid, now),
  };
}

/** @param {Outcome | null} outcome @param {[string, (row: Outcome) => TemplateResult][]} columns */
function cells(outcome, columns) {
  if (outcome && outcome.runs > 0) {
    return columns.map(
      ([name, cell]) => html`<td data-label=${name}><div>${cell(outcome)}</div></td>`,
    );
  }
  return html`<td colspan=${columns.length}>${outcome ? words.refused : '…'}</td>`;
}

/** @param {string} cases @param {string} runs
 * @returns {string} what is wrong with the input, or an empty text */
function wrongWith(cases, runs) {
  if (!readCases(cases)) return words.noCases(CASES_MAX);
  const count = Number(runs);
  const fits = /^\d+$/.test(runs) && count >= 1 && count <= RUNS_MAX;
  return fits ? '' : words.noRuns(RUNS_MAX);
}

/** @param {Store} store @param {Commands} commands */
export function sweepDialog(store, commands) {
  const state = store.state();
  const { sweep: now } = state;
  const cases = casesOf(state);
  const wrong = wrongWith(cases, now.runs);
  const set = (/** @type {Partial<Sweep>} */ change) => store.dispatch({ type: 'sweep', change });
  const busy = now.phase === 'running';
  const { field, line } = behaviour(state, (adv) => set({ adv }));
  const go = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (busy) commands.sweep.abort();
    else if (!wrong) commands.sweep();
  };
  return html`<p class="dialog-intro">${words.intro}</p>
    <form class="sweep-form" @submit=${go}>
      <label>${words.cases}<input class="field" name="cases" .value=${cases}
        @input=${(/** @type {Event} */ event) => set({ cases: valueIn(event) })}></label>
      <label>${words.runs}<input class="field number" name="runs" inputmode="numeric"
        .value=${now.runs}
        @input=${(/** @type {Event} */ event) => set({ runs: valueIn(event) })}></label>
      ${field}
      <button class="primary" data-action="run-sweep">${busy ? words.stop : words.run}</button>
    </form>
    <p role="status" data-sweep=${now.phase}>${
      wrong || now.message || (busy ? words.left(now.left) : '')
    }</p>
    ${hasResults(state) ? html`${line}${table(now, commands)}` : null}`;
}
