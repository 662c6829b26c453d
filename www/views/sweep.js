// The sweep: a list of cases, each run with many seeds, and a table of the results. The name of a
// case opens one of its runs.

import { html } from 'lit';
import { titleOfProperty } from '../i18n/core.js';
import { capitalize, formatPercent, t } from '../i18n/index.js';
import { behaviourOf } from '../store/algorithms.js';
import {
  CASES_MAX,
  casesOf,
  hasResults,
  readCases,
  RUNS_MAX,
  sweepText,
} from '../store/commands/sweep.js';
import { propertyState } from '../store/map.js';
import { labelOf, optionName } from '../ui/fields.js';
import {
  behaviourLine,
  fewHonestNote,
  formatDecimal,
  formatShare,
  programFault,
  settingsText,
} from '../ui/many-runs.js';
import { defineView, inputValue } from '../ui/view.js';

/** @import { Distribution, Outcome, PropertyInfo, Valid } from '../pkg/types.js' */
/** @import { Sweep, SweepRow, State } from '../store/state.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */

/** @typedef {[heading: string, cell: (outcome: Outcome) => unknown]} Column */

/** The share of the runs in which a property held, of those in which it is not vacuous.
 * @param {PropertyInfo} property @returns {Column} */
const heldColumn = ({ name }) => [
  capitalize(titleOfProperty(name)),
  (outcome) => {
    const { share, open, runs } = propertyState(outcome, name);
    if (!share) return '—';
    const base = share.all < runs ? ` ${t('sweep-judged', { of: share.all })}` : '';
    const rest = open > 0 ? `, ${t('sweep-open', { open })}` : '';
    const title = t('sweep-interval', formatShare(share));
    return html`<span title=${title}>${formatPercent(share.share)}${base}${rest}</span>`;
  },
];

/** @param {Distribution | undefined} measure */
const mean = (measure) => (measure?.mean == null ? '—' : formatDecimal(measure.mean));

/** @type {Record<'generals' | 'votes', Column[]>} */
const COLUMNS = {
  generals: [
    [
      t('sweep-columns.heard'),
      ({ distributions }) =>
        `${mean(distributions.heard_attack)} / ${mean(distributions.heard_retreat)}`,
    ],
  ],
  votes: [
    [
      t('sweep-columns.rounds'),
      ({ distributions: { rounds } }) =>
        `${mean(rounds)}, ${rounds?.p90 ?? '—'}, ${rounds?.max ?? '—'}`,
    ],
  ],
};

/** @param {SweepRow} row @param {Column[]} columns */
function resultCells({ outcome }, columns) {
  if (outcome && outcome.runs > 0) {
    return columns.map(
      ([name, cell]) => html`<td data-label=${name}><div>${cell(outcome)}</div></td>`,
    );
  }
  return html`<td colspan=${columns.length}>${outcome ? t('sweep-refused') : '…'}</td>`;
}

/** @param {SweepRow} row @param {Column[]} columns @param {Commands} commands */
function resultRow(row, columns, { openRun }) {
  const { cell, scenario } = row;
  const name = settingsText(cell).replaceAll(' ', '\u00a0');
  const label = t('sweep-open-run', { name });
  return html`<tr data-case=${Object.values(cell).join()}><th scope="row">
      <button class="plain link" aria-label=${label}
        @click=${() => openRun(scenario)}>${name}</button>${fewHonestNote(cell)}</th>
    ${resultCells(row, columns)}</tr>`;
}

/** @param {SweepRow[]} rows @param {keyof typeof COLUMNS} kind @param {Valid} valid
 * @param {Commands} commands */
function results(rows, kind, { properties }, commands) {
  const columns = [...COLUMNS[kind]];
  columns.unshift([t('sweep-columns.runs'), ({ runs }) => runs], ...properties.map(heldColumn));
  const failed = rows.find(({ fault }) => fault);
  if (failed) columns.unshift([t('sweep-errors'), ({ errors }) => errors]);
  return html`<div class="scroll-x" tabindex="0" role="region" aria-label=${t('sweep-caption')}>
    <table class="tally stack" data-runs>
      <thead><tr><th scope="col">${t('sweep-columns.case')}</th>
        ${columns.map(([name]) => html`<th scope="col">${name}</th>`)}</tr></thead>
      <tbody>${rows.map((row) => resultRow(row, columns, commands))}</tbody></table></div>
    ${failed?.fault ? programFault(failed.cell, failed.fault) : null}
    <p class="small quiet">${t('sweep-note')}</p>`;
}

/** @param {Store} store @param {Valid} valid */
function fields(store, valid) {
  const state = store.state();
  const { choices, now } = behaviourOf(state, sweepText(state));
  const edit = (/** @type {keyof Sweep} */ key) => (/** @type {Event} */ event) =>
    store.dispatch({ type: 'sweep', change: { [key]: inputValue(event) } });
  const cases = html`<label class="sweep-cases">${t('sweep-cases')}
    <input class="field" name="cases" .value=${casesOf(state)} @input=${edit('cases')}></label>`;
  const runs = html`<label>${t('sweep-runs')}<input class="field number" name="runs"
    inputmode="numeric" .value=${state.sweep.runs} @input=${edit('runs')}></label>`;
  const behaviour = html`<label>${labelOf(valid, 'strategy')}<select class="field" name="strategy"
    ?disabled=${state.sweep.phase === 'running'} @change=${edit('strategy')}>
    ${choices.map(
      (strategy) => html`<option value=${strategy}
        .selected=${strategy === now}>${optionName(valid, 'strategy', strategy)}</option>`,
    )}</select></label>`;
  return [cases, runs, choices.length > 0 ? behaviour : null];
}

/** @param {State} state @returns {string} empty if the form is valid */
function formError(state) {
  if (!readCases(casesOf(state))) return t('sweep-no-cases', { most: CASES_MAX });
  const { runs } = state.sweep;
  const fits = /^\d+$/.test(runs) && Number(runs) >= 1 && Number(runs) <= RUNS_MAX;
  return fits ? '' : t('sweep-no-runs', { most: RUNS_MAX });
}

/** @param {Store} store @param {Commands} commands */
export function sweepView(store, commands) {
  const state = store.state();
  const { phase, rows, message, text } = state.sweep;
  const valid = state.preview?.valid;
  if (!valid) return html`<p class="quiet pad">${t('panel-no-run')}</p>`;
  const kind = valid.algorithm === 'om' ? 'generals' : 'votes';
  const error = formError(state);
  const busy = phase === 'running';
  const left = rows.filter(({ outcome }) => !outcome).length;
  const status = error || message || (busy ? t('sweep-left', { left }) : '');
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (busy) commands.sweep.abort();
    else if (!error) commands.sweep();
  };
  const table = () => [
    behaviourLine(valid, behaviourOf(state, text).now),
    results(rows, kind, valid, commands),
  ];
  return html`<div class="sweep">
    <p class="quiet">${t('sweep-intro')}</p>
    <form class="sweep-form" @submit=${submit}>${fields(store, valid)}
      <button class="primary" data-action="run-sweep">
        ${busy ? t('sweep-stop') : t('sweep-run')}</button></form>
    <p role="status" data-sweep=${phase}>${status}</p>
    ${hasResults(state) ? table() : null}</div>`;
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store }, { commands }) => ({
  reads: ['sweep', 'preview', 'description'],
  render: () => sweepView(store, commands),
}));
