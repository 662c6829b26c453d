// The card of a whole vote: how it ended, how many peers hold each value, and the list of peers.

import { html, svg } from 'lit';
import { titleOf } from '../../ui/node-names.js';
import * as icons from '../../ui/icons.js';
import { mapLink } from '../../ui/map-link.js';
import { coloredText } from '../../ui/colored-text.js';
import { voteWord } from '../../ui/value.js';
import { holdings, voteEnding } from '../../ui/vote-sentences.js';
import { valueName } from '../../trace/votes.js';
import { nodeName } from '../../ui/item-names.js';
import { interventionList } from '../../ui/fault-menus.js';
import { strings } from '../../i18n/strings.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { VoteHistory } from '../../trace/votes.js' */
/** @import { Count } from '../../i18n/en/votes.js' */

const words = strings.votes;
const ROWS_MAX = 120;

/** @param {string} label @param {unknown} value */
export const fact = (label, value) =>
  html`<div class="fact"><dt>${label}</dt><dd>${value}</dd></div>`;

/** A bar for each value. @param {Count[]} counts */
export function countBars(counts) {
  const most = Math.max(1, ...counts.map(({ count }) => count));
  return html`<div class="counts">${counts.map(
    ({ letter, count }) => html`
    <span>${voteWord(letter)}</span>
    <svg class="count-bar" aria-hidden="true">${svg`<rect class="fill-${letter}" height="100%"
      width="${((100 * count) / most).toFixed(1)}%" />`}</svg>
    <b class="count" data-count=${letter}>${strings.number(count)}</b>`,
  )}</div>`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {number} node */
function row(state, store, { trace, index }, node) {
  const votes = /** @type {VoteHistory} */ (index.votes);
  const letter = (/** @type {number | null} */ value) => valueName(trace.header, value);
  const faulty = index.interventions.traitor(state.t, node) && !state.hideTraitors;
  const isClient = node >= votes.peers;
  const decided = index.decision(state.t, node) === null ? null : votes.decidedIn(node);
  const point = (/** @type {number | null} */ id) => () =>
    store.dispatch({ type: 'hover', pick: id === null ? null : { kind: 'node', id } });
  return html`<tr data-node=${node} @pointerenter=${point(node)} @pointerleave=${point(null)}>
    <th scope="row"><button class="plain name" @click=${() =>
      store.dispatch({
        type: 'select',
        pick: { kind: 'node', id: node },
      })}>${nodeName(state.names, node)}
      ${faulty ? icons.mask : null}<span class="unseen">${
        isClient ? words.role.client : faulty ? words.role.faulty : ''
      }</span></button></th>
    <td>${voteWord(letter(votes.heldAfter(0, node)))}</td>
    <td class=${faulty ? 'faint' : ''}>${voteWord(letter(votes.held(state.t, node)))}</td>
    <td>${
      votes.hasRounds || decided === null
        ? words.inRound(decided)
        : voteWord(letter(index.decision(state.t, node)))
    }</td></tr>`;
}

/** @param {State} state @param {Store} store @param {Run} run */
function table(state, store, run) {
  const { n } = run.trace.header;
  const shown = Math.min(n, ROWS_MAX);
  return html`<table class="tally"><caption class="unseen">${strings.wholeRun}</caption>
    <thead><tr><th scope="col">${words.tablePeer}</th><th scope="col">${words.tableStart}</th>
      <th scope="col">${words.tableNow}</th><th scope="col">${words.tableDecided}</th></tr></thead>
    <tbody>${Array.from({ length: shown }, (_, node) => row(state, store, run, node))}</tbody>
  </table>${shown < n ? html`<p class="small quiet">${words.more(n - shown)}</p>` : null}`;
}

/** @param {Run} run */
function figures({ report }) {
  const { tosses, lost_rounds: lost, wrong_stops: stops } = report.measures;
  return [
    ...(tosses === undefined ? [] : [fact(words.tosses, strings.number(tosses))]),
    ...(lost ? [fact(words.lost, strings.number(lost))] : []),
    ...(stops ? [fact(words.stops, strings.number(stops))] : []),
  ];
}

/** @param {State} state @param {Store} store @param {Run} run @param {Commands} commands */
export function voteRunCard(state, store, run, commands) {
  const votes = /** @type {VoteHistory} */ (run.index.votes);
  const over = state.t >= state.ticks && !state.hideTraitors;
  return html`<article class="card">
    <h2>${titleOf(state)}</h2>
    <p class="role">${words.hintSelect}</p>
    ${
      over
        ? html`<p class="verdict" data-figure="verdict">${coloredText(voteEnding(run))}</p>`
        : null
    }
    <dl class="facts">${
      votes.hasRounds
        ? fact(words.rounds, words.roundsOf(votes.roundAt(state.t), votes.rounds))
        : null
    }
      ${over ? figures(run) : null}</dl>
    ${
      state.hideTraitors
        ? null
        : html`<h3 class="counts-head">${words.holdNow}</h3>
      ${countBars(holdings(run, state.t))}`
    }
    <label class="check"><input type="checkbox" .checked=${state.hideTraitors}
      @change=${() => store.dispatch({ type: 'hideTraitors', on: !state.hideTraitors })}>
      ${words.hideTraitors}</label>
    ${table(state, store, run)}${interventionList(state, store, run, commands)}
    ${mapLink(store)}
  </article>`;
}
