// What the cards of the inspector are made of: facts, sections, links and tables.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import * as icons from '../../ui/icons.js';
import { COMMANDER, nodeName, timeText } from '../../ui/names.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Target, State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @typedef {{ state: State, store: Store, run: Run, commands: Commands }} Context */
/** @typedef {{ head: unknown, cell: (node: number) => unknown, total?: unknown }} Column */
/**
 * What a family of algorithms adds to a card.
 * @typedef {object} Additions
 * @property {string} [subtitle]
 * @property {unknown[]} [facts]
 * @property {unknown} [sections] they follow the facts
 * @property {Column[]} [columns] of the run's table of nodes
 */
/**
 * @typedef {object} Family
 * @property {(context: Context) => Additions} run
 * @property {(context: Context, node: number) => Additions} node
 * @property {(context: Context, id: number) => Additions} message
 */

/** @param {unknown} label @param {unknown} value */
export const fact = (label, value) =>
  html`<div class="fact"><dt>${label}</dt><dd>${value}</dd></div>`;

/** @param {unknown[]} items of which those that are false are left out */
export const facts = (items) => html`<dl class="facts">${items.map((item) => item || null)}</dl>`;

/** @param {string} title @param {...unknown} content */
export const section = (title, ...content) =>
  html`<section class="part"><h3>${title}</h3>${content}</section>`;

/** @param {string | false} text */
export const note = (text) => (text ? html`<p class="small quiet note">${text}</p>` : null);

/** @param {Store} store @param {Target | null} target @returns {() => void} a listener */
export const select = (store, target) => () => store.dispatch({ type: 'select', target });

/** @param {Store} store @param {Target | null} target @returns {() => void} a listener */
export const hover = (store, target) => () => store.dispatch({ type: 'hover', target });

/** @param {Store} store @param {number} tick @returns {() => void} a listener */
export const seek = (store, tick) => () => store.dispatch({ type: 'seek', t: tick });

/** @param {string} text @param {() => void} onClick */
export const link = (text, onClick) =>
  html`<button class="plain link" @click=${onClick}>${text}</button>`;

/** @param {Context} context @param {number | null} tick */
export const timeLink = ({ store }, tick) =>
  tick === null ? t('inspector-never') : link(timeText(tick), seek(store, tick));

/** The way back, the title and the subtitles of a selection.
 * @param {Context} context @param {string} title @param {...(string | undefined)} subtitles */
export const cardHeader = ({ store }, title, ...subtitles) =>
  html`<button class="plain back" @click=${select(store, null)}>‹ ${t('inspector-run')}</button>
    <h2>${title}</h2>
    <p class="role">${subtitles.filter(Boolean).join(' · ')}</p>`;

/** @param {State} state @param {Run | null} run null if it is only predicted
 * @param {number} node */
export function roleOf({ t: tick, preview }, run, node) {
  const { family, n = 0, faulty } = preview?.valid ?? {};
  const rank = node === COMMANDER ? 'commander' : 'general';
  const role = family === 'generals' ? rank : node < n ? 'peer' : 'client';
  const faults = run?.index.faults;
  const isFaulty = Boolean(faults?.traitor(tick, node) ?? faulty?.includes(node));
  const health =
    role === 'peer' && faults?.crashed(tick, node) ? 'crashed' : isFaulty ? 'faulty' : 'honest';
  const text = t(`inspector-role.${role}`, { status: health });
  return { role, isFaulty, text };
}

/**
 * A row for each of these nodes. In a run, a row selects its node.
 * @param {{ state: State, store: Store, run: Run | null }} context
 * @param {number[]} nodes @param {Column[]} columns
 */
export function nodeTable({ state, store, run }, nodes, columns) {
  const row = (/** @type {number} */ id) => {
    const { role, isFaulty, text } = roleOf(state, run, id);
    const name = nodeName(state.names, id);
    const label = html`${role === 'client' ? t('node-client', { name }) : name}
      ${role === 'commander' ? icons.crown : null}
      ${isFaulty && (!run || run.index.faults.byzantine(state.t, id)) ? icons.mask : null}
      <span class="unseen">${text}</span>`;
    /** @type {Target | null} */
    const node = run && { kind: 'node', id };
    const button = html`<button class="plain name" @click=${select(store, node)}>${label}</button>`;
    return html`<tr data-node=${id}
      @pointerenter=${hover(store, node)} @pointerleave=${hover(store, null)}>
      <th scope="row">${run ? button : html`<span class="name">${label}</span>`}</th>
      ${columns.map(({ cell }) => html`<td>${cell(id)}</td>`)}
    </tr>`;
  };
  const role = state.preview?.valid?.family === 'generals' ? 'general' : 'peer';
  const heads = [t(`inspector-column.${role}`), ...columns.map((one) => one.head)];
  const totals = columns.map(({ total }) => total);
  return table(heads, nodes.map(row), totals, run ? 'tally' : 'tally tally-dense');
}

/** @param {unknown} head @param {unknown[]} cells */
const tableRow = (head, cells) =>
  html`<tr><th scope="row">${head}</th>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>`;

/** @param {unknown[]} heads @param {unknown[]} rows @param {unknown[]} totals
 * @param {string} classes */
export const table = (heads, rows, totals, classes) => html`<table class=${classes}>
  <thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
  <tbody>${rows}</tbody>
  ${totals.some(Boolean) ? html`<tfoot>${tableRow(t('inspector-totals'), totals)}</tfoot>` : null}
</table>`;
