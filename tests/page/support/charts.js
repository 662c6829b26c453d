// Plans and computes the charts of Many runs as the tab does, without workers.

import { shownChart } from '../../../www/store/chart.js';
import { offeredAxes } from '../../../www/views/many-runs/axes.js';
import { planChart, sweepOf } from '../../../www/views/many-runs/plan.js';
import { createSweep } from '../../../www/worker/sweep.js';
import { call, describe, parse } from './core.js';
import { uiOf } from './store.js';

export const pool = { size: 2, request: async (request) => call(request) };

/** The parts of the page's state on which its chart depends. */
export function chartState(text, chart = null) {
  const preview = parse(text);
  return { preview, ui: uiOf(preview.parsed), chart };
}

/** The axes that the tab offers, each with its suggested values. */
export function axesOf(text) {
  const { parsed, offer } = shownChart(chartState(text));
  return offeredAxes(parsed, offer, describe());
}

/** Plans the chart of a state. */
export function planOfState(state) {
  const subject = shownChart(state);
  const sweep = sweepOf(subject);
  const { Ok: grid, Err: error } = call({ chart_grid: { text: sweep.text, axes: sweep.axes } });
  if (error) throw new Error(JSON.stringify(error));
  return planChart(subject, sweep, grid);
}

/**
 * Plans the opening chart of a scenario, or one that differs from it in `show` or in its axes. Each
 * of `keys` is a key, which gets the suggested values, or a whole axis.
 */
export function planOf(text, { show, keys } = {}) {
  const { chart } = shownChart(chartState(text));
  const axes = keys?.map((key) => axesOf(text).get(key) ?? key) ?? [chart.against, chart.and];
  const [against, and = ''] = axes;
  return planOfState(chartState(text, { ...chart, show: show ?? chart.show, against, and }));
}

/** Runs a sweep to its end. */
export async function finishedSweep(sweep, workers = pool) {
  const created = createSweep(workers, sweep);
  await created.run();
  return created;
}

/** The runs of each point of a sweep. */
export const cellsOf = async (sweep, runs = sweep.runs) =>
  (await finishedSweep({ ...sweep, runs })).results.cells;
