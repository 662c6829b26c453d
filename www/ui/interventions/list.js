// The list of interventions in the run on the page. Each can be undone. For those that changed
// nothing, the list says why.

import { html, nothing } from 'lit';
import { takeBack } from '../../store/address/interventions.js';
import { eventText } from '../events.js';
import { momentOf } from './node.js';
import { plainText } from '../colored-text.js';
import { factsOf } from '../../explain/event-facts.js';
import { missedText } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';

/** @import { Store, Run } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { InterventionReport } from '../../pkg/types.js' */

const words = strings.interventions;

/** @param {Store} store @param {Run} run @param {InterventionReport} done */
function what(store, run, done) {
  const { row, tick, missed } = done;
  if (row === null || tick === null) {
    return html`<span class="lie" data-missed=${missed ?? ''}>${missedText(done)}</span>`;
  }
  const said = plainText(eventText(factsOf(run, row), run)).replace(/\.$/, '');
  return html`<button class="plain link" @click=${() =>
    store.dispatch({ type: 'seek', t: tick })}>${words.at(said, tick)}</button>`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {Commands} commands */
export function interventionList(state, store, run, { openBranch }) {
  const list = run.report.interventions ?? [];
  const now = momentOf(state, run);
  if (list.length === 0 || !now) return nothing;
  const end = run.trace.rows.length;
  const byRow = [...list.entries()].sort(([, a], [, b]) => (a.row ?? end) - (b.row ?? end));
  return html`<section class="part interventions" data-interventions="list"><h3>${words.done}</h3>
    <ol class="intervention-list">${byRow.map(
      ([index, done]) => html`<li
      data-intervention=${done.text}>${what(store, run, done)}
      <button class="small" data-take-back=${index}
        @click=${() => openBranch(takeBack(now, index))}>${words.takeBack}</button></li>`,
    )}
    </ol></section>`;
}
