// Applies the change of a control and shows its run. The core says what no longer fits the changed
// scenario, and that is removed or moved. So a control never leads to an error or a warning.

import { withoutLies, withParams } from '../../trace/scenario.js';
import { nextSeed } from '../controls.js';
import { baseScenario } from '../fault-model.js';
import { withoutStaleLabels } from '../history.js';

/** @import { Preview, Valid } from '../../pkg/types.js' */
/** @import { Changes } from '../../trace/scenario.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { Store } from '../store.js' */
/** @import { OpenRun } from './open-run.js' */

/** Lies that were chosen one by one fit only these settings. */
const LIARS = ['n', 't', 'faulty', 'strategy'];
/** So many seeds are tried for a random graph that is connected. Then it gets its usual density. */
const SEEDS_MAX = 30;
const REPAIRS_MAX = 2 * SEEDS_MAX;

/** @param {Valid} valid its graph is not connected @param {number} tries so far
 * @returns {Changes} */
function connect(valid, tries) {
  if (valid.values.edges || tries === SEEDS_MAX) return { edges: null, p: null, degree: null };
  return { ...nextSeed(valid), graph_seed: null };
}

/** @param {Preview} preview of the changed scenario @param {Changes} wanted by the reader
 * @param {number} tries so far @returns {Changes | null} null if the core has no objection, or
 *   nothing helps */
function repairOf({ errors, notices, valid }, wanted, tries) {
  const error = errors.find(({ code }) => code !== 'E_COST');
  if (error) return { [error.key]: null };
  if (valid?.cost.band === 'refuse') {
    const smaller = valid.cost.nearest.find(({ key }) => !(key in wanted)) ?? valid.cost.nearest[0];
    return smaller ? { [smaller.key]: smaller.value } : null;
  }
  if (valid && notices.some(({ code }) => code === 'GROUPS')) return connect(valid, tries);
  const notice = notices.find((one) => 'key' in one);
  return notice ? { [notice.key]: null } : null;
}

/** @param {Store} store @param {Pick<Client, 'parse'>} client @param {OpenRun} openRun */
export function createChangeControl(store, client, openRun) {
  /** Each change builds on the one before it, also if that has no run yet.
   * @type {Promise<unknown>} */
  let queue = Promise.resolve();

  /** @param {string} base @param {(valid: Valid) => Changes} changesOf */
  async function changed(base, changesOf) {
    const { scenario, preview, history } = store.state();
    const { valid } = preview && base === scenario ? preview : await client.parse(base, true);
    if (!valid) return base;
    const wanted = changesOf(valid);
    const lies = LIARS.some((key) => key in wanted) ? withoutLies(valid.scenario) : {};
    let text = withoutStaleLabels(history, withParams(valid.scenario, { ...lies, ...wanted }));
    for (let tries = 0; tries < REPAIRS_MAX; tries++) {
      const repair = repairOf(await client.parse(text, true), wanted, tries);
      if (!repair) break;
      text = withParams(text, repair);
    }
    return text;
  }

  /** @param {(valid: Valid) => Changes} changesOf */
  async function begin(changesOf) {
    const state = store.state();
    const { opened } = state;
    const base = opened?.from === 'controls' ? opened.text : baseScenario(state);
    // If the worker is broken, the run says so.
    const text = await changed(base, changesOf).catch(() => base);
    const isWanted = store.state().opened === opened;
    return { shown: isWanted && openRun(text, { from: 'controls', confirmed: true }) };
  }

  /** Ends when the run is shown, or another one has taken its place.
   * @param {(valid: Valid) => Changes} changesOf */
  return async function changeControl(changesOf) {
    const begun = queue.then(() => begin(changesOf));
    queue = begun;
    const { shown } = await begun;
    await shown;
  };
}
