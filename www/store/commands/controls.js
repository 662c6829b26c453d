// Applies a change that the user made with a control above the stage, and opens the resulting run.
// If the change makes another setting invalid or useless, that setting is removed and a notice says
// so (see side-effects.js).

import { range } from 'd3-array';
import { splitList, parseParams, withParams } from '../../scenario/text.js';
import { scenarioBeforeCheck } from '../counterexample.js';
import { changesRemovingLies } from '../../scenario/lies.js';
import { currentStepScenario, NO_HISTORY, withoutStaleDigestAndTitle } from '../history.js';
import { PER_NODE_KEYS, sideEffectNotice } from '../side-effects.js';
import { historyWithPlayhead, isScenarioError } from '../state.js';

/** @import { Preview, ParsedScenario } from '../../pkg/types.js' */
/** @import { Changes } from '../../scenario/text.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { History } from '../history.js' */
/** @import { Store } from '../store.js' */
/** @import { EditQueue } from './edit-queue.js' */

/**
 * @typedef {(parsed: ParsedScenario) => Changes | null} ComputeChanges computes the changes from
 *   the latest settings, or during a drag from those before it; null means that nothing changes
 */

/** Changing one of these settings discards the lies that the user chose for individual messages. */
const KEYS_THAT_RESET_LIES = ['n', 't', 'faulty', 'strategy'];
/** The codes of the core's notices about a setting that has no effect. */
const NO_EFFECT_CODES = ['UNUSED', 'OVERRIDDEN', 'INEFFECTIVE'];

/**
 * Adapts the per-node lists and the edges of a scenario to a new number of nodes. An added node
 * gets an edge to the node before it, and repeats the items of an earlier node.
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
    if (items.length === parsed.n) changes[key] = range(n).map((id) => items[id % parsed.n]);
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

/** @param {Preview} preview */
const keysWithoutEffect = ({ notices }) =>
  notices.flatMap((notice) =>
    'key' in notice && NO_EFFECT_CODES.includes(notice.code) ? notice.key : [],
  );

/**
 * Removes the settings and schedule entries that a change has made invalid or useless. It removes
 * one at a time, because that may resolve other conflicts.
 * @param {Pick<Client, 'parse'>} client
 * @param {string} text the changed scenario
 * @param {Preview} before the scenario before the change
 * @returns {Promise<{ text: string, after: ParsedScenario | null }>}
 */
async function withoutConflicts(client, text, before) {
  const preview = await client.parse(text, true);
  const error = preview.errors.find(isScenarioError);
  const key =
    error?.key ??
    keysWithoutEffect(preview).find((one) => !keysWithoutEffect(before).includes(one));
  const params = parseParams(text);
  if (!key || !(key in params)) return { text, after: preview.parsed };
  const entries = key === 'schedule' ? splitList(params.schedule) : [];
  const others = entries.filter((entry) => entry !== error?.got);
  const removal = { [key]: others.length < entries.length ? others : null };
  return withoutConflicts(client, withParams(text, removal), before);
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
   * The settings of the last run that the user saw. After a drag or a quick series of changes, one
   * notice covers them all.
   * @type {ParsedScenario | null}
   */
  let lastSeen = null;
  /**
   * The undo history before the latest change. Each position of a drag starts from it again, so the
   * whole drag is one step.
   * @type {{ history: History, drag?: symbol }}
   */
  let origin = { history: NO_HISTORY };

  /**
   * Applies a control's changes to the scenario `base`.
   * @param {string} base
   * @param {ComputeChanges} computeChanges
   * @returns the new scenario and the notice about its side effects; null if nothing changes
   */
  async function apply(base, computeChanges) {
    const { scenario, preview, history, programs } = store.state();
    const before = preview && base === scenario ? preview : await client.parse(base, true);
    const { parsed } = before;
    const requested = parsed && computeChanges(parsed);
    if (!requested) return null;
    const ui = await loadUi(parsed);
    const n = Number(requested.n ?? parsed.n);
    const changed = withParams(parsed.scenario, {
      ...(KEYS_THAT_RESET_LIES.some((key) => key in requested) && changesRemovingLies(parsed)),
      ...resizedLists(parsed, n),
      ...ui.editing?.changesWithSize?.(parsed, n),
      ...requested,
    });
    const edited = withoutStaleDigestAndTitle(history, changed);
    const { text, after } = await withoutConflicts(client, edited, before);
    const change = { before: (lastSeen ??= parsed), history };
    return {
      text: programs?.withSettingsInProgram(parsed.scenario, text) ?? text,
      notice: after && sideEffectNotice(ui, { ...change, after }),
    };
  }

  /**
   * Resolves when the new run is shown, or has been superseded by another.
   * @param {ComputeChanges} computeChanges
   * @param {symbol} [drag] a slider passes the same one from press to release
   */
  return (computeChanges, drag) =>
    afterEdits(async (open) => {
      const state = store.state();
      const followsControl = state.opened?.from === 'controls';
      const continuesDrag = followsControl && drag && drag === origin.drag;
      if (!continuesDrag) {
        origin = { history: historyWithPlayhead(state), drag };
        if (!followsControl || !state.isOpening) lastSeen = null;
      }
      const baseHistory = origin.history;
      const unchanged = { text: currentStepScenario(origin), notice: null };
      const base = scenarioBeforeCheck(state, unchanged.text);
      // Ignore a broken worker here: opening the run will report the failure.
      const result = await apply(base, computeChanges).catch(() => unchanged);
      if (!result && !continuesDrag) return;
      const { text, notice } = result ?? unchanged;
      await open(text, { from: 'controls', confirmed: true, baseHistory, notice });
    });
}
