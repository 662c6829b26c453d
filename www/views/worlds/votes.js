// What the followed general counts in a world, by the general that it is about. Under a loyal
// commander these are its messages and their majorities. Under a traitor they are its votes, and
// those of another general.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { counterpartOf, hasSources, sourcesOf } from '../../trace/sources.js';
import { messageChip, totalText, valueChip, withRole } from '../inbox.js';
import { countsOf } from '../stage/camps/tally.js';
import { roleName } from './triangle.js';

/** @import { Scene } from '../stage/scene.js' */

/** With more generals there is only the count. */
const GENERALS_MAX = 7;

/** @param {unknown} name @param {unknown[]} cells */
const row = (name, cells, isVotes = false) =>
  html`<tr ?data-votes=${isVotes}><th scope="row">${name}</th>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>`;

/** @param {Scene} scene @param {number} node @param {number | null} other */
function table({ run, t: tick }, node, other) {
  const sources = sourcesOf(run, node, tick);
  const votes = (/** @type {number} */ id) =>
    sourcesOf(run, id, tick).map(({ vote }) => valueChip(vote));
  const decision = (/** @type {number} */ id) =>
    valueChip(run.trace.header.values[run.index.decision(tick, id) ?? -1] ?? null);
  const heard = sources.map(
    ({ reports }) =>
      html`<span class="world-reports">${reports.map((id) => messageChip(run, id))}</span>`,
  );
  const hasMajorities =
    run.trace.header.settings.rule !== 'flat' && sources.some(({ reports }) => reports.length > 1);
  const rows =
    other === null
      ? [
          row(t('worlds-votes.heard'), heard),
          hasMajorities ? row(t('inbox-vote'), votes(node), true) : nothing,
        ]
      : [node, other].map((id) => row(roleName(id), [...votes(id), html`→ ${decision(id)}`]));
  return html`<table><thead><tr><th scope="col">${t('worlds-votes.about')}</th>
    ${sources.map(({ about }) => html`<th scope="col">${withRole(run, tick, about, about)}</th>`)}
    ${other === null ? nothing : html`<td></td>`}</tr></thead><tbody>${rows}</tbody></table>`;
}

/** Two generals count no votes. @param {Scene} scene @param {number} node */
function receipts({ trace: { rows, messages }, index, t: tick }, node) {
  const names = Array.from(index.arrivals(tick, node), (arrival) =>
    t('stage-receipt', { number: messages.round[rows.message[arrival]] - 1 }),
  );
  return html`<div class="inbox world-votes"><b>${t('inbox-of', { node: roleName(node) })}</b>
    <p>${names.join(', ') || '…'}</p></div>`;
}

/** @param {Scene} scene */
export function votesPart(scene) {
  const { followedNode: node, run, trace, index } = scene;
  const { n, values, settings } = trace.header;
  if (node === null || !scene.generals) return nothing;
  if (Number(settings.receipts)) return receipts(scene, node);
  const hasTable = n <= GENERALS_MAX && hasSources(run);
  const other = hasTable && Number(settings.m) > 0 ? counterpartOf(run, node) : null;
  const { counts, decided } = countsOf(scene, node);
  const [a, r] = ['a', 'r'].map((value) => (decided ? counts[values.indexOf(value)] : 0));
  const title =
    other === null ? t('worlds-votes', { node: roleName(node) }) : t('worlds-votes.two');
  return html`<div class="inbox world-votes"><b>${title}</b>
    ${hasTable ? table(scene, node, other) : nothing}
    ${other === null ? totalText(a, r, values[index.decision(scene.t, node) ?? -1]) : nothing}</div>`;
}
