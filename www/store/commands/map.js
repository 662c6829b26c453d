// Draws the map over two settings: samples each cell, and shows the cells that are known
// while it works.

import { chunkFor, sampleAll } from '../../worker/sampler.js';
import { algorithmIn } from '../algorithms.js';
import { cellsOf, cellText, EMPTY, planOf, requestFor, samePlan } from '../map.js';
import { createTask } from './task.js';
import { failureText } from './sweep.js';

/** @import { Pool } from '../../worker/pool.js' */
/** @import { MapState, State } from '../state.js' */
/** @import { MapCell, MapRequest, Plan } from '../map.js' */
/** @import { Store } from '../store.js' */
/** @import { TaskContext } from './task.js' */

/** New cells are shown at most this often. A worker gets no task while the page draws the map. */
const SHOW_MS = 250;

/** @param {State} state @returns {{ request: MapRequest, plan: Plan } | null} */
function planFor(state) {
  const { map, scenario, preview } = state;
  const algorithm = algorithmIn(state);
  if (!algorithm || !preview?.valid || !scenario) return null;
  const request = requestFor(map.request, algorithm, preview.valid);
  const plan = planOf(request, scenario, preview.valid);
  return plan && { request, plan };
}

/** @param {Plan} plan @returns {number} the largest number of participants in a cell */
function largestSize(plan) {
  const sizes = cellsOf(plan).map(({ n }) => Number(n));
  return Math.max(1, ...sizes.filter(Number.isFinite));
}

/**
 * Draws one map: samples every cell.
 * @param {Pool} pool @param {Plan} plan @param {number} chunk how many runs a task has at most
 * @param {TaskContext<MapState>} context
 */
async function draw(pool, plan, chunk, { signal, update }) {
  const texts = cellsOf(plan).map((_, index) => cellText(plan, index));
  /** @type {MapCell[]} */
  let cells = texts.map(() => EMPTY);
  let left = texts.length;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  function show() {
    clearTimeout(timer);
    timer = undefined;
    update({ cells, left });
  }

  show();
  await sampleAll(pool, texts, {
    seeds: plan.seeds,
    chunk,
    signal,
    onOutcome: (index, outcome, fault) => {
      left -= 1;
      cells = cells.with(index, { outcome, fault });
      timer ??= setTimeout(show, SHOW_MS);
    },
  }).finally(show);
}

/** Whether the map must be drawn again without a click: it shows another scenario, or its runs are
 * fast. @param {State} state */
function isOutdated(state) {
  const { map, phase } = state;
  const plan = phase === 'starting' ? null : planFor(state)?.plan;
  if (!plan || samePlan(plan, map.plan)) return false;
  const first = map.plan?.algorithm !== plan.algorithm;
  return first ? algorithmIn(state)?.speed === 'fast' : map.autoUpdate;
}

/** @param {Store} store @param {Pool} pool */
export function createDrawMap(store, pool) {
  /** @param {TaskContext<MapState>} context */
  async function drawPlan(context) {
    const state = store.state();
    const found = planFor(state);
    if (!found) return;
    const { plan } = found;
    const chunk = chunkFor(algorithmIn(state)?.speed, largestSize(plan));
    // The first request stays, so that a run that is opened from the map does not change the map.
    context.update({ ...found, autoUpdate: true, selectedCell: 0 });
    await draw(pool, plan, chunk, context);
  }
  const drawMap = createTask(store, 'map', drawPlan, (failure) => ({
    autoUpdate: false,
    message: failureText(failure),
  }));
  return {
    drawMap,
    /** The view of the map calls this after every change of the state. */
    updateMap: () => {
      if (isOutdated(store.state())) drawMap();
    },
  };
}
