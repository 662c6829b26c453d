// The search for a run that breaks what the program promises: begin, progress, stop, and the run.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { sameRun } from '../../trace/scenario.js';
import { errorText } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';

/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Commands } from '../../store/commands/index.js' */

const words = strings.program.search;
/** How many runs are tried. */
const TRIES = 5000;

/** @param {State} state @returns {string} what came of the last search, if it was about this run */
function resultOf({ search: { text, report, message }, scenario }) {
  if (report?.scenario && sameRun(report.scenario, scenario)) return words.shown;
  if (text !== scenario) return '';
  if (!report) return message;
  if (report.fault) return `${t('core-search.fault')} ${errorText(report.fault.error)}`;
  return report.scenario === null
    ? words.none(report.tried)
    : words.found(report.tried, report.lies);
}

/** @param {Store} store @param {Commands} commands
 * @param {boolean} isRun whether the run has the program that is in the editor */
export function breakingRun(store, commands, isRun) {
  async function begin() {
    if (!isRun) await commands.runProgram();
    if (isRun || !store.state().program.error) commands.search(TRIES);
  }
  const state = store.state();
  const { search, scenario } = state;
  const busy = search.phase !== 'idle';
  const found = isRun && search.text === scenario ? (search.report?.scenario ?? null) : null;
  return html`<section class="program-search" aria-label=${words.begin}>
    <button data-action="search" ?disabled=${busy}
      @click=${begin}>${words.begin}</button>
    ${
      busy
        ? html`<button data-action="search-stop"
      @click=${() => commands.search.abort()}>${words.stop}</button>`
        : nothing
    }
    ${
      found && !busy
        ? html`<button class="primary" data-action="open-found"
      @click=${() => commands.openRun(found, { play: true })}>${words.open}</button>`
        : nothing
    }
    <span role="status">${busy ? words.progress(search.tried) : isRun ? resultOf(state) : ''}</span>
  </section>`;
}
