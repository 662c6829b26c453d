// Keeps the browser's URL and history in sync with the state, so that a reload shows the same
// picture and Back returns to the previous scenario.

import { readLink } from '../platform/link.js';
import { ownAddress, parseLessonAddress } from '../store/address.js';
import { SOURCES } from '../store/scenario-sources.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

/**
 * @typedef {object} HistoryEntry an entry of the browser's history
 * @property {string} href
 * @property {string | null} text the scenario, if it is too long for the URL
 * @property {boolean} isNew true to push a new entry, false to replace the current one
 */
/**
 * @typedef {object} Browser
 * @property {() => string} href the page's address
 * @property {(entry: HistoryEntry) => void} write
 * @property {(task: () => void, ms: number) => unknown} setTimer
 */

/**
 * The delay before the playhead is written to the URL. Browsers limit how often a page may update it,
 * so any other change is written at once, and again after this delay in case that was refused.
 */
const WRITE_DELAY_MS = 500;
/**
 * Updating the URL costs more than drawing a frame, so it is postponed while the playhead moves,
 * but at most this many times (three seconds in all).
 */
const POSTPONEMENTS_MAX = 5;

const LINKED_FIELDS = /** @type {const} */ ([
  'preview',
  'phase',
  'isOpening',
  'playing',
  'lesson',
  'view',
  'chart',
  'stage',
  'selection',
  'theme',
]);

/**
 * Returns the key by which a browser history entry is matched to a lesson: the lesson's name, or
 * `text` for every lesson that is not built in, so that editing such a lesson's text adds no
 * entries.
 * @param {{ name: string, packed: string } | null} lesson
 */
const lessonKey = (lesson) => lesson && (lesson.packed ? 'text' : lesson.name);
/** @param {string} href */
const lessonKeyInUrl = (href) => lessonKey(parseLessonAddress(readLink(href).text));

/**
 * @param {State} state
 * @param {string} href
 * @returns {boolean} whether a lesson is open that the URL does not name
 */
const isLessonMissingFromUrl = ({ lesson }, href) =>
  lesson !== null && lessonKey(lesson) !== lessonKeyInUrl(href);

/**
 * Whether the user opened a lesson, changed its step or closed it. A lesson that is closed by
 * opening a run does not count, because the URL is then updated after the run is parsed.
 * @param {State} state
 * @param {State} before
 */
const hasUserChangedLesson = ({ lesson, opened }, before) =>
  opened === before.opened &&
  (lesson?.name !== before.lesson?.name || lesson?.step !== before.lesson?.step);

/**
 * Whether the playhead has yet to be put where the new run starts. The URL must not be overwritten
 * then, or a link would lose its moment.
 * @param {State} state
 */
const isPlayheadPending = ({ isOpening, phase, opened }) =>
  isOpening &&
  (phase === 'starting' || phase === 'ready' || (phase === 'running' && opened?.from === 'link'));

/**
 * Whether a link to the state may differ in more than the playhead, or the playhead has come to rest.
 * @param {State} state
 * @param {State} before
 */
const hasLinkChanged = (state, before) =>
  LINKED_FIELDS.some((field) => state[field] !== before[field]) ||
  state.check.report !== before.check.report;

/**
 * Subscribes to the store, and keeps the URL and the browser's history up to date.
 * @param {Store} store
 * @param {Browser} browser
 * @returns {() => void} a function that updates the URL immediately
 */
export function syncHistory(store, { href, write, setTimer }) {
  let isUpdateScheduled = false;
  /** The value of `state.opened` when the displayed scenario was parsed. */
  let { opened } = store.state();
  /** The scenario that was last written to the URL. */
  let writtenScenario = '';
  /**
   * True if the browser's current history entry came from an edit of the scenario. Consecutive
   * edits share one entry.
   */
  let isEntryFromEdit = false;

  /**
   * @param {State} state
   * @param {boolean} [isNew]
   */
  function writeEntry(state, isNew = false) {
    writtenScenario = state.scenario;
    const address = ownAddress(href(), state);
    if (address.href === href() && address.text === null && !isNew) return;
    try {
      write({ ...address, isNew });
    } catch {
      // A sandbox or the browser's rate limit may refuse the update. The next change tries again.
    }
  }

  /** Updates the URL, unless another scenario is being opened. */
  function updateUrl() {
    const state = store.state();
    if (state.scenario && state.opened === opened && !isPlayheadPending(state)) writeEntry(state);
  }

  /**
   * Updates the URL after a delay, and waits again if the playhead has moved meanwhile.
   * @param {number} tick where the playhead is
   * @param {number} postponementsLeft how many more times the update may be postponed
   */
  function scheduleUpdate(tick, postponementsLeft) {
    isUpdateScheduled = true;
    setTimer(() => {
      const state = store.state();
      const isMoving = state.now !== tick && state.scenario === writtenScenario;
      if (isMoving && postponementsLeft > 0)
        return scheduleUpdate(state.now, postponementsLeft - 1);
      isUpdateScheduled = false;
      updateUrl();
    }, WRITE_DELAY_MS);
  }

  /**
   * Pushes a history entry when a lesson is opened, unless it was opened by its URL. All steps of a
   * lesson share that entry.
   * @param {State} state
   * @param {State} before
   */
  function onLessonChange(state, before) {
    const isNew = isLessonMissingFromUrl(state, href()) && before.scenario !== '';
    if (isNew && !before.lesson) writeEntry(before);
    writeEntry(state, isNew);
  }

  /**
   * @param {State} state
   * @param {State} before
   */
  function onScenarioParsed(state, before) {
    const from = state.opened?.from ?? 'link';
    const isEdit = SOURCES[from].isEdit ?? false;
    const isNew = from !== 'link' && !state.lesson && !(isEdit && isEntryFromEdit);
    ({ opened } = state);
    isEntryFromEdit = isEdit;
    if (!isNew) return;
    // Do not overwrite a lesson's entry, so that Back reopens the lesson.
    if (!lessonKeyInUrl(href())) writeEntry(before);
    writeEntry(state, true);
  }

  store.subscribe((state, before) => {
    if (hasUserChangedLesson(state, before)) onLessonChange(state, before);
    if (state.scenario !== before.scenario) onScenarioParsed(state, before);
    else if (state.preview !== before.preview) ({ opened } = state);
    if (hasLinkChanged(state, before)) updateUrl();
    else if (state.now === before.now && state.entry === before.entry) return;
    if (!isUpdateScheduled && state.scenario) scheduleUpdate(state.now, POSTPONEMENTS_MAX);
  });
  return updateUrl;
}
