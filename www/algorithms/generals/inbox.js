// Renders a general's inbox: a row for each message that it received, and the resulting vote
// counts. The inbox is used when orders are relayed at most once (m <= 1); for larger m, tree.js
// draws a tree instead.

import { range } from 'd3-array';
import { html, nothing } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { valueStyle } from '../../draw/values.js';
import { capitalize, t, tFor } from '../../i18n/index.js';
import * as icons from '../../ui/icons.js';
import { nodeText } from '../../ui/names.js';
import { coloredText } from '../../ui/values.js';
import { COMMANDER, isFlat, isOral, messagesTo } from './orders.js';
import { tallyArguments, votesOf } from './votes.js';

/** @import { Run } from '../../trace/run.js' */

/** With more generals than this, the rows are omitted and only the vote count is shown. */
const GENERALS_MAX = 13;

/**
 * Renders an order (attack or retreat) as a chip, or an empty chip if there is no value.
 * @param {string | null | undefined} value
 * @param {{ isWord?: boolean, remark?: string | false }} [how] `isWord` shows the word instead of
 *   the letter, and `remark` says why the order is false
 */
export function valueChip(value, { isWord, remark } = {}) {
  if (!value) return html`<span class="order-chip"></span>`;
  return html`<b class="order-chip" data-value=${value} ?data-lie=${remark} ?data-word=${isWord}
    ><span aria-hidden="true">${valueStyle(value).letter}</span
    ><span class="world-long">${t(`value-${value}.inline`)}</span
    >${remark ? html`<span class="unseen">, ${remark}</span>` : nothing}</b>`;
}

/**
 * Renders a general's decision, such as "so it attacks".
 * @param {string} value
 * @returns {unknown}
 */
export const decisionText = (value) =>
  html`${t('inbox-so')} <b class="value value-${value}">${t(`inbox-so.${value}`)}</b>`;

/**
 * Renders the inbox as a table, with a row for each general from which a message is expected.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function inboxTable(run, tick, node) {
  const { header, messages } = run.trace;
  if (header.n > GENERALS_MAX) return nothing;
  const arrived = messagesTo(run, tick, node);
  const votes = votesOf(run.trace).list(tick, node);
  const senders = header.settings.m === '0' ? [COMMANDER] : range(header.n);
  const traitor = html`${icons.mask}<span class="unseen">, ${tFor(header, 'stage-byzantine')}</span>`;
  /** @param {number} from */
  function row(from) {
    const vote = votes.find((one) => one.from === from);
    const id =
      !vote || vote.isMissing ? -1 : (arrived.find((one) => messages.from[one] === from) ?? -1);
    const isTraitor = run.index.faults.byzantine(tick, from);
    const isMissing = vote?.isMissing ?? (isFlat(run) && run.index.decision(tick, node) !== null);
    const remark = t(run.index.isLie(id) ? 'stage-lie.short' : 'stage-fault.alter');
    const how = { isWord: true, remark: run.index.isFalse(id) && remark };
    return html`<tr data-message=${id < 0 ? nothing : id}>
      <th scope="row" class=${classMap({ lie: isTraitor })}
        >${capitalize(nodeText(header, from))}${isTraitor ? traitor : nothing}</th>
      <td>${isMissing ? t('stage-missing.short') : valueChip(header.values[vote?.value ?? -1], how)}</td></tr>`;
  }
  return html`<table><tbody>${senders.filter((from) => from !== node).map(row)}</tbody></table>`;
}

/**
 * Renders a general's vote counts and its decision.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
export function resultLine(run, tick, node) {
  const { header } = run.trace;
  const votes = tallyArguments(run, tick, node);
  const decision = header.values[run.index.decision(tick, node) ?? -1];
  return html`<p class="inbox-total"><span>${coloredText(t('inbox-votes', votes))}</span>
    <span>${decision && votes.isTie ? t('inbox-so.tie') : nothing}
      ${decision ? decisionText(decision) : nothing}</span></p>`;
}

/**
 * Renders a short summary of a general's inbox: its votes in OM(m), or the receipts it got in the
 * two generals problem.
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
    <b>${t('inbox-of', { node: nodeText(header, node) })}</b>
    ${isOral(run) ? resultLine(run, tick, node) : html`<p>${receipts() || '…'}</p>`}</div>`;
}
