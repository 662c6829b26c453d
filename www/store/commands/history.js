// Goes back and forth in the history of what was opened and made here, and opens branches of a run.

import { fits } from '../fault-schedule.js';
import { paramOf, withParams } from '../../trace/scenario.js';
import { branchesOf, redoStep, stepOf, isOwnTitle, undoStep } from '../history.js';
import { strings } from '../../i18n/strings.js';

/** @import { Branch } from '../fault-schedule.js' */
/** @import { Store } from '../store.js' */
/** @import { Step } from '../history.js' */
/** @import { OpenRun } from './open-run.js' */

/** @param {string} text @param {number} t */
const atMoment = (text, t) => withParams(text, { at: t > 0 ? String(t) : null });

/** @param {Store} store @param {OpenRun} openRun */
export function createHistoryCommands(store, openRun) {
  /** The playhead stays where it is among the branches of one run. @param {Step | null} step */
  function open(step) {
    const { history, t } = store.state();
    if (step === null || step.id === history.at) return;
    const sameRun = branchesOf(history).some((branch) => branch.step.id === step.id);
    openRun(atMoment(step.text, sameRun ? t : step.t), {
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
    /** Opens the run that an intervention makes, if a link has room for it.
     * @param {Branch} branch */
    openBranch({ text, intervention }) {
      const { history, t } = store.state();
      if (!fits(text)) {
        const message = strings.interventions.full;
        store.dispatch({ type: 'notice', notice: { code: 'E_LONG', key: null, message } });
        return;
      }
      const title = paramOf(text, 'title');
      const changed =
        title === null || isOwnTitle(history, title) ? text : withParams(text, { title: null });
      openRun(atMoment(withParams(changed, { d: null }), t), {
        from: 'intervention',
        intervention,
        confirmed: true,
      });
    },
  };
}
