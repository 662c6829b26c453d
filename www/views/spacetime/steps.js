// Lists the steps of a counterexample (a violating run that the checker found) next to the
// space-time diagram. The browser lays out the text first, and the diagram then stretches its time
// axis so that each event lines up with its step.

import { html, nothing } from 'lit';
import { counterexampleStepText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { shownCounterexample } from '../../store/counterexample.js';
import { cachedTimeScale } from '../../trace/time-scale.js';
import { disclosure } from '../../ui/buttons.js';
import { nodeLabel } from '../../ui/names.js';
import { entryText, storyList } from '../story/list.js';
import { currentEntryIndex, displayedStory } from '../story/displayed.js';

/** @import { Explanation } from '../../store/counterexample.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */

/** @typedef {import('../story/entries.js').Entry & { isCurrent: boolean }} Step */

/**
 * The vertical gap between two steps of a counterexample in the list, in px: `perEvent` for each
 * event between the steps, but no more than `max`.
 */
const STEP_GAP = { perEvent: 14, max: 130 };

/**
 * Returns the steps of the checker's counterexample, and marks the current step.
 * @param {State} state
 * @param {Run | null} run
 * @returns {Step[]} empty unless the displayed run is the counterexample of a Python program
 */
export function counterexampleSteps(state, run) {
  const story =
    shownCounterexample(state) && run?.trace.header.program ? displayedStory(state, run) : [];
  const current = currentEntryIndex(state, story);
  return story.map((entry, index) => ({ ...entry, isCurrent: index === current }));
}

/**
 * Renders the heading of a counterexample. It describes the violation and the state of the nodes
 * involved, and has a collapsed list of any omitted steps.
 * @param {Step[]} steps
 * @param {Explanation} report
 * @param {string[]} names the custom names of the nodes
 */
export const counterexampleHeading = (
  steps,
  { violation, folded: omittedSteps },
  names,
) => html`<div class="check-heading"
  tabindex="0"><p>${entryText(steps[steps.length - 1])}</p>
  ${violation?.states.map(
    ({ node, fields }) =>
      html`<p class="small">${t('core-violation.state', { node: nodeLabel(names, node), fields: fields.join(', ') })}</p>`,
  )}${
    omittedSteps.length > 0
      ? disclosure(
          t('check-folded'),
          omittedSteps.map((step) => html`<p>${counterexampleStepText(step)}</p>`),
          'small',
        )
      : nothing
  }</div>`;

/**
 * Renders the list of steps. The more events lie between two steps, the wider the gap.
 * @param {Store} store
 * @param {Step[]} steps
 * @param {Run} run
 */
export function stepList(store, steps, run) {
  const { position } = cachedTimeScale(run, 'events');
  return storyList(store, steps, (index) => {
    const events = position(steps[index].tick) - position(steps[index - 1]?.tick ?? 0);
    return Math.min(STEP_GAP.perEvent * events, STEP_GAP.max);
  });
}
