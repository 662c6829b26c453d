// The "Many runs" tab is a front end of `bivouac sweep`. It charts a property or a measurement against
// one or two settings, and shows the individual runs of the selected point.

import { html, nothing } from 'lit';
import { t } from '../../i18n/index.js';
import { shownChart } from '../../store/chart.js';
import { button } from '../../ui/buttons.js';
import { defineView } from '../../ui/view.js';
import { settingsText } from './caption.js';
import { chart } from './chart.js';
import { chartSelectors, createChartDetails } from './form.js';
import { sweepView } from './job.js';
import { runsPart } from './runs.js';
import { cellName, cellText } from './texts.js';

/** @import { Chart } from '../../store/chart.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { SweepState } from './job.js' */

/**
 * A chart asks before it takes more than this many seconds: one that the user has just chosen, and
 * one from a link. The opening charts are small, and never ask.
 */
const SECONDS_MAX = { chosen: 600, linked: 10 };

/**
 * Says so if the chart is not about the program in the editor with the user's settings. That
 * happens when a link opens this tab and restores a draft, or when a search opens a counterexample.
 * @param {State} state
 */
const otherRunNote = ({ programs }) =>
  programs?.hasOtherRun()
    ? html`<p class="notice">${t('runs-program.other')}
        ${button('run-program', t('runs-program.run'), programs.runProgram)}</p>`
    : nothing;

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store, update, persistentState }, { commands }) => {
  /**
   * The index of the point that the user selected, and the scenario that was displayed at that time.
   * The selection is forgotten once the scenario changes.
   */
  const viewState = persistentState({
    picked: /** @type {{ index: number, scenario: string } | null} */ (null),
  });

  /** @param {Partial<Chart>} change */
  function changeChart(change) {
    const shown = shownChart(store.state());
    viewState.picked = null;
    if (shown)
      store.dispatch({ type: 'chart', chart: { ...shown.chart, ...change, text: undefined } });
  }
  const details = createChartDetails(changeChart, update);

  /** @param {SweepState} shown */
  function results({ state: { scenario, opened }, plan, job, stageJob }) {
    if (!plan || !job) return nothing;
    if (viewState.picked?.scenario !== scenario) viewState.picked = null;
    const selectedIndex = viewState.picked?.index ?? plan.stageCell;
    const pick = (/** @type {number} */ index) => {
      viewState.picked = { index, scenario };
      update();
    };
    const open = (/** @type {string} */ text) =>
      commands.openRun(text, { chart: { ...plan.chart, text: plan.sweep.text } });
    const formulaNote = plan.offer.formulaNotes?.[plan.chart.show];
    const lacksFormula = job.cells.some((cell) => cell && !cell.formula);
    const runs = job.cells[selectedIndex];
    const name = runs ? cellName(plan.axes, plan.positions[selectedIndex]) : '';
    return html`${stageJob ? html`<p data-figure="stage">${cellText(t('runs-stage'), stageJob.cells[0])}</p>` : nothing}
      ${chart(plan, job.cells, selectedIndex, pick)}
      <p class="quiet small">${settingsText(plan)} ${lacksFormula ? formulaNote : nothing}</p>
      ${runs ? runsPart(name, runs, { openedScenario: opened?.text ?? '', open }) : nothing}`;
  }

  return sweepView(commands, update, {
    subjectOf: shownChart,
    secondsMax: ({ chart }) => (chart ? SECONDS_MAX[chart.text ? 'linked' : 'chosen'] : Infinity),
    render: (shown) =>
      html`<div class="many-runs">${otherRunNote(shown.state)}${chartSelectors(shown, changeChart)}
        ${details(shown)}${shown.status}${results(shown)}</div>`,
  });
});
