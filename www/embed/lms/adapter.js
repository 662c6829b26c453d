// Reports a run or a lesson to a learning platform by SCORM 1.2. The place where the learner
// stopped is stored as suspend_data. A run is completed when it was watched to its end, and has no
// score. A lesson is completed when every question is answered and every goal is reached. Its score
// is the share of correct tasks. The parts of a run that were watched are stored as
// lesson_location.

/**
 * The functions that the standard requires of a platform. Every value and every answer is text.
 * @typedef {object} Api
 * @property {(none: '') => string} LMSInitialize
 * @property {(none: '') => string} LMSFinish
 * @property {(name: string) => string} LMSGetValue
 * @property {(name: string, value: string) => string} LMSSetValue
 * @property {(none: '') => string} LMSCommit
 * @property {() => string} LMSGetLastError
 */

/** @typedef {import('../../pkg/messages.js').Result} Result */
/** What suspend_data holds: the tick of a run, or the step and the results of a lesson.
 * @typedef {{ t?: number, step?: number, results?: [string, Result['given'], Result['right']][] }}
 *   Suspended */

/** Limits of the standard: how many windows to search for the platform, and the longest text. */
const LEVELS_MAX = 7;
const DATA_MAX = 4096;
/** The time between two reports of the place, because platforms are slow. */
const KEEP_MS = 5000;
const OPEN = ['passed', 'completed', 'failed'];
/** A run is divided into parts, and the learner must see most of them. A jump to the end is not
 * enough. */
const PARTS = 20;
const SEEN_LEAST = 15;

const scene = /** @type {import('../element.js').BivouacScene} */ (
  document.getElementById('scene')
);
const statusLine = /** @type {HTMLElement} */ (document.getElementById('status'));

/** @param {Window} from @returns {Api | null} the platform in this window or in one around it */
function findApi(from) {
  let scope = from;
  for (let level = 0; level <= LEVELS_MAX; level++) {
    try {
      const api = Reflect.get(scope, 'API');
      if (api) return api;
    } catch {
      return null;
    }
    if (scope.parent === scope) return null;
    scope = scope.parent;
  }
  return null;
}

/** @param {Api} api @param {string} name @param {string} value
 * @returns {boolean} whether the platform stored it */
function report(api, name, value) {
  if (api.LMSSetValue(name, value) === 'true' && api.LMSCommit('') === 'true') return true;
  statusLine.textContent =
    `The learning platform did not store ${name} (error ` + `${api.LMSGetLastError()}).`;
  return false;
}

/** @param {import('../../pkg/messages.js').Status} state */
const bookmarkOf = ({ t }) => JSON.stringify({ t });

/** Remembers which parts of the run were seen. @param {string} known one character for each part, 1
 * if it was seen */
function watched(known) {
  const parts = new Set([...known].flatMap((sign, part) => (sign === '1' ? [part] : [])));
  return {
    /** @param {import('../../pkg/messages.js').Status} state */
    see({ t, ticks }) {
      parts.add(Math.min(Math.floor((PARTS * t) / Math.max(ticks, 1)), PARTS - 1));
    },
    isEnough: () => parts.size >= SEEN_LEAST,
    text: () => Array.from({ length: PARTS }, (_, part) => (parts.has(part) ? '1' : '0')).join(''),
  };
}

/** @param {Api} api */
function follow(api) {
  const seen = watched(api.LMSGetValue('cmi.core.lesson_location'));
  let bookmark = '';
  let lastSaved = '';
  let waiting = false;
  let done = OPEN.includes(api.LMSGetValue('cmi.core.lesson_status'));

  function keep() {
    waiting = false;
    if (bookmark === lastSaved) return;
    lastSaved = bookmark;
    report(api, 'cmi.suspend_data', bookmark);
    report(api, 'cmi.core.lesson_location', seen.text());
  }

  /** @param {import('../../pkg/messages.js').Status} state */
  function complete({ t, ticks }) {
    if (done || t < ticks) return;
    if (!seen.isEnough()) {
      statusLine.textContent = 'Watch the whole run to complete it.';
      return;
    }
    done = report(api, 'cmi.core.lesson_status', 'completed');
    if (!done) return;
    statusLine.textContent =
      'You have watched the whole run. The learning platform knows this now.';
  }

  if (!done) report(api, 'cmi.core.lesson_status', 'incomplete');
  scene.addEventListener('bivouac-state', (event) => {
    const state = /** @type {CustomEvent} */ (event).detail;
    if (state.phase !== 'ready') return;
    bookmark = bookmarkOf(state);
    seen.see(state);
    complete(state);
    if (waiting) return;
    waiting = true;
    setTimeout(keep, KEEP_MS);
  });
  scene.addEventListener('bivouac-finish', () => {
    // The event with the last state comes a moment later.
    scene.getState().then(
      (state) => {
        bookmark = bookmarkOf(state);
        keep();
      },
      () => {},
    );
  });
  leaveWith(api, keep);
}

/** @param {Api} api @param {() => void} keep */
function leaveWith(api, keep) {
  let left = false;
  addEventListener('pagehide', () => {
    if (left) return;
    left = true;
    keep();
    api.LMSSetValue('cmi.core.exit', 'suspend');
    api.LMSFinish('');
  });
}

/** @param {Api} api @param {Result} result @param {number} step */
function reportResult(api, { task, given, right }, step) {
  const name = `cmi.interactions.${Number(api.LMSGetValue('cmi.interactions._count'))}`;
  // The standard does not require a platform to store interactions.
  api.LMSSetValue(`${name}.id`, `step-${step + 1}-${task}`);
  api.LMSSetValue(`${name}.type`, 'fill-in');
  api.LMSSetValue(`${name}.student_response`, (given ?? '').slice(0, 255));
  api.LMSSetValue(`${name}.result`, right ? 'correct' : 'wrong');
}

/** If the results are too long for the platform, the longest answers keep only their mark.
 * @param {number} step @param {Result[]} results @returns {string} */
function suspendData(step, results) {
  for (let longest = DATA_MAX; ; longest >>= 1) {
    const data = JSON.stringify({
      step,
      results: results.map(({ task, given, right }) => [
        task,
        given && given.length > longest && right !== null ? '' : given,
        right,
      ]),
    });
    if (data.length <= DATA_MAX || longest === 0) return data;
  }
}

/** @param {Api} api @param {Suspended} before its results count */
function followLesson(api, before) {
  const results = new Map(
    before.results?.map(([task, given, right]) => [task, { task, given, right }]),
  );
  let done = OPEN.includes(api.LMSGetValue('cmi.core.lesson_status'));
  let lastSaved = '';
  /** Opening a lesson does not change its score. A report that failed is tried again. */
  let isScoreDue = false;
  if (!done) report(api, 'cmi.core.lesson_status', 'incomplete');
  scene.addEventListener('bivouac-ready', () =>
    scene.restore([...results.values()]).catch((error) => {
      statusLine.textContent = error.message;
    }),
  );
  scene.addEventListener('bivouac-lesson', (event) => {
    /** @type {import('../../pkg/messages.js').Lesson} */
    const { step, tasks, results: now } = /** @type {CustomEvent} */ (event).detail;
    if (tasks.length === 0) return;
    for (const task of tasks) {
      const [first, next] = [results.get(task.id), now.find((one) => one.task === task.id)];
      if (!next || (first && (first.right !== null || first.given !== next.given))) continue;
      results.set(task.id, next);
      if (next.right === null) continue;
      reportResult(api, next, task.step);
      isScoreDue = true;
    }
    const all = tasks.flatMap(({ id }) => results.get(id) ?? []);
    const data = suspendData(step, all);
    if (data !== lastSaved && report(api, 'cmi.suspend_data', data)) lastSaved = data;
    const completes = !done && all.filter(({ right }) => right !== null).length === tasks.length;
    const score = Math.round((100 * all.filter(({ right }) => right).length) / tasks.length);
    if (isScoreDue || completes) isScoreDue = !report(api, 'cmi.core.score.raw', String(score));
    if (!completes || isScoreDue) return;
    done = report(api, 'cmi.core.lesson_status', 'completed');
    if (done)
      statusLine.textContent = 'You have done all tasks. The learning platform knows this now.';
  });
  leaveWith(api, () => {});
}

/** @param {Api} api @returns {Suspended} empty at the first visit */
function suspended(api) {
  try {
    return JSON.parse(api.LMSGetValue('cmi.suspend_data')) ?? {};
  } catch {
    return {};
  }
}

const api = findApi(window) ?? (window.opener ? findApi(window.opener) : null);
const begun = api?.LMSInitialize('') === 'true';
const before = begun ? suspended(api) : {};
/** @type {string} */
const first = Reflect.get(globalThis, 'BIVOUAC_SCENARIO');
const isLesson = first.startsWith('lesson');
scene.setAttribute(
  'scenario',
  isLesson ? first.replace(/(\.\d+)?$/, `.${(before.step ?? 0) + 1}`) : first,
);
if (before.t && !isLesson) scene.seek(before.t).catch(() => {});
if (api && begun && isLesson) followLesson(api, before);
else if (api && begun) follow(api);
else statusLine.textContent = 'There is no learning platform here, so nothing is reported.';

export {};
