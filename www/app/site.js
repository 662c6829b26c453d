// Starts Bivouac and opens the run or lesson that the URL names. Outside an iframe, it then keeps
// the URL in sync with the state.

import { changeLanguage } from '../i18n/preference.js';
import { syncHistory } from './browser-history.js';
import {
  buildLink,
  defaultStartTick,
  parseAssignmentAddress,
  LINK_LENGTH_MAX,
  linkFragment,
  readLink,
  parseLessonAddress,
  toViewOptions,
  readViewOptions,
} from '../store/address.js';
import { loadFonts } from './fonts.js';
import { applyFrameParameters, withoutFrameParameters } from './frame.js';
import { checkBrowserSupport, createPage } from './page.js';
import { scrollToPanel } from './panel.js';
import {
  afterNextFrame,
  pageAddress as href,
  isFramed,
  setTimer,
  tryOrNull,
} from '../platform/browser.js';
import { DEFAULT_SCENARIO } from './header.js';
import { initialTheme } from './theme.js';
import { t } from '../i18n/index.js';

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
async function openCurrentAddress({ openRun, programs }, lessons) {
  const { text, tooLong } = readLink(href());
  const fragment =
    typeof history.state === 'string' ? history.state : isElementId(text) ? '' : text;
  const lesson = parseLessonAddress(fragment);
  if (lesson) return lessons.openAddress(lesson);
  const assignment = parseAssignmentAddress(fragment);
  if (assignment)
    return (await programs()).openAssignment(assignment, 'link').then(scrollToAssignment);
  const lessonName = fragment || tooLong ? null : lessons.lessonToResume();
  if (lessonName)
    return lessons.openAddress({ name: lessonName, step: isFramed() ? 0 : undefined });
  const notice = tooLong
    ? { code: 'E_LONG', message: t('notice-link-too-long', { max: LINK_LENGTH_MAX }) }
    : null;
  const defaultTick = defaultStartTick(readViewOptions(href()).view);
  return openRun(fragment || DEFAULT_SCENARIO, { from: 'link', notice, defaultTick });
}

/**
 * Starts the page, if the browser supports it.
 * @param {Engine} engine
 * @param {URLSearchParams} query the query parameters of the page's URL
 */
export function startSite(engine, query) {
  if (!checkBrowserSupport()) return;
  /**
   * Returns the URL of what the page shows now, including the open tab and the selected node.
   * @returns {string}
   */
  function currentAddress() {
    const state = store.state();
    const fragment = linkFragment(state, state.view);
    return (state.scenario && buildLink(href(), fragment, toViewOptions(state))) || href();
  }
  const { store, commands, lessons, mount } = createPage({
    engine,
    initialState: { theme: initialTheme(query), ...readViewOptions(href()) },
    href: () => withoutFrameParameters(href()),
    chooseLanguage: (tag) => changeLanguage(tag, currentAddress()),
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
  // Normalize the first history entry too, or going back to it would reload the page (see below).
  if (writeAddress) tryOrNull(() => history.replaceState(history.state, '', href()));
  const firstRun = openCurrentAddress(commands, lessons);
  const loadAutomation = () =>
    firstRun
      .then(() => import('./automation.js'))
      .then(({ createAutomation }) => createAutomation(store, commands));
  // The Python package calls `window.automate()` to make figures (see automation.js).
  Object.assign(window, { automate: loadAutomation });
  // Load the fonts after the first frame, so that they do not delay it.
  Promise.allSettled([firstRun, mount(firstRun)]).then(() => afterNextFrame(loadFonts));
  window.addEventListener('popstate', () => {
    // The page reads its parameters only at the start, so it reloads if the fragment has new ones.
    if (writeAddress && new URL(href()).search !== location.search) return location.replace(href());
    const { text } = readLink(href());
    store.dispatch({ type: 'dialog', dialog: null });
    // A fragment that is an element id is an ordinary anchor, so restore the scenario's URL.
    if (isElementId(text)) writeAddress?.();
    else if (!text || text !== linkFragment(store.state())) openCurrentAddress(commands, lessons);
  });
}
