// The script of a package's launch page, which package.js copies into the zip as it is. It frames the
// lesson, and passes the lesson's messages on to the learning management system (LMS), by the
// run-time API of SCORM 1.2.

/**
 * @typedef {object} Api each function answers with a string, which is "true" after a success
 * @property {(empty: '') => string} LMSInitialize
 * @property {(key: string) => string} LMSGetValue
 * @property {(key: string, value: string) => string} LMSSetValue
 * @property {(empty: '') => string} LMSCommit
 * @property {(empty: '') => string} LMSFinish
 */

/** The height of the bar that Moodle keeps at the top of the window, with a margin, in px. */
const TOP_BAR_HEIGHT = 70;
const STEP_PATTERN = /^[1-9]\d?$/;

/**
 * Searches a window and those around it for the API, and then the window that has opened them.
 * @param {Window | null} start
 * @returns {Api | undefined}
 */
function findApi(start) {
  if (!start) return undefined;
  const outer = start.parent === start ? start.opener : start.parent;
  try {
    return Reflect.get(start, 'API') ?? findApi(outer);
  } catch {
    // The window is of another origin.
    return findApi(outer);
  }
}

const frame = /** @type {HTMLIFrameElement} */ (document.querySelector('iframe'));
const statusLine = /** @type {HTMLElement} */ (document.querySelector('p'));
/** The texts of that line, in the package's language. */
const texts = statusLine.dataset;

const found = findApi(window);
const api = String(found?.LMSInitialize('')) === 'true' ? found : undefined;
const read = (/** @type {string} */ key) => String(api?.LMSGetValue(key) ?? '');
// Moodle accepts writes in a preview or a review too, where they would overwrite the result.
const isReview = ['browse', 'review'].includes(read('cmi.core.lesson_mode'));
const wasCompleted = ['completed', 'passed'].includes(read('cmi.core.lesson_status'));
const countedSteps = new Set(
  read('cmi.suspend_data')
    .split(',')
    .filter((text) => STEP_PATTERN.test(text))
    .map(Number),
);
let currentStep = Number(STEP_PATTERN.exec(read('cmi.core.lesson_location')) ?? 1);
/** @type {number[] | undefined} unknown until the lesson has opened */
let requiredSteps;

/**
 * Sends all progress, and commits it, because a closing tab may send nothing.
 * @param {boolean} isComplete
 * @returns {'absent' | 'review' | 'offline' | 'refused' | 'recorded'} a key of `texts`
 */
function record(isComplete) {
  if (!api) return 'absent';
  if (isReview) return 'review';
  // Moodle would report a success, lose the values, and never send them again.
  if (!navigator.onLine) return 'offline';
  const values = {
    // Moodle would complete a lesson that ends as "not attempted".
    'cmi.core.lesson_status': isComplete ? 'completed' : 'incomplete',
    // Without a score, Moodle shows a completed lesson as 0 %.
    ...(isComplete && { 'cmi.core.score.raw': '100' }),
    'cmi.core.lesson_location': String(currentStep),
    'cmi.suspend_data': [...countedSteps].join(),
    'cmi.core.exit': 'suspend',
  };
  const results = Object.entries(values).map(([key, value]) => api.LMSSetValue(key, value));
  results.push(api.LMSCommit(''));
  return results.every((result) => String(result) === 'true') ? 'recorded' : 'refused';
}

function update() {
  const missing = requiredSteps?.filter((step) => !countedSteps.has(step));
  const isComplete = wasCompleted || missing?.length === 0;
  const progress = isComplete
    ? texts.complete
    : missing && `${texts.missing} ${missing.join(', ')}`;
  statusLine.textContent = `${texts[record(isComplete)]} ${progress ?? ''}`;
}

/** Moodle's frame can be higher than the window, which would part the question from its picture. */
function fitIntoWindow() {
  try {
    if (top && top !== window)
      document.body.style.maxHeight = `${top.innerHeight - TOP_BAR_HEIGHT}px`;
  } catch {
    // A window of another origin does not tell its height.
  }
}

addEventListener('message', ({ source, data }) => {
  if (source !== frame.contentWindow || data?.type !== 'bivouac:step') return;
  // A lesson that is dropped onto the frame is not the homework.
  if (data.lesson !== frame.dataset.lesson) return;
  if (!requiredSteps) document.body.scrollIntoView({ block: 'end' });
  requiredSteps = data.required;
  currentStep = data.step;
  if (data.counts) countedSteps.add(data.step);
  update();
});
addEventListener('online', update);
addEventListener('offline', update);
addEventListener('resize', fitIntoWindow);
addEventListener('pagehide', () => api?.LMSFinish(''));
// A session cannot begin again in a page that the browser has kept for its Back button.
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

fitIntoWindow();
update();
frame.src = `${frame.dataset.address}.${currentStep}`;
