// Keeps the sweep of a chart running, and renders its status. The tab "Many runs" and the charts in
// lessons share it. A sweep starts by itself, and starts again when its scenario or chart changes.

import { html, nothing } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import { usableSettings } from '../../store/state.js';
import { parseParams } from '../../trace/scenario.js';
import { button } from '../../ui/buttons.js';
import { noRunNote } from '../placeholder.js';
import { chartFigure } from './chart.js';
import { planChart, sweepOf } from './plan.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Sweep, SweepResults } from '../../worker/sweep.js' */
/** @import { Plan, Subject } from './plan.js' */

/**
 * @typedef {SweepResults & { key: string, failure: string, controller: AbortController,
 *   phase: 'running' | 'asking' | 'done' | 'stopped' | 'failed', confirm: () => void }} Job a sweep
 *   and its results so far. It is `asking` while it waits for `confirm`, because it would take long
 */
/**
 * What a view has to show. There is no `job` if the number of runs is wrong, and no `plan` until the
 * core has listed the points. `stageJob` measures the scenario on the stage if no point does.
 * @typedef {{ state: State, subject: Subject, sweep: Sweep | null, job?: Job, stageJob?: Job,
 *   plan?: Plan, status: unknown }} SweepState
 */

/**
 * The interval between redraws during a sweep. Drawing more often would slow the sweep, because
 * workers get no new tasks while the page draws.
 */
const REDRAW_MS = 200;
/** The status says how long a sweep will still take if that is more than this many seconds. */
const ANNOUNCED_SECONDS_MIN = 5;

/**
 * The current sweeps. They are kept outside the view, and pause while another tab is open.
 * @type {{ chart?: Job, stage?: Job }}
 */
const jobs = {};
/** The view that shows the sweeps. While there is none, `whenShown` waits for the next. */
const viewer = { update() {}, whenShown: Promise.resolve(), resume() {} };

/**
 * Returns a text that is the same for equal sweeps.
 * @param {Sweep} sweep
 */
const keyOf = (sweep) =>
  JSON.stringify({ ...sweep, text: Object.entries(parseParams(sweep.text)).sort() });

/**
 * @param {Sweep} sweep
 * @param {number} secondsMax the sweep asks before it takes longer
 * @param {Commands} commands
 * @returns {Job}
 */
function startJob(sweep, secondsMax, commands) {
  const controller = new AbortController();
  /** @type {Promise<void> | undefined} */
  let confirmation;
  /** @type {Job} */
  const job = {
    key: keyOf(sweep),
    phase: 'running',
    cells: [],
    progress: 0,
    secondsLeft: 0,
    failure: '',
    controller,
    confirm() {},
  };
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let redrawTimer;
  function redraw() {
    clearTimeout(redrawTimer);
    redrawTimer = undefined;
    viewer.update();
  }
  /** @param {Partial<Job>} change */
  function changeJob(change) {
    Object.assign(job, change);
    redraw();
  }
  /** @param {SweepResults} results */
  function onProgress(results) {
    const isFirstPoint = job.progress === 0 && results.progress > 0;
    Object.assign(job, results);
    if (isFirstPoint) redraw();
    else redrawTimer ??= setTimeout(redraw, REDRAW_MS);
    if (job.secondsLeft > secondsMax)
      confirmation ??= new Promise((resolve) => {
        controller.signal.addEventListener('abort', () => resolve());
        changeJob({ phase: 'asking', confirm: () => (resolve(), changeJob({ phase: 'running' })) });
      });
    return Promise.all([confirmation, viewer.whenShown]);
  }
  commands
    .sweep(sweep, { signal: controller.signal, onProgress })
    .then(
      (results) => changeJob({ ...results, phase: 'done' }),
      ({ code, message }) =>
        changeJob(
          code === 'STOPPED' ? { phase: 'stopped' } : { phase: 'failed', failure: message },
        ),
    )
    .finally(() => controller.abort());
  return job;
}

/**
 * Formats an estimate, such as "3 hours".
 * @param {number} seconds
 */
function roughDuration(seconds) {
  const units = Object.entries({ day: 86_400, hour: 3600, minute: 60 });
  const [unit, length] = units.find(([, length]) => seconds >= 2 * length) ?? ['second', 1];
  const amount = Math.round(seconds / length);
  return formatNumber(amount, {
    style: 'unit',
    unit,
    unitDisplay: 'long',
    maximumSignificantDigits: 2,
  });
}

/**
 * @param {Job} job
 * @param {string} question
 * @param {() => void} toggle stops the sweep, or starts it
 */
function statusLine({ phase, progress, secondsLeft, failure }, question, toggle) {
  const isRunning = phase === 'running';
  const time = roughDuration(secondsLeft);
  const text = phase === 'done' ? question : t(`runs-status.${phase}`, { failure, time });
  const left = secondsLeft > ANNOUNCED_SECONDS_MIN ? t('runs-status.left', { time }) : nothing;
  const label = t(isRunning ? 'runs-stop' : phase === 'asking' ? 'runs-start' : 'runs-again');
  return html`<div class="runs-status" data-sweep=${phase}><p role="status">${text}</p>
    ${isRunning ? html`<progress value=${progress} aria-label=${text}></progress><span class="quiet small">${left}</span>` : nothing}
    ${phase === 'done' ? nothing : button('toggle-sweep', label, toggle)}</div>`;
}

/**
 * Creates a view that keeps a sweep running for the displayed scenario.
 * @param {Commands} commands
 * @param {() => void} update
 * @param {object} content
 * @param {(state: State) => Subject | null} content.subjectOf
 * @param {(state: State) => number} [content.secondsMax] a longer sweep asks before it goes on
 * @param {(sweep: SweepState) => unknown} content.render
 * @returns {import('../../ui/view.js').View}
 */
export function sweepView(commands, update, { subjectOf, secondsMax, render }) {
  /** @type {Plan | undefined} */
  let plan;
  viewer.update = update;
  viewer.resume();

  /** @type {(name: keyof typeof jobs, sweep: Sweep | null | undefined, seconds?: number) => Job | undefined} */
  function keepRunning(name, sweep, seconds = Infinity) {
    if (sweep && jobs[name]?.key === keyOf(sweep)) return jobs[name];
    jobs[name]?.controller.abort();
    return (jobs[name] = sweep ? startJob(sweep, seconds, commands) : undefined);
  }

  /** @param {Job} job */
  function toggle({ phase, confirm }) {
    if (phase === 'asking') return confirm();
    if (phase === 'running') return Object.values(jobs).forEach((job) => job?.controller.abort());
    for (const name of /** @type {const} */ (['chart', 'stage']))
      if (jobs[name]?.phase !== 'done') keepRunning(name, null);
    update();
  }

  return {
    reads: [
      'scenario',
      'preview',
      usableSettings,
      'ui',
      'phase',
      'program',
      'chart',
      'description',
    ],
    render(state) {
      plan = undefined;
      if (!usableSettings(state) || !state.ui) return noRunNote(state);
      if (state.program.error && state.programs?.hasOtherRun())
        return html`<p class="notice">${t('runs-program.error')}</p>`;
      const subject = subjectOf(state);
      const sweep = subject && sweepOf(subject);
      const job = keepRunning('chart', sweep, secondsMax?.(state));
      if (subject && sweep && job?.grid) plan = planChart(subject, sweep, job.grid);
      const stageJob = keepRunning('stage', plan?.stageSweep);
      if (!subject) return html`<p class="notice">${t('runs-without-chance')}</p>`;
      const busyJob = job?.phase === 'done' && stageJob ? stageJob : job;
      const status = busyJob && statusLine(busyJob, plan?.question ?? '', () => toggle(busyJob));
      return render({ state, subject, sweep, job, stageJob, plan, status });
    },
    figure: () =>
      plan && jobs.chart?.phase === 'done' ? chartFigure(plan, jobs.chart.cells) : null,
    dispose() {
      if (viewer.update === update)
        viewer.whenShown = new Promise((resolve) => (viewer.resume = resolve));
    },
  };
}
