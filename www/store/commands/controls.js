// Applies the change of a control and shows its run. The core says what no longer fits the changed
// scenario, and that is removed or moved. So a control never leads to an error. The reader is told
// which of their lists are gone.

import { t } from '../../i18n/index.js';
import { listOf, paramsOf, withoutLies, withParams } from '../../trace/scenario.js';
import { nextSeed, wholeNumbers } from '../controls.js';
import { baseScenario } from '../counterexample.js';
import { newestScenario, withoutStaleLabels } from '../history.js';

/** @import { Preview, Valid } from '../../pkg/types.js' */
/** @import { Changes } from '../../trace/scenario.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Notice } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { EditQueue } from './edit-queue.js' */

/** @typedef {(valid: Valid) => Changes | null} ChangesOf gets the newest settings */

/** Lies that were chosen one by one fit only these settings. */
const LIARS = ['n', 't', 'faulty', 'strategy'];
/** Lists with an item for each node. */
const BY_NODE = ['inputs', 'power', 'regions'];
/** The lists that a reader makes, beside the schedule. */
const LISTS = [...BY_NODE, 'edges', 'shares', 'names', 'latency'];
/** So many seeds are tried for a random graph that is connected. Then it gets its usual density. */
const SEEDS_MAX = 30;
const REPAIRS_MAX = 2 * SEEDS_MAX;

/**
 * The lists of a scenario for another number of nodes. New nodes repeat the items of the first
 * ones, and each has an edge to the node before it.
 * @param {Valid} valid
 * @param {number} n
 * @returns {Changes}
 */
function resizedLists(valid, n) {
  const given = paramsOf(valid.scenario);
  /** @type {Changes} */
  const changes = {};
  for (const key of BY_NODE) {
    const items = listOf(given[key]);
    // In an election, no two nodes may have the same input.
    const mayRepeat = key !== 'inputs' || valid.values.problem !== 'election';
    if (items.length === valid.n && (n < valid.n || mayRepeat))
      changes[key] = Array.from({ length: n }, (_, id) => items[id % valid.n]);
  }
  if (given.edges) {
    const kept = listOf(given.edges).filter((edge) => edge.split('-').every((id) => +id < n));
    changes.edges = [...kept, ...wholeNumbers(valid.n, n - 1).map((id) => `${+id - 1}-${id}`)];
  }
  if (n < valid.n) changes.names = listOf(given.names).toSpliced(n, valid.n - n);
  return changes;
}

/**
 * @param {string} before
 * @param {string} after two scenarios
 * @returns {Notice | null} names the lists that are gone, and counts the faults that are
 */
function removalNotice(before, after) {
  const [old, changed] = [before, after].map(paramsOf);
  // A single number is the attacker's power, which has its own control.
  const gone = LISTS.filter((key) => old[key] && isNaN(+old[key]) && !changed[key]);
  const count = listOf(old.schedule).length - listOf(changed.schedule).length;
  if (count > 0) gone.push('schedule');
  if (gone.length === 0) return null;
  const what = gone.map((key) => t(`control-removed.${key}`, { count })).join(', ');
  return { code: 'REMOVED', key: null, message: t('control-removed', { what }) };
}

/**
 * @param {Valid} valid its random graph is not connected
 * @param {number} tries so far
 * @returns {Changes}
 */
function connect(valid, tries) {
  if (tries === SEEDS_MAX) return { p: null, degree: null };
  return { ...nextSeed(valid), graph_seed: null };
}

/**
 * @param {string} text the changed scenario
 * @param {Preview} preview of it
 * @param {Changes} wanted by the reader
 * @param {number} tries so far
 * @returns {Changes | null} null if the core has no objection, or nothing helps
 */
function repairOf(text, { errors, notices, valid }, wanted, tries) {
  const error = errors.find(({ code }) => code !== 'E_COST');
  const faults = listOf(paramsOf(text).schedule);
  if (error?.key === 'schedule' && faults.includes(error.got))
    return { schedule: faults.filter((entry) => entry !== error.got) };
  if (error) return { [error.key]: null };
  if (valid?.cost.band === 'refuse') {
    const smaller = valid.cost.nearest.find(({ key }) => !(key in wanted)) ?? valid.cost.nearest[0];
    return smaller ? { [smaller.key]: smaller.value } : null;
  }
  const isSplit = notices.some(({ code }) => code === 'GROUPS');
  if (valid && isSplit && !valid.values.edges) return connect(valid, tries);
  const notice = notices.filter((one) => 'key' in one).find(({ code }) => code !== 'GROUPS');
  return notice ? { [notice.key]: null } : null;
}

/**
 * @param {Store} store
 * @param {Pick<Client, 'parse'>} client
 * @param {EditQueue} queue
 */
export function createChangeControl(store, client, { afterEdits }) {
  /** The scenario before the changes whose runs the user has not seen. */
  let lastSeen = '';

  /**
   * @param {string} base
   * @param {ChangesOf} changesOf
   * @returns {Promise<string | null>} null if nothing is to change
   */
  async function changed(base, changesOf) {
    const { scenario, preview, history } = store.state();
    const { valid } = preview && base === scenario ? preview : await client.parse(base, true);
    const wanted = valid && changesOf(valid);
    if (!wanted) return null;
    const lies = LIARS.some((key) => key in wanted) ? withoutLies(valid.scenario) : {};
    const changes = { ...lies, ...resizedLists(valid, Number(wanted.n ?? valid.n)), ...wanted };
    let text = withoutStaleLabels(history, withParams(valid.scenario, changes));
    for (let tries = 0; tries < REPAIRS_MAX; tries++) {
      const repair = repairOf(text, await client.parse(text, true), wanted, tries);
      if (!repair) break;
      text = withParams(text, repair);
    }
    return text;
  }

  /**
   * Resolves when the run is shown, or another one has taken its place.
   * @param {ChangesOf} changesOf
   */
  return (changesOf) =>
    afterEdits(async (open) => {
      const state = store.state();
      const base = baseScenario({ ...state, scenario: newestScenario(state) });
      if (!state.isOpening || state.opened?.from !== 'controls') lastSeen = base;
      // If the worker is broken, the run says so.
      const text = await changed(base, changesOf).catch(() => base);
      if (text === null) return;
      await open(text, {
        from: 'controls',
        confirmed: true,
        notice: removalNotice(lastSeen, text),
      });
    });
}
