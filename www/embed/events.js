// Sends events to the page around the frame: its state, its height, the end of a run, notices and
// errors.

import { HARMLESS } from '../store/commands/open-run.js';
import { failureOf, outcomeOf, problemIn, statusOf } from './commands.js';

/** @import { Notice, State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { LessonState } from '../store/lesson-state.js' */
/** @import { Presentation } from '../pkg/messages.js' */
/** @import { EventBody } from './port.js' */

const STATE_MS = 100;
/** Codes of notices that say that the engine failed. */
const CRASHES = ['CRASH', 'SILENT', 'NO_START'];
/** Codes of notices that do not prevent the run. */
const WARNINGS = [...HARMLESS, 'E_CUT', 'E_DIGEST', 'PARAMETER'];
/** Codes of notices that are not sent. */
const PRIVATE = ['COPIED'];

/** @typedef {(event: EventBody) => void} Emit */

/** Sends at most one state every 100 ms, and always the last one. @param {Store} store
 * @param {Emit} emit
 * @param {(task: () => void, ms: number) => unknown} setTimer */
function throttledState(store, emit, setTimer) {
  let waiting = false;
  return () => {
    if (waiting) return;
    waiting = true;
    setTimer(() => {
      waiting = false;
      emit({ type: 'state', state: statusOf(store.state(), store.run()) });
    }, STATE_MS);
  };
}

/** @param {LessonState} lesson @param {Emit} emit */
function emitLesson({ step, tasks, results }, emit) {
  const all = tasks.flatMap(({ id }) => (results[id] ? [{ task: id, ...results[id] }] : []));
  emit({ type: 'lesson', lesson: { step, tasks: [...tasks], results: all } });
}

/** @param {Notice} notice @param {Emit} emit @param {() => Promise<boolean>} recovers */
async function emitNotice({ code, key, message }, emit, recovers) {
  const problem = { code, key, message, estimate: null };
  if (PRIVATE.includes(code)) return;
  if (CRASHES.includes(code)) emit({ type: 'crash', recovered: await recovers(), problem });
  else emit({ type: WARNINGS.includes(code) ? 'warning' : 'error', problem });
}

/**
 * @param {Store} store
 * @param {object} services
 * @param {Emit} services.emit
 * @param {(task: () => void, ms: number) => unknown} services.setTimer
 * @param {() => Promise<boolean>} services.recovers whether the engine answers again
 * @returns {() => void} stop
 */
export function emitEvents(store, { emit, setTimer, recovers }) {
  const emitState = throttledState(store, emit, setTimer);
  /** @type {Run['report'] | null} */
  let finished = null;

  /** @param {State} state */
  function emitFinish({ phase, t, ticks }) {
    const run = store.run();
    if (phase !== 'ready' || t < ticks || !run || finished === run.report) return;
    finished = run.report;
    const outcome = outcomeOf(run);
    emit(outcome ? { type: 'finish', outcome } : { type: 'error', problem: failureOf(run) });
  }

  return store.subscribe((state, before) => {
    const keys = /** @type {const} */ (['phase', 'scenario', 't', 'playing', 'speed', 'selection']);
    if (keys.some((key) => state[key] !== before[key])) emitState();
    for (const notice of state.notices) {
      if (!before.notices.includes(notice)) emitNotice(notice, emit, recovers);
    }
    const costs = state.phase === 'asking' || state.phase === 'refused';
    const problem = costs && state.phase !== before.phase ? problemIn(state) : null;
    if (problem?.code === 'E_COST') emit({ type: 'error', problem });
    emitFinish(state);
    if (state.lesson && state.lesson !== before.lesson) emitLesson(state.lesson, emit);
  });
}

/**
 * @param {Document} document
 * @param {Presentation} options
 * @param {Emit} emit
 * @returns {() => void} stop
 */
export function followHeight(document, options, emit) {
  const { 'min-height': min = 0, 'max-height': max = Infinity } = options;
  let last = 0;
  const watch = new ResizeObserver(() => {
    const tall = Math.ceil(document.body.getBoundingClientRect().height);
    const height = Math.min(Math.max(tall, min), max);
    if (height === last) return;
    last = height;
    emit({ type: 'resize', height });
  });
  watch.observe(document.body);
  return () => watch.disconnect();
}
