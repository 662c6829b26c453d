// Shows the chart of "Many runs" alone, in place of the stage. If the step's goal lets the user
// change a setting, the first one is on the axis, and choosing a point changes it.

import { html, nothing } from 'lit';
import { shownChart } from '../store/chart.js';
import { defineView } from '../ui/view.js';
import { offeredAxes } from '../views/many-runs/axes.js';
import { chart } from '../views/many-runs/chart.js';
import { sweepView } from '../views/many-runs/job.js';
import { summaryTexts } from '../views/many-runs/texts.js';
import { changeSettings } from './tasks/goal.js';

/** @import { State } from '../store/state.js' */
/** @import { SweepState } from '../views/many-runs/job.js' */
/** @import { Goal } from './tasks/goal.js' */

/** @type {import('../ui/view.js').Mount<import('./controller.js').LessonController>} */
export const mount = defineView(({ update }, control) => {
  const goal = () => /** @type {Goal} */ (control.step()?.task);
  const goalKey = () => goal()?.settings?.[0]?.key ?? '';

  /** @param {State} state */
  function subjectOf(state) {
    const opening = shownChart({ ...state, chart: null });
    const against =
      opening && offeredAxes(opening.parsed, opening.offer, state.description).get(goalKey());
    return against ? { ...opening, chart: { ...opening.chart, against, and: '' } } : opening;
  }

  /** @param {SweepState} shown */
  function stepChart({ plan, job }) {
    if (!plan || !job) return nothing;
    const { cells } = job.results;
    const { key, values } = plan.axes[0];
    if (key !== goalKey()) return chart(plan, cells, -1, null);
    const pick = (/** @type {number} */ index) =>
      changeSettings(goal(), control, { [key]: values[index] });
    const runs = cells[plan.stageCell];
    return html`<p class="small">${runs && summaryTexts(runs).join(': ')}</p>
    ${chart(plan, cells, plan.stageCell, pick)}`;
  }

  return sweepView(control.commands, update, {
    subjectOf,
    render: (shown) => html`${stepChart(shown)}
          ${shown.job?.phase === 'done' ? nothing : shown.status}`,
  });
});
