// Stopping a chart loses nothing, and a chart that nobody has asked for stops after ten seconds.
// The core is real, but the clock and the workers are simulated.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shownChart } from '../../www/store/chart.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { canSave, sweepView } from '../../www/views/many-runs/job.js';
import { stoppedError } from '../../www/worker/supervised-worker.js';
import { createSweep } from '../../www/worker/sweep.js';
import { chartState, finishedSweep } from './support/charts.js';
import { settle } from './support/controlled-workers.js';
import { call } from './support/core.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';

/** A pool whose requests wait in `waiting` until the test calls them, or until they are stopped. */
function heldPool(size) {
  const waiting = new Set();
  const request = (message, { signal } = {}) =>
    new Promise((resolve, reject) => {
      if (!signal) return resolve(call(message));
      if (signal.aborted) return reject(stoppedError());
      const answer = () => (waiting.delete(answer), resolve(call(message)));
      waiting.add(answer);
      signal.addEventListener('abort', () => (waiting.delete(answer), reject(stoppedError())));
    });
  return { size, request, waiting };
}

test('a chart that was stopped and continued has the CSV and the points of one that was not', async () => {
  const text = 'v=2&alg=neighbours&n=6&graph=random';
  let stops = 0;
  for (let seed = FIRST_SEED; seed < FIRST_SEED + byLevel(4, 10, 300); seed++) {
    const pick = chooser(seed);
    const axes = pick(['loss=0.1'], ['n=3,6', 't=0,4']);
    const sweep = { text, axes, fact: 'rounds', marked: null, runs: pick(1, 20, 110) };
    const pool = heldPool(pick(1, 2, 5));
    const { results, run, table } = createSweep(pool, sweep);
    const problem = `seed ${seed}: ${JSON.stringify(sweep)}`;
    while (results.progress < 1) {
      const controller = new AbortController();
      run(controller.signal).catch(() => {});
      for (let answers = pick(0, 1, 2, 3, 5, 8, 13); answers > 0; answers--) {
        if (pool.waiting.size > 0) pick(...pool.waiting)();
        // A stop can also come between an answer and the code that waits for it.
        if (answers > 1 || pick(true, false)) await settle();
      }
      const { progress } = results;
      controller.abort();
      stops += 1;
      // What can be saved now has every run that has finished.
      const [header, ...rows] = await table('rounds');
      const total = (name) => rows.reduce((sum, row) => sum + Number(row[header.indexOf(name)]), 0);
      const planned = sweep.runs * axes.length ** 2;
      assert.equal(total('runs') + total('refused'), Math.round(progress * planned), problem);
    }
    const whole = await finishedSweep(sweep);
    assert.deepEqual(await table('rounds'), await whole.table('rounds'), problem);
    assert.deepEqual(results.cells, whole.results.cells, problem);
  }
  assert.ok(stops > 20, `${stops} stops`);
});

let chartCount = 0;

/**
 * Shows a chart of four points on a simulated clock.
 * @param {import('node:test').TestContext} context
 * @param {object} options
 * @param {(request: object) => number} options.msOf how long a worker takes for a request
 */
function show(context, { msOf, runs = 20, isRequested = false }) {
  const { timers } = context.mock;
  timers.enable({ apis: ['setTimeout', 'Date'] });
  const shown = { busyWorkers: 0 };
  const request = (message, { signal } = {}) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(stoppedError());
      const ms = msOf(message);
      const answer = () => (message.chart_runs ? [call(message)[0], ms] : call(message));
      if (ms === 0) return resolve(answer());
      shown.busyWorkers += 1;
      const stop = () => (clearTimeout(timer), shown.busyWorkers--, reject(stoppedError()));
      const timer = setTimeout(() => {
        signal.removeEventListener('abort', stop);
        shown.busyWorkers--;
        resolve(answer());
      }, ms);
      signal.addEventListener('abort', stop);
    });
  const commands = { createSweep: createSweep.bind(null, { size: 2, request }) };
  // The tab keeps the last sweep, so each test needs a scenario of its own.
  const text = `v=2&alg=om&delay=${++chartCount}ms`;
  const chart = { show: 'messages', against: 'n=4..7', and: '', runs: String(runs) };
  const state = { ...INITIAL_STATE, ...chartState(text, chart), scenario: text, phase: 'ready' };
  shown.open = () => {
    const update = () => void view.render(state);
    const view = sweepView(commands, update, {
      subjectOf: shownChart,
      isRequested: () => isRequested,
      render: ({ job }) => (shown.job = job),
    });
    shown.leave = view.dispose;
    update();
  };
  shown.choose = (change) => {
    state.chart = { ...state.chart, ...change };
    shown.open();
  };
  shown.pass = async (seconds) => {
    await settle();
    for (let ms = 0; ms < 1000 * seconds; ms += 250) {
      timers.tick(250);
      await settle();
    }
    return shown.job.phase;
  };
  shown.open();
  context.after(() => shown.leave());
  return shown;
}

/** The time of a request, if each run takes the time that `msOfRun` gives for its number of generals. */
const timeOfRuns =
  (msOfRun) =>
  ({ chart_runs: runs }) =>
    runs ? (runs.to - runs.from) * msOfRun(Number(/&n=(\d+)/.exec(runs.text)[1])) : 0;

for (const [name, msOf, hasPoints] of [
  ['its runs are slow', timeOfRuns(() => 3000), true],
  ['its cheap points come first', timeOfRuns((n) => (n < 6 ? 0 : 15_000)), true],
  ['no run ends in time', timeOfRuns(() => 15_000), false],
  ['listing its points is slow', ({ chart_grid }) => (chart_grid ? 15_000 : 0), false],
])
  test(`an unrequested chart stops after ten seconds if ${name}, but only once`, async (context) => {
    const shown = show(context, { msOf, runs: 2 });
    assert.equal(await shown.pass(9.75), 'running');
    assert.equal(await shown.pass(0.25), 'stopped');
    assert.deepEqual([shown.busyWorkers, canSave(shown.job)], [0, hasPoints]);
    shown.job.toggle();
    assert.equal(await shown.pass(60), 'done');
  });

test('the ten seconds include earlier visits to the tab, but not the time between', async (context) => {
  const shown = show(context, { msOf: timeOfRuns(() => 500) });
  await shown.pass(6);
  shown.leave();
  assert.equal(shown.busyWorkers, 0);
  await shown.pass(30);
  shown.open();
  assert.equal(await shown.pass(3.75), 'running');
  assert.equal(await shown.pass(0.25), 'stopped');
  shown.leave();
  shown.open();
  assert.deepEqual([await shown.pass(1), shown.busyWorkers], ['stopped', 0]);
});

test('the download of the core does not count as computing', async (context) => {
  let isFirst = true;
  const msOf = () => (isFirst ? ((isFirst = false), 30_000) : 0);
  assert.equal(await show(context, { msOf }).pass(30), 'done');
});

for (const [runs, seconds, phase] of [
  [20, 20, 'done'],
  [1000, 1, 'stopped'],
])
  test(`a chart that the user has chosen is ${phase} if it needs ${runs} seconds`, async (context) => {
    const shown = show(context, { msOf: timeOfRuns(() => 500), runs, isRequested: true });
    assert.equal(await shown.pass(seconds), phase);
  });

test('a chart keeps its runs while the user looks at another', async (context) => {
  const shown = show(context, { msOf: timeOfRuns(() => 100), isRequested: true });
  assert.equal(await shown.pass(10), 'done');
  shown.choose({ show: 'rounds' });
  assert.equal(await shown.pass(1), 'running');
  shown.choose({ show: 'messages' });
  assert.deepEqual([await shown.pass(0), shown.busyWorkers], ['done', 0]);
});
