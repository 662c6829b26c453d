// The search for the lies that do the most harm: buttons to start and stop it, its progress, its
// result, and a link to the run with those lies.

import { html, nothing } from 'lit';
import { sameRun, withParams } from '../../trace/scenario.js';
import { SEARCH_BUDGET, SEARCH_BUDGET_MAX } from '../../store/state.js';
import { searchText } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';

/** @import { Search, State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Goal } from '../../pkg/types.js' */

const words = strings.search;

/** @param {Search} search @param {State} state the result, if it belongs to the run on the page */
function resultOf({ text, report, message }, { scenario }) {
  const opened = Boolean(report?.scenario && sameRun(report.scenario, scenario));
  if (!opened && text !== scenario) return { said: '', report: null, opened: false };
  return { said: report ? searchText(report) : message, report, opened };
}

/** @param {State} state @param {Commands} commands */
export function worstLie(state, commands) {
  const { search, bad } = state;
  if (bad.length === 0) return nothing;
  const { said, report, opened } = resultOf(search, state);
  const busy = search.phase !== 'idle';
  const more = report && !report.exhausted && !opened && search.budget < SEARCH_BUDGET_MAX;
  const found = report?.scenario ?? null;
  const open = (/** @type {Event} */ { target }) => {
    commands.openRun(withParams(found ?? '', { title: null }), { play: true });
    // On a narrow page the stage is far above this button.
    const page = /** @type {HTMLElement} */ (target).ownerDocument;
    page.getElementById('stage')?.scrollIntoView({ block: 'nearest' });
  };
  return html`<section class="worst-lie" aria-label=${words.title}>
    <p class="small quiet">${words.intro}</p>
    ${
      busy
        ? html`<p data-search-progress>${words.progress(search.tried, search.harm)}</p>`
        : nothing
    }
    <p role="status" data-search=${search.phase}>${busy ? '' : said}${
      opened && !busy ? ` ${words.opened}` : ''
    }</p>
    <div class="worst-lie-actions">
      ${
        found && !busy && !opened
          ? html`<button class="primary" data-action="open-lie"
        @click=${open}>${words.open}</button>`
          : nothing
      }
      ${
        more && !busy
          ? html`<button data-action="search-further"
        @click=${() => commands.search(search.budget * 8, report?.goal)}>${words.further}</button>`
          : nothing
      }
      ${
        busy
          ? html`<button data-action="search-stop"
        @click=${() => commands.search.abort()}>${words.stop}</button>`
          : nothing
      }
      ${
        busy
          ? nothing
          : Object.entries(words.goals)
              .filter(([goal]) => goal !== report?.goal)
              .map(
                ([goal, name]) =>
                  html`<button data-action=${
                    goal === 'most' ? 'search' : `search-${goal}`
                  } @click=${() =>
                    commands.search(SEARCH_BUDGET, /** @type {Goal} */ (goal))}>${name}</button>`,
              )
      }
    </div></section>`;
}
