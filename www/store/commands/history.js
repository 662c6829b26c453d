// Goes back and forth in the history of what was opened and made here, and opens branches of a run.

import { atTick } from '../../trace/scenario.js';
import { branchesOf, redoStep, stepOf, undoStep, withoutStaleLabels } from '../history.js';
import { errorText } from '../../i18n/core.js';
import { showNotice } from '../state.js';

/** @import { Branch } from '../fault-schedule.js' */
/** @import { Store } from '../store.js' */
/** @import { Step } from '../history.js' */
/** @import { OpenRun } from './open-run.js' */
/** @import { Client } from '../../worker/client.js' */

/** @param {Store} store @param {Client} client @param {OpenRun} openRun */
export function createHistoryCommands(store, client, openRun) {
  /** The playhead stays where it is among the branches of one run. @param {Step | null} step */
  function open(step) {
    const { history, t } = store.state();
    if (step === null || step.id === history.at) return;
    const sameRun = branchesOf(history).some((branch) => branch.step.id === step.id);
    openRun(atTick(step.text, sameRun ? t : step.t), {
      from: 'history',
      step: step.id,
      confirmed: true,
    });
  }

  return {
    undo: () => open(undoStep(store.state().history)),
    redo: () => open(redoStep(store.state().history)),
    /** @param {number} id a step of the history */
    openStep: (id) => open(stepOf(store.state().history, id)),
    /** Opens the run with an edited fault schedule. If the core refuses it, for example because it
     * has too many entries, the run on the page stays. A run that plays goes on playing. In a
     * lesson it starts to play, because small screens have no timeline there.
     * @param {Branch} branch */
    async openBranch({ text, edit }) {
      const { history, opened, t, playing, lesson } = store.state();
      const scenario = atTick(withoutStaleLabels(history, text), t);
      // If the worker is broken, the run says so.
      const preview = await client.parse(scenario, true).catch(() => null);
      if (store.state().opened !== opened) return;
      const error = preview?.errors.find(({ code }) => code !== 'E_COST');
      const play = playing || lesson !== null;
      if (error) store.dispatch(showNotice(error.code, errorText(error)));
      else await openRun(scenario, { from: 'faults', edit, play, confirmed: true });
    },
  };
}
