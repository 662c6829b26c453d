// Sends events to the page around the frame: its state, the end of a run, notices and errors.

import { HARMLESS } from '../store/commands/open-run.js';
import { failureOf, problemIn, outcomeOf, statusOf } from './commands.js';

/** @import { News } from './port.js' */
/** @import { Notice, State } from '../store/state.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { LessonState } from '../store/lesson-state.js' */

const STATE_MS = 100;
/** Codes of notices that say that the engine failed. */
const BROKEN = ['CRASH', 'SILENT', 'NO_START'];
/** Codes of notices that do not prevent the run. */
const MILD = [...HARMLESS, 'E_CUT', 'E_DIGEST', 'PARAMETER'];
/** Codes of notices that are not sent. */
const PRIVATE = ['COPIED'];

/** @typedef {(news: News) => void} Tell */

/** Sends at most one state every 100 ms, and always the last one. @param {Store} store
 * @param {Tell} tell
 * @param {(task: () => void, ms: number) => unknown} setTimer */
function stateTeller(store, tell, setTimer) {
  let waiting = false;
  return () => {
    if (waiting) return;
    waiting = true;
    setTimer(() => {
      waiting = false;
      tell({ type: 'state', state: statusOf(store.state(), store.run()) });
    }, STATE_MS);
  };
}

/** @param {LessonState} lesson @param {Tell} tell */
function tellLesson({ step, tasks, results }, tell) {
  const all = tasks.flatMap(({ id }) => (results[id] ? [{ task: id, ...results[id] }] : []));
  tell({ type: 'lesson', lesson: { step, tasks: [...tasks], results: all } });
}

/** @param {Notice} notice @param {Tell} tell @param {() => Promise<boolean>} recovers */
async function tellNotice({ code, key, message }, tell, recovers) {
  const problem = { code, key, message, estimate: null };
  if (PRIVATE.includes(code)) return;
  if (BROKEN.includes(code)) tell({ type: 'crash', recovered: await recovers(), problem });
  else tell({ type: MILD.includes(code) ? 'warning' : 'error', problem });
}

/**
 * @param {Store} store
 * @param {object} services
 * @param {Tell} services.tell
 * @param {(task: () => void, ms: number) => unknown} services.setTimer
 * @param {() => Promise<boolean>} services.recovers whether the engine answers again
 * @returns {() => void} stop
 */
export function tellEvents(store, { tell, setTimer, recovers }) {
  const tellState = stateTeller(store, tell, setTimer);
  /** @type {Run['report'] | null} */
  let finished = null;

  /** @param {State} state */
  function tellFinish({ phase, t, ticks }) {
    const run = store.run();
    if (phase !== 'ready' || t < ticks || !run || finished === run.report) return;
    finished = run.report;
    const outcome = outcomeOf(run);
    tell(outcome ? { type: 'finish', outcome } : { type: 'error', problem: failureOf(run) });
  }

  return store.subscribe((state, before) => {
    const keys = /** @type {const} */ (['phase', 'scenario', 't', 'playing', 'speed', 'selection']);
    if (keys.some((key) => state[key] !== before[key])) tellState();
    for (const notice of state.notices) {
      if (!before.notices.includes(notice)) tellNotice(notice, tell, recovers);
    }
    const costs = state.phase === 'asking' || state.phase === 'refused';
    const problem = costs && state.phase !== before.phase ? problemIn(state) : null;
    if (problem?.code === 'E_COST') tell({ type: 'error', problem });
    tellFinish(state);
    if (state.lesson && state.lesson !== before.lesson) tellLesson(state.lesson, tell);
  });
}
