// Defines the reducer, which computes the next state for each action. It is pure: it uses no DOM,
// clock or worker.

import { readChart } from './chart.js';
import { currentStep, withPlayhead, withStep } from './history.js';
import { SOURCES } from './scenario-sources.js';
import { clampTick, historyWithPlayhead, RUN_STATE_DEFAULTS, isSameTarget } from './state.js';
import { FREE_PLAY, nextActionTick } from './rules.js';

/** @import { Action, State } from './state.js' */

/**
 * Returns the parts of the selection that survive when a new run replaces the old one: the selected
 * node or message, and the nodes picked for an action such as a partition.
 * @param {State} state
 * @param {import('../pkg/types.js').Preview} next
 */
function carriedOverSelection({ opened, selection, picked, preview }, next) {
  if (!opened || !selection || !SOURCES[opened.from].keptSelectionKinds?.includes(selection.kind))
    return {};
  return {
    selection,
    picked: next.parsed?.algorithm === preview?.parsed?.algorithm ? picked : null,
  };
}

/**
 * The options of the stage that survive when a new run replaces the old one. Others, such as the id
 * of a payment, are valid only in one run.
 * @param {State} state
 */
function carriedOverStage({ stage, opened, ui }) {
  const { layout, branch, follow, form } = stage;
  if (!opened || !SOURCES[opened.from].isEdit) return { layout };
  return {
    layout,
    ...(branch && { branch }),
    ...(form && { form }),
    ...(follow && ui?.viewpoint && { follow }),
  };
}

/**
 * How a new run is shown: as its link says, or else as far as possible like the old run.
 * @param {State} state
 * @param {import('../pkg/types.js').Preview} next
 * @returns {Partial<State>}
 */
function lookAtNewRun(state, next) {
  if (!state.opened?.look)
    return { ...carriedOverSelection(state, next), stage: carriedOverStage(state) };
  const { view, stage, selection, entry, headline } = state.opened.look;
  // The user may have chosen a tab while the link was loading.
  const shownView = state.view === state.opened.earlierView ? view : state.view;
  return { view: shownView, stage, selection, entry, headline };
}

/**
 * The chart of a new run: that of its link, or else the user's, as long as the algorithm stays.
 * @param {State} state
 * @param {Pick<State, 'preview' | 'ui'>} next
 * @returns {State['chart']}
 */
function chartOfNewRun({ opened, chart, preview }, next) {
  if (opened?.look) return readChart(next, opened.look.chart);
  if (opened?.chart !== undefined) return opened.chart;
  const algorithm = next.preview?.parsed?.algorithm;
  const isEditedProgram = algorithm === 'program' && opened?.from === 'settings';
  if (algorithm !== preview?.parsed?.algorithm && !isEditedProgram) return null;
  return chart?.text ? { ...chart, text: undefined } : chart;
}

/**
 * The options of the stage after a new selection. Selecting nothing leaves a branch, but the stage
 * goes on following the node that was selected last.
 * @param {State} state
 * @param {State['selection']} target
 */
function stageAfterSelecting({ stage, selection, preview, ui }, target) {
  const parsed = preview?.parsed;
  const followed = [target, selection].find(
    (one) => parsed && one?.kind === 'node' && ui?.viewpoint?.canFollow(parsed, one.id),
  );
  const follow = followed ? String(followed.id) : stage.follow;
  const branch = target ? (target.branch ?? stage.branch) : undefined;
  return follow === stage.follow && branch === stage.branch ? stage : { ...stage, follow, branch };
}

/**
 * Whether selecting something on the stage switches to the tab "Details". It does not if there are
 * no tabs, or while the user is looking at a program's code.
 * @param {State} state
 */
const selectionOpensDetails = ({ rules, view, preview }) =>
  !rules.isLesson && !(view === 'code' && preview?.parsed?.has_program);

/**
 * Returns the length of a new run's timeline and the initial position of the playhead. If the stage
 * follows the Story of a single run, the timeline is extended by the algorithm's `extraPlayTime`. A
 * run that opens at the last decision then opens at the end of that time, where the outcome is visible.
 * @param {State} state
 * @param {Extract<Action, { type: 'ready' }>} ready
 */
function initialTimeline({ rules, ui }, { ticks, at, moment }) {
  const extra = rules.isLesson && rules.worlds.length === 0 && ui?.lesson?.extraPlayTime;
  const end = extra ? Math.round(ticks * (1 + extra)) : ticks;
  return { ticks: end, now: extra && moment === 'last-decision' ? end : Math.min(at, end) };
}

const NO_LESSON = { lesson: null, rules: FREE_PLAY };

/**
 * Reduces an action whose fields are simply the new values of the state's fields.
 * @type {<A extends Action>(state: State, action: A) => Omit<A, 'type'>}
 */
const copyFields = (_, { type: _type, ...fields }) => fields;

/**
 * One function for each type of action. It returns the parts of the state that change.
 * @type {{ [K in Action['type']]:
 *   (state: State, action: Extract<Action, { type: K }>) => Partial<State> }}
 */
const REDUCERS = {
  open: (state, request) => {
    const { text, from, play = false, edit = null, step, compare, baseHistory, look } = request;
    const staysInLesson = from === 'lesson' || (SOURCES[from].isMove && state.rules.canMove);
    const history = historyWithPlayhead(state);
    const keptComparison = SOURCES[from].isEdit && compare !== null ? state.comparison : null;
    const start = SOURCES[from].start?.(request, state) ?? { at: null, play };
    return {
      ...(!staysInLesson && NO_LESSON),
      opened: {
        text,
        from,
        edit,
        baseHistory,
        look,
        chart: request.chart,
        earlierView: state.view,
        ...start,
      },
      comparison: compare ? { scenario: compare, runs: [] } : keptComparison,
      isOpening: true,
      playing: false,
      history: step === undefined ? history : { ...history, currentIndex: step },
    };
  },
  record: ({ history, opened }, { scenario: text, at }) => {
    if (!text || !opened) return {};
    const { edit, from } = opened;
    const { isUserAuthored = false } = SOURCES[from];
    const step = { text, edit, isUserAuthored, isFromLesson: from === 'lesson' };
    return { history: withPlayhead(withStep(opened.baseHistory ?? history, step), at) };
  },
  parsed: (state, { preview, ui = null, comparison = null, scenario, notices }) => ({
    ...RUN_STATE_DEFAULTS,
    ui,
    comparison,
    preview,
    scenario,
    notices: notices.filter(({ key }) => !state.rules.unusedKeys?.includes(key ?? '')),
    edit: currentStep(state.history)?.edit ?? null,
    chart: chartOfNewRun(state, { preview, ui }),
    ...lookAtNewRun(state, preview),
  }),
  phase: (_, { phase }) => ({ phase, progress: null }),
  stop: (state) => (state.phase === 'running' ? { phase: 'stopped', progress: null } : {}),
  progress: (state, { progress }) => (state.phase === 'running' ? { progress } : {}),
  ready: (state, action) => {
    const { n, messages = 0, comparison = null, pause = null } = action;
    // Keep the selection only if the new run has that node or message.
    const count = state.selection?.kind === 'node' ? n : messages;
    const selection = state.selection && state.selection.id < count ? state.selection : null;
    return {
      phase: 'ready',
      isOpening: false,
      comparison,
      progress: null,
      selection,
      picked: selection && state.picked?.every((node) => node < n) ? state.picked : null,
      ...initialTimeline(state, action),
      playing: state.opened?.play === true && action.at < (pause ?? Infinity),
      stop: pause === null ? null : { now: pause },
    };
  },
  failed: (state, { notice }) => ({
    phase: 'failed',
    progress: null,
    playing: false,
    notices: [...state.notices.filter(({ code }) => code !== notice.code), notice],
  }),
  descriptionLoaded: copyFields,
  tick: (state, action) => {
    const now = clampTick(state, action.now);
    const pauseTick = nextActionTick(state);
    const stop = now > pauseTick ? { now: pauseTick } : (state.stop ?? { now: state.ticks });
    if (now < stop.now) return { now, entry: null, headline: action.headline ?? null };
    return { now: stop.now, entry: stop.entry ?? null, headline: null, playing: false };
  },
  seek: (state, { now, entry = null, headline = null }) => ({
    now: clampTick(state, now),
    entry,
    headline,
    playing: false,
  }),
  play: (state, { on, stop = null }) => {
    if (!on || state.phase !== 'ready') return { playing: false };
    const rewind = state.now >= state.ticks ? { now: 0, entry: null } : {};
    return { playing: true, stop, headline: null, ...rewind };
  },
  speed: copyFields,
  select: (state, { target, isOnStage }) => ({
    selection: isSameTarget(state.selection, target) ? state.selection : target,
    picked: target && state.picked,
    editPreview: null,
    stage: stageAfterSelecting(state, target),
    view: target && isOnStage && selectionOpensDetails(state) ? 'details' : state.view,
  }),
  pick: (state, { node }) => {
    if (node === null) return { picked: null };
    const [first = node, ...others] = state.picked ?? [];
    const toggledNodes = others.includes(node)
      ? others.filter((id) => id !== node)
      : [...others, node];
    return { picked: [...new Set([first, ...toggledNodes])], playing: false };
  },
  hover: (state, { target }) => (isSameTarget(state.hover, target) ? {} : { hover: target }),
  stage: ({ stage }, { options }) => ({ stage: options ? { ...stage, ...options } : {} }),
  brush: copyFields,
  previewEdit: copyFields,
  view: copyFields,
  chart: copyFields,
  theme: copyFields,
  dialog: (_, { dialog }) => ({ dialog, playing: false }),
  check: (state, { change }) => ({ check: { ...state.check, ...change } }),
  lesson: copyFields,
  freePlay: () => NO_LESSON,
  refuseMove: ({ lesson }, { problem }) => ({ lesson: lesson && { ...lesson, problem } }),
  programsLoaded: copyFields,
  editProgram: (state, { change }) => ({ program: { ...state.program, ...change } }),
  notice: (state, { notice }) => ({
    notices: [...state.notices.filter((other) => other.message !== notice.message), notice],
  }),
  dismiss: (state, { notice }) => ({ notices: state.notices.filter((other) => other !== notice) }),
};

/**
 * Whether the rules forbid an action.
 * @param {State} state
 * @param {Action} action
 */
function isForbidden({ rules }, action) {
  if (action.type === 'dialog') return action.dialog === 'settings' && rules.isLesson;
  const selectsMessage = action.type === 'select' && action.target?.kind === 'message';
  return rules.isFrozen && (selectsMessage || ['play', 'seek', 'tick'].includes(action.type));
}

/**
 * Applies an action to the state.
 * @param {State} state
 * @param {Action} action
 * @returns {State} the same object when nothing changed
 */
export function reduce(state, action) {
  if (isForbidden(state, action)) return state;
  const change = /** @type {(state: State, action: Action) => Partial<State>} */ (
    REDUCERS[action.type]
  )(state, action);
  const keys = /** @type {(keyof State)[]} */ (Object.keys(change));
  return keys.some((key) => state[key] !== change[key]) ? { ...state, ...change } : state;
}
