// Starts Bivouac and opens the run or lesson that the URL names. Outside an iframe, it then keeps
// the URL in sync with the state.

import { changeLanguage, supportedLanguage } from '../i18n/preference.js';
import { syncHistory } from './browser-history.js';
import { readLink } from '../platform/link.js';
import {
  frameOptions,
  LINK_LENGTH_MAX,
  ownAddress,
  parseAssignmentAddress,
  readLook,
} from '../store/address.js';
import { loadFonts } from './fonts.js';
import { applyFrameParameters } from './frame.js';
import { checkBrowserSupport, createPage } from './page.js';
import { scrollToPanel } from './panel.js';
import {
  afterNextFrame,
  byId,
  pageAddress as href,
  isFramed,
  setTimer,
} from '../platform/browser.js';
import { DEFAULT_SCENARIO } from './header.js';
import { initialTheme } from './theme.js';
import { language, t } from '../i18n/index.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Engine } from '../worker/index.js' */
/** @import { Lessons } from './lessons.js' */

import.meta.glob('../{algorithms,programs,lessons}/**/style.css', { eager: true });

/**
 * @param {string} text
 * @returns {boolean} whether the fragment is the id of an element, and thus an ordinary anchor
 */
const isElementId = (text) => document.getElementById(text) !== null;

/** Scrolls to an assignment's task. This is deferred because the page may not be mounted yet. */
const scrollToAssignment = () => void setTimer(scrollToPanel, 0);

/**
 * Opens the scenario, lesson or assignment of the browser's current history entry. If the URL names
 * none, this opens the current lesson, or the default run once the user has closed the lessons.
 * @param {Commands} commands
 * @param {Lessons} lessons
 */
async function openCurrentAddress({ openLink }, lessons) {
  const link = readLink(typeof history.state === 'string' ? history.state : href());
  const isTooLong = link.text.length > LINK_LENGTH_MAX && !history.state;
  const text = isTooLong || isElementId(link.text) ? '' : link.text;
  const lessonName = text || isTooLong ? null : lessons.lessonToResume();
  if (lessonName)
    return lessons.openAddress({ name: lessonName, step: isFramed() ? 0 : undefined });
  const notice = isTooLong
    ? { code: 'E_LONG', message: t('notice-link-too-long', { max: LINK_LENGTH_MAX }) }
    : null;
  await openLink({ ...link, text: text || DEFAULT_SCENARIO }, 'link', notice);
  if (parseAssignmentAddress(text)) scrollToAssignment();
}

/**
 * Starts the page, if the browser supports it.
 * @param {Engine} engine
 * @param {URLSearchParams} query the page's parameters in its URL
 */
export function startSite(engine, query) {
  if (!checkBrowserSupport()) return;
  const { store, commands, lessons, mount } = createPage({
    engine,
    initialState: { theme: initialTheme(query), view: readLook(query).view },
    href,
    chooseLanguage: (tag) =>
      changeLanguage(tag, store.state().scenario ? ownAddress(href(), store.state()).href : href()),
  });
  applyFrameParameters(store, commands, lessons, query);
  // Do not write history entries in an iframe: they would end up in the parent page's history.
  const writeAddress = isFramed()
    ? null
    : syncHistory(store, {
        href,
        setTimer,
        write: ({ href: next, text, isNew }) =>
          isNew ? history.pushState(text, '', next) : history.replaceState(text, '', next),
      });
  const firstRun = openCurrentAddress(commands, lessons);
  const loadAutomation = () =>
    firstRun
      .then(() => import('./automation.js'))
      .then(({ createAutomation }) => createAutomation(store, commands));
  // The Python package calls `window.automate()` to make figures (see automation.js).
  Object.assign(window, { automate: loadAutomation });
  // Load the fonts after the first frame, so that they do not delay it.
  Promise.allSettled([firstRun, mount(firstRun)]).then(() => afterNextFrame(loadFonts));
  // Following this anchor would replace the fragment, which holds the page's parameters.
  document.querySelector('.skip')?.addEventListener('click', (event) => {
    event.preventDefault();
    byId('timeline').querySelector('button')?.focus();
  });
  const frameAtStart = JSON.stringify(frameOptions(href()));
  window.addEventListener('popstate', () => {
    const { text, options } = readLink(href());
    store.dispatch({ type: 'dialog', dialog: null });
    // A fragment that is an element id is an ordinary anchor, so restore the scenario's URL.
    if (isElementId(text)) return writeAddress?.();
    // The language and the frame's options take effect only when the page starts.
    const isOtherLanguage = (supportedLanguage(options.get('lang')) ?? language) !== language;
    if (isOtherLanguage || JSON.stringify(frameOptions(href())) !== frameAtStart)
      return location.reload();
    if (options.has('theme')) store.dispatch({ type: 'theme', theme: initialTheme(options) });
    if (!text || href() !== ownAddress(href(), store.state()).href)
      openCurrentAddress(commands, lessons);
  });
}
