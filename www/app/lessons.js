// The lessons of the page. Their texts, and what reads and draws them, are loaded when the first
// lesson opens.

import { t } from '../i18n/index.js';
import { reducesMotion } from '../platform/browser.js';
import { withRetry } from '../platform/loading.js';
import { unpack } from '../platform/packed-text.js';
import { createProgress } from '../lessons/progress.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Documents } from '../platform/documents.js' */
/** @import { LessonAddress } from '../store/link.js' */
/** @import { LessonControl } from '../lessons/control.js' */

/** @typedef {ReturnType<typeof createLessons>} Lessons */

/** Longer texts are damaged or hostile. The parser has its own, lower limit. */
const TEXT_BYTES_MAX = 1024 * 1024;

const loadList = () => withRetry(() => import('../lessons/list.js'));

const loadModules = () =>
  Promise.all([
    import('../lessons/control.js'),
    import('../lessons/panel.js'),
    import('../lessons/clicker.js'),
    import('../lessons/list.js'),
    import('../lessons/step-view.js'),
  ]);

/**
 * Tells the style sheets about the lesson.
 * @param {Store} store
 * @param {Document} page
 */
function followLesson(store, { body }) {
  store.subscribe(({ lesson }) => {
    if (lesson) body.dataset.lesson = lesson.problems.length > 0 ? 'broken' : lesson.phase;
    else delete body.dataset.lesson;
  });
}

/**
 * @param {HTMLElement} el where the open lesson is shown
 * @param {Store} store
 * @param {{ commands: Commands, documents: Documents, firstRun: string }} services the first run is
 *   shown where there is no lesson
 */
export function createLessons(el, store, { commands, documents, firstRun }) {
  const page = el.ownerDocument;
  const progress = createProgress(documents);
  /** @type {LessonControl | null} */
  let loaded = null;
  /** @type {(by: 1 | -1) => boolean} */
  let advance = () => false;

  /**
   * Shows the first run, and why there is no lesson.
   * @param {string} message
   */
  async function refuse(message) {
    const notice = { code: 'E_LESSON', key: null, message };
    await commands.openRun(firstRun, { from: 'link', notice });
  }

  async function load() {
    const [{ createControl, createOpener }, panel, clicker, list, stepView] =
      await withRetry(loadModules);
    if (loaded) return loaded;
    const opener = createOpener(store, {
      commands,
      progress,
      loadLesson: list.loadLesson,
      reducesMotion,
    });
    const control = createControl(store, {
      commands,
      progress,
      opener,
      names: list.LESSONS,
      firstRun,
    });
    panel.mount(el, store, control);
    stepView.mount(/** @type {HTMLElement} */ (page.getElementById('step-view')), store, commands);
    stepView.choice(/** @type {HTMLElement} */ (page.getElementById('pictures')), store);
    advance = (by) => clicker.advance(store, control, by);
    loaded = control;
    return loaded;
  }

  /**
   * @param {string} name
   * @param {number} [step]
   */
  async function open(name, step = progress.of(name).finished ? 0 : progress.of(name).step) {
    const control = await load();
    const { LESSONS, SUCCESSORS } = await loadList();
    if (SUCCESSORS.has(name)) return control.open(SUCCESSORS.get(name) ?? '', 0);
    if (!LESSONS.includes(name)) return refuse(t('lesson-unknown-lesson', { name }));
    await control.open(name, step);
  }

  /** @param {LessonAddress} address */
  async function openAddress({ name, packed, step }) {
    if (name) return open(name, step);
    const text = await unpack(packed, TEXT_BYTES_MAX);
    return text === null ? refuse(t('lesson-damaged')) : (await load()).openText(text, step);
  }

  followLesson(store, page);
  return {
    openAddress,
    open,
    openFile: async (/** @type {string} */ text) => (await load()).openFile(text),
    advance: (/** @type {1 | -1} */ by) => advance(by),
    current: progress.current,
    list: async () => (await loadList()).lessonList(progress, open),
  };
}
