// The "Many runs" tab charts a property or a measurement against one or two settings, and shows the
// individual runs of the selected point. The sweep starts automatically, and restarts when the
// scenario changes.

import { html, nothing } from 'lit';
import { noRunNote } from '../placeholder.js';
import { t } from '../../i18n/index.js';
import { usableSettings } from '../../store/state.js';
import { button } from '../../ui/buttons.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { defineView } from '../../ui/view.js';
import { chart, chartFigure } from './chart.js';
import { resolveChoice, chartableFacts, planSweep, cellPositions } from './plan.js';
import { runsPart } from './runs.js';
import { cellName, cellText, settingsText, quantityName } from './texts.js';

/** @import { RunSet, ParsedScenario } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { ManyRuns, ManyRunsChoice } from '../../store/algorithm-ui.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { Plan } from './plan.js' */

/**
 * @typedef {object} SweepJob
 * @property {string} key the sweeps as JSON, to detect changes
 * @property {'running' | 'done' | 'stopped' | 'failed'} phase
 * @property {number} progress from 0 to 1
 * @property {(RunSet | undefined)[]} cells
 * @property {RunSet} [stageRuns] the runs of the scenario on the stage, if the chart lacks it
 * @property {AbortController} controller
 * @property {string} failure
 */

/**
 * The interval between redraws during a sweep. Drawing more often would slow the sweep, because
 * workers get no new tasks while the page draws.
 */
const REDRAW_MS = 200;

/**
 * The chosen chart and its sweep. They are kept outside the view, so that they survive switching to
 * another tab.
 */
const tabState = {
  algorithm: '',
  choice: /** @type {ManyRunsChoice | null} */ (null),
  plan: /** @type {Plan | null} */ (null),
  work: /** @type {SweepJob | null} */ (null),
  /**
   * The scenario of the run that the user opened from the chart. While that run is displayed, the
   * chart stays as it is instead of starting a new sweep.
   */
  opened: '',
  /** The index of the point to which that run belongs. */
  openedCell: -1,
};

/** @param {Plan} plan */
const jobKey = ({ sweep, stageSweep }) => JSON.stringify([sweep, stageSweep]);

/**
 * @param {ManyRuns} offer
 * @param {ParsedScenario} parsed
 * @param {ManyRunsChoice} choice
 * @param {(choice: ManyRunsChoice) => void} choose
 */
function chartSelectors(offer, parsed, { show, keys }, choose) {
  const [first, second = ''] = keys;
  const all = offer.axes.map(({ key }) => key);
  const axisName = (/** @type {string} */ key) =>
    offer.axes.find((axis) => axis.key === key)?.label ?? '–';
  const showName = (/** @type {string} */ text) => {
    const [fact, marked] = text.split('=');
    return quantityName(fact, marked);
  };
  const choiceWithAxes = (/** @type {string[]} */ ...next) => ({
    show,
    keys: [...new Set(next)].filter(Boolean),
  });
  /**
   * @param {string} name
   * @param {unknown} list
   * @param {(value: string) => ManyRunsChoice} next
   */
  const select = (name, list, next) =>
    dropDown(name, t(`runs-choose.${name}`), list, (value) => choose(next(value)));
  const untiedKeys = offer.axes.filter(({ tiedSettings }) => !tiedSettings).map(({ key }) => key);
  const others = ['', ...untiedKeys.filter((key) => key !== first)];
  const secondAxis = select('and', selectOptions(others, second, axisName), (key) =>
    choiceWithAxes(first, key),
  );
  return html`<div class="runs-choices">
    ${select('show', selectOptions(chartableFacts(offer, parsed), show, showName), (show) => ({ show, keys }))}
    ${select('against', selectOptions(all, first, axisName), (key) => choiceWithAxes(key, second))}
    ${untiedKeys.includes(first) && others.length > 1 ? secondAxis : nothing}</div>`;
}

/**
 * @param {Plan} plan
 * @param {SweepJob} work
 * @param {() => void} toggle stops the sweep, or restarts it
 */
function status({ question, note }, { phase, progress, failure }, toggle) {
  const isRunning = phase === 'running';
  const text = phase === 'done' ? question || note : t(`runs-status.${phase}`, { failure });
  const stop = button('toggle-sweep', t(isRunning ? 'runs-stop' : 'runs-again'), toggle);
  return html`<div class="runs-status" data-sweep=${phase}><p role="status">${text}</p>
    ${isRunning ? html`<progress value=${progress} aria-label=${text}></progress>` : nothing}
    ${phase === 'done' ? nothing : stop}</div>`;
}

/**
 * @param {Plan} plan
 * @param {Commands} commands
 * @param {() => void} update
 * @returns {SweepJob}
 */
function startSweep(plan, commands, update) {
  const { sweep, stageSweep } = plan;
  tabState.work?.controller.abort();
  const controller = new AbortController();
  const { signal } = controller;
  const key = jobKey(plan);
  /** @type {SweepJob} */
  const work = { key, phase: 'running', progress: 0, cells: [], controller, failure: '' };
  const timer = setInterval(update, REDRAW_MS);
  const end = (/** @type {Partial<SweepJob>} */ change) => {
    Object.assign(work, change);
    clearInterval(timer);
    controller.abort();
    update();
  };
  // The workers take their tasks in order, so the scenario on the stage is measured first.
  Promise.all([
    stageSweep &&
      commands.sweep(stageSweep, { signal, onCell: (_, runs) => (work.stageRuns = runs) }),
    commands.sweep(sweep, {
      signal,
      onCell: (index, cell) => (work.cells[index] = cell),
      onProgress: (fraction) => (work.progress = fraction),
    }),
  ]).then(
    () => end({ phase: 'done' }),
    ({ code, message }) =>
      end(code === 'STOPPED' ? { phase: 'stopped' } : { phase: 'failed', failure: message }),
  );
  return work;
}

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

/**
 * @typedef {{ state: State, offer: ManyRuns, parsed: ParsedScenario, choice: ManyRunsChoice,
 *   plan: Plan, work: SweepJob }} Sweep
 */

/**
 * Creates a view that keeps a sweep running for the displayed scenario.
 * @param {Commands} commands
 * @param {() => void} update
 * @param {{ requestedChoice: (offer: ManyRuns) => ManyRunsChoice | null,
 *   render: (sweep: Sweep, progress: unknown) => unknown }} content `progress` is the rendered
 *   status of the sweep
 * @returns {import('../../ui/view.js').View}
 */
export const sweepView = (commands, update, { requestedChoice, render }) => ({
  reads: ['scenario', 'preview', usableSettings, 'ui', 'phase', 'program'],
  render(state) {
    const parsed = usableSettings(state);
    const offer = parsed && state.ui?.manyRuns(parsed);
    if (!parsed || !offer) return noRunNote(state);
    if (state.program.error && state.programs?.hasOtherRun())
      return html`<p class="notice">${t('runs-program.error')}</p>`;
    if (tabState.algorithm !== parsed.algorithm)
      Object.assign(tabState, { algorithm: parsed.algorithm, choice: null });
    const choice = resolveChoice(offer, parsed, requestedChoice(offer));
    const frozenPlan = state.opened?.text === tabState.opened && tabState.plan;
    const plan = frozenPlan || planSweep(state.scenario, parsed, offer, choice);
    const isCurrent = tabState.work?.key === jobKey(plan);
    const work = (isCurrent && tabState.work) || startSweep(plan, commands, update);
    Object.assign(tabState, { plan, work });
    const toggle = () => {
      if (work.phase !== 'running') tabState.work = null;
      work.controller.abort();
      update();
    };
    return render({ state, offer, parsed, choice, plan, work }, status(plan, work, toggle));
  },
  figure: () =>
    tabState.plan && tabState.work?.phase === 'done'
      ? chartFigure(tabState.plan, tabState.work.cells)
      : null,
  dispose() {
    if (tabState.work?.phase !== 'running') return;
    tabState.work.controller.abort();
    tabState.work = null;
  },
});

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ update, persistentState }, { commands }) => {
  /**
   * The index of the chart point that the user selected, and the scenario that was displayed at
   * that time. The selection is forgotten once the scenario changes.
   */
  const viewState = persistentState({
    picked: /** @type {{ index: number, scenario: string } | null} */ (null),
  });

  /** @param {ManyRunsChoice} choice */
  function choose(choice) {
    Object.assign(tabState, { choice, opened: '' });
    viewState.picked = null;
    update();
  }

  /**
   * @param {State} state
   * @param {Plan} plan
   * @param {SweepJob} work
   */
  function results({ scenario, opened }, plan, { cells, stageRuns }) {
    const isOpenedFromChart = opened?.text === tabState.opened;
    const stageCell = isOpenedFromChart ? tabState.openedCell : plan.stageCell;
    if (viewState.picked?.scenario !== scenario) viewState.picked = null;
    const selectedIndex = viewState.picked?.index ?? stageCell;
    const pick = (/** @type {number} */ index) => {
      viewState.picked = { index, scenario };
      update();
    };
    const open = (/** @type {string} */ text) => {
      Object.assign(tabState, { opened: text, openedCell: selectedIndex });
      commands.openRun(text);
    };
    const runs = cells[selectedIndex];
    const name = runs ? cellName(plan.axes, cellPositions(plan.axes)[selectedIndex]) : '';
    return html`${stageCell < 0 ? html`<p data-figure="stage">${cellText(t('runs-stage'), stageRuns)}</p>` : nothing}
      ${chart(plan, cells, selectedIndex, pick)}
      <p class="quiet small">${settingsText(plan)}</p>
      ${runs ? runsPart(name, runs, { openedScenario: opened?.text ?? '', open }) : nothing}`;
  }

  return sweepView(commands, update, {
    requestedChoice: () => tabState.choice,
    render: ({ state, offer, parsed, choice, plan, work }, progress) =>
      html`<div class="many-runs">${otherRunNote(state)}${chartSelectors(offer, parsed, choice, choose)}
        ${progress}${results(state, plan, work)}</div>`,
  });
});
