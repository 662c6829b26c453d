// Lists the sources from which a scenario can be opened, such as a link, an example or a control,
// and defines how the page treats each of them. The source also determines the tick at which an
// edited run starts, and whether it plays.

/** @import { OpenRequest, Opened, State, Target } from './state.js' */

/**
 * @typedef {object} Source
 * @property {boolean} [isExternal] true if somebody else may have written the scenario, so the page
 *   checks the run against the scenario's digest and warns of differences
 * @property {boolean} [isEdit] true if the scenario is an edit of the displayed run. Consecutive
 *   edits share one browser history entry, and do not end a side-by-side comparison
 * @property {boolean} [isMove] true if a lesson stays open, and its task judges the new run
 * @property {boolean} [isUserAuthored] true if the user made the scenario on this page, so that the
 *   button "Undo" is offered
 * @property {boolean} [keepsOldRun] true if the old run stays on the stage while the new one is
 *   computed, unless that takes long
 * @property {Target['kind'][]} [keptSelectionKinds] the kinds of selection that carry over to the
 *   new run
 * @property {(request: OpenRequest, state: State) => Pick<Opened, 'at' | 'play'>} [start] where
 *   the run starts. By default, the run starts at the scenario's `at`, and plays if `request.play`
 *   is set
 */

/**
 * @typedef {'link' | 'file' | 'example' | 'lesson' | 'payment' | 'checker' | 'controls' | 'settings'
 *   | 'faults' | 'lesson-history' | 'comparison' | 'history' | 'network'} SourceName
 */

/**
 * Where a run starts after an edit. The first of these cases applies:
 * - The rules name one tick at which all edits are shown.
 * - A lesson plays the run in full, from the moment at which the edit takes effect.
 * - A run that was at its end shows its new end, unless the edit continues it.
 * - Any other run plays from the edit. It pauses there if the user prefers reduced motion, or is
 *   preparing a run that is paused at its start.
 * @type {NonNullable<Source['start']>}
 */
function startAtEdit({ edit, prefersReducedMotion }, state) {
  const { rules, ui, now, ticks, playing, isOpening, opened } = state;
  if (rules.editTick !== undefined) return { at: rules.editTick, play: false };
  const at = edit?.tick ?? 0;
  if (rules.isLesson) return { at, play: true };
  const wasAtEnd = isOpening ? opened?.at === Infinity : now >= ticks;
  if (wasAtEnd && !edit?.continuesRun) return { at: Infinity, play: false };
  const staysAtStart = ui?.editing?.staysAtStart && edit?.tick === 0 && now === 0 && !playing;
  return { at, play: !prefersReducedMotion && !staysAtStart };
}

/** @type {Source} */
const USER_EDIT = {
  isEdit: true,
  isUserAuthored: true,
  keptSelectionKinds: ['node'],
  start: startAtEdit,
};

/** @type {Source} */
const MOVE = {
  ...USER_EDIT,
  isMove: true,
  keepsOldRun: true,
  keptSelectionKinds: ['node', 'message'],
};

/**
 * How the page treats a scenario from each source.
 * @type {Record<SourceName, Source>}
 */
export const SOURCES = {
  link: { isExternal: true },
  file: { isExternal: true },
  example: { keepsOldRun: true },
  lesson: {},
  network: { isUserAuthored: true },
  payment: {
    isUserAuthored: true,
    start: ({ prefersReducedMotion }) => ({ at: 0, play: !prefersReducedMotion }),
  },
  checker: { isEdit: true, isUserAuthored: true, keptSelectionKinds: ['node'] },
  controls: { ...USER_EDIT, keepsOldRun: true },
  settings: USER_EDIT,
  faults: MOVE,
  // In a lesson, taking a move back is a move too: the run plays, and the task is judged again.
  'lesson-history': MOVE,
  comparison: { ...USER_EDIT, keepsOldRun: true },
  history: {
    isEdit: true,
    keepsOldRun: true,
    keptSelectionKinds: ['node', 'message'],
    start: ({ step = 0 }, { history }) => ({ at: history.steps[step].tick, play: false }),
  },
};

/**
 * Returns true if the displayed run results from an edit that the user made on the stage, or from
 * Undo or Redo in a lesson.
 * @param {Pick<State, 'opened'>} state
 */
export const showsMove = ({ opened }) => Boolean(opened && SOURCES[opened.from].isMove);
