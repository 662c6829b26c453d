// The entry point of the lesson player, which creates its controller and mounts its views.
// app/lessons.js loads this module lazily.

import { t } from '../i18n/index.js';
import { byId, isFramed, prefersReducedMotion } from '../platform/browser.js';
import { createDocuments } from '../platform/documents.js';
import { unpack } from '../platform/packed-text.js';
import { splitList } from '../scenario/text.js';
import { followLesson, handleClickerPress, lessonPosition } from './clicker.js';
import { createLessonController } from './controller.js';
import { ignoreSecondPresses } from './double-press.js';
import { lessonList, LESSONS, loadLesson } from './list.js';
import * as panel from './panel.js';
import { PRACTICE } from './practice.js';
import { createProgress, parseWork } from './progress.js';
import * as stepView from './step-view.js';
import * as worlds from './worlds.js';

/**
 * @typedef {object} LessonServices
 * @property {import('../store/commands/index.js').Commands} commands
 * @property {import('../platform/documents.js').Documents} documents
 * @property {string} firstRun the scenario that is shown when there is no lesson
 */

/**
 * The maximum size of a decompressed lesson, as a guard against damaged or hostile links. The
 * parser has its own, lower limit.
 */
const TEXT_BYTES_MAX = 1024 * 1024;

/**
 * Starts the lesson player, and returns the commands for opening and listing lessons.
 * @param {HTMLElement} el where the open lesson is shown
 * @param {import('../store/store.js').Store} store
 * @param {LessonServices} services
 */
export function startLessons(el, store, { commands, documents, firstRun }) {
  const { slide, counted, resume } = document.documentElement.dataset;
  const tell = (/** @type {object} */ message) => isFramed() && parent.postMessage(message, '*');
  const work = resume === undefined ? undefined : parseWork(resume);
  // If the page around the frame keeps the progress, the browser's own is neither shown nor changed.
  const progress =
    counted === undefined && !work
      ? createProgress(documents, { tell })
      : createProgress(createDocuments(null), {
          tell,
          counted: splitList(counted).map(Number),
          work,
        });
  const control = createLessonController(store, {
    commands,
    progress,
    loadLesson,
    isSlide: Boolean(slide),
    mayAutoplay: () => !slide && !prefersReducedMotion(),
    names: LESSONS,
    firstRun,
  });
  panel.mount(el, store, control);
  stepView.mount(byId('step-view'), store, control);
  worlds.mount(byId('worlds'), store, control);
  stepView.pictureSwitch(byId('pictures'), store);
  ignoreSecondPresses();

  /**
   * Opens the default run, with a notice that says why the lesson could not be opened.
   * @param {string} message
   */
  async function refuse(message) {
    const notice = { code: 'E_LESSON', message };
    await commands.openRun(firstRun, { from: 'link', notice });
  }

  /**
   * @param {string} name
   * @param {number} [step] by default, where the user has left the lesson
   * @param {string | null} [seed]
   */
  function open(name, step, seed) {
    return [PRACTICE, ...LESSONS].includes(name)
      ? control.open(name, step, seed)
      : refuse(t('lesson-unknown-lesson', { name }));
  }

  return {
    /** @param {Partial<import('../store/address.js').LessonAddress>} address */
    async openAddress({ name, packed = '', step, seed = work?.seeds?.[step ?? 0] }) {
      if (name) return open(name, step, seed);
      const text = await unpack(packed, TEXT_BYTES_MAX);
      return text === null ? refuse(t('lesson-damaged')) : control.openText(text, step ?? 0, seed);
    },
    openFile: control.openFile,
    /** @param {(name: string) => void} openAssignment */
    list: (openAssignment) => lessonList(progress, open, openAssignment),
    advance: (/** @type {1 | -1} */ by) => handleClickerPress(store, control, by, slide),
    position: () => lessonPosition(control),
    /** @param {import('./clicker.js').LessonPosition} position */
    follow: (position) => followLesson(store, control, position),
  };
}
