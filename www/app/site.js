// Starts the page. Its address names the scenario, and changes with it unless the page is in a
// frame.

import { languageMenuOf } from '../i18n/preference.js';
import { syncHistory } from './browser-history.js';
import {
  addressOf,
  assignmentIn,
  LINK_MAX,
  linkText,
  readLink,
  lessonIn,
  viewOptionsOf,
  readViewOptions,
} from '../store/address.js';
import { loadFonts } from './fonts.js';
import { followParameters, withoutFrameParameters } from './frame.js';
import { isSupported, createPage } from './page.js';
import { scrollToPanel } from './panel.js';
import { addressOfPage as href, isFramed, setTimer } from '../platform/browser.js';
import { FIRST_RUN } from './header.js';
import { firstTheme } from './theme.js';
import { t } from '../i18n/index.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Engine } from '../worker/index.js' */
/** @import { Lessons } from './lessons.js' */

import.meta.glob('../algorithms/*/style.css', { eager: true });

/**
 * @param {string} text
 * @returns {boolean} whether it is the id of a part of the page
 */
const isElementId = (text) => document.getElementById(text) !== null;

/**
 * An iframe gets no animation frames while it is out of sight, so it does not wait for one.
 * @param {() => void} task
 */
const afterNextFrame = (task) =>
  isFramed() ? task() : requestAnimationFrame(() => setTimer(task, 0));

/** The page may not be mounted yet. */
const showTask = () => void setTimer(scrollToPanel, 0);

/**
 * Opens the scenario or the lesson of the browser's current history entry. If it names none, the
 * visit begins with a lesson, until the user has closed the lessons.
 * @param {Commands} commands
 * @param {Lessons} lessons
 */
async function openAddress({ openRun, programs }, lessons) {
  const { text, tooLong } = readLink(href());
  const named = typeof history.state === 'string' ? history.state : isElementId(text) ? '' : text;
  const lesson = lessonIn(named);
  if (lesson) return lessons.openAddress(lesson);
  const assignment = assignmentIn(named);
  if (assignment) return (await programs()).openAssignment(assignment, 'link').then(showTask);
  const name = named || tooLong ? null : lessons.current();
  if (name) return lessons.openAddress({ name });
  const notice = tooLong
    ? { code: 'E_LONG', key: null, message: t('notice-link-too-long', { max: LINK_MAX }) }
    : null;
  return openRun(named || FIRST_RUN, { from: 'link', notice });
}

/**
 * Shows the page, where this browser can.
 * @param {Engine} engine
 * @param {URLSearchParams} query of its address
 */
export function startSite(engine, query) {
  if (!isSupported()) return;
  /**
   * The address of what is shown now, with its view options.
   * @returns {string}
   */
  function currentAddress() {
    const state = store.state();
    return (state.scenario && addressOf(href(), linkText(state), viewOptionsOf(state))) || href();
  }
  const { store, commands, lessons, mount } = createPage({
    engine,
    initialState: { theme: firstTheme(query), ...readViewOptions(href()) },
    href: () => withoutFrameParameters(href()),
    languageMenu: languageMenuOf(window, () => currentAddress()),
  });
  followParameters(store, lessons, query);
  // The entries of a frame would be in the history of the page around it.
  const writeAddress = isFramed()
    ? null
    : syncHistory(store, {
        href,
        setTimer,
        write: ({ href: next, text, isNew }) =>
          isNew ? history.pushState(text, '', next) : history.replaceState(text, '', next),
      });
  const firstRun = openAddress(commands, lessons);
  const automate = () =>
    firstRun
      .then(() => import('./automation.js'))
      .then(({ automation }) => automation(store, commands));
  // The package for Python calls this.
  Object.assign(window, { automate });
  // The fonts wait for the first picture, so that they do not delay it.
  Promise.allSettled([firstRun, mount(firstRun)]).then(() => afterNextFrame(loadFonts));
  window.addEventListener('popstate', () => {
    const { text } = readLink(href());
    store.dispatch({ type: 'dialog', dialog: null });
    // A link to a part of the page names no scenario.
    if (isElementId(text)) writeAddress?.();
    else if (!text || text !== linkText(store.state())) openAddress(commands, lessons);
  });
}
