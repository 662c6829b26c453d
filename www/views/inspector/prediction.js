// The card of a run of generals that is too large to simulate: the result that the core can compute
// without messages, and the messages along one path at a time.

import { html } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import { COMMANDER, fullName, nodeName, titleOf } from '../../ui/names.js';
import { coloredText, markedValue, orderLabel, orderNumber } from '../../ui/values.js';
import { ruleColumns } from './generals.js';
import { nodeTable, note } from './parts.js';

/** @import { PathMessages, Valid } from '../../pkg/types.js' */
/** @typedef {Omit<import('./parts.js').Context, 'run'> & { run: null }} Context */

/** The core follows no paths among more generals. */
const GENERALS_MAX = 64;

/** @param {string} count digits, or a bound such as "> 3.4e38" */
const countText = (count) => (/^\d+$/.test(count) ? formatNumber(BigInt(count)) : count);

/** @param {Context} context @param {Valid} valid */
function result(context, { forecast, loyal_decisions: lemma, cost }) {
  if (forecast) {
    return html`<p class="role">${t('inspector-predicted')}</p>
      ${nodeTable(context, [...forecast.heard.keys()], ruleColumns(forecast.heard, forecast))}`;
  }
  if (!lemma) return html`<p class="quiet">${t('inspector-no-run')}</p>`;
  const { decisions, paths } = lemma;
  const loyal = [...decisions.keys()].filter((node) => decisions[node] !== null);
  const cell = (/** @type {number} */ node) => orderLabel(orderNumber(decisions[node]));
  const text = t('inspector-predicted.lemma', { paths, all: countText(cost.messages) });
  return html`<p class="role">${text}</p>
    ${nodeTable(context, loyal, [{ head: t('inspector-generals.decides'), cell }])}`;
}

/** @param {Context} context @param {PathMessages} messages */
function pathMessages(context, { path, heard, rows, first, messages, goes_on: continues }) {
  const { state, commands } = context;
  const load = (/** @type {number[]} */ nodes) => () => commands.loadPathMessages(nodes);
  const hops = path.map(
    (node, i) => html`<li><button class="ghost" aria-current=${i === path.length - 1}
      @click=${load(path.slice(0, i + 1))}>${nodeName(state.names, node)}</button></li>`,
  );
  const values = new Map(rows.map(({ to, says }) => [to, says]));
  const cell = (/** @type {number} */ to) => {
    const isLie = values.get(to) !== heard;
    const follow = html`<button class="ghost" @click=${load([...path, to])}
      aria-label=${t('inspector-path.follow', { node: fullName(state, to) })}>→</button>`;
    return html`${isLie ? html`<span class="small quiet">${t('inspector-path.lie')}</span>` : null}
      ${orderLabel(orderNumber(values.get(to)), t('value-none'))} ${continues ? follow : null}`;
  };
  const sender = t('inspector-path.sender', {
    node: fullName(state, path[path.length - 1]),
    value: markedValue({ commander: COMMANDER }, orderNumber(heard) === null ? null : heard),
  });
  const range = t('inspector-path.range', {
    first: countText(first),
    last: formatNumber(BigInt(first) + BigInt(rows.length - 1)),
    all: countText(messages),
    round: path.length,
  });
  const columns = [{ head: t('inspector-message.value'), cell }];
  return html`<ol class="trail" aria-label=${t('inspector-path.label')}>${hops}</ol>
    <p>${coloredText(sender)}</p>
    ${nodeTable(context, [...values.keys()], columns, t('inspector-path.to'))} ${note(range)}`;
}

/** @param {Context} context @param {Valid} valid */
export function predictionCard(context, valid) {
  const { state, commands } = context;
  const begin = html`<button class="ghost"
    @click=${() => commands.loadPathMessages([COMMANDER])}>${t('inspector-path.begin')}</button>`;
  const paths = html`<section class="path-messages">
    <h3>${t('inspector-path')}</h3>
    ${note(t('inspector-path.intro'))}
    ${state.pathMessages ? pathMessages(context, state.pathMessages) : begin}
  </section>`;
  return html`<article class="card">
    <h2>${titleOf(state)}</h2>
    ${result(context, valid)} ${valid.m !== null && valid.n <= GENERALS_MAX ? paths : null}
  </article>`;
}
