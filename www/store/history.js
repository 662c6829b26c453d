// The scenarios that the reader opened or made, as a tree of steps. It says where undo and redo go,
// and which branches a run has. It is plain data, and keeps only the newest steps.

import { paramsOf, withoutParams, changedKeys } from '../trace/scenario.js';

/** @import { FaultEdit } from './fault-schedule.js' */

/**
 * @typedef {object} Step
 * @property {number} id
 * @property {string} text the scenario, without a playhead
 * @property {number} t the playhead when it was left
 * @property {number | null} parent the step before it
 * @property {number | null} next where a redo goes
 * @property {FaultEdit | null} edit what made this branch of its parent; null for any
 *   other change
 * @property {boolean} whileMoving it was made while a slider moved
 * @property {boolean} madeHere the reader made it on this page, and did not open it
 */
/** @typedef {{ steps: Step[], at: number | null, made: number }} History */

/** @type {History} */
export const NO_HISTORY = Object.freeze({ steps: [], at: null, made: 0 });

const STEPS_MAX = 60;

/** @param {History} history @param {number | null} id @returns {Step | null} */
export const stepOf = ({ steps }, id) => steps.find((step) => step.id === id) ?? null;

/** @param {History} history @returns {Step | null} */
export const current = (history) => stepOf(history, history.at);

/** @param {History} history @returns {Step | null} where an undo goes */
export const undoStep = (history) => stepOf(history, current(history)?.parent ?? null);

/** @param {History} history @returns {Step | null} where a redo goes */
export const redoStep = (history) => stepOf(history, current(history)?.next ?? null);

/** A digest and a title belong to one run, so a changed run loses them. A title that the reader
 * wrote stays: the first scenario that had it was made here, or none had it yet.
 * @param {History} history @param {string} text @returns {string} */
export function withoutStaleLabels({ steps }, text) {
  const { title } = paramsOf(text);
  const isOwn = steps.find((step) => paramsOf(step.text).title === title)?.madeHere ?? true;
  return withoutParams(text, isOwn ? ['d'] : ['d', 'title']);
}

/** @param {History} history @param {number} id @param {Partial<Step>} change @returns {History} */
function changed(history, id, change) {
  const steps = history.steps.map((step) => (step.id === id ? { ...step, ...change } : step));
  return { ...history, steps };
}

/** Notes where the playhead stands. @param {History} history @param {number} t */
export function withPlayhead(history, t) {
  const step = current(history);
  return step === null || step.t === t ? history : changed(history, step.id, { t });
}

/** Goes to a known step. A redo from its parent then leads to it, too.
 * @param {History} history @param {number | null} id @returns {History} */
export function movedTo(history, id) {
  const step = stepOf(history, id);
  if (step === null || id === history.at) return history;
  const back = { ...history, at: step.id };
  const child = current(history);
  if (child?.parent === step.id) return changed(back, step.id, { next: child.id });
  return step.parent === null ? back : changed(back, step.parent, { next: step.id });
}

/** A slider that still moves makes one step, not hundreds. @param {History} history
 * @param {Step} step @param {string} text */
function continuesStep(history, step, text) {
  const parent = undoStep(history);
  return (
    step.whileMoving &&
    step.next === null &&
    parent !== null &&
    changedKeys(parent.text, step.text).join() === changedKeys(parent.text, text).join()
  );
}

/** Removes the oldest step if there are too many. @param {History} history @returns {History} */
function trimmed(history) {
  if (history.steps.length <= STEPS_MAX) return history;
  const [oldest, ...steps] = history.steps;
  return {
    ...history,
    steps: steps.map((step) =>
      step.parent === oldest.id ? { ...step, parent: null, edit: null } : step,
    ),
  };
}

/**
 * Adds a scenario that was opened, and makes it the current step.
 * @param {History} history
 * @param {{ text: string, edit?: FaultEdit | null, whileMoving?: boolean,
 *   madeHere?: boolean }} opened
 * @returns {History}
 */
export function withStep(history, opened) {
  const { text, edit = null, whileMoving = false, madeHere = false } = opened;
  const step = current(history);
  if (step?.text === text) return history;
  const known = history.steps.find((one) => one.parent === history.at && one.text === text);
  if (known) return movedTo(history, known.id);
  if (step && whileMoving && continuesStep(history, step, text)) {
    return changed(history, step.id, { text });
  }
  const id = history.made + 1;
  const added = {
    id,
    text,
    t: 0,
    parent: history.at,
    next: null,
    edit,
    whileMoving,
    madeHere,
  };
  const steps = history.steps.map((one) => (one.id === history.at ? { ...one, next: id } : one));
  return trimmed({ steps: [...steps, added], at: id, made: id });
}

/**
 * The branches of the run on the page: the run without faults, and one for each
 * edit.
 * @param {History} history
 * @returns {{ step: Step, depth: number }[]} each after the one that it forked from
 */
export function branchesOf(history) {
  let root = current(history);
  while (root?.edit && root.parent !== null) root = stepOf(history, root.parent);
  if (root === null) return [];
  return below(history, root, 0);
}

/** @param {History} history @param {Step} step @param {number} depth
 * @returns {{ step: Step, depth: number }[]} */
function below(history, step, depth) {
  const forks = history.steps.filter((one) => one.parent === step.id && one.edit !== null);
  return [{ step, depth }, ...forks.flatMap((one) => below(history, one, depth + 1))];
}
