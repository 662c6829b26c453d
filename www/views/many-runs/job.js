// Keeps the sweep of a chart running, and renders its status. The tab "Many runs" and the charts in
// lessons share it. A sweep starts by itself, and starts again when its scenario or chart changes.

import { sum } from 'd3-array';
import { html, nothing } from 'lit';
import { formatNumber, t } from '../../i18n/index.js';
import { usableSettings } from '../../store/state.js';
import { runCount } from '../../trace/run-count.js';
import { parseParams } from '../../scenario/text.js';
import { button } from '../../ui/buttons.js';
import { noRunNote } from '../placeholder.js';
import { chartFigure } from './chart.js';
import { planChart, sweepOf } from './plan.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Sweep } from '../../worker/sweep.js' */
/** @import { Plan, Subject } from './plan.js' */

/** @typedef {ReturnType<typeof createJob>} Job */
/**
 * What a view has to show. There is no `job` if the number of runs is wrong, and no `plan` until the
 * core has listed the points.
 * @typedef {{ state: State, subject: Subject, sweep: Sweep | null, job?: Job, plan?: Plan,
 *   status: unknown }} SweepState
 */

/**
 * The interval between redraws during a sweep. Drawing more often would slow the sweep, because
 * workers get no new tasks while the page draws.
 */
const REDRAW_MS = 200;
/** The status says how long a sweep will still take if that is more than this many seconds. */
const ANNOUNCED_SECONDS_MIN = 5;
/** A chart that the user has not asked for stops once it has been computed for this long. */
const UNREQUESTED_MS_MAX = 10_000;
/** A chart that the user has chosen stops as soon as it is expected to take more seconds than this. */
const REQUESTED_SECONDS_MAX = 600;
const RECENT_JOBS_MAX = 8;

/**
 * The current sweep. It is kept outside the view, and pauses while another tab is open.
 * @type {Job | undefined}
 */
let job;
/**
 * The sweeps that were shown last, so that the user can return to a chart without losing its runs.
 * @type {Job[]}
 */
let recentJobs = [];
/** Renders the view that shows the sweep. */
let updateViewer = () => {};

/**
 * Returns a text that is the same for equal sweeps.
 * @param {Sweep} sweep
 */
const keyOf = (sweep) =>
  JSON.stringify({ ...sweep, text: Object.entries(parseParams(sweep.text)).sort() });

/**
 * Creates a sweep that can be paused, stopped and continued. It stops by itself if it takes too long,
 * but not after the user has continued it.
 * @param {Sweep} sweep
 * @param {boolean} isRequested whether the user has chosen this chart
 * @param {Commands} commands
 */
function createJob(sweep, isRequested, commands) {
  const { results, run, table } = commands.createSweep(sweep);
  /** @type {AbortController | undefined} exists while the workers compute */
  let controller;
  let spentMs = 0;
  let isConfirmed = false;

  const own = {
    key: keyOf(sweep),
    results,
    table,
    phase: /** @type {'running' | 'done' | 'stopped' | 'failed'} */ ('running'),
    failure: '',
    /** Frees the workers until `resume` is called. */
    pause() {
      controller?.abort();
      controller = undefined;
    },
    resume() {
      if (own.phase !== 'running' || controller) return;
      const { signal } = (controller = new AbortController());
      run(signal, watchProgress(signal)).then(
        () => enter('done'),
        ({ message }) => {
          if (signal.aborted) return;
          own.failure = message;
          enter('failed');
        },
      );
    },
    /** Stops the sweep, or continues it. */
    toggle() {
      isConfirmed = true;
      enter(own.phase === 'running' ? 'stopped' : 'running');
    },
  };

  /** @param {typeof own.phase} phase */
  function enter(phase) {
    own.pause();
    own.phase = phase;
    updateViewer();
  }

  /**
   * Returns a callback for the sweep's progress, which redraws the chart and applies the time limits.
   * @param {AbortSignal} signal
   */
  function watchProgress(signal) {
    /** @type {Record<string, ReturnType<typeof setTimeout> | undefined>} */
    const timers = {};
    let shownProgress = 0;
    function redraw() {
      timers.redraw = undefined;
      shownProgress = results.progress;
      updateViewer();
    }
    function startCountdown() {
      const start = Date.now();
      signal.addEventListener('abort', () => (spentMs += Date.now() - start));
      return setTimeout(enter, UNREQUESTED_MS_MAX - spentMs, 'stopped');
    }
    signal.addEventListener('abort', () => Object.values(timers).forEach(clearTimeout));
    return () => {
      if (signal.aborted) return;
      if (!isConfirmed && !isRequested) timers.limit ??= startCountdown();
      else if (!isConfirmed && results.secondsLeft > REQUESTED_SECONDS_MAX) return enter('stopped');
      if (shownProgress === 0) redraw();
      else timers.redraw ??= setTimeout(redraw, REDRAW_MS);
    };
  }
  return own;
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
 * Says how many runs an unfinished chart has. Returns an empty text for a finished one.
 * @param {Job} job
 * @param {Plan} [plan]
 */
function shortfallText({ phase, results }, plan) {
  const count = sum(results.cells, (cell) => runCount(cell));
  const all = plan ? plan.sweep.runs * plan.points.filter(({ error }) => !error).length : 0;
  return phase === 'done' ? '' : t('runs-shortfall', { count, all });
}

/**
 * @param {Job} job
 * @param {Plan} [plan]
 */
function statusLine(job, plan) {
  const { phase, failure, results, toggle } = job;
  const isRunning = phase === 'running';
  const time = roughDuration(results.secondsLeft);
  const isLong = results.secondsLeft > ANNOUNCED_SECONDS_MIN;
  const args = { failure, time, isLong, shortfall: shortfallText(job, plan) };
  const text = phase === 'done' ? plan?.question : t(`runs-status.${phase}`, args);
  const left = isLong ? t('runs-status.left', args) : nothing;
  return html`<div class="runs-status" data-sweep=${phase}><p role="status">${text}</p>
    ${isRunning ? html`<progress value=${results.progress} aria-label=${text}></progress><span class="quiet small">${left}</span>` : nothing}
    ${phase === 'done' ? nothing : button('toggle-sweep', t(isRunning ? 'runs-stop' : 'runs-continue'), toggle)}</div>`;
}

/**
 * Whether a chart has results that can be saved. They must not be changing.
 * @param {Job} [job]
 */
export const canSave = (job) => job?.phase !== 'running' && Boolean(job?.results.progress);

/**
 * Creates a view that keeps a sweep running for the displayed scenario.
 * @param {Commands} commands
 * @param {() => void} update
 * @param {object} content
 * @param {(state: State) => Subject | null} content.subjectOf
 * @param {(state: State) => boolean} [content.isRequested] whether the user has chosen the chart
 * @param {(sweep: SweepState) => unknown} content.render
 * @returns {import('../../ui/view.js').View}
 */
export function sweepView(commands, update, { subjectOf, isRequested = () => false, render }) {
  /** @type {Plan | undefined} */
  let plan;
  updateViewer = update;

  return {
    reads: [
      'scenario',
      'preview',
      usableSettings,
      'ui',
      'phase',
      'chart',
      'description',
      ({ stage }) => stage.point,
    ],
    render(state) {
      plan = undefined;
      if (!usableSettings(state) || !state.ui) return noRunNote(state);
      const subject = subjectOf(state);
      const sweep = subject && sweepOf(subject);
      if (!sweep || job?.key !== keyOf(sweep)) {
        job?.pause();
        job = recentJobs.find(({ key }) => sweep && key === keyOf(sweep));
        if (sweep) {
          job ??= createJob(sweep, isRequested(state), commands);
          recentJobs = [...new Set([job, ...recentJobs])].slice(0, RECENT_JOBS_MAX);
        }
      }
      job?.resume();
      if (!subject) return html`<p class="notice">${t('runs-without-chance')}</p>`;
      if (sweep && job?.results.grid) plan = planChart(subject, sweep, job.results.grid);
      return render({ state, subject, sweep, job, plan, status: job && statusLine(job, plan) });
    },
    figure: () =>
      plan && job && canSave(job)
        ? chartFigure(plan, job.results.cells, shortfallText(job, plan))
        : null,
    dispose() {
      if (updateViewer === update) job?.pause();
    },
  };
}
