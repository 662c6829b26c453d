// The card of the selected cell of the map: what is known of it, a link to a typical run, and a
// histogram whose bars open runs.

import { html, nothing, svg } from 'lit';
import { paramsOf, sameRun } from '../../trace/scenario.js';
import { fewHonest } from '../../ui/many-runs.js';
import { cellsOf, seeded } from './plan.js';
import { strings } from '../../i18n/strings.js';
import { measureName, planShown, shownOf, statesOf, whatOf } from './scene.js';

/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { CellState } from './cell.js' */
/** @import { Bin, Outcome } from '../../pkg/types.js' */

const words = strings.map;

/** Shows a run of the map, beside which the map needs no full width.
 * @param {Store} store @param {Commands} commands @param {string | null} text */
export function showRun(store, commands, text) {
  if (text === null) return;
  store.dispatch({ type: 'map', change: { fullWidth: false } });
  commands.openRun(text);
  // On a narrow page the stage is far above.
  document.getElementById('stage')?.scrollIntoView({ block: 'nearest' });
}

/** @param {CellState} cell @param {Store} store @param {Commands} commands */
function ways({ kind, shows, usual }, store, commands) {
  const opened = shows !== null && sameRun(shows, store.state().scenario);
  const button = (
    /** @type {string} */ name,
    /** @type {string | null} */ text,
    /** @type {boolean} */ first,
  ) =>
    text === null
      ? nothing
      : html`<button class=${first ? 'primary' : ''} data-open=${first ? 'shows' : 'usual'}
        @click=${() => showRun(store, commands, text)}>${name}</button>`;
  if (kind === 'some' || kind === 'most') {
    if (shows === null) return html`<p class="small quiet">${words.tooLong}</p>`;
    return opened
      ? html`<p class="small" data-opened>${words.opened}</p>`
      : button(words.opens, shows, true);
  }
  if (kind === 'error') return button(strings.program.search.open, shows, true);
  if (kind === 'mean') return button(words.opensMean, shows, true);
  if (kind !== 'share') return nothing;
  return html`${button(words.worst, shows === usual ? null : shows, true)}
    ${button(words.usual, usual, false)}`;
}

/** @param {Bin} bar @param {number} most @param {string} name @param {Outcome} outcome
 * @param {Store} store @param {Commands} commands */
function barButton(bar, most, name, outcome, store, commands) {
  const high = most === 0 ? 0 : Math.max((100 * bar.count) / most, bar.count > 0 ? 2 : 0);
  const go = () =>
    showRun(store, commands, bar.seed === null ? null : seeded(outcome.scenario, bar.seed));

  return html`<li><button class="map-bar" ?disabled=${bar.count === 0} data-bar=${bar.from}
      aria-label=${words.bar(bar, name)} title=${words.bar(bar, name)} @click=${go}>
    <span class="map-bar-count">${bar.count || nothing}</span>
    <svg viewBox="0 0 10 100" preserveAspectRatio="none" aria-hidden="true">${svg`<rect width="10"
      y=${(100 - high).toFixed(1)} height=${high.toFixed(1)} />`}</svg></button>
    <span class="map-bar-value" aria-hidden="true">${words.tick(bar)}</span></li>`;
}

/** @param {Outcome} outcome @param {Store} store @param {Commands} commands */
function histogram(outcome, store, commands) {
  const { map } = store.state();
  const { distributions } = outcome;
  const names = Object.keys(distributions).filter((name) => distributions[name].n > 0);
  if (names.length === 0) return nothing;
  const chosen = names.includes(map.bars) ? map.bars : names[0];
  const spread = outcome.distributions[chosen];
  const most = Math.max(...spread.bins.map(({ count }) => count));
  const name = strings.capital(measureName(chosen));
  return html`<div class="map-bars"><label class="map-field">${words.bars}
      <select class="field" data-bars @change=${(/** @type {Event} */ { target }) =>
        store.dispatch({
          type: 'map',
          change: { bars: /** @type {HTMLSelectElement} */ (target).value },
        })}>
        ${names.map(
          (one) =>
            html`<option value=${one} .selected=${one === chosen}>${measureName(one)}</option>`,
        )}</select></label>
    <ol class="map-histogram">${spread.bins.map((bar) =>
      barButton(bar, most, name, outcome, store, commands),
    )}</ol>
    <p class="small quiet">${words.spread(spread)}</p></div>`;
}

/** @param {Store} store @param {Commands} commands */
export function card(store, commands) {
  const state = store.state();
  const plan = planShown(state);
  const cell = plan && statesOf(state.map, plan)[state.map.selectedCell];
  if (!plan || !cell) return nothing;
  const { outcome, judgement } = state.map.cells[state.map.selectedCell];
  const what = whatOf(plan, shownOf(state.map, plan));
  return html`<section class="map-card" aria-label=${words.name(
    cellsOf(plan)[state.map.selectedCell],
  )}>
    <h3>${words.name(cellsOf(plan)[state.map.selectedCell])}${
      judgement && paramsOf(plan.base).rule !== 'flat'
        ? html` <span class="quiet">${words.depth(judgement.m)}</span>`
        : nothing
    }</h3>
    <p data-cell-says>${words.says(cell, what)}</p>
    ${plan.about === 'runs' ? fewHonest(cellsOf(plan)[state.map.selectedCell]) : nothing}
    <div class="map-ways">${ways(cell, store, commands)}</div>
    ${outcome && plan.about === 'runs' ? histogram(outcome, store, commands) : nothing}</section>`;
}
