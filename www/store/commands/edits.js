// Provides the commands for editing the run on the stage, for undo and redo, and for comparing the
// runs before and after a change. They all wait for earlier edits (see edit-queue.js).

import {
  comparableStep,
  currentStepScenario,
  reachableStep,
  withoutStaleDigestAndTitle,
} from '../history.js';
import { errorText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { withFollowedNode } from '../followed-node.js';
import { movesLeft, withoutReplacedMove } from '../move-limit.js';
import { sideEffectNotice } from '../side-effects.js';
import { isScenarioError, noticeAction } from '../state.js';

/** @import { Edit, RunAtPlayhead } from '../../scenario/edit.js' */
/** @import { Store } from '../store.js' */
/** @import { EditQueue } from './edit-queue.js' */
/** @import { Client } from '../../worker/client.js' */

/**
 * Returns what an edit needs as its input: the displayed run, its scenario and the playhead.
 * @param {Pick<Store, 'state' | 'run'>} store
 * @returns {RunAtPlayhead | null} null if there is no run
 */
export function currentRunAtPlayhead(store) {
  const { scenario, preview, now } = store.state();
  const run = store.run();
  return run && preview?.parsed ? { run, scenario, parsed: preview.parsed, now } : null;
}

/**
 * Returns the action that shows a notice about a skipped edit. An edit is skipped if an earlier one
 * has removed the control or run that it was meant for.
 */
export const outdatedEditAction = () => noticeAction('OUTDATED', t('notice-outdated-edit'));

/**
 * Creates the commands `undo`, `redo`, `editRun` and `toggleComparison`.
 * @param {Store} store
 * @param {Client} client
 * @param {EditQueue} queue
 */
export function createEditCommands(store, client, { afterEdits, afterRun }) {
  /** @param {1 | -1} direction */
  const moveInHistory = (direction) =>
    afterEdits((open) => {
      const state = store.state();
      const text = reachableStep(state, direction)?.text;
      const step = state.history.currentIndex + direction;
      const from = state.rules.isLesson ? 'lesson-history' : 'history';
      return text && open(text, { from, step, confirmed: true });
    });

  /**
   * Applies an edit to the latest run. If the core rejects the edited scenario, for example because
   * its schedule has too many entries, the old run is kept and a notice gives the reason.
   * @param {Edit} computeEdit
   */
  function editRun(computeEdit) {
    const algorithm = store.state().preview?.parsed?.algorithm;
    return afterRun(async (open) => {
      const moment = currentRunAtPlayhead(store);
      if (!moment || moment.parsed.algorithm !== algorithm)
        return store.dispatch(outdatedEditAction());
      const edited = computeEdit(moment);
      if (!edited) return;
      const { edit, droppedCount = 0 } = edited;
      const { history, rules } = store.state();
      const { limit, editTick: tick = Infinity } = rules;
      const text = limit ? withoutReplacedMove(limit, moment.scenario, edited.text) : edited.text;
      const scenario = withoutStaleDigestAndTitle(history, text);
      if (limit && !rules.canMove) return;
      // Once the run has played on, the initial values are hidden, so a press only rewinds to them.
      if (limit?.key === 'inputs' && store.state().now > tick)
        return store.dispatch({ type: 'seek', now: tick });
      if (limit && movesLeft(limit, text) < 0)
        return store.dispatch({ type: 'refuseMove', problem: t('notice-no-move') });
      // Ignore a broken worker here: opening the run will report the failure.
      const preview = await client.parse(scenario, true).catch(() => null);
      const error = preview?.errors.find(isScenarioError);
      if (error) return store.dispatch(noticeAction(error.code, errorText(error)));
      const before = moment.parsed;
      const after = preview?.parsed ?? before;
      const change = { before, after, history: store.state().history };
      const notice = rules.isLesson ? null : sideEffectNotice(moment.run.ui, change, droppedCount);
      // The edit may change who is involved in a violation, but the stage must not jump to them.
      store.dispatch({ type: 'stage', options: withFollowedNode(store.state(), moment.run) });
      await open(scenario, { from: 'faults', edit, notice, confirmed: true });
    });
  }

  /** Shows the run before the last change beside the newest one, or ends the comparison. */
  const toggleComparison = () =>
    afterEdits((open) => {
      const state = store.state();
      const compare = state.comparison ? null : comparableStep(state.history)?.text;
      if (compare === undefined) return;
      return open(currentStepScenario(state), {
        from: 'comparison',
        compare,
        confirmed: true,
      });
    });

  return { undo: () => moveInHistory(-1), redo: () => moveInHistory(1), editRun, toggleComparison };
}
