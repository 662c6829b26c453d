// Moves the scroll position and the focus in the lesson panel to what the user should read next.

import { byId } from '../platform/browser.js';
import { FIRST_LESSON } from '../store/lesson-state.js';

/** @import { State } from '../store/state.js' */

/**
 * Scrolls to the top of the picture. This has an effect only on a phone, where the picture and the
 * text scroll as one page.
 */
const scrollToPicture = () => scrollTo(0, byId('header').offsetHeight);

/**
 * Scrolls as little as possible to show the feedback. If it does not fit, its beginning matters most.
 * @param {HTMLElement} el
 */
function scrollToFeedback(el) {
  scrollToPicture();
  // If the text has no scroll bar of its own, scrolling far would move the picture out of view.
  const hasScrollBar = el.scrollHeight > el.clientHeight;
  const parts = `.outcome-head ${hasScrollBar ? ', .lesson-bar, .outcome' : ''}`;
  for (const part of el.querySelectorAll(parts)) part.scrollIntoView({ block: 'nearest' });
}

/**
 * Scrolls the solution of a worksheet's blank to the top, and gives it the focus, so that a screen
 * reader reads it and a phone closes its keyboard. `scrollIntoView` would also scroll a page that
 * embeds the lesson.
 * @param {HTMLElement} el
 * @param {HTMLElement} solution
 */
function showSolution(el, solution) {
  solution.focus({ preventScroll: true });
  const { top } = solution.getBoundingClientRect();
  if (el.scrollHeight > el.clientHeight) el.scrollBy(0, top - el.getBoundingClientRect().top);
  else scrollBy(0, top);
}

/**
 * Returns the function to call after the panel has been rendered.
 * @param {import('../ui/view.js').Host} host
 * @returns {(state: State, before?: State | null) => void}
 */
export function createReaderGuide({ el, query }) {
  let shownStep = '';
  /** The first screen of a first visit has room for the header, which names the site. */
  let isFirstScreen = true;
  // While Bivouac starts, the header may be rendered after the lesson.
  new ResizeObserver(() => shownStep && !isFirstScreen && scrollToPicture()).observe(
    byId('header'),
  );
  // Some browsers shrink the window for their on-screen keyboard, which must not hide the question.
  addEventListener('resize', () =>
    query('.lesson-task:has(.typed-answer input:focus)')?.scrollIntoView({ block: 'nearest' }),
  );
  return ({ lesson, playing }, before) => {
    const step = lesson ? `${lesson.name} ${lesson.step} ${lesson.seed}` : '';
    const previousStep = shownStep;
    shownStep = step;
    if (!lesson) return;
    if (step !== previousStep) {
      el.scrollTo(0, 0);
      isFirstScreen &&= lesson.name === FIRST_LESSON && lesson.step === 0;
      if (!isFirstScreen) scrollToPicture();
      // When a lesson first opens, the focus stays where it is.
      if (previousStep) query('h2')?.focus({ preventScroll: true });
      return;
    }
    if (playing && !before?.playing) scrollToPicture();
    const { phase, taskState } = before?.lesson ?? {};
    if (lesson.phase === phase && lesson.taskState === taskState) return;
    const newest = query('[data-newest]');
    if (newest) return showSolution(el, newest);
    scrollToFeedback(el);
    // The button that was pressed may be gone, or may have lost its use.
    const lostFocus = lesson.phase === 'done' ? 'body, #actions, #actions *' : 'body';
    if (document.hasFocus() && document.activeElement?.matches(lostFocus))
      query('.lesson-guess, .outcome')?.focus({ preventScroll: true });
  };
}
