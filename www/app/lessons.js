// A lazy-loading facade for lessons/, which is downloaded only when a lesson or the list of lessons
// is opened.

import { loadWithTranslations } from '../i18n/index.js';
import { isFramed } from '../platform/browser.js';
import { FIRST_LESSON } from '../store/lesson-state.js';

/** @import { Store } from '../store/store.js' */
/** @import { LessonAddress } from '../store/address.js' */

/** @typedef {ReturnType<typeof createLessons>} Lessons */

/**
 * Chooses the lesson to open when the URL names no scenario.
 * @param {import('../platform/documents.js').Documents} documents
 * @returns {string | null} the name of the lesson that the user left open, or null if the user
 *   closed it. A new visitor gets the first lesson
 */
export const lessonToResume = (documents) =>
  (documents.read('visit', 'last') ?? { open: FIRST_LESSON }).open;

/**
 * Whether the page is still on its way to the run of the first lesson's first step.
 * @param {import('../store/state.js').State} state
 */
const awaitsFirstStep = ({ lesson, opened, phase }) =>
  ['starting', 'running'].includes(phase) &&
  (lesson ? lesson.name === FIRST_LESSON && lesson.step === 0 : !opened);

/**
 * Mirrors the lesson's phase to `data-lesson` on the body, for the style sheets. `data-still` marks
 * a step that has no timeline, `data-text-only` one that has no picture, and `data-worlds` one that
 * shows runs side by side. While the poster is shown instead of the stage, the attributes keep the
 * values that main.js has set.
 * @param {Store} store
 */
function syncLessonPhase(store) {
  const { dataset } = document.body;
  store.subscribe(({ lesson, rules }) => {
    if ('poster' in dataset && awaitsFirstStep(store.state())) return;
    delete dataset.poster;
    if (lesson) dataset.lesson = lesson.problems.length > 0 ? 'broken' : lesson.phase;
    else delete dataset.lesson;
    document.body.toggleAttribute('data-still', rules.isStill === true);
    document.body.toggleAttribute('data-text-only', rules.view === 'none');
    document.body.toggleAttribute('data-worlds', rules.worlds.length > 0);
  });
}

/**
 * Creates the lesson commands. Opening a lesson or the list loads lessons/ on first use.
 * @param {HTMLElement} el where the open lesson is shown
 * @param {Store} store
 * @param {import('../lessons/index.js').LessonServices} services
 */
export function createLessons(el, store, services) {
  /** @type {ReturnType<typeof import('../lessons/index.js').startLessons> | undefined} */
  let lessons;
  async function load() {
    const { startLessons } = await loadWithTranslations(
      () => import('../lessons/index.js'),
      'lessons',
    );
    return (lessons ??= startLessons(el, store, services));
  }

  /** Like `load`, but returns null if the user has opened a run during the download. */
  async function loadUnlessLeft() {
    const { opened } = store.state();
    const player = await load();
    return store.state().opened === opened ? player : null;
  }

  syncLessonPhase(store);
  return {
    openAddress: async (/** @type {Partial<LessonAddress>} */ address) =>
      (await loadUnlessLeft())?.openAddress(address),
    openFile: async (/** @type {string} */ text) => (await loadUnlessLeft())?.openFile(text),
    /** @param {(name: string) => void} openAssignment */
    list: async (openAssignment) => (await load()).list(openAssignment),
    advance: (/** @type {1 | -1} */ by) => lessons?.advance(by) ?? false,
    position: () => lessons?.position(),
    /** @param {import('../lessons/clicker.js').LessonPosition} position */
    follow: (position) => lessons?.follow(position),
    // A frame tells its host which lesson is open, so it must not resume a stored one.
    lessonToResume: () => (isFramed() ? FIRST_LESSON : lessonToResume(services.documents)),
  };
}
