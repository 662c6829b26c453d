// The script for the launch page of a SCORM package; package.js copies it into the zip unchanged.
// It shows the lesson in an iframe, and forwards the lesson's messages to the learning management
// system (LMS) through the SCORM 1.2 run-time API.
//
// The SCORM API does not reliably reveal whether a value has reached the server. Moodle reports
// success if its server is down, and in a hidden tab even if the login has expired. It never resends
// a value unless that has changed. This script therefore asks the server itself, holds values back
// while it is unreachable, and keeps a copy of the progress in the browser for the next visit.

/**
 * @typedef {object} Api each function answers with a string, which is "true" after a success
 * @property {(empty: '') => string} LMSInitialize
 * @property {(key: string) => string} LMSGetValue
 * @property {(key: string, value: string) => string} LMSSetValue
 * @property {(empty: '') => string} LMSCommit
 * @property {(empty: '') => string} LMSFinish
 */

/** The height of the bar that Moodle keeps at the top of the window, with a margin, in px. */
const TOP_BAR_HEIGHT = 64;
const RETRY_MS = 5000;
/** A server that takes longer than this to answer counts as unreachable. */
const ANSWER_MS_MAX = 10_000;
/**
 * The HTTP status codes that, like a redirect, mean that the student is no longer logged in. 404 does
 * not: Moodle hides the package after the activity's deadline, but still accepts its results.
 */
const REFUSALS = [401, 403];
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

/** @param {string} text step numbers, separated by commas. Anything else in it is ignored */
const parseSteps = (text) =>
  text
    .split(',')
    .filter((part) => STEP_PATTERN.test(part))
    .map(Number);

/**
 * Requests this page again, to learn whether its server is up and still lets the student in.
 * @returns {Promise<'up' | 'refusing' | 'down'>}
 */
async function askServer() {
  try {
    const { status, type } = await fetch(location.href, {
      method: 'HEAD',
      cache: 'no-store',
      redirect: 'manual',
      signal: AbortSignal.timeout(ANSWER_MS_MAX),
    });
    if (type === 'opaqueredirect' || REFUSALS.includes(status)) return 'refusing';
    return status < 500 ? 'up' : 'down';
  } catch {
    return 'down';
  }
}

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
const resultOf = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

/** Opens the database for copies. They are not in `localStorage`, which Moodle clears at each login. */
async function openDatabase() {
  const request = indexedDB.open('bivouac-homework');
  request.onupgradeneeded = () => request.result.createObjectStore('attempts');
  return resultOf(request);
}

const frame = /** @type {HTMLIFrameElement} */ (document.querySelector('iframe'));
const statusLine = /** @type {HTMLElement} */ (document.querySelector('p'));
/** The texts of that line, in the package's language. */
const texts = statusLine.dataset;
const { fingerprint, address } = frame.dataset;

const found = findApi(window);
const api = String(found?.LMSInitialize('')) === 'true' ? found : undefined;
const read = (/** @type {string} */ key) => String(api?.LMSGetValue(key) ?? '');
// Moodle accepts writes in a preview or a review too, where they would overwrite the result.
const isReview = ['browse', 'review'].includes(read('cmi.core.lesson_mode'));
const isRecording = api !== undefined && !isReview;
const wasCompleted = ['completed', 'passed'].includes(read('cmi.core.lesson_status'));

const [savedFingerprint, savedAttempt = '', savedSteps = ''] = read('cmi.suspend_data').split(';');
/** False if the teacher has replaced the package by one with other tasks. */
const isResumed = savedFingerprint === fingerprint;
/** Ties the browser's copy to the LMS's record, so that no other student or attempt inherits it. */
const attempt = isResumed ? savedAttempt : Date.now().toString(36);
const countedSteps = new Set(isResumed ? parseSteps(savedSteps) : []);
let currentStep = (isResumed && parseSteps(read('cmi.core.lesson_location'))[0]) || 1;
/** @type {number[] | undefined} unknown until the lesson has opened */
let requiredSteps;
/** @type {string | undefined} the student's answers and the exercises' seeds, which the LMS does not get */
let work;

/** @type {'absent' | 'review' | 'sending' | 'sent' | 'unsent' | 'expired' | 'doubtful'} a key of `texts` */
let delivery = 'absent';
if (api) delivery = isReview ? 'review' : 'sent';
let hasNews = false;
let isDelivering = false;
/** @type {Promise<IDBDatabase> | undefined} */
let database;
let hasCopy = false;
/**
 * Whether the first commit with the completion may have been lost. Moodle leaves it out of later ones.
 * @type {boolean | undefined}
 */
let isCompletionInDoubt;

const firstAnswer = isRecording && askServer();

/** Asks the server, and interprets its answer by the one that it gave when this page was new. */
async function serverState() {
  // Some hosts allow no requests from a package. There, only the browser's own guess is left.
  if ((await firstAnswer) === 'down') return navigator.onLine ? 'up' : 'down';
  const answer = await askServer();
  // Others refuse such a request even while the student is logged in.
  return answer === (await firstAnswer) ? 'up' : answer;
}

/** Scrolls the LMS's page, so that the status line and the whole lesson are visible. */
const scrollIntoView = () => document.body.scrollIntoView({ block: 'end' });
const missingSteps = () => requiredSteps?.filter((step) => !countedSteps.has(step));
const isComplete = () => missingSteps()?.length === 0;

/** Merges the progress with the browser's copy of it, and updates that copy. */
async function syncCopy() {
  try {
    database ??= openDatabase();
    const store = (await database).transaction('attempts', 'readwrite').objectStore('attempts');
    const copy = await resultOf(store.get(attempt));
    // A package from Bivouac 5.4 kept the steps in `localStorage`.
    const steps = copy?.steps ?? localStorage.getItem(`bivouac/homework/${attempt}`) ?? '';
    for (const step of parseSteps(steps)) countedSteps.add(step);
    work ??= copy?.work;
    await resultOf(store.put({ steps: [...countedSteps].join(), work }, attempt));
    hasCopy = true;
  } catch {
    // The browser blocks storage, or it is full.
    hasCopy = false;
  }
}

/** The time since this page opened, in SCORM's format, such as `0000:12:05`. */
function sessionTime() {
  const seconds = performance.now() / 1000;
  const hours = String(Math.floor(seconds / 3600)).padStart(4, '0');
  return hours + new Date(seconds * 1000).toISOString().slice(13, 19);
}

/**
 * Sends all progress to the LMS.
 * @param {'LMSCommit' | 'LMSFinish'} call the second one also ends the session
 * @returns {boolean} whether the LMS has accepted everything
 */
function send(call) {
  const result = isComplete()
    ? // Without a score, Moodle shows a completed lesson as 0 %.
      { 'cmi.core.lesson_status': 'completed', 'cmi.core.score.raw': '100' }
    : // Moodle would complete a lesson that ends as "not attempted".
      { 'cmi.core.lesson_status': 'incomplete' };
  const values = {
    ...(!wasCompleted && result),
    'cmi.core.lesson_location': String(currentStep),
    // The time makes this value new, so that Moodle sends it even if the steps are the same.
    'cmi.suspend_data': [fingerprint, attempt, [...countedSteps], Date.now()].join(';'),
    'cmi.core.session_time': sessionTime(),
    'cmi.core.exit': 'suspend',
  };
  const answers = Object.entries(values).map(([key, value]) => api?.LMSSetValue(key, value));
  answers.push(api?.[call](''));
  return answers.every((answer) => String(answer) === 'true');
}

/**
 * Sends the latest progress, and tries again until the server answers before and after that. Once the
 * login has expired, it stops for good, because Moodle rejects this page's commits even after a new login.
 */
async function deliver() {
  hasNews = true;
  const copying = syncCopy();
  if (isDelivering) return;
  isDelivering = true;
  await copying;
  while (hasNews) {
    let server = await serverState();
    let hasArrived = false;
    if (server === 'up') {
      hasNews = false;
      const isAccepted = send('LMSCommit');
      const hasSentCompletion = isComplete();
      server = await serverState();
      hasArrived = isAccepted && server === 'up';
      if (hasSentCompletion) isCompletionInDoubt ??= !hasArrived;
    }
    if (server === 'refusing') return showStatus('expired');
    if (!hasArrived) {
      hasNews = true;
      showStatus('unsent');
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
  isDelivering = false;
  showStatus(isCompletionInDoubt ? 'doubtful' : 'sent');
}

/**
 * Shows what the student has still to do. It mentions the delivery only at the end, or if there is a
 * problem, because a phone has no room for a second line.
 * @param {typeof delivery} next
 */
function showStatus(next) {
  delivery = next;
  const isWarning = delivery !== 'sending' && delivery !== 'sent';
  const sentences = [
    savedFingerprint && !isResumed && countedSteps.size === 0 && texts.changed,
    isComplete() ? texts.complete : `${texts.missing} ${missingSteps()?.join(', ')}.`,
    (isWarning || isComplete()) && texts[delivery],
    delivery === 'unsent' && hasCopy && texts.copy,
  ];
  const text = wasCompleted ? texts.recorded : sentences.filter(Boolean).join(' ');
  // A screen reader would repeat a text that is set again.
  if (statusLine.textContent === text) return;
  statusLine.textContent = text ?? '';
  if (statusLine.classList.toggle('warning', isWarning && !wasCompleted)) scrollIntoView();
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
  // A lesson that is dropped onto the frame is not the homework.
  if (source !== frame.contentWindow || data?.lesson !== frame.dataset.lesson) return;
  if (data.type === 'bivouac:work' && isRecording) {
    work = data.work;
    syncCopy();
  }
  if (data.type !== 'bivouac:step') return;
  if (!requiredSteps) scrollIntoView();
  requiredSteps = data.required;
  currentStep = data.step;
  if (data.counts) countedSteps.add(data.step);
  if (isRecording) deliver();
  showStatus(delivery === 'sent' ? 'sending' : delivery);
});
addEventListener('resize', fitIntoWindow);
// A preview is never finished, because Moodle would turn "not attempted" into "completed".
addEventListener('pagehide', () => isRecording && send('LMSFinish'));
// A session cannot begin again in a page that the browser has kept for its Back button.
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

async function openLesson() {
  if (isRecording) {
    // The server has only just sent this page, and must learn the attempt before it can go down.
    send('LMSCommit');
    await syncCopy();
  }
  const resume = encodeURIComponent(work ?? frame.dataset.work ?? '');
  frame.src = `${address}.${currentStep}&counted=${[...countedSteps]}&resume=${resume}`;
}

fitIntoWindow();
openLesson();
