// The sweep: a list of cases, each run with many seeds, and a table of the results. The name of a
// case opens one of its runs.

import { html } from 'lit';
import { libraryTitle, titleOfProperty } from '../i18n/core.js';
import { capitalize, formatPercent, t } from '../i18n/index.js';
import { behaviourOf } from '../store/algorithms.js';
import {
  CASES_MAX,
  casesOf,
  hasResults,
  methodsOf,
  readCases,
  RUNS_MAX,
  settledOf,
  sweepText,
} from '../store/commands/sweep.js';
import { propertyState } from '../store/map.js';
import { conditionList, refusalOf } from '../ui/cost.js';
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
import { wilsonInterval } from '../store/wilson-interval.js';

/** @import { Distribution, Outcome, PropertyInfo, Valid } from '../pkg/types.js' */
/** @import { Sweep, SweepRow, State } from '../store/state.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */

/** @typedef {[heading: string, cell: (outcome: Outcome, row: SweepRow) => unknown]} Column */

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

/** @param {number} count @param {number} all */
function countWithInterval(count, all) {
  if (all === 0) return '—';
  const interval = t('sweep-share-interval', formatShare(wilsonInterval(count, all)));
  return html`${t('sweep-methods-of-all', { count, all })}<br>
    <span class="quiet">${interval}</span>`;
}

/** @param {Distribution | undefined} measure */
const mean = (measure) => (measure?.mean == null ? '—' : formatDecimal(measure.mean));

/** The algorithms that decide after gossip differ in their properties. @type {Column[1]} */
function violations({ verdicts }, { preview }) {
  const lines = preview?.valid?.properties.flatMap(({ name }) => {
    const count = verdicts[`${name}_violated`]?.count;
    return count ? html`<div>${titleOfProperty(name)}: ${count}</div>` : [];
  });
  return lines?.length ? lines : 0;
}

/** @type {Record<'generals' | 'votes' | 'methods', Column[]>} */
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
  methods: [
    [
      t('sweep-methods-columns.agreed'),
      (outcome) => countWithInterval(settledOf(outcome).settled, settledOf(outcome).about),
    ],
    [
      t('sweep-methods-columns.valid'),
      (outcome) => countWithInterval(settledOf(outcome).valid, settledOf(outcome).settled),
    ],
    [t('sweep-methods-columns.violated'), violations],
    [t('sweep-methods-columns.rounds'), ({ distributions }) => mean(distributions.rounds)],
    [t('sweep-methods-columns.messages'), ({ distributions }) => mean(distributions.then_messages)],
  ],
};

/** @param {SweepRow} row @param {Column[]} columns */
function resultCells(row, columns) {
  const { outcome, preview } = row;
  if (outcome && outcome.runs > 0) {
    return columns.map(
      ([name, cell]) => html`<td data-label=${name}><div>${cell(outcome, row)}</div></td>`,
    );
  }
  if (!outcome && preview?.ok !== false) return html`<td colspan=${columns.length}>…</td>`;
  const refusal = preview
    ? t('sweep-refused-because', { reason: refusalOf(preview) })
    : t('sweep-refused');
  return html`<td colspan=${columns.length}>${refusal}</td>`;
}

/** @param {SweepRow} row @param {Column[]} columns @param {Commands} commands */
function resultRow(row, columns, { openRun }) {
  const { cell, scenario, preview } = row;
  const name = cell.then
    ? (libraryTitle(cell.then) ?? t(`sweep-algorithm.${cell.then}`))
    : settingsText(cell).replaceAll(' ', '\u00a0');
  const label = t('sweep-methods-open', { name });
  const note = cell.then === 'neighbours' ? t('sweep-methods-sure.neighbours') : null;
  const conditions =
    preview?.valid &&
    html`<tr class="method-conditions">
      <td colspan=${columns.length + 1}>${conditionList(preview.valid)}${note}</td></tr>`;
  return html`<tr data-case=${Object.values(cell).join()}><th scope="row">
      <button class="plain link" aria-label=${label}
        @click=${() => openRun(scenario)}>${name}</button>${fewHonestNote(cell)}</th>
    ${resultCells(row, columns)}</tr>${conditions}`;
}

/** @param {SweepRow[]} rows @param {keyof typeof COLUMNS} kind @param {Valid} valid
 * @param {Commands} commands */
function results(rows, kind, { properties }, commands) {
  const columns = [...COLUMNS[kind]];
  if (kind !== 'methods')
    columns.unshift([t('sweep-columns.runs'), ({ runs }) => runs], ...properties.map(heldColumn));
  const failed = rows.find(({ fault }) => fault);
  if (failed) columns.unshift([t('sweep-errors'), ({ errors }) => errors]);
  const note = t(kind === 'methods' ? 'sweep-methods-note' : 'sweep-note');
  return html`<div class="scroll-x" tabindex="0" role="region" aria-label=${t('sweep-caption')}>
    <table class="tally stack" data-runs>
      <thead><tr><th scope="col">${t('sweep-columns.case')}</th>
        ${columns.map(([name]) => html`<th scope="col">${name}</th>`)}</tr></thead>
      <tbody>${rows.map((row) => resultRow(row, columns, commands))}</tbody></table></div>
    ${failed?.fault ? programFault(failed.cell, failed.fault) : null}
    <p class="small quiet">${note}</p>`;
}

/** @param {Store} store @param {Valid} valid @param {boolean} hasCases whether the reader writes
 * the cases */
function fields(store, valid, hasCases) {
  const state = store.state();
  const { choices, now } = behaviourOf(state, sweepText(state));
  const edit = (/** @type {keyof Sweep} */ key) => (/** @type {Event} */ event) =>
    store.dispatch({ type: 'sweep', change: { [key]: inputValue(event) } });
  const cases = html`<label class="sweep-cases">${t('sweep-cases')}
    <input class="field" name="cases" .value=${casesOf(state)} @input=${edit('cases')}></label>`;
  const runs = html`<label>${t('sweep-runs')}<input class="field number" name="runs"
    inputmode="numeric" .value=${state.sweep.runs} @input=${edit('runs')}></label>`;
  const behaviour = html`<label>${labelOf(valid, 'adv')}<select class="field" name="adv"
    ?disabled=${state.sweep.phase === 'running'} @change=${edit('adv')}>
    ${choices.map(
      (adv) => html`<option value=${adv}
        .selected=${adv === now}>${optionName(valid, 'adv', adv)}</option>`,
    )}</select></label>`;
  return [hasCases ? cases : null, runs, choices.length > 0 ? behaviour : null];
}

/** @param {State} state @param {boolean} hasCases @returns {string} empty if the form is valid */
function formError(state, hasCases) {
  if (hasCases && !readCases(casesOf(state))) return t('sweep-no-cases', { most: CASES_MAX });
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
  const hasCases = methodsOf(state.description, valid).length === 0;
  const kind = !hasCases ? 'methods' : valid.capabilities.relays ? 'generals' : 'votes';
  const error = formError(state, hasCases);
  const busy = phase === 'running';
  const left = rows.filter(({ outcome, preview }) => !outcome && preview?.ok !== false).length;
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
    <p class="quiet">${hasCases ? t('sweep-intro') : t('sweep-methods-intro')}</p>
    <form class="sweep-form" @submit=${submit}>${fields(store, valid, hasCases)}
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
