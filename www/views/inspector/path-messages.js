// The card of a run that is too large to compute: what the loyal lieutenants decide, and the
// messages along one path at a time.

import { html } from 'lit';
import * as icons from '../../ui/icons.js';
import { COMMANDER, fullName, titleOf } from '../../ui/node-names.js';
import { nodeName } from '../../ui/item-names.js';
import { valueNumber, valueWord } from '../../ui/value.js';
import { strings } from '../../i18n/strings.js';

/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { PathMessages, Valid } from '../../pkg/types.js' */

const words = strings.pathMessages;

/** @param {State} state @param {Valid} valid @param {number} node */
function name(state, { bad }, node) {
  const lies = bad.includes(node) && !state.hideTraitors;
  return html`<span class="name">${nodeName(state.names, node)} ${
    node === COMMANDER ? icons.crown : null
  }${lies ? html`${icons.mask}<span class="unseen">${words.traitor}</span>` : null}</span>`;
}

/** @param {State} state @param {Valid} valid */
function decisions(state, valid) {
  if (!valid.loyal_decisions) return null;
  const { decisions: decided, paths } = valid.loyal_decisions;
  const rows = decided.flatMap((letter, node) =>
    letter === null
      ? []
      : [
          html`
    <tr data-decides=${node}><th scope="row">${name(state, valid, node)}</th>
      <td>${valueWord(valueNumber(letter))}</td></tr>`,
        ],
  );
  return html`<p class="role" data-settled>${words.settled(paths, valid.cost.messages)}</p>
    <table class="tally"><thead><tr><th scope="col">${words.general}</th>
      <th scope="col">${words.decides}</th></tr></thead><tbody>${rows}</tbody></table>`;
}

/** @param {State} state @param {Commands} commands @param {PathMessages} told */
function trail(state, { loadPathMessages }, { path }) {
  const hop = (/** @type {number} */ node, /** @type {number} */ place) => html`
    <li><button type="button" class="ghost" aria-current=${place === path.length - 1}
      @click=${() => loadPathMessages(path.slice(0, place + 1))}>${nodeName(
        state.names,
        node,
      )}</button></li>`;
  return html`<ol class="trail" aria-label=${words.trail}>${path.map(hop)}</ol>`;
}

/** @param {State} state @param {Commands} commands @param {Valid} valid
 * @param {PathMessages} told */
function rows(state, { loadPathMessages }, valid, told) {
  return told.rows.map(({ to, says }) => {
    const lie = says !== told.heard && !state.hideTraitors;
    const on = () => loadPathMessages([...told.path, to]);
    return html`<tr data-to=${to}><th scope="row">${name(state, valid, to)}</th>
      <td>${valueWord(valueNumber(says), words.silence)} ${
        lie ? html`<span class="small quiet">${words.lie}</span>` : null
      }</td>
      <td>${
        told.goes_on
          ? html`<button type="button" class="ghost" @click=${on}
        aria-label=${words.on(fullName(state, to))}>→</button>`
          : null
      }</td></tr>`;
  });
}

/** @param {State} state @param {Commands} commands @param {Valid} valid
 * @param {PathMessages} told */
function messageList(state, commands, valid, told) {
  const teller = fullName(state, told.path[told.path.length - 1]);
  const heard = valueNumber(told.heard);
  return html`${trail(state, commands, told)}
    <p>${
      heard === null ? words.tellerInTheDark(teller) : words.teller(teller, strings.value(heard))
    }</p>
    <table class="tally"><thead><tr><th scope="col">${words.to}</th>
      <th scope="col">${words.says}</th><td></td></tr></thead>
      <tbody>${rows(state, commands, valid, told)}</tbody></table>
    <p class="small quiet" data-place>${words.place(
      told.first,
      told.rows.length,
      told.messages,
      told.path.length,
    )}</p>`;
}

/** @param {State} state @param {Commands} commands @param {Valid} valid */
function look(state, commands, valid) {
  if (valid.m === null || valid.n > 64) return null;
  const messages = state.pathMessages;
  return html`<section class="path-messages"><h3>${words.title}</h3>
    <p class="small quiet">${words.intro}</p>
    ${
      messages
        ? messageList(state, commands, valid, messages)
        : html`<button type="button" class="ghost"
      data-look @click=${() => commands.loadPathMessages([COMMANDER])}>${words.begin}</button>`
    }</section>`;
}

/**
 * @param {State} state @param {Commands} commands @param {Valid} valid
 * @param {unknown} predictedRun the table of the predicted result, if there is one
 */
export function pathMessagesCard(state, commands, valid, predictedRun) {
  const known = predictedRun ?? (valid.loyal_decisions ? decisions(state, valid) : null);
  return html`<article class="card"><h2>${titleOf(state)}</h2>
    ${known ?? html`<p class="quiet">${strings.noRun}</p>`}
    ${look(state, commands, valid)}</article>`;
}
