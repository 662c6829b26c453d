// Shows the chart of "Many runs" alone, in place of the stage. If the step's goal lets the user
// change a setting, the first one is on the axis, and choosing a point changes it.

import { html, nothing } from 'lit';
import { defineView } from '../ui/view.js';
import { chart } from '../views/many-runs/chart.js';
import { summaryTexts } from '../views/many-runs/texts.js';
import { sweepView } from '../views/many-runs/view.js';
import { changeSettings } from './tasks/goal.js';

/** @import { Sweep } from '../views/many-runs/view.js' */
/** @import { Goal } from './tasks/goal.js' */

/** @type {import('../ui/view.js').Mount<import('./controller.js').LessonController>} */
export const mount = defineView(({ update }, control) => {
  const goal = () => /** @type {Goal} */ (control.step()?.task);
  const goalKey = () => goal()?.settings?.[0]?.key ?? '';

  /** @param {Sweep} sweep */
  function stepChart({ plan, work: { cells } }) {
    const [key, values] = plan.sweep.axes[0].split('=');
    if (key !== goalKey()) return chart(plan, cells, -1, null);
    const pick = (/** @type {number} */ index) =>
      changeSettings(goal(), control, { [key]: values.split(',')[index] });
    const runs = cells[plan.stageCell];
    return html`<p class="small">${runs && summaryTexts(runs).join(': ')}</p>
    ${chart(plan, cells, plan.stageCell, pick)}`;
  }

  return sweepView(control.commands, update, {
    requestedChoice: (offer) => ({ ...offer.initialChoice, keys: [goalKey()] }),
    render: (sweep, progress) => html`${stepChart(sweep)}
          ${sweep.work.phase === 'done' ? nothing : progress}`,
  });
});
