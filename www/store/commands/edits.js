// Goes back and forth in the history of what was opened and made here, and opens edited runs.

import { atTick } from '../../trace/scenario.js';
import { withoutStaleLabels } from '../history.js';
import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { showNotice } from '../state.js';

/** @import { EditedRun } from '../fault-schedule.js' */
/** @import { Store } from '../store.js' */
/** @import { OpenRun } from './open-run.js' */
/** @import { Client } from '../../worker/client.js' */

/**
 * @param {Store} store
 * @param {Client} client
 * @param {OpenRun} openRun
 */
export function createHistoryCommands(store, client, openRun) {
  /**
   * The playhead stays where it is if only an edit of the faults is undone or redone.
   * @param {1 | -1} direction
   */
  function move(direction) {
    const { history, now } = store.state();
    const step = history.at + direction;
    const target = history.steps[step];
    if (!target) return;
    const isEdit = history.steps[Math.max(step, history.at)].edit !== null;
    openRun(atTick(target.text, isEdit ? now : target.tick), {
      from: 'history',
      step,
      confirmed: true,
    });
  }

  return {
    undo: () => move(-1),
    redo: () => move(1),
    /**
     * Opens the run with an edited fault schedule. If the core refuses it, for example because it
     * has too many entries, the run on the page stays. A run that plays goes on playing. In a
     * lesson it starts to play, because small screens have no timeline there.
     * @param {EditedRun} edited
     */
    async openEdited({ text, edit, dropped = 0, plays = false }) {
      const { history, opened, playing, lesson } = store.state();
      const scenario = atTick(withoutStaleLabels(history, text), edit.tick);
      // If the worker is broken, the run says so.
      const preview = await client.parse(scenario, true).catch(() => null);
      if (store.state().opened !== opened) return;
      const error = preview?.errors.find(({ code }) => code !== 'E_COST');
      const play = plays || playing || lesson !== null;
      const message = t('fault-dropped', { count: dropped });
      const notice = dropped > 0 && !lesson ? { code: 'REMOVED', key: null, message } : null;
      if (error) store.dispatch(showNotice(error.code, errorText(error)));
      else await openRun(scenario, { from: 'faults', edit, play, notice, confirmed: true });
    },
  };
}
