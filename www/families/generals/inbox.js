// The inbox of the general whom a lesson follows, and how it counts: the majority of the reports
// about each other general is one vote, and the majority of the votes is its decision. All
// majorities are those of the core's report tree.

import { html, noChange, nothing } from 'lit';
import { valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { followedNode, remarksOn } from '../../store/lesson-state.js';
import { counterpartOf, hasSources, sourcesOf } from './sources.js';
import * as icons from '../../ui/icons.js';
import { fullName } from '../../ui/names.js';
import { coloredText, markedOrders } from '../../ui/values.js';
import { defineView } from '../../ui/view.js';

/** @import { Level, ReportTree } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Remark } from '../../store/lesson-state.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Mount } from '../../ui/view.js' */

/** @typedef {{ state: State, run: Run, tree: ReportTree, isFlat: boolean }} Inbox */

/** With more generals there is only the count. */
const GENERALS_MAX = 12;

/** An order as a letter or a word, or an empty place for one.
 * @param {string | null} value @param {{ isWord?: boolean, isLie?: boolean, isCopy?: boolean }} [how] */
export function valueChip(value, { isWord = false, isLie = false, isCopy = false } = {}) {
  if (value !== 'a' && value !== 'r') {
    return html`<span class="order-chip">${value === 's' ? '–' : nothing}</span>`;
  }
  const note = isLie ? t('stage-lie.short') : isCopy && t('inbox-copy');
  return html`<b class="order-chip" data-value=${value} ?data-lie=${isLie || isCopy} ?data-copy=${isCopy} ?data-word=${isWord}
    ><span aria-hidden="true">${valueStyle(value).letter}</span
    ><span>${t(`value-${value}.inline`)}</span
    >${note ? html`<span class="unseen">, ${note}</span>` : nothing}</b>`;
}

/** @param {string} value @returns {unknown} such as "so it attacks" */
export const decisionText = (value) =>
  html`${t('inbox-so')} <b class="value value-${value}">${t(`inbox-so.${value}`)}</b>`;

/** A message that is no lie, but differs from the order of a loyal commander, is the copy of a lie.
 * @param {Run} run @param {number | null} id */
export function messageChip({ trace: { header, messages }, index }, id, isWord = false) {
  if (id === null) return valueChip(null);
  const [value, isLie] = [messages.value[id], index.isLie(id)];
  const afterTraitor = index.path(id).some((node) => header.faulty.includes(node));
  const isCopy = !isLie && afterTraitor && !header.faulty.includes(0) && value !== messages.held[0];
  return valueChip(header.values[value], { isWord, isLie, isCopy });
}

/** @param {Inbox} inbox @param {Level} level @param {number} i */
const reportChip = ({ run }, { heard, message }, i, isWord = false) =>
  'ar'.includes(heard[i]) && message[i] !== null
    ? messageChip(run, message[i], isWord)
    : valueChip(heard[i], { isWord });

/** @param {Level} level @param {number} i @returns {string | null} once no report is missing */
const majorityOf = ({ complete, answer }, i) => (complete[i] === '1' ? answer[i] : null);

/** @param {Run} run @param {number} tick @param {number} node @param {unknown} name */
export const withRole = (run, tick, node, name) =>
  run.index.faults.byzantine(tick, node)
    ? html`<span class="inbox-traitor">${name}${icons.mask}<span class="unseen"
        >, ${t('stage-byzantine', { generals: true })}</span></span>`
    : name;

/** Where orders are passed on at most once, each message is a vote. @param {Inbox} inbox */
function messageList(inbox) {
  const marked = remarksOn(inbox.state, inbox.run).flatMap((remark) => remark.rows);
  const rows = inbox.tree.levels.flatMap((level) =>
    level.from.map(
      (
        from,
        i,
      ) => html`<tr ?data-marked=${marked.includes(from)}><th scope="row">${withRole(inbox.run, inbox.tree.t, from, fullName(inbox.state, from))}</th>
        <td>${reportChip(inbox, level, i, true)}</td></tr>`,
    ),
  );
  return html`<tbody>${rows}</tbody>`;
}

/** The cell whose messages are listed, if the fourth level is the last: the first true answer of a
 * loyal general about a loyal one that is outvoted. Where each message is a vote, it is the first.
 * @param {Inbox} inbox */
function opened({ run, tree, isFlat }) {
  if (tree.levels.length !== 4) return null;
  const [, direct, level] = tree.levels;
  const aboutOf = (/** @type {number} */ i) => direct.from[Math.floor(i / direct.relays)];
  const cell = level.from.findIndex(
    (from, i) =>
      ![from, aboutOf(i)].some((node) => run.index.faults.byzantine(tree.t, node)) &&
      (isFlat || ![null, level.heard[i]].includes(majorityOf(level, i))),
  );
  return cell < 0 ? null : { cell, about: aboutOf(cell), from: level.from[cell] };
}

/** The messages behind that cell, each with its way. @param {Inbox} inbox */
function openedCell(inbox) {
  const found = opened(inbox);
  if (!found) return nothing;
  const { state, run, tree, isFlat } = inbox;
  const { cell, about, from } = found;
  const [, , level, last] = tree.levels;
  /** @param {Level} of @param {number} i @param {number[]} way */
  const report = (of, i, way) =>
    html`<span><span>${way.map((node) => html`${withRole(run, tree.t, node, node)}→`)}${tree.node}</span>
      ${reportChip(inbox, of, i)}</span>`;
  const others = Array.from({ length: level.relays }, (_, k) => cell * level.relays + k).map((i) =>
    report(last, i, [about, from, last.from[i]]),
  );
  const [a, r] = [level.attack[cell], level.retreat[cell]];
  const result = html`<span><span>${scoreText(a, r)}</span> ${valueChip(majorityOf(level, cell))}</span>`;
  const names = { from: fullName(state, from), about: fullName(state, about) };
  return html`<div class="inbox-opened" data-opened>
    <p>${t(isFlat ? 'inbox-opened.flat' : 'inbox-opened', names)}</p>
    <p>${report(level, cell, [about, from])}${others}${isFlat ? nothing : result}</p></div>`;
}

/** @param {number} a @param {number} r */
const scoreText = (a, r) => (a === r ? t('inbox-tie', { count: a }) : `${a} : ${r}`);

/** A report of the third level. If there are further levels, it stands for them too: as their
 * majority, or where each message is a vote, as their counts.
 * @param {Inbox} inbox @param {number} i */
function relayedCell(inbox, i) {
  const [, , level, ...deeper] = inbox.tree.levels;
  if (deeper.length === 0) return reportChip(inbox, level, i);
  if (!inbox.isFlat) {
    const value = majorityOf(level, i);
    const count = value ? `${level.attack[i]}:${level.retreat[i]}` : '…';
    return html`<div ?data-opened=${i === opened(inbox)?.cell}>${valueChip(value)}<small
      class="inbox-further">${count}</small></div>`;
  }
  const heard = [level, ...deeper].flatMap(({ heard: all }) => {
    const each = all.length / level.heard.length;
    return [...all.slice(i * each, (i + 1) * each)];
  });
  const counts = ['a', 'r'].map((value) => {
    const count = heard.filter((one) => one === value).length;
    return count > 0
      ? html`<small class="value value-${value}">${count}×${valueStyle(value).letter}</small>`
      : nothing;
  });
  return html`<div class="inbox-counts" ?data-opened=${i === opened(inbox)?.cell}>${counts}</div>`;
}

/** A row for the order that each general got, and a column for each general who reports it. If the
 * commander lies, the last column has the votes of another general.
 * @param {Inbox} inbox */
function reportTable(inbox) {
  const { state, run, tree, isFlat } = inbox;
  const [order, direct, relayed] = tree.levels;
  const others = direct.from;
  const marked = remarksOn(state, inbox.run).flatMap((remark) => remark.rows);
  const other = hasSources(run) ? counterpartOf(run, tree.node) : null;
  const compared = other === null ? null : sourcesOf(run, other, tree.t);
  /** @param {number} about @param {unknown} chip @param {string} count */
  const vote = (about, chip, count) =>
    isFlat
      ? nothing
      : html`<td class="inbox-count">${count}</td><td>${chip}</td>
      ${compared ? html`<td class="inbox-other">${valueChip(compared[about - 1].vote)}</td>` : nothing}`;
  const rows = others.map((about, i) => {
    const cells = others.map((from) =>
      from === about
        ? reportChip(inbox, direct, i)
        : relayedCell(inbox, relayed.from.indexOf(from, i * direct.relays)),
    );
    const [a, r, value] = [direct.attack[i], direct.retreat[i], majorityOf(direct, i)];
    return html`<tr ?data-marked=${marked.includes(about)}><th scope="row">${withRole(inbox.run, inbox.tree.t, about, fullName(state, about))}</th>
      ${cells.map((cell) => html`<td>${cell}</td>`)}${vote(about, valueChip(value), value ? scoreText(a, r) : '')}</tr>`;
  });
  const own = reportChip(inbox, order, 0);
  return html`<thead>
      <tr><th scope="col" rowspan="2">${t('inbox-asked-about')}</th>
        <th scope="colgroup" colspan=${others.length}>${t('inbox-answer-from')}</th>
        ${isFlat ? nothing : html`<th scope="col" rowspan="2" colspan="2">${t('inbox-vote')}</th>`}
        ${other === null ? nothing : html`<th scope="col" rowspan="2" class="inbox-other">${t('inbox-other', { node: fullName(state, other) })}</th>`}</tr>
      <tr>${others.map((from) => html`<th scope="col">${withRole(inbox.run, inbox.tree.t, from, from)}</th>`)}</tr>
    </thead>
    <tbody>${rows}<tr class="inbox-own" ?data-marked=${marked.includes(tree.node)}>
      <th scope="row" colspan=${others.length + 1}>${isFlat ? own : nothing} ${t('inbox-own.row')}
        ${withRole(inbox.run, inbox.tree.t, 0, t('inbox-own'))}</th>
      ${vote(tree.node, order.heard === 's' ? valueChip('r') : own, '')}</tr></tbody>`;
}

/** The votes so far, and the decision. @param {Inbox} inbox */
function total({ run, tree, isFlat }) {
  const { header } = run.trace;
  const [order, direct] = tree.levels;
  const votes = [order.heard, ...(direct?.from.map((_, i) => majorityOf(direct, i)) ?? [])];
  const count = (/** @type {string[]} */ ...values) =>
    votes.filter((vote) => vote !== null && values.includes(vote)).length;
  const [a, r] = isFlat ? [tree.flat.attack, tree.flat.retreat] : [count('a'), count('r', 's')];
  const decision = header.values[run.index.decision(tree.t, tree.node) ?? -1];
  return totalText(a, r, decision);
}

/** @param {number} a votes for attack @param {number} r for retreat @param {string} [decision] */
export const totalText = (a, r, decision) =>
  html`<p class="inbox-total"><span>${coloredText(t('inbox-votes', { a, r, ...markedOrders() }))}</span>
    <span>${decision && a === r ? t('inbox-so.tie') : nothing}
      ${decision ? decisionText(decision) : nothing}</span></p>`;

/** The remarks that mark rows. @param {Remark[]} remarks */
export const rowRemarks = (remarks) =>
  remarks
    .filter(({ rows }) => rows.length > 0)
    .map(({ text }) => html`<p class="inbox-remark">${text}</p>`);

/** @param {Inbox} inbox */
export function inboxTable(inbox) {
  const { state, run, tree, isFlat } = inbox;
  const depth = tree.levels.length;
  const body = run.trace.header.n > GENERALS_MAX ? null : depth > 2 ? reportTable : messageList;
  const remarks = rowRemarks(remarksOn(state, run));
  const note = `inbox-note.${isFlat ? 'flat' : 'recursive'}${depth > 3 ? '-deep' : ''}`;
  return html`<div class="inbox" ?data-deep=${depth > 2}><table>
      <caption>${t('inbox-of', { node: fullName(state, tree.node) })}
        ${body === reportTable ? html`<span>${t('inbox-question')}</span>` : nothing}</caption>
      ${body?.(inbox)}</table>
    ${body ? openedCell(inbox) : nothing}${remarks}${total(inbox)}${depth > 2 ? html`<p class="inbox-note">${t(note)}</p>` : nothing}</div>`;
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store }, { commands }) => ({
  reads: ['t', 'phase', 'reportTree', 'selection', 'lesson'],
  render(state) {
    const [run, tree] = [store.run(), state.reportTree];
    if (run && followedNode(state, run) === null) return nothing;
    // The inbox of the run before stays until the new one is there, so the stage keeps its size.
    if (!run || !tree?.levels.length) return noChange;
    return inboxTable({ state, run, tree, isFlat: run.trace.header.settings.rule === 'flat' });
  },
  updated: () => commands.loadReportTree(),
}));
