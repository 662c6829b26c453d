// The tables that a lesson shows beside a vote: what each honest node counted for its decision, and
// the values and coins of each round. Both follow the playhead.

import { html, nothing } from 'lit';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { UNSURE, valueName } from '../../trace/votes.js';
import * as icons from '../../ui/icons.js';
import { countValues } from '../../ui/values.js';
import { defineView } from '../../ui/view.js';
import { coinChances, thresholdsOf, worstCase } from './limits.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { VoteHistory } from '../../trace/votes.js' */

/** @typedef {{ run: Run, votes: VoteHistory, tick: number }} Moment */
/** @typedef {{ value: number | null, isLie: boolean }} Vote */

/** Earlier rounds are left out. */
const ROUNDS_MAX = 17;

/** @param {Run} run @param {number | null} value
 * @param {{ isLie?: boolean, isCoin?: boolean, decides?: boolean }} [how] */
function chip({ trace }, value, { isLie = false, isCoin = false, decides = false } = {}) {
  const name = valueName(trace.header, value);
  if (name === null) return html`<span class="order-chip"></span>`;
  const note = isLie ? t('stage-lie.short') : isCoin && t('votes-table-coin');
  return html`<b class="order-chip" data-value=${name} ?data-lie=${isLie} ?data-coin=${isCoin} ?data-decides=${decides}
    ><span>${valueStyle(name).letter}</span>${note ? html`<span>, ${note}</span>` : nothing}</b>`;
}

/** @param {Run} run @param {(number | null)[]} values @returns {unknown} the most common first */
const counts = ({ trace }, values) =>
  countValues(trace.header, values)
    .sort((a, b) => b.count - a.count)
    .map(
      ({ letter, count }) =>
        html` <b class="value value-${letter}">${count}×${valueStyle(letter).letter}</b>`,
    );

/**
 * The vote that a node counts for each node. It is the proposal of the round in which the node
 * decides, or of the current one.
 * @param {Moment} moment @param {number} node @returns {Vote[]}
 */
export function votesOf({ run, votes, tick }, node) {
  const { messages, rows } = run.trace;
  const decidedAt = run.index.decidedAt(node) ?? Infinity;
  const arrived = Array.from(
    run.index.arrivals(Math.min(tick, decidedAt), node),
    (row) => rows.message[row],
  );
  const proposals = arrived.filter((id) => messages.phase[id] === 2);
  const round = tick >= decidedAt ? votes.decidedIn(node) : messages.round[proposals.at(-1) ?? -1];
  const counted = proposals.filter((id) => messages.round[id] === round);
  // The trace does not record a node's messages to itself.
  const sent = messages.from.findIndex(
    (from, id) => from === node && messages.round[id] === round && messages.phase[id] === 2,
  );
  const own = messages.queued[sent] <= tick ? messages.held[sent] : null;
  return Array.from({ length: votes.peers }, (_, origin) => {
    if (origin === node) return { value: own, isLie: false };
    const id = counted.find((one) => messages.from[one] === origin) ?? -1;
    return { value: messages.value[id] ?? null, isLie: id >= 0 && run.index.isLie(id) };
  });
}

/** @param {Moment} moment @param {number} node */
function sender({ run, tick }, node) {
  const { byzantine, crashed } = run.index.faults;
  if (!byzantine(tick, node) && !crashed(tick, node)) return node;
  const [sign, role] = crashed(tick, node)
    ? [icons.close, t('stage-crashed')]
    : [icons.mask, t('stage-byzantine', { generals: false })];
  return html`<span class="inbox-traitor">${node}${sign}<span class="unseen">, ${role}</span></span>`;
}

/** A row for each honest node, and a column for each vote that it counts. @param {Moment} moment */
function inboxes(moment) {
  const { run, votes, tick } = moment;
  const { header } = run.trace;
  const rows = votes.loyal.map((node) => {
    const all = votesOf(moment, node);
    const values = all.map(({ value }) => (value === UNSURE ? null : value));
    return html`<tr><th scope="row">${t('stage-node', { generals: false, name: String(node) })}</th>
      ${all.map((vote) => html`<td>${chip(run, vote.value, vote)}</td>`)}
      <td class="inbox-sum">${counts(run, values)}</td>
      <td>${chip(run, run.index.decision(tick, node))}</td></tr>`;
  });
  const needed = thresholdsOf(header)?.decide;
  const senders = Array.from({ length: votes.peers }, (_, node) => sender(moment, node));
  return html`<table data-kind="proposals"><caption>${t('votes-table-inboxes')}</caption>
    <thead><tr><td rowspan="2"></td>
      <th scope="colgroup" colspan=${votes.peers}>${t('votes-table-inboxes.proposals')}</th>
      <th scope="col" rowspan="2" class="inbox-sum">${needed ? t('votes-table-needed', { needed }) : t('votes-table-count')}</th>
      <th scope="col" rowspan="2">${t('votes-table-decides')}</th></tr>
      <tr>${senders.map((one) => html`<th scope="col">${one}</th>`)}</tr></thead>
    <tbody>${rows}</tbody></table>
    <p class="inbox-note">${t('votes-table-note.proposals')}</p>`;
}

/** The honest nodes that hold the most common value, as a bar with a line where they are enough.
 * @param {Run} run @param {(number | null)[]} values @param {number | undefined} needed */
function leaderBar({ trace }, values, needed) {
  const [first] = countValues(trace.header, values).sort((a, b) => b.count - a.count);
  if (!first) return nothing;
  const { letter, count } = first;
  const boxes = values.map(
    (_, i) => html`<i ?data-full=${i < count} ?data-limit=${i + 1 === needed}></i>`,
  );
  return html`<span class="vote-bar value value-${letter}" ?data-enough=${count >= (needed ?? Infinity)}
    >${boxes}<b>${count}×${valueStyle(letter).letter}</b></span>`;
}

/** Who decides in a round, or else who tosses. A common coin is shown, with the other value that
 * some nodes have taken. @param {Moment} moment @param {number} round */
function eventOf({ run, votes: { loyal, heldAfter, toss, decidedIn } }, round) {
  const deciders = loyal.filter((node) => decidedIn(node) === round).length;
  if (deciders > 0) {
    const isLast = loyal.every((node) => (decidedIn(node) ?? Infinity) <= round);
    const id = deciders === loyal.length ? 'all' : isLast ? 'rest' : 'decide';
    return html`<b>${t(`votes-table-event.${id}`, { count: deciders })}</b>`;
  }
  const coins = loyal.map((node) => toss(round, node)).filter((coin) => coin !== null);
  if (run.trace.header.settings.coin !== 'common' || coins.length === 0)
    return t('votes-table-event', { count: coins.length });
  const others = loyal.filter((node) => heldAfter(round, node) !== coins[0]);
  const rest =
    others.length === 0
      ? html`<b>${t('votes-table-event.same')}</b>`
      : html`${t('votes-table-event.others', { count: others.length })} ${chip(run, heldAfter(round, others[0]))}`;
  return html`${t('votes-table-event.common')} ${chip(run, coins[0], { isCoin: true })} <span>${rest}</span>`;
}

/** A row for each round up to the last decision, and a column for each honest node.
 * @param {Moment} moment */
function rounds(moment) {
  const { run, votes, tick } = moment;
  const { loyal, heldAfter, toss, decidedIn } = votes;
  const last = Math.max(0, ...loyal.map((node) => decidedIn(node) ?? votes.rounds));
  const over = loyal.map((node) =>
    run.index.decision(tick, node) === null ? votes.roundAt(tick) : last,
  );
  const shown = [...Array(Math.min(last, ...over) + 1).keys()].slice(-ROUNDS_MAX);
  const needed = thresholdsOf(run.trace.header)?.propose;
  const rows = shown.map((round) => {
    const values = loyal.map((node) => heldAfter(round, node));
    const cells = loyal.map((node, i) => {
      const how = { isCoin: toss(round, node) !== null, decides: decidedIn(node) === round };
      return html`<td>${chip(run, values[i], how)}</td>`;
    });
    return html`<tr><th scope="row">${round > 0 ? round : t('votes-chart-start')}</th>${cells}
      <td class="inbox-sum">${leaderBar(run, values, needed)}</td>
      <td class="inbox-event">${round > 0 ? eventOf(moment, round) : nothing}</td></tr>`;
  });
  return html`<table data-kind="rounds"><caption>${t('votes-table-rounds')}</caption>
    <thead><tr><th scope="col" rowspan="2">${t('votes-table-rounds.round')}</th>
      <th scope="colgroup" colspan=${loyal.length}>${t('votes-table-rounds.node')}</th>
      <th scope="col" rowspan="2" class="inbox-sum">${needed ? t('votes-table-needed', { needed }) : t('votes-table-count')}</th>
      <td rowspan="2" class="inbox-event"></td></tr>
      <tr>${loyal.map((node) => html`<th scope="col">${node}</th>`)}</tr></thead>
    <tbody>${rows}</tbody></table>
    <p class="inbox-note">${t('votes-table-note.rounds')}</p>${coinChances(run.trace.header, loyal.length)}`;
}

/** @param {string} name one of `STEP_TABLES` @param {Run} run @param {number} tick */
export function voteTable(name, run, tick) {
  const { votes } = run.index;
  if (!votes) return nothing;
  const table = name === 'rounds' ? rounds : inboxes;
  return html`<div class="inbox" data-deep>${table({ run, votes, tick })}
    ${name === 'worst-case' ? worstCase(run.trace.header) : nothing}</div>`;
}

export const mount = defineView(({ store }) => ({
  reads: ['t', 'phase', 'lesson'],
  render({ lesson, t: now }) {
    const run = store.run();
    if (!run || !lesson?.show.table) return nothing;
    const tick = lesson.phase === 'asking' ? 0 : now;
    return voteTable(lesson.show.table, run, tick);
  },
}));
