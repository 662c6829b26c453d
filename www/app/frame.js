// Implements Bivouac's behaviour inside an iframe: the URL parameters for embedding, autoplay, and
// the keyboard focus. There is no separate page for embedding; the `controls` parameter only
// hides parts of the normal page, through style/embed.css.

import { LANGUAGES } from '../i18n/catalogs.js';
import { t } from '../i18n/index.js';
import { supportedLanguage } from '../i18n/preference.js';
import { isFramed, prefersReducedMotion } from '../platform/browser.js';
import { truncate } from '../trace/fields.js';
import { VIEW_NAMES, VIEWS } from '../views/index.js';
import { connectToSlideDeck } from './deck.js';
import { THEMES } from './theme.js';

/** @import { Lessons } from './lessons.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Notice } from '../store/state.js' */

/** The allowed values of the URL parameters for embedding. The first value is the default. */
const FRAME_PARAMETERS = {
  controls: ['full', 'basic', 'none'],
  autoplay: ['off', 'on'],
  slide: ['play', 'hold', 'step', 'off'],
  exits: ['on', 'off'],
};
/**
 * The allowed values of the URL parameters for embedding, plus those of the parameter `view`, which
 * also works outside an iframe.
 * @type {Record<string, string[]>}
 */
export const FRAME_CHOICES = { ...FRAME_PARAMETERS, view: VIEW_NAMES };
/** The value of the parameter `counted`, such as `1,2,4`. It may be empty. */
const STEP_LIST = /^(\d\d?(,|$))*$/;
/** An invalid value is truncated to this many characters in its error message. */
const QUOTED_VALUE_LENGTH_MAX = 40;

/**
 * Returns a notice for each URL parameter that has an invalid value.
 * @param {URLSearchParams} query
 * @returns {Notice[]}
 */
export function parameterNotices(query) {
  const choices = {
    ...FRAME_CHOICES,
    theme: /** @type {string[]} */ (THEMES),
    lang: Object.keys(LANGUAGES),
    counted: [t('frame-step-list')],
  };
  return Object.entries(choices).flatMap(([key, values]) => {
    const text = query.get(key);
    if (text === null || values.includes(text)) return [];
    if (key === 'lang' && supportedLanguage(text)) return [];
    if (key === 'counted' && STEP_LIST.test(text)) return [];
    const got = truncate(text, QUOTED_VALUE_LENGTH_MAX);
    const message = t('frame-bad-value', { key, got, allowed: values.join(', ') });
    return { code: 'PARAMETER', key, message };
  });
}

/**
 * Shows the notices about invalid URL parameters. It waits until the first scenario is parsed,
 * because parsing a scenario clears all notices.
 * @param {Store} store
 * @param {URLSearchParams} query
 */
function showParameterNotices(store, query) {
  const unsubscribe = store.subscribe((state) => {
    if (!state.preview && state.phase !== 'failed') return;
    unsubscribe();
    for (const notice of parameterNotices(query)) {
      store.dispatch({ type: 'notice', notice });
    }
  });
}

/**
 * Implements autoplay: plays while at least half of an element is visible, and pauses otherwise.
 * Playback does not resume if the user paused it or the run has ended.
 * @param {Store} store
 * @param {(seen: IntersectionObserverCallback) => Pick<IntersectionObserver, 'observe'>}
 *   createObserver creates an observer that fires whenever the visible part of the element rises
 *   above or falls below 50 %
 * @param {Element} el
 */
export function playWhileVisible(store, createObserver, el) {
  let isVisible = false;
  let shouldResume = true;
  const resumeIfVisible = () => {
    if (!isVisible || !shouldResume || store.state().phase !== 'ready') return;
    shouldResume = false;
    store.dispatch({ type: 'play', on: true });
  };
  store.subscribe(resumeIfVisible);
  createObserver((entries) => {
    isVisible = (entries.at(-1)?.intersectionRatio ?? 0) >= 0.5;
    if (isVisible) return resumeIfVisible();
    shouldResume ||= store.state().playing;
    store.dispatch({ type: 'play', on: false });
  }).observe(el);
}

/**
 * Returns the focus to the parent page after a mouse click, unless the user needs it here.
 * Otherwise the surrounding slide deck would no longer receive the keys of a presenter's clicker.
 * @param {Store} store
 */
function returnFocusAfterClicks(store) {
  document.addEventListener('click', ({ detail }) => {
    const isByKeyboard = detail === 0;
    const { lesson, dialog, view } = store.state();
    const isTyping = document.activeElement?.matches('input, select, textarea');
    const hasSelectedText = getSelection()?.type === 'Range';
    if (isByKeyboard || isTyping || hasSelectedText || lesson || dialog) return;
    if (view !== 'code') window.parent.focus();
  });
}

/**
 * Dispatches `submit` events by hand, because a sandbox without `allow-forms` suppresses them even
 * for forms that never leave the page. Enter in a field is covered too, since it triggers a click
 * on the form's button.
 */
function submitFormsByScript() {
  document.addEventListener('click', (event) => {
    const submitter = event.target instanceof Element ? event.target.closest('button') : null;
    if (submitter?.type !== 'submit' || !submitter.form || event.defaultPrevented) return;
    event.preventDefault();
    if (!submitter.form.noValidate && !submitter.form.reportValidity()) return;
    const options = { submitter, bubbles: true, cancelable: true };
    submitter.form.dispatchEvent(new SubmitEvent('submit', options));
  });
}

/**
 * Lets the open diagram or chart fill the screen in full screen, as it fills a frame.
 * @param {Store} store
 */
function presentInFullScreen(store) {
  const { dataset } = document.documentElement;
  document.addEventListener('fullscreenchange', () => {
    const { view, rules } = store.state();
    const isOpen = ['diagram', 'many-runs'].includes(VIEWS[view]?.tab) && !rules.isLesson;
    if (document.fullscreenElement && isOpen) Object.assign(dataset, { few: '', view });
    else for (const key of ['few', 'view']) delete dataset[key];
  });
}

/**
 * Applies the URL parameters for embedding, such as `controls`, `autoplay` and `slide`.
 * @param {Store} store
 * @param {Commands} commands
 * @param {Lessons} lessons
 * @param {URLSearchParams} query
 */
export function applyFrameParameters(store, commands, lessons, query) {
  showParameterNotices(store, query);
  const controls = query.get('controls');
  const hasFewControls = controls === 'basic' || controls === 'none';
  const { dataset } = document.documentElement;
  const view = query.get('view') ?? 'stage';
  if (hasFewControls) Object.assign(dataset, { few: '', controls, view });
  else presentInFullScreen(store);
  if (query.get('exits') === 'off') dataset.exits = 'off';
  if (query.get('autoplay') === 'on' && !prefersReducedMotion()) {
    const runColumn = /** @type {Element} */ (document.querySelector('.run-column'));
    playWhileVisible(
      store,
      (onVisibilityChange) => new IntersectionObserver(onVisibilityChange, { threshold: 0.5 }),
      runColumn,
    );
  }
  if (!isFramed()) return;
  const counted = query.get('counted');
  if (counted !== null && STEP_LIST.test(counted)) dataset.counted = counted;
  const resume = query.get('resume');
  if (resume !== null) dataset.resume = resume;
  const slide = query.get('slide');
  const waitsForClicker = slide === 'hold' || slide === 'step';
  if (waitsForClicker) dataset.slide = slide;
  submitFormsByScript();
  if (slide === 'off') return;
  connectToSlideDeck(store, commands, lessons, waitsForClicker);
  if (hasFewControls && !waitsForClicker) returnFocusAfterClicks(store);
}
