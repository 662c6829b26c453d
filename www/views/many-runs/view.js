// The tab "Many runs" charts a property or a measurement against one or two settings, and shows the
// individual runs of the selected point. The sweep starts automatically, and restarts when the
// scenario changes. A lesson can show the chart alone.

import { html, nothing } from 'lit';
import { noRunNote } from '../placeholder.js';
import { t } from '../../i18n/index.js';
import { usableSettings } from '../../store/state.js';
import { button } from '../../ui/buttons.js';
import { dropDown, selectOptions } from '../../ui/setting-fields.js';
import { defineView } from '../../ui/view.js';
import { chart, chartFigure } from './chart.js';
import { resolveChoice, currentCell, chartableFacts, planSweep, cellPositions } from './plan.js';
import { runsPart } from './runs.js';
import { cellName, settingsText, quantityName, summaryTexts } from './texts.js';

/** @import { RunSet, ParsedScenario } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { ManyRuns, ManyRunsChoice } from '../../store/algorithm-ui.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { Plan } from './plan.js' */

/**
 * @typedef {object} SweepJob
 * @property {string} key the sweep as JSON, to detect changes
 * @property {'running' | 'done' | 'stopped' | 'failed'} phase
 * @property {number} progress from 0 to 1
 * @property {(RunSet | undefined)[]} cells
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
};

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
function startSweep({ sweep }, commands, update) {
  tabState.work?.controller.abort();
  const controller = new AbortController();
  const key = JSON.stringify(sweep);
  /** @type {SweepJob} */
  const work = { key, phase: 'running', progress: 0, cells: [], controller, failure: '' };
  const timer = setInterval(update, REDRAW_MS);
  const end = (/** @type {Partial<SweepJob>} */ change) => {
    Object.assign(work, change);
    clearInterval(timer);
    controller.abort();
    update();
  };
  commands
    .sweep(sweep, {
      signal: controller.signal,
      onCell: (index, cell) => (work.cells[index] = cell),
      onProgress: (fraction) => (work.progress = fraction),
    })
    .then(
      () => end({ phase: 'done' }),
      ({ code, message }) =>
        end(code === 'STOPPED' ? { phase: 'stopped' } : { phase: 'failed', failure: message }),
    );
  return work;
}

/**
 * The setting on the axis of a lesson's chart, if its step lets the user change one.
 * @typedef {{ key?: string, change?: (changes: Record<string, string>) => unknown }} LessonAxis
 */

/**
 * The chart as a lesson shows it. Choosing a point changes the setting of the step.
 * @param {LessonAxis} axis
 * @param {ParsedScenario} parsed
 * @param {Plan} plan
 * @param {SweepJob} work
 */
function lessonChart(axis, parsed, plan, { cells }) {
  const [key, values] = plan.sweep.axes[0].split('=');
  if (key !== axis.key) return chart(plan, cells, -1, null);
  const pick = (/** @type {number} */ index) => axis.change?.({ [key]: values.split(',')[index] });
  const selectedIndex = currentCell(plan.axes, parsed);
  return html`<p class="small">${cells[selectedIndex] && summaryTexts(cells[selectedIndex]).join(': ')}</p>
    ${chart(plan, cells, selectedIndex, pick)}`;
}

/** @type {Mount<{ commands: Commands, lessonAxis?: () => LessonAxis }>} */
export const mount = defineView(({ update, persistentState }, { commands, lessonAxis }) => {
  /**
   * The index of the chart point that the user selected, and the scenario that was displayed at
   * that time. The selection is ignored once the scenario changes.
   */
  const viewState = persistentState({ picked: { index: 0, scenario: '' } });

  /** @param {ManyRunsChoice} choice */
  function choose(choice) {
    Object.assign(tabState, { choice, opened: '' });
    viewState.picked = { index: 0, scenario: '' };
    update();
  }

  /** @param {string} scenario */
  function open(scenario) {
    tabState.opened = scenario;
    commands.openRun(scenario);
  }

  /**
   * @param {State} state
   * @param {ParsedScenario} parsed
   * @param {Plan} plan
   * @param {SweepJob} work
   */
  function results({ scenario, opened }, parsed, plan, { cells }) {
    const selectedIndex =
      viewState.picked.scenario === scenario
        ? viewState.picked.index
        : currentCell(plan.axes, parsed);
    const pick = (/** @type {number} */ index) => {
      viewState.picked = { index, scenario };
      update();
    };
    const name = cellName(plan.axes, cellPositions(plan.axes)[selectedIndex]);
    const runs = cells[selectedIndex];
    return html`${chart(plan, cells, selectedIndex, pick)}
      <p class="quiet small">${settingsText(plan)}</p>
      ${runs ? runsPart(name, runs, { openedScenario: opened?.text ?? '', open }) : nothing}`;
  }

  return {
    reads: ['scenario', 'preview', usableSettings, 'ui', 'phase'],
    render(state) {
      const parsed = usableSettings(state);
      const offer = parsed && state.ui?.manyRuns(parsed);
      if (!parsed || !offer) return noRunNote(state);
      if (tabState.algorithm !== parsed.algorithm)
        Object.assign(tabState, { algorithm: parsed.algorithm, choice: null });
      const requestedChoice = lessonAxis
        ? { ...offer.initialChoice, keys: [lessonAxis().key ?? ''] }
        : tabState.choice;
      const choice = resolveChoice(offer, parsed, requestedChoice);
      const frozenPlan = state.opened?.text === tabState.opened && tabState.plan;
      const plan = frozenPlan || planSweep(state.scenario, parsed, offer, choice);
      const isCurrent = tabState.work?.key === JSON.stringify(plan.sweep);
      const work = (isCurrent && tabState.work) || startSweep(plan, commands, update);
      Object.assign(tabState, { plan, work });
      const toggle = () => {
        if (work.phase !== 'running') tabState.work = null;
        work.controller.abort();
        update();
      };
      if (lessonAxis)
        return html`${lessonChart(lessonAxis(), parsed, plan, work)}
          ${work.phase === 'done' ? nothing : status(plan, work, toggle)}`;
      return html`<div class="many-runs">${chartSelectors(offer, parsed, choice, choose)}
        ${status(plan, work, toggle)}${results(state, parsed, plan, work)}</div>`;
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
  };
});
