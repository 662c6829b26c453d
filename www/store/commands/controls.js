// Applies the change of a control above the stage, and opens the resulting run. If the core reports
// that other settings conflict with the change, they are removed or adjusted, so a control never
// leads to an error. A notice tells the user which hand-made lists (such as inputs or edges) were
// removed.

import { range } from 'd3-array';
import { t } from '../../i18n/index.js';
import { splitList, parseParams, withParams } from '../../trace/scenario.js';
import { nextSeedChanges } from '../controls.js';
import { scenarioBeforeCheck } from '../counterexample.js';
import { changesRemovingLies } from '../fault-schedule.js';
import { currentStepScenario, withoutStaleDigestAndTitle } from '../history.js';
import { isScenarioError } from '../state.js';

/** @import { Preview, ParsedScenario } from '../../pkg/types.js' */
/** @import { Changes } from '../../trace/scenario.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Notice } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { EditQueue } from './edit-queue.js' */

/**
 * @typedef {(parsed: ParsedScenario) => Changes | null} ComputeChanges computes the changes from
 *   the latest settings; null means that nothing changes
 */

/** Changing one of these settings discards the lies that the user chose for individual messages. */
const KEYS_THAT_RESET_LIES = ['n', 't', 'faulty', 'strategy'];
/** The settings that are lists with one item per node. */
const PER_NODE_KEYS = ['inputs', 'power', 'regions'];
/** The settings that are hand-made lists, apart from the fault schedule. */
const LIST_KEYS = [...PER_NODE_KEYS, 'edges', 'shares', 'names', 'latency'];
/**
 * If a change of a control leaves a random network graph disconnected, up to this many other seeds
 * are tried. After that, the graph's density is reset to its default.
 */
const GRAPH_SEED_TRIES_MAX = 30;
const REPAIRS_MAX = 2 * GRAPH_SEED_TRIES_MAX;

/**
 * Adapts the per-node lists and the edges of a scenario to a new number of nodes. Added nodes
 * repeat the items of the first nodes, and each gets an edge to the node before it.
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
    if (items.length === parsed.n && (n < parsed.n || mayRepeat))
      changes[key] = range(n).map((id) => items[id % parsed.n]);
  }
  if (params.edges) {
    const remainingEdges = splitList(params.edges).filter((edge) =>
      edge.split('-').every((id) => +id < n),
    );
    changes.edges = [...remainingEdges, ...range(parsed.n, n).map((id) => `${id - 1}-${id}`)];
  }
  if (n < parsed.n) changes.names = splitList(params.names).toSpliced(n, parsed.n - n);
  return changes;
}

/**
 * A notice that names the lists that a change has removed, and counts the removed faults.
 * @param {string} before
 * @param {string} after the scenario after the change
 * @returns {Notice | null} null if nothing was removed
 */
function removalNotice(before, after) {
  const [oldParams, newParams] = [before, after].map(parseParams);
  // Skip a setting that is a single number rather than a list, such as `power` when it gives only
  // the attacker's share.
  const removedKeys = LIST_KEYS.filter(
    (key) => oldParams[key] && isNaN(+oldParams[key]) && !newParams[key],
  );
  const count = splitList(oldParams.schedule).length - splitList(newParams.schedule).length;
  if (count > 0) removedKeys.push('schedule');
  if (removedKeys.length === 0) return null;
  const what = removedKeys.map((key) => t(`control-removed.${key}`, { count })).join(', ');
  return { code: 'REMOVED', message: t('control-removed', { what }) };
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
 */
export function createChangeControl(store, client, { afterEdits }) {
  /**
   * The scenario of the last run that the user saw. After a quick series of changes, the notice
   * about removed settings compares with this scenario.
   */
  let lastSeenScenario = '';

  /**
   * Applies a control's changes to the scenario `base`, and repairs any conflicts.
   * @param {string} base
   * @param {ComputeChanges} computeChanges
   * @returns {Promise<string | null>} the new scenario; null if nothing changes
   */
  async function applyAndRepair(base, computeChanges) {
    const { scenario, preview, history } = store.state();
    const { parsed } = preview && base === scenario ? preview : await client.parse(base, true);
    const requestedChanges = parsed && computeChanges(parsed);
    if (!requestedChanges) return null;
    const lieRemoval = KEYS_THAT_RESET_LIES.some((key) => key in requestedChanges)
      ? changesRemovingLies(parsed)
      : {};
    const changes = {
      ...lieRemoval,
      ...resizedLists(parsed, Number(requestedChanges.n ?? parsed.n)),
      ...requestedChanges,
    };
    let text = withoutStaleDigestAndTitle(history, withParams(parsed.scenario, changes));
    for (let tries = 0; tries < REPAIRS_MAX; tries++) {
      const repair = findRepair(text, await client.parse(text, true), requestedChanges, tries);
      if (!repair) break;
      text = withParams(text, repair);
    }
    return text;
  }

  /**
   * Resolves when the new run is shown, or has been superseded by another.
   * @param {ComputeChanges} computeChanges
   */
  return (computeChanges) =>
    afterEdits(async (open) => {
      const state = store.state();
      const base = scenarioBeforeCheck(state, currentStepScenario(state));
      if (!state.isOpening || state.opened?.from !== 'controls') lastSeenScenario = base;
      // Ignore a broken worker here: opening the run will report the failure.
      const text = await applyAndRepair(base, computeChanges).catch(() => base);
      if (text === null) return;
      await open(text, {
        from: 'controls',
        confirmed: true,
        notice: removalNotice(lastSeenScenario, text),
      });
    });
}
