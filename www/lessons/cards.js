// Role cards, message slips and an answer sheet, to play a run in a classroom on paper.

import { html, render } from 'lit';
import { fullName } from '../ui/node-names.js';
import { openWindow } from '../ui/second-window.js';
import { strings } from '../i18n/strings.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

const words = strings.teaching.cards;
/** @param {State} state @param {number} node */
function roleCard(state, node) {
  const { bad = [], values = {} } = state.preview?.valid ?? {};
  const isTraitor = bad.includes(node);
  const order = strings.value(values.order === 'r' ? 0 : 1);
  const task = node === 0 ? words.commander(order) : words.general;
  return html`<section class="paper-card"><h2>${fullName(state, node)}</h2>
    <p><b>${isTraitor ? words.traitor : words.loyal}</b></p>
    <p>${isTraitor ? (node === 0 ? words.lyingCommander : words.lyingGeneral) : task}</p>
    <p>${node === 0 ? words.commanderEnd : words.count}</p></section>`;
}

/** @param {State} state @param {number} from @param {number} to */
const slip = (state, from, to) => html`<section class="paper-card paper-slip">
  <p>${words.from(fullName(state, from))}<br>${words.to(fullName(state, to))}</p>
  <p>${from === 0 ? words.order : words.heard}</p>
  <p>☐ ${strings.value(1)} &nbsp; ☐ ${strings.value(0)}</p></section>`;

/** @param {State} state */
function sheets(state) {
  const n = state.preview?.valid?.n ?? 0;
  const all = Array.from({ length: n }, (_, node) => node);
  const others = all.slice(1);
  const ways = all.flatMap((from) =>
    others.filter((to) => to !== from).map((to) => ({ from, to })),
  );
  return html`<div class="paper-cards">${all.map((node) => roleCard(state, node))}</div>
    <div class="paper-cards">${ways.map(({ from, to }) => slip(state, from, to))}</div>
    <section class="paper-sheet"><h2>${words.answers}</h2><p>${words.win}</p><table>
      <tr><th></th><th>${strings.value(1)}</th><th>${strings.value(0)}</th>
        <th>${words.decision}</th></tr>
      ${others.map(
        (node) => html`<tr><th scope="row">${fullName(state, node)}</th>
        <td></td><td></td><td></td></tr>`,
      )}</table></section>`;
}

/** @param {Document} page @param {Store} store */
export function printCards(page, store) {
  const other = openWindow(page, 'paper', words.title);
  if (!other) {
    const notice = { code: 'E_WINDOW', key: null, message: strings.teaching.noWindow };
    return store.dispatch({ type: 'notice', notice });
  }
  render(
    html`<p class="paper-tools"><button class="primary" @click=${() => other.print()}>${
      words.print
    }</button> ${words.how}</p>${sheets(store.state())}`,
    other.document.body,
  );
}
