// Keeps the browser's address and history in step with the page: a reload shows the same run, and
// Back goes to the scenario that was open before.

import { lessonIn, addressOf, linkText, readLink } from '../store/address.js';
import { SOURCES } from '../store/sources.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */

/**
 * @typedef {object} Entry of the browser's history
 * @property {string} href
 * @property {string | null} text the scenario, where it is too long for an address
 * @property {boolean} isNew it comes after the current entry, and does not replace it
 */
/**
 * @typedef {object} Browser
 * @property {() => string} href the page's address
 * @property {(entry: Entry) => void} write
 * @property {(task: () => void, ms: number) => unknown} setTimer
 */

/** Browsers limit how often an address is written. */
const WRITE_MS = 500;
/**
 * A new address costs a browser more time than a new picture. So the page waits until the playhead
 * stands still, but not longer than three seconds.
 */
const WAITS_MAX = 5;

/**
 * What an entry is about: a lesson of the page, or a text, however often somebody changes it.
 * @param {{ name: string, packed: string } | null} lesson
 */
const keyOf = (lesson) => lesson && (lesson.packed ? 'text' : lesson.name);
/** @param {string} href */
const lessonOf = (href) => keyOf(lessonIn(readLink(href).text));

/**
 * @param {State} state
 * @param {string} href
 * @returns {boolean} whether the address does not name the lesson that is open
 */
const isElsewhere = ({ lesson }, href) => lesson !== null && keyOf(lesson) !== lessonOf(href);

/**
 * Whether the reader opened a lesson, went on in it or closed it. Opening a run closes a lesson
 * too, and writes the address once the run is read.
 * @param {State} state
 * @param {State} before
 */
const isLessonStep = ({ lesson, opened }, before) =>
  opened === before.opened &&
  (lesson?.name !== before.lesson?.name || lesson?.step !== before.lesson?.step);

/**
 * The playhead goes to the moment of a link only when its run is ready.
 * @param {State} state
 */
const isOpeningLink = ({ phase, opened }) => phase === 'running' && opened?.from === 'link';

/**
 * @param {Store} store
 * @param {Browser} browser
 * @returns {() => void} writes the address now
 */
export function syncHistory(store, { href, write, setTimer }) {
  let waiting = false;
  /** What was opened when the scenario on the page was read. */
  let { opened } = store.state();
  /** The scenario that the address names. */
  let written = '';
  /** Several changes in a row share one entry. */
  let isChanged = false;

  /**
   * @param {State} state
   * @param {boolean} [isNew]
   */
  function writeEntry(state, isNew = false) {
    written = state.scenario;
    const text = linkText(state);
    const link = addressOf(href(), text);
    if (link === href() && !isNew) return;
    try {
      write({ href: link ?? href().split('#', 1)[0], text: link ? null : text, isNew });
    } catch {
      // A sandbox or a browser's own limit may refuse; the next change tries again.
    }
  }

  /** Writes the address, unless another scenario is being read. */
  function update() {
    const state = store.state();
    if (state.scenario && state.opened === opened && !isOpeningLink(state)) writeEntry(state);
  }

  /**
   * @param {number} tick where the playhead is
   * @param {number} waits that are left
   */
  function wait(tick, waits) {
    waiting = true;
    setTimer(() => {
      const state = store.state();
      const moving = state.now !== tick && state.scenario === written;
      if (moving && waits > 0) return wait(state.now, waits - 1);
      waiting = false;
      update();
    }, WRITE_MS);
  }

  /**
   * A lesson gets an entry, unless its address opened it. Its steps share the entry.
   * @param {State} state
   * @param {State} before
   */
  function onLesson(state, before) {
    const isNew = isElsewhere(state, href()) && before.scenario !== '';
    if (isNew && !before.lesson) writeEntry(before);
    writeEntry(state, isNew);
  }

  /**
   * @param {State} state
   * @param {State} before
   */
  function onParsed(state, before) {
    const from = state.opened?.from ?? 'link';
    const changes = SOURCES[from].isEdit ?? false;
    const isNew = from !== 'link' && !state.lesson && !(changes && isChanged);
    ({ opened } = state);
    isChanged = changes;
    if (!isNew) return;
    // The entry of a lesson stays: Back opens it again.
    if (!lessonOf(href())) writeEntry(before);
    writeEntry(state, true);
  }

  store.subscribe((state, before) => {
    if (isLessonStep(state, before)) onLesson(state, before);
    if (state.scenario !== before.scenario) onParsed(state, before);
    else if (state.preview !== before.preview) ({ opened } = state);
    else if (
      state.now === before.now &&
      state.phase === before.phase &&
      state.lesson === before.lesson
    )
      return;
    if (!waiting && state.scenario) wait(state.now, WAITS_MAX);
  });
  return update;
}
