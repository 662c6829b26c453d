// What the followed general counts in a world, by the general that it is about. Under a loyal
// commander these are its messages and their majorities. Under a traitor they are its votes, and
// those of another general.

import { html, nothing } from 'lit';
import { t } from '../../../i18n/index.js';
import { counterpartOf, hasSources, sourcesOf } from '../sources.js';
import { messageChip, rowRemarks, totalText, valueChip, withRole } from '../inbox.js';
import { tracedGeneral } from '../camps/arrows.js';
import { countsOf } from '../camps/tally.js';
import { roleName } from './triangle.js';

/** @import { Scene } from '../../../views/stage/scene.js' */

/** With more generals there is only the count. */
const GENERALS_MAX = 7;

/** @param {unknown} name @param {unknown[]} cells
 * @param {{ isVotes?: boolean, marked?: number }} [how] `marked` counts the cells from 0 */
const row = (name, cells, { isVotes = false, marked = -1 } = {}) =>
  html`<tr ?data-votes=${isVotes}><th scope="row">${name}</th>
    ${cells.map((cell, i) => html`<td ?data-marked=${i === marked}>${cell}</td>`)}</tr>`;

/** What each of two generals knows of the messages of a third, and the vote that follows.
 * @param {Scene} scene @param {number[]} nodes @param {number} about */
export function knownTable({ run, t: tick }, nodes, about) {
  const { header, messages } = run.trace;
  const receivers = [...Array(header.n).keys()].filter((id) => id > 0 && id !== about);
  const rows = nodes.map((node) => {
    const { reports, vote } = sourcesOf(run, node, tick)[about - 1];
    const cells = receivers.map((to) => {
      const id = reports.find((one) => messages.from[one ?? -1] === (to === node ? about : to));
      return valueChip(header.values[messages.value[id ?? -1]] ?? null);
    });
    const name = t('worlds-known.row', { node: roleName(node) });
    return row(name, [...cells, html`→ ${valueChip(vote)}`], { marked: cells.length });
  });
  return html`<table><thead><tr><th scope="col">${t('worlds-known.to', { name: String(about) })}</th>
    ${receivers.map((to) => html`<th scope="col">${withRole(run, tick, to, to)}</th>`)}
    <th scope="col">${t('worlds-known.vote')}</th></tr></thead><tbody>${rows}</tbody></table>`;
}

/** @param {Scene} scene @param {number} node @param {number | null} other */
function table(scene, node, other) {
  const { run, t: tick } = scene;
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
  const marked = sources.findIndex(({ about }) => about === tracedGeneral(scene));
  const rows =
    other === null
      ? [
          row(t('worlds-votes.heard'), heard, { marked }),
          hasMajorities ? row(t('inbox-vote'), votes(node), { isVotes: true, marked }) : nothing,
        ]
      : [node, other].map((id) =>
          row(roleName(id), [...votes(id), html`→ ${decision(id)}`], { marked }),
        );
  return html`<table><thead><tr><th scope="col">${t('worlds-votes.about')}</th>
    ${sources.map(({ about }) => html`<th scope="col">${withRole(run, tick, about, about)}</th>`)}
    ${other === null ? nothing : html`<th scope="col">${t('worlds-votes.does')}</th>`}</tr></thead><tbody>${rows}</tbody></table>`;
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
  if (trace.header.order === null) return receipts(scene, node);
  const hasTable = n <= GENERALS_MAX && hasSources(run);
  const other = hasTable && Number(settings.m) > 0 ? counterpartOf(run, node) : null;
  const { counts, decided } = countsOf(scene, node);
  const [a, r] = ['a', 'r'].map((value) => (decided ? counts[values.indexOf(value)] : 0));
  const title =
    other === null ? t('worlds-votes', { node: roleName(node) }) : t('worlds-votes.two');
  const about = tracedGeneral(scene);
  const known =
    other !== null && about && about !== other && about < n
      ? html`<b>${t('worlds-known', { node: roleName(about) })}</b>${knownTable(scene, [node, other], about)}`
      : nothing;
  return html`<div class="inbox world-votes">${known}${rowRemarks(scene.remarks)}<b>${title}</b>
    ${hasTable ? table(scene, node, other) : nothing}
    ${other === null ? totalText(a, r, values[index.decision(scene.t, node) ?? -1]) : nothing}</div>`;
}
