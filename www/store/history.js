// The scenarios that the reader opened or made, as a list of steps for undo and redo. It is plain
// data, and keeps only the newest steps.

import { paramsOf, withoutParams } from '../trace/scenario.js';

/** @import { FaultEdit } from './fault-schedule.js' */

/**
 * @typedef {object} Step
 * @property {string} text the scenario, without a playhead
 * @property {number} tick the playhead when the user left this step. If the step's run was never
 *   shown, this is the tick at which the run would have started
 * @property {FaultEdit | null} edit of the faults that made it; null for any other change
 * @property {boolean} madeHere the reader made it on this page, and did not open it
 */
/** @typedef {{ steps: Step[], at: number }} History `at` is the position of the current step */

/** @type {History} */
export const NO_HISTORY = Object.freeze({ steps: [], at: -1 });

const STEPS_MAX = 60;

/**
 * @param {History} history
 * @returns {Step | null}
 */
export const current = ({ steps, at }) => steps[at] ?? null;

/**
 * @param {{ history: History }} state
 * @returns {string} the scenario with all edits so far. The stage may still show an earlier one
 */
export const newestScenario = ({ history }) => current(history)?.text ?? '';

/**
 * @param {History} history
 * @returns {Step | null} where an undo goes
 */
export const undoStep = ({ steps, at }) => steps[at - 1] ?? null;

/**
 * @param {History} history
 * @returns {Step | null} where a redo goes
 */
export const redoStep = ({ steps, at }) => steps[at + 1] ?? null;

/**
 * @param {History} history
 * @returns {Step | null} the undo step before the user's last change, or null if there is none or
 *   it ran another algorithm
 */
export function comparableStep(history) {
  const before = undoStep(history);
  const after = current(history);
  const isSameAlgorithm = paramsOf(before?.text ?? '').alg === paramsOf(after?.text ?? '').alg;
  return after?.madeHere && isSameAlgorithm ? before : null;
}

/**
 * A digest and a title belong to one run, so a changed run loses them. A title that the reader
 * wrote stays: the first scenario that had it was made here, or none had it yet.
 * @param {History} history
 * @param {string} text
 * @returns {string}
 */
export function withoutStaleLabels({ steps }, text) {
  const { title } = paramsOf(text);
  const isOwn = steps.find((step) => paramsOf(step.text).title === title)?.madeHere ?? true;
  return withoutParams(text, isOwn ? ['d'] : ['d', 'title']);
}

/**
 * Changes the current step.
 * @param {History} history
 * @param {Partial<Step>} change
 * @returns {History}
 */
const changed = ({ steps, at }, change) => ({
  steps: steps.with(at, { ...steps[at], ...change }),
  at,
});

/**
 * Notes where the playhead stands.
 * @param {History} history
 * @param {number} tick
 */
export function withPlayhead(history, tick) {
  const step = current(history);
  return step === null || step.tick === tick ? history : changed(history, { tick });
}

/**
 * Adds a scenario that was opened, and makes it the current step. Steps that were undone are
 * dropped.
 * @param {History} history
 * @param {{ text: string, edit?: FaultEdit | null, madeHere?: boolean }} opened
 * @returns {History}
 */
export function withStep(history, opened) {
  const { text, edit = null, madeHere = false } = opened;
  if (current(history)?.text === text) return history;
  const added = { text, tick: 0, edit, madeHere };
  const steps = [...history.steps.slice(0, history.at + 1), added].slice(-STEPS_MAX);
  return { steps, at: steps.length - 1 };
}
