// The tab "Many runs" charts a property or a measurement against one or two settings, and shows the
// individual runs of the selected point. The sweep starts automatically, and restarts when the
// scenario changes. A lesson can show the chart alone.

import { html, nothing } from 'lit';
import { noRunNote } from '../placeholder.js';
import { t } from '../../i18n/index.js';
import { usableSettings } from '../../store/state.js';
import { button } from '../../ui/buttons.js';
import { dropDown, options } from '../../ui/fields.js';
import { defineView } from '../../ui/view.js';
import { chart, chartFigure } from './chart.js';
import { choiceOf, currentCell, factsOf, planSweep, positionsOf } from './plan.js';
import { runsPart } from './runs.js';
import { cellName, settingsText, shownName, summaryOf } from './texts.js';

/** @import { RunSet, ParsedScenario } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { ManyRuns, ManyRunsChoice } from '../../store/algorithm-ui.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Mount } from '../../ui/view.js' */
/** @import { Plan } from './plan.js' */

/**
 * @typedef {object} Work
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
const SHOW_MS = 200;

/**
 * The chosen chart and its sweep. They are kept outside the view, so that they survive switching to
 * another tab.
 */
const kept = {
  algorithm: '',
  choice: /** @type {ManyRunsChoice | null} */ (null),
  plan: /** @type {Plan | null} */ (null),
  work: /** @type {Work | null} */ (null),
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
function selects(offer, parsed, { show, keys }, choose) {
  const [first, second = ''] = keys;
  const all = offer.axes.map(({ key }) => key);
  const axisName = (/** @type {string} */ key) =>
    offer.axes.find((axis) => axis.key === key)?.label ?? '–';
  const showName = (/** @type {string} */ text) => {
    const [fact, marked] = text.split('=');
    return shownName(fact, marked);
  };
  const against = (/** @type {string[]} */ ...next) => ({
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
  const untied = offer.axes.filter(({ tied }) => !tied).map(({ key }) => key);
  const others = ['', ...untied.filter((key) => key !== first)];
  const secondAxis = select('and', options(others, second, axisName), (key) => against(first, key));
  return html`<div class="runs-choices">
    ${select('show', options(factsOf(offer, parsed), show, showName), (show) => ({ show, keys }))}
    ${select('against', options(all, first, axisName), (key) => against(key, second))}
    ${untied.includes(first) && others.length > 1 ? secondAxis : nothing}</div>`;
}

/**
 * @param {Plan} plan
 * @param {Work} work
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
 * @returns {Work}
 */
function start({ sweep }, commands, update) {
  kept.work?.controller.abort();
  const controller = new AbortController();
  const key = JSON.stringify(sweep);
  /** @type {Work} */
  const work = { key, phase: 'running', progress: 0, cells: [], controller, failure: '' };
  const timer = setInterval(update, SHOW_MS);
  const end = (/** @type {Partial<Work>} */ change) => {
    Object.assign(work, change);
    clearInterval(timer);
    controller.abort();
    update();
  };
  commands
    .sweep(sweep, {
      signal: controller.signal,
      onCell: (index, cell) => (work.cells[index] = cell),
      onProgress: (share) => (work.progress = share),
    })
    .then(
      () => end({ phase: 'done' }),
      ({ code, message }) =>
        end(code === 'STOPPED' ? { phase: 'stopped' } : { phase: 'failed', failure: message }),
    );
  return work;
}

/**
 * The goal of a lesson step, whose setting is on the chart's axis.
 * @typedef {{ settingKey: () => string, change: (changes: Record<string, string>) => unknown }} Task
 */

/**
 * The chart as a lesson shows it. Choosing a point changes the setting of the step's goal.
 * @param {Task} task
 * @param {ParsedScenario} parsed
 * @param {Plan} plan
 * @param {Work} work
 */
function lessonChart(task, parsed, plan, { cells }) {
  const [key, values] = plan.sweep.axes[0].split('=');
  const pick = (/** @type {number} */ index) =>
    key === task.settingKey() && task.change({ [key]: values.split(',')[index] });
  const chosen = currentCell(plan.axes, parsed);
  return html`<p class="small">${cells[chosen] && summaryOf(cells[chosen]).join(': ')}</p>
    ${chart(plan, cells, chosen, pick)}`;
}

/** @type {Mount<{ commands: Commands, task?: Task }>} */
export const mount = defineView(({ update, keep }, { commands, task }) => {
  /**
   * The index of the chart point that the user selected, and the scenario that was displayed at
   * that time. The selection is ignored once the scenario changes.
   */
  const input = keep({ picked: { index: 0, scenario: '' } });

  /** @param {ManyRunsChoice} choice */
  function choose(choice) {
    Object.assign(kept, { choice, opened: '' });
    input.picked = { index: 0, scenario: '' };
    update();
  }

  /** @param {string} scenario */
  function open(scenario) {
    kept.opened = scenario;
    commands.openRun(scenario);
  }

  /**
   * @param {State} state
   * @param {ParsedScenario} parsed
   * @param {Plan} plan
   * @param {Work} work
   */
  function results({ scenario, opened }, parsed, plan, { cells }) {
    const chosen =
      input.picked.scenario === scenario ? input.picked.index : currentCell(plan.axes, parsed);
    const pick = (/** @type {number} */ index) => {
      input.picked = { index, scenario };
      update();
    };
    const name = cellName(plan.axes, positionsOf(plan.axes)[chosen]);
    const runs = cells[chosen];
    return html`${chart(plan, cells, chosen, pick)}
      <p class="quiet small">${settingsText(plan)}</p>
      ${runs ? runsPart(name, runs, { shown: opened?.text ?? '', open }) : nothing}`;
  }

  return {
    reads: ['scenario', usableSettings, 'ui'],
    render(state) {
      const parsed = usableSettings(state);
      const offer = parsed && state.ui?.manyRuns(parsed);
      if (!parsed || !offer) return noRunNote();
      if (kept.algorithm !== parsed.algorithm)
        Object.assign(kept, { algorithm: parsed.algorithm, choice: null });
      const wanted = task ? { ...offer.first, keys: [task.settingKey()] } : kept.choice;
      const choice = choiceOf(offer, parsed, wanted);
      const staying = state.opened?.text === kept.opened && kept.plan;
      const plan = staying || planSweep(state.scenario, parsed, offer, choice);
      const isCurrent = kept.work?.key === JSON.stringify(plan.sweep);
      const work = (isCurrent && kept.work) || start(plan, commands, update);
      Object.assign(kept, { plan, work });
      const toggle = () => {
        if (work.phase !== 'running') kept.work = null;
        work.controller.abort();
        update();
      };
      if (task)
        return html`${lessonChart(task, parsed, plan, work)}
          ${work.phase === 'done' ? nothing : status(plan, work, toggle)}`;
      return html`<div class="many-runs">${selects(offer, parsed, choice, choose)}
        ${status(plan, work, toggle)}${results(state, parsed, plan, work)}</div>`;
    },
    figure: () =>
      kept.plan && kept.work?.phase === 'done' ? chartFigure(kept.plan, kept.work.cells) : null,
    dispose() {
      if (kept.work?.phase !== 'running') return;
      kept.work.controller.abort();
      kept.work = null;
    },
  };
});
