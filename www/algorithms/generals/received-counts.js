// Renders a table that compares two decision rules: one majority over all messages (flat), and the
// recursive majorities of OM(m). It shows the orders that each lieutenant has received, and the
// decision under each rule. The core can compute the table without sending messages, even for a
// scenario that is too large to run.

import { range } from 'd3-array';
import { html, nothing } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import * as icons from '../../ui/icons.js';
import { customNames, nodeLabel } from '../../ui/names.js';
import { COMMANDER, generalsReport } from './orders.js';

/** @import { ParsedScenario } from '../../pkg/types.js' */
/** @import { Run } from '../../trace/run.js' */

/**
 * @typedef {Record<'a' | 'r', number | string | bigint>} Orders how many attack (`a`) and retreat
 *   (`r`) orders were received
 */
/** @typedef {{ decisions: (string | null)[] }} RuleResult */

const GENERALS_MAX = 120;

/** @param {Orders} orders */
const pairText = ({ a, r }) => `${formatNumber(BigInt(a))} / ${formatNumber(BigInt(r))}`;

/** @param {string | null | undefined} letter */
const decisionLetter = (letter) =>
  html`<b class="value-${letter ?? 'u'}">${letter?.toUpperCase() ?? '—'}</b>`;

/**
 * @param {{ n: number, faulty: number[], names: string[] }} generals
 * @param {Orders[] | null} heard the orders that each general received, indexed by id
 * @param {{ flat?: RuleResult, recursive?: RuleResult }} results
 */
function countsTable(generals, heard, { flat, recursive }) {
  const sum = (/** @type {'a' | 'r'} */ key) =>
    (heard ?? []).reduce((total, orders) => total + BigInt(orders[key]), 0n);
  const traitor = html`${icons.mask}<span class="unseen">${t('generals-stage-byzantine')}</span>`;
  /** @param {number} id */
  const row = (id) => html`<tr>
    <th scope="row">${nodeLabel(customNames(generals), id)} ${generals.faulty.includes(id) ? traitor : nothing}</th>
    <td data-heard=${id}>${heard ? pairText(heard[id]) : '—'}</td>
    <td>${decisionLetter(flat?.decisions[id])}</td><td>${decisionLetter(recursive?.decisions[id])}</td></tr>`;
  const ids = range(COMMANDER + 1, Math.min(generals.n, GENERALS_MAX));
  const columnTitles = ['general', 'heard', 'flat', 'recursive'].map((head) =>
    t(`counts-column.${head}`),
  );
  const total = html`<tfoot><tr><th scope="row">${t('counts-total')}</th>
    <td data-heard="all">${pairText({ a: sum('a'), r: sum('r') })}</td></tr></tfoot>`;
  return html`<table class="tally">
    <thead><tr>${columnTitles.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
    <tbody>${ids.map(row)}</tbody>${heard ? total : nothing}</table>`;
}

/**
 * Renders the lieutenants' order counts and decisions as they stand at a tick.
 * @param {Run} run a run of OM(m)
 * @param {number} tick
 */
export function receivedCountsTable(run, tick) {
  const { header } = run.trace;
  const heard = range(header.n).map((node) => {
    const [r, a] = run.index.receivedCounts(tick, node);
    return { a, r };
  });
  const { flat, recursive } = generalsReport(run);
  /** @param {RuleResult | undefined} result */
  const decidedByTick = (result) =>
    result && {
      decisions: result.decisions.map((one, id) =>
        run.index.decision(tick, id) === null ? null : one,
      ),
    };
  const faulty = header.faulty.filter((id) => run.index.faults.isByzantine(tick, id));
  return countsTable({ ...header, faulty }, heard, {
    flat: decidedByTick(flat),
    recursive: decidedByTick(recursive),
  });
}

/**
 * Renders the predicted order counts and decisions for a scenario that is too large to run. Renders
 * nothing if the core has not predicted the outcome.
 * @param {ParsedScenario | null} [parsed]
 */
export function forecastTable(parsed) {
  if (parsed?.forecast) {
    return html`<p class="note">${t('counts-forecast')}</p>
      ${countsTable(parsed, parsed.forecast.heard, parsed.forecast)}`;
  }
  const lemma = parsed?.loyal_decisions;
  if (!lemma) return nothing;
  return html`<p class="note">${t('counts-forecast.lemma', { paths: lemma.paths })}</p>
    ${countsTable(parsed, null, { recursive: lemma })}`;
}
