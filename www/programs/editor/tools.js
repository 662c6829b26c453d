// Renders the area above the editor: the task, the checker's fault menus, the "Run" and "Check"
// buttons, and the result of the check.

import { html, nothing } from 'lit';
import { algorithmTitle } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import ASSIGNMENT_TITLES from '../../pkg/assignments.json' with { type: 'json' };
import { button, disclosure } from '../../ui/buttons.js';
import { currentAssignment, inUserLanguage } from '../assignments/address.js';
import { INTRO_EXERCISE_SCENARIO, isIntroExercise } from './commands.js';
import { isEditChecked } from '../checker/fault-model.js';
import { libraryAlgorithm } from '../library.js';
import { faultModel } from '../settings.js';
import { programSource } from '../../store/state.js';
import * as icons from '../../ui/icons.js';
import { algorithmPage } from '../../views/how-it-works/view.js';
import { buttonText, progress, result } from '../checker/view.js';
import { assignmentTask, pointsLine } from '../assignments/view.js';
import { modelRow } from './model.js';

/** @import { Programs } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { ViewServices } from '../../views/index.js' */

/**
 * Renders the "How it works" section for a Python program. For a library program, the section cites
 * the papers listed in the program's folder.
 * @param {Store} store
 * @param {ViewServices} services
 */
export function howItWorks(store, services) {
  const state = store.state();
  const sources = libraryAlgorithm(state.preview?.parsed?.algorithm)?.sources;
  return algorithmPage(state, store, services, sources);
}

/**
 * Renders the task of the assignment or exercise, or “How it works” for a program without a task.
 * @param {Store} store
 * @param {ViewServices} services
 * @param {Programs} programs
 */
function task(store, services, programs) {
  const state = store.state();
  const assignment = currentAssignment(state);
  if (assignment) return assignmentTask(assignment, store, programs);
  if (isIntroExercise(programSource(state))) {
    return html`<details class="task" open><summary>${algorithmTitle('missing-line')}</summary>
      <p>${t('editor-exercise')}</p></details>`;
  }
  return disclosure(t('algorithm-page'), howItWorks(store, services), 'task');
}

/**
 * Returns true if the program has passed all test cases of its assignment, or a whole check of the
 * introductory exercise in its original fault model.
 * @param {State} state
 */
function isSolved(state) {
  const { isBusy, grades, report } = state.check;
  if (isBusy || !isEditChecked(state)) return false;
  if (currentAssignment(state))
    return grades.length > 0 && grades.every((grade) => grade?.result === 'passed');
  const model = faultModel(state.scenario);
  const original = Object.entries(faultModel(INTRO_EXERCISE_SCENARIO));
  const isOriginal = !model.trusted && original.every(([key, value]) => model[key] === value);
  const hasPassed = report?.result === 'not_found' && !report.early_end;
  return isIntroExercise(state.program.text) && isOriginal && hasPassed;
}

/**
 * Renders the button for the next built-in assignment. After the introductory exercise, that is the
 * first one.
 * @param {string | undefined} address the address of the solved assignment
 * @param {Programs} programs
 */
function nextButton(address, { openAssignment }) {
  const all = Object.entries(ASSIGNMENT_TITLES);
  const position = all.findIndex(([name]) => name === address);
  const next = (!address || position >= 0) && all.at(position + 1);
  if (!next) return nothing;
  const [name, title] = next;
  return button('next-exercise', t('editor-solved.next', { title: inUserLanguage(title) }), () =>
    openAssignment(name),
  );
}

/**
 * @param {State} state
 * @param {Programs} programs
 */
function solvedBanner(state, programs) {
  if (!isSolved(state)) return nothing;
  const address = currentAssignment(state)?.address;
  return html`<p class="buttons workbench-row"><b>${t('editor-solved')}</b>
    ${nextButton(address, programs)}</p>`;
}

/** @param {State} state */
function status(state) {
  const { check } = state;
  const assignment = currentAssignment(state);
  if (check.isBusy) return nothing;
  if (!isEditChecked(state)) return html`<span class="small quiet">${t('check-hint')}</span>`;
  return assignment ? pointsLine(assignment, check) : result(check);
}

/**
 * Renders everything above the editor.
 * @param {Store} store
 * @param {ViewServices} services
 * @param {Programs} programs
 */
export function tools(store, services, programs) {
  const state = store.state();
  const { isBusy } = state.check;
  /**
   * Starts or stops the check. One button does both, so that it keeps the keyboard focus.
   * @param {Event} event
   */
  function check(event) {
    event.preventDefault();
    const { form } = /** @type {HTMLButtonElement} */ (event.currentTarget);
    if (isBusy) programs.stopCheck();
    else if (form?.reportValidity()) programs.checkEdit();
  }
  return html`${task(store, services, programs)}<form>
    ${currentAssignment(state) ? nothing : modelRow(state, programs.changeFaultModel)}
    <div class="buttons workbench-row">
      <button type="button" data-action="run-program"
        @click=${programs.runProgram}>${icons.play}${t('editor-run')}</button>
      ${button('check', buttonText(state, 'check-start'), check, 'primary')}
      <div class="workbench-status">${progress(state.check)}
        <div class="check-result" role="status">${status(state)}</div></div></div></form>
    ${solvedBanner(state, programs)}`;
}
