// Manages the undo history, which is an immutable list of the scenarios that the user opened or
// edited. Only the latest `STEPS_MAX` steps are kept.

import { showsMove } from './scenario-sources.js';
import { baseAlgorithm, parseParams, withoutParams } from '../scenario/text.js';

/** @import { FaultEdit } from '../scenario/edit.js' */

/**
 * @typedef {object} Step
 * @property {string} text the scenario, without a playhead
 * @property {number} tick the playhead when the user left this step. If the step's run was never
 *   shown, this is the tick at which the run would have started
 * @property {FaultEdit | null} edit the fault edit that produced this step; null for any other
 *   change
 * @property {boolean} isUserAuthored true if the user produced the scenario by editing, rather than
 *   by opening a link, file or example
 * @property {boolean} isFromLesson true if a lesson opened the scenario
 */
/** @typedef {{ steps: Step[], currentIndex: number }} History */

/** @type {History} */
export const NO_HISTORY = Object.freeze({ steps: [], currentIndex: -1 });

const STEPS_MAX = 60;

/**
 * The current step of the undo history; null if the history is empty.
 * @param {History} history
 * @returns {Step | null}
 */
export const currentStep = ({ steps, currentIndex }) => steps[currentIndex] ?? null;

/**
 * Returns the scenario of the current step in the undo history.
 * @param {{ history: History }} state
 * @returns {string} the scenario with all edits so far. The stage may still show an earlier run
 */
export const currentStepScenario = ({ history }) => currentStep(history)?.text ?? '';

/**
 * Returns the step that Undo (-1) or Redo (1) would go to, or null if there is none. Without free
 * editing, only the user's own moves can be undone or redone, so Undo never leads to the run of
 * another lesson step.
 * @param {Pick<import('./state.js').State, 'history' | 'rules' | 'opened'>} state
 * @param {1 | -1} direction
 * @returns {Step | null}
 */
export function reachableStep(state, direction) {
  const { steps, currentIndex } = state.history;
  const index = currentIndex + direction;
  const isOwnMove = showsMove(state) && steps[Math.max(index, currentIndex)]?.edit;
  const { isLesson, canMove } = state.rules;
  return !isLesson || (isOwnMove && canMove) ? (steps[index] ?? null) : null;
}

/**
 * Returns the undo step before the user's last change. The "Compare" button shows this step's run
 * next to the current one.
 * @param {History} history
 * @returns {Step | null} null if there is no such step, or if it used a different algorithm
 */
export function comparableStep(history) {
  const before = history.steps[history.currentIndex - 1] ?? null;
  const after = currentStep(history);
  const [algorithmBefore, algorithmAfter] = [before, after].map((step) =>
    baseAlgorithm(parseParams(step?.text ?? '').alg),
  );
  return after?.isUserAuthored && algorithmBefore === algorithmAfter ? before : null;
}

/**
 * Removes the digest (`d`) and the title from an edited scenario, because they describe the
 * original run. The title is kept if the undo history shows that the user typed it.
 * @param {History} history
 * @param {string} text
 * @returns {string}
 */
export function withoutStaleDigestAndTitle({ steps }, text) {
  const { title } = parseParams(text);
  const isUserTitle =
    steps.find((step) => parseParams(step.text).title === title)?.isUserAuthored ?? true;
  return withoutParams(text, isUserTitle ? ['d'] : ['d', 'title']);
}

/**
 * Records the playhead in the current step, so that undo and redo can return to it.
 * @param {History} history
 * @param {number} tick
 */
export function withPlayhead(history, tick) {
  const step = currentStep(history);
  if (step === null || step.tick === tick) return history;
  return { ...history, steps: history.steps.with(history.currentIndex, { ...step, tick }) };
}

/**
 * Adds a scenario that was opened, and makes it the current step. Steps that were undone are
 * dropped.
 * @param {History} history
 * @param {Omit<Step, 'tick'>} opened
 * @returns {History}
 */
export function withStep(history, opened) {
  if (currentStep(history)?.text === opened.text) return history;
  const newStep = { ...opened, tick: 0 };
  const steps = [...history.steps.slice(0, history.currentIndex + 1), newStep].slice(-STEPS_MAX);
  return { steps, currentIndex: steps.length - 1 };
}
