// The story of a counterexample, as a list beside the space-time diagram. The browser lays out the
// sentences, and the diagram then stretches time, so that each step happens beside its sentence.

import { html, nothing } from 'lit';
import { storyText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { showsCounterexample } from '../../store/counterexample.js';
import { timeScaleOf } from '../../trace/time-scale.js';
import { entryText, storyList } from '../story/list.js';
import { currentEntry, storyOf } from '../story/shown.js';

/** @import { CheckReport } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */

/** @typedef {import('../story/entries.js').Entry & { isCurrent: boolean }} Step */

/** The space between two sentences for each event between them, and the most, in px. */
const GAP = { event: 14, most: 130 };

/**
 * @param {State} state
 * @param {Run | null} run
 * @returns {Step[]} none unless the run on the page is the counterexample of a program
 */
export function stepsOf(state, run) {
  const story = showsCounterexample(state) && run?.trace.header.program ? storyOf(state, run) : [];
  const current = currentEntry(state, story);
  return story.map((entry, index) => ({ ...entry, isCurrent: index === current }));
}

/**
 * The violation, the states that show it, and the steps that the story leaves out.
 * @param {Step[]} steps
 * @param {CheckReport} report
 */
export const heading = (steps, { violation, folded }) => html`<div class="check-heading"
  tabindex="0"><p>${entryText(steps[steps.length - 1])}</p>
  ${violation?.states.map(
    ({ node, fields }) =>
      html`<p class="small">${t('core-violation.state', { node, fields: fields.join(', ') })}</p>`,
  )}${
    folded.length > 0
      ? html`<details class="small"><summary>${t('check-folded')}</summary>
        ${folded.map((step) => html`<p>${storyText(step)}</p>`)}</details>`
      : nothing
  }</div>`;

/**
 * @param {Store} store
 * @param {Step[]} steps
 * @param {Run} run
 */
export function stepList(store, steps, run) {
  const { height } = timeScaleOf(run, 'events');
  return storyList(store, steps, (index) => {
    const events = height(steps[index].tick) - height(steps[index - 1]?.tick ?? 0);
    return Math.min(GAP.event * events, GAP.most);
  });
}
