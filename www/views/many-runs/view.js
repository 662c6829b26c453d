// The "Many runs" tab is a front end of `bivouac sweep`. It charts a property or a measurement against
// one or two settings, and shows the individual runs of the selected point.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { isFramed } from '../../platform/browser.js';
import { shownChart } from '../../store/chart.js';
import { defineView } from '../../ui/view.js';
import { chartTitle, settingsText } from './caption.js';
import { chart } from './chart.js';
import { chartSelectors, createChartDetails } from './form.js';
import { sweepView } from './job.js';
import { runsPart } from './runs.js';
import { cellName } from './texts.js';

/** @import { Chart } from '../../store/chart.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { SweepState } from './job.js' */

/**
 * Says why the opening chart replaces that of a link or of the user.
 * @param {SweepState} shown
 */
const unfitNote = ({ subject: { unfit } }) =>
  unfit ? html`<p class="notice">${t('runs-unfit', { name: unfit })}</p>` : nothing;

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store, update, persistentState }, { commands }) => {
  /** The chart that the user has chosen last. Any other comes from a link, or is an opening chart. */
  const viewState = persistentState({ chosen: /** @type {Chart | undefined} */ (undefined) });
  /** @param {string} [point] */
  const select = (point) => store.dispatch({ type: 'stage', options: { point } });

  /** @param {Partial<Chart>} change */
  function changeChart(change) {
    const shown = shownChart(store.state());
    if (!shown) return;
    viewState.chosen = { ...shown.chart, ...change, text: undefined };
    store.dispatch({ type: 'chart', chart: viewState.chosen });
    select();
  }
  const details = createChartDetails(changeChart, update);

  /** @param {SweepState} shown */
  function results({ state: { stage, opened }, plan, job }) {
    if (!plan || !job) return nothing;
    const { cells } = job.results;
    const selectedIndex = Number(stage.point ?? plan.stageCell);
    const open = (/** @type {string} */ text) =>
      commands.openRun(text, { chart: { ...plan.chart, text: plan.sweep.text } });
    const formulaNote = plan.offer.formulaNotes?.[plan.chart.show];
    const lacksFormula = cells.some((cell) => cell && !cell.formula);
    const runs = cells[selectedIndex];
    const name = runs ? cellName(plan.axes, plan.positions[selectedIndex]) : '';
    return html`${plan.question ? nothing : html`<p class="runs-title">${chartTitle(plan)}</p>`}
      ${chart(plan, cells, selectedIndex, (index) => select(String(index)))}
      <p class="quiet small">${settingsText(plan, isFramed())} ${lacksFormula ? formulaNote : nothing}</p>
      ${runs ? runsPart(name, runs, { openedScenario: opened?.text ?? '', open }) : nothing}`;
  }

  return sweepView(commands, update, {
    subjectOf: shownChart,
    isRequested: ({ chart }) => chart === viewState.chosen,
    render: (shown) =>
      html`<div class="many-runs">${unfitNote(shown)}
        ${chartSelectors(shown, changeChart)}
        ${details(shown)}${shown.status}${results(shown)}</div>`,
  });
});
