// Checks the algorithm on the page or the program in the editor, and shows the steps of its counterexample.

import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { runCheck, runExhaustive } from '../../worker/checker.js';
import { baseScenario, checkText, showsCounterexample } from '../fault-model.js';
import { programOf } from '../state.js';
import { createTask } from './task.js';
import { tickOf } from '../../trace/time.js';

/** @import { InputError } from '../../pkg/types.js' */
/** @import { Pool } from '../../worker/pool.js' */
/** @import { Check } from '../state.js' */
/** @import { Store } from '../store.js' */
/** @import { OpenRun } from './open-run.js' */
/** @import { Failure, TaskContext } from './task.js' */

/** @param {Store} store @param {Pool} pool @param {OpenRun} openRun
 * @param {(scenario: string) => Promise<void>} runProgram */
export function createCheck(store, pool, openRun, runProgram) {
  const { dispatch } = store;

  /** @param {TaskContext<Check>} context */
  async function check({ signal, update }) {
    const state = store.state();
    const text = checkText(state);
    update({ text, report: null, tried: 0, isShrinking: false, states: null, step: null });
    dispatch({ type: 'editProgram', change: { error: null } });
    const options = { signal, onProgress: update };
    const report = await runCheck(pool, text, state.check.runs, options);
    update({ report });
    // Only programs have a problem. If the second search is stopped, the first result stays.
    if (report.violation || !report.model.problem) return;
    update({ states: 0 });
    update({ report: await runExhaustive(pool, text, report.runs, options) });
  }

  /** @param {Failure & { errors?: InputError[] }} failure */
  function onFailure({ code, message, errors = [] }) {
    const { tried, states } = store.state().check;
    if (code === 'STOPPED' && states !== null) {
      return { message: t('check-exhaustive-stopped', { states }) };
    }
    if (code === 'STOPPED') return { message: t('check-stopped', { tried }) };
    const error = errors.find(({ key }) => key === 'py');
    if (error) dispatch({ type: 'editProgram', change: { error } });
    return { message: t('check-failed', { reason: errors.map(errorText).join(' ') || message }) };
  }

  /** Opens the counterexample at a step. @param {number} step after the story comes the violation */
  async function showCounterexample(step) {
    const state = store.state();
    const { scenario, story = [], violation } = state.check.report ?? {};
    if (!scenario || !violation) return;
    if (!showsCounterexample(state) || state.phase !== 'ready') {
      dispatch({ type: 'check', change: { opened: { scenario, base: baseScenario(state) } } });
      await (programOf(state) ? runProgram(scenario) : openRun(scenario, { from: 'settings' }));
      if (!showsCounterexample(store.state())) return;
    }
    const id = story.at(step)?.node ?? violation.nodes.at(-1);
    dispatch({ type: 'seek', t: tickOf(story.at(step) ?? violation) });
    dispatch({ type: 'select', target: id === undefined ? null : { kind: 'node', id } });
    dispatch({ type: 'check', change: { step } });
  }

  return { check: createTask(store, 'check', check, onFailure), showCounterexample };
}
