// Applies the change of a control above the stage, and opens the resulting run. If the core reports
// that other settings conflict with the change, they are removed or adjusted, so a control never
// leads to an error. A notice tells the user about these side effects.

import { cross, maxIndex, min, range } from 'd3-array';
import { distanceBetween } from '../../draw/points.js';
import { splitList, parseParams, withParams } from '../../trace/scenario.js';
import { nextSeedChanges } from '../controls.js';
import { scenarioBeforeCheck } from '../counterexample.js';
import { changesRemovingLies } from '../fault-schedule.js';
import { currentStepScenario, withoutStaleDigestAndTitle } from '../history.js';
import { fnv1a } from '../share-link.js';
import { PER_NODE_KEYS, sideEffectNotice } from '../side-effects.js';
import { isScenarioError } from '../state.js';

/** @import { Preview, ParsedScenario } from '../../pkg/types.js' */
/** @import { Changes } from '../../trace/scenario.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Store } from '../store.js' */
/** @import { EditQueue } from './edit-queue.js' */

/**
 * @typedef {(parsed: ParsedScenario) => Changes | null} ComputeChanges computes the changes from
 *   the latest settings; null means that nothing changes
 */

/** Changing one of these settings discards the lies that the user chose for individual messages. */
const KEYS_THAT_RESET_LIES = ['n', 't', 'faulty', 'strategy'];
/**
 * If a change of a control leaves a random network graph disconnected, up to this many other seeds
 * are tried. After that, the graph's density is reset to its default.
 */
const GRAPH_SEED_TRIES_MAX = 30;
const REPAIRS_MAX = 2 * GRAPH_SEED_TRIES_MAX;

/**
 * A value of a vote that depends only on the seed and the node.
 * @param {ParsedScenario} parsed
 * @param {number} id
 */
function randomInput({ seed, values }, id) {
  // One pass of this hash leaves patterns among consecutive ids.
  const fraction = fnv1a(String(fnv1a(`${id} ${seed}`))) / 2 ** 32;
  return 'abcdefgh'[Math.floor(fraction * Number(values.values ?? 2))];
}

/**
 * Keeps the nodes of a drawn network in place, and puts each added one where there is most room.
 * @param {string} positions x and y of each node, from 0 to 1000
 * @param {number} n
 */
function resizedPositions(positions, n) {
  const numbers = splitList(positions).map(Number);
  const points = range(0, numbers.length, 2).map((i) => ({ x: numbers[i], y: numbers[i + 1] }));
  const grid = cross(range(0, 1001, 50), range(0, 1001, 50), (x, y) => ({ x, y }));
  while (points.length < n)
    points.push(grid[maxIndex(grid, (at) => min(points, (other) => distanceBetween(at, other)))]);
  return points.slice(0, n).flatMap(({ x, y }) => [x, y]);
}

/**
 * Adapts the per-node lists and the edges of a scenario to a new number of nodes. An added node
 * gets an edge to the node before it. In a vote it starts with a random value; otherwise it repeats
 * the items of an earlier node.
 * @param {ParsedScenario} parsed
 * @param {number} n
 * @returns {Changes}
 */
function resizedLists(parsed, n) {
  const params = parseParams(parsed.scenario);
  /** @type {Changes} */
  const changes = {};
  for (const key of PER_NODE_KEYS) {
    const items = splitList(params[key]);
    // In an election, no two nodes may have the same input.
    const mayRepeat = key !== 'inputs' || parsed.values.problem !== 'election';
    const addedItem = (/** @type {number} */ id) =>
      key === 'inputs' && parsed.family === 'votes'
        ? randomInput(parsed, id)
        : items[id % parsed.n];
    if (items.length === parsed.n && (n < parsed.n || mayRepeat))
      changes[key] = range(n).map((id) => items[id] ?? addedItem(id));
  }
  if (params.edges) {
    const remainingEdges = splitList(params.edges).filter((edge) =>
      edge.split('-').every((id) => +id < n),
    );
    changes.edges = [...remainingEdges, ...range(parsed.n, n).map((id) => `${id - 1}-${id}`)];
  }
  if (params.positions) changes.positions = resizedPositions(params.positions, n);
  if (n < parsed.n) changes.names = splitList(params.names).toSpliced(n, parsed.n - n);
  return changes;
}

/**
 * The next change to try when a scenario's random graph is not connected.
 * @param {ParsedScenario} parsed
 * @param {number} tries the number of attempts so far
 * @returns {Changes}
 */
function nextGraphAttempt(parsed, tries) {
  if (tries === GRAPH_SEED_TRIES_MAX) return { p: null, degree: null };
  return { ...nextSeedChanges(parsed), graph_seed: null };
}

/**
 * After the user has changed a control, other settings may conflict with the change. Returns one
 * further change that resolves an error or warning that the core reports.
 * @param {string} text the changed scenario
 * @param {Preview} preview the result of parsing `text`
 * @param {Changes} requestedChanges the changes that the user asked for
 * @param {number} tries the number of repairs so far
 * @returns {Changes | null} null if the scenario is fine or cannot be repaired
 */
function findRepair(text, { errors, notices, parsed }, requestedChanges, tries) {
  const error = errors.find(isScenarioError);
  const faults = splitList(parseParams(text).schedule);
  if (error?.key === 'schedule' && faults.includes(error.got))
    return { schedule: faults.filter((entry) => entry !== error.got) };
  if (error) return { [error.key]: null };
  if (parsed?.cost.band === 'refuse') {
    const cheaperSetting =
      parsed.cost.nearest.find(({ key }) => !(key in requestedChanges)) ?? parsed.cost.nearest[0];
    return cheaperSetting ? { [cheaperSetting.key]: cheaperSetting.value } : null;
  }
  const isDisconnected = notices.some(({ code }) => code === 'GROUPS');
  if (parsed && isDisconnected && !parsed.values.edges) return nextGraphAttempt(parsed, tries);
  const notice = notices
    .filter((candidate) => 'key' in candidate)
    .find(({ code }) => code !== 'GROUPS');
  return notice ? { [notice.key]: null } : null;
}

/**
 * Creates the command `changeControl`.
 * @param {Store} store
 * @param {Pick<Client, 'parse'>} client
 * @param {EditQueue} queue
 * @param {import('./open-run.js').LoadUi} loadUi
 */
export function createChangeControl(store, client, { afterEdits }, loadUi) {
  /**
   * The settings of the last run that the user saw, and the controls used since. After a quick
   * series of changes, one notice covers them all.
   * @type {{ before?: ParsedScenario, touched: string[] }}
   */
  let series = { touched: [] };

  /**
   * Applies a control's changes to the scenario `base`, and repairs any conflicts.
   * @param {string} base
   * @param {ComputeChanges} computeChanges
   * @returns {Promise<{ text: string, after?: ParsedScenario | null } | null>} the new scenario
   *   and its settings; null if nothing changes
   */
  async function applyAndRepair(base, computeChanges) {
    const { scenario, preview, history } = store.state();
    const { parsed } = preview && base === scenario ? preview : await client.parse(base, true);
    const requestedChanges = parsed && computeChanges(parsed);
    if (!requestedChanges) return null;
    series.before ??= parsed;
    const lieRemoval = KEYS_THAT_RESET_LIES.some((key) => key in requestedChanges)
      ? changesRemovingLies(parsed)
      : {};
    const changes = {
      ...lieRemoval,
      ...resizedLists(parsed, Number(requestedChanges.n ?? parsed.n)),
      ...requestedChanges,
    };
    let text = withoutStaleDigestAndTitle(history, withParams(parsed.scenario, changes));
    for (let tries = 0; ; tries++) {
      const result = await client.parse(text, true);
      const repair = tries < REPAIRS_MAX && findRepair(text, result, requestedChanges, tries);
      if (!repair) return { text, after: result.parsed };
      text = withParams(text, repair);
    }
  }

  /**
   * Resolves when the new run is shown, or has been superseded by another.
   * @param {ComputeChanges} computeChanges
   * @param {{ name?: string, widget?: string }} [control] the control that the user has used. The
   *   button "Another run" has the name `seed`
   */
  return (computeChanges, { name = '', widget } = {}) =>
    afterEdits(async (open) => {
      const state = store.state();
      const base = scenarioBeforeCheck(state, currentStepScenario(state));
      if (!state.isOpening || state.opened?.from !== 'controls') series = { touched: [] };
      series.touched.push(name);
      // Ignore a broken worker here: opening the run will report the failure.
      const result = await applyAndRepair(base, computeChanges).catch(() => ({
        text: base,
        after: null,
      }));
      if (!result) return;
      const { text, after } = result;
      const { before, touched } = series;
      const ui = after && (await loadUi(after));
      await open(text, {
        from: 'controls',
        confirmed: true,
        skipsReplay: widget === 'slider' || (name !== 'seed' && ui?.skipsReplay),
        notice: ui && before && sideEffectNotice(ui, { before, after, touched }),
      });
    });
}
