// Renders a general's inbox: a row for each message that it received, and the resulting vote
// counts or set of orders. For OM(m) with m > 1, report-tree.js draws a tree instead.

import { range } from 'd3-array';
import { html, nothing } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { valueStyle } from '../../draw/values.js';
import { capitalize, t, tFor } from '../../i18n/index.js';
import { finalOutcome } from '../../trace/messages.js';
import { valueName } from '../../trace/votes.js';
import * as icons from '../../ui/icons.js';
import { nodePhrase } from '../../ui/names.js';
import { coloredText } from '../../ui/values.js';
import {
  COMMANDER,
  falsehoodText,
  hasRelays,
  usesFlatMajority,
  isSigned,
  messagesTo,
} from './orders.js';
import { chainText, inboxAt, ordersAt, orderSetText } from './signatures.js';
import { actionText, orderName } from './values.js';
import { tallyArguments, votesOf } from './votes.js';

/** @import { Run } from '../../trace/run.js' */

/** With more generals than this, the rows are omitted and only the result is shown. */
const LISTED_GENERALS_MAX = 13;

/**
 * Renders an order as a chip, or an empty chip if there is no value.
 * @param {string | null | undefined} value
 * @param {{ isWord?: boolean, remark?: string | false }} [chipOptions] `isWord` shows the word
 *   instead of the letter, and `remark` says why the order is false
 */
export function valueChip(value, { isWord, remark } = {}) {
  if (!value) return html`<span class="order-chip"></span>`;
  return html`<b class="order-chip" data-value=${value[0]} ?data-lie=${remark} ?data-word=${isWord}
    ><span class="order-letter" aria-hidden="true">${valueStyle(value).letter}</span
    ><span class="world-long">${orderName(value)}</span
    >${remark ? html`<span class="unseen">, ${remark}</span>` : nothing}</b>`;
}

/**
 * Renders a general's decision, such as "so it attacks".
 * @param {string} value
 * @returns {unknown}
 */
export const decisionText = (value) =>
  html`${t('inbox-so')} <b class="value value-${value[0]}">${actionText('inbox-so', value)}</b>`;

/** @typedef {{ from: number, id: number, content: unknown }} Row `id` is a message, or -1 */

/**
 * The inbox in OM(m): a row for each general from which a message is expected.
 * @type {(run: Run, tick: number, node: number) => Row[]}
 */
function oralRows(run, tick, node) {
  const { header, messages } = run.trace;
  const arrived = messagesTo(run, tick, node);
  const votes = votesOf(run.trace).list(tick, node);
  const senders = header.settings.m === '0' ? [COMMANDER] : range(header.n);
  /** @param {number} from */
  function row(from) {
    const vote = votes.find((one) => one.from === from);
    const id =
      !vote || vote.isMissing ? -1 : (arrived.find((one) => messages.from[one] === from) ?? -1);
    const isMissing =
      vote?.isMissing ?? (usesFlatMajority(run) && run.index.decision(tick, node) !== null);
    const chipOptions = { isWord: true, remark: falsehoodText(run, id) };
    const chip = valueChip(valueName(header, vote?.value ?? null), chipOptions);
    return { from, id, content: isMissing ? t('stage-missing.short') : chip };
  }
  return senders.filter((from) => from !== node).map(row);
}

/**
 * The inbox in SM(m): a row for each message that has come. Late and rejected ones are struck out.
 * @type {(run: Run, tick: number, node: number) => Row[]}
 */
function signedRows(run, tick, node) {
  const { trace } = run;
  return inboxAt(trace, tick, node).map((event) => {
    const id = trace.events.message[event];
    const fate = finalOutcome(trace, id);
    const chain = coloredText(chainText(run, id));
    const content =
      fate === 'delivered'
        ? chain
        : html`<s>${chain}</s><div class="lie">${t(`stage-${fate}`)}</div>`;
    return { from: trace.messages.from[id], id, content };
  });
}

/**
 * Renders the inbox as a table.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function inboxTable(run, tick, node) {
  const { header } = run.trace;
  if (header.n > LISTED_GENERALS_MAX) return nothing;
  const traitor = html`${icons.mask}<span class="unseen">, ${tFor(header, 'stage-byzantine')}</span>`;
  const rows = (isSigned(run) ? signedRows : oralRows)(run, tick, node).map(
    ({ from, id, content }) => {
      const isTraitor = run.index.faults.isByzantine(tick, from);
      return html`<tr data-message=${id < 0 ? nothing : id}>
      <th scope="row" class=${classMap({ lie: isTraitor })}
        ><span class="world-long">${capitalize(nodePhrase(header, from))}</span
        ><span class="world-short" aria-hidden="true" data-number=${from || nothing}
          >${from === COMMANDER ? icons.crown : nothing}</span
        >${isTraitor ? traitor : nothing}</th>
      <td>${content}</td></tr>`;
    },
  );
  return html`<table><tbody>${rows}</tbody></table>`;
}

/**
 * Renders a general's decision, together with its vote counts or, in SM(m), its set V of orders.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function resultLine(run, tick, node) {
  const { header } = run.trace;
  const votes = isSigned(run) ? null : tallyArguments(run, tick, node);
  const total = votes
    ? coloredText(t('inbox-votes', votes))
    : orderSetText(ordersAt(run.trace, tick, node));
  const decision = valueName(header, run.index.decision(tick, node));
  return html`<p class="inbox-total"><span>${total}</span>
    <span>${decision && votes?.isTie ? t('inbox-so.tie', votes) : nothing}
      ${decision ? decisionText(decision) : nothing}</span></p>`;
}

/**
 * Renders a short summary of a general's inbox: the votes in OM(m), the set V of orders in SM(m),
 * or the receipts in the two generals problem.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function inboxSummary(run, tick, node) {
  const { header, messages } = run.trace;
  const receipts = () =>
    messagesTo(run, tick, node)
      .map((id) => t('stage-receipt', { number: messages.round[id] - 1 }))
      .join(', ');
  return html`<div class="inbox">
    <b>${t('inbox-of', { node: nodePhrase(header, node) })}</b>
    ${hasRelays(run) ? resultLine(run, tick, node) : html`<p>${receipts() || '…'}</p>`}</div>`;
}
