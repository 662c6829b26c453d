// The page in a frame on another page: reads its parameters, starts with the parts that they allow,
// and receives commands. It never changes its own address.

import { mount as mountBar, mountPoster } from '../app/frame-header.js';
import { LANGUAGES } from '../i18n/catalogs.js';
import { LINK_MAX, linkText, lessonIn } from '../store/link.js';
import { isSupported, start } from '../app/page.js';
import { DEFAULT } from '../scenarios/built-in.js';
import { GALLERY } from '../scenarios/gallery.js';
import { reduce } from '../store/reducer.js';
import { activeView, VIEWS, viewsOf } from '../views/index.js';
import { strings } from '../i18n/strings.js';
import { picture } from '../views/stage/view.js';
import { askedFor, homeOf, metaOf } from './address.js';
import { followSlide } from './deck.js';
import { hiddenParts, WHOLE_PAGE } from './parts.js';
import { withSeedLocked } from './restrictions.js';
import { restart } from './restart.js';
import { commandsFor } from './commands.js';
import { tellEvents } from './events.js';
import { followHeight } from './height.js';
import { applyAppearance, requestFrame } from './appearance.js';
import { loopSection } from './loop.js';
import { openPort } from './port.js';
import { playInView } from './shown.js';
import { readPresentation } from './parameters.js';

/** @import { LanguageMenu } from '../i18n/preference.js' */
/** @import { Presentation, Problem } from '../pkg/messages.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Engine } from '../worker/index.js' */
/** @import { Options } from '../store/commands/open-run.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Lessons } from '../lessons/index.js' */
/** @import { Results } from '../store/lesson-state.js' */
/** @import { Notice } from '../store/state.js' */
/** @import { Asked } from './address.js' */
/** @import { Tell } from './events.js' */

const setTimer = (/** @type {() => void} */ task, /** @type {number} */ ms) => setTimeout(task, ms);
const href = () => window.location.href;
const reducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** @param {Problem} problem @returns {Notice} */
const asNotice = ({ key, message }) => ({ code: 'PARAMETER', key, message });

/** A notice if the run does not have the view that was asked for. @param {Presentation} look
 * @param {Store} store @returns {Notice | null} */
function viewMissing({ view = 'stage' }, store) {
  const views = viewsOf(store.state()).map(({ name }) => name);
  if (views.includes(view)) return null;
  const message = strings.embedFrame.badValue({
    key: 'view',
    got: view,
    allowed: views.join(', '),
    used: activeView(store.state()).name,
  });
  return { code: 'PARAMETER', key: 'view', message };
}

/** Shows what was wrong with the parameters. A new scenario removes all notices, so this waits
 * until the scenario is read.
 * @param {Store} store @param {Presentation} look @param {Problem[]} problems */
function sayProblems(store, look, problems) {
  const stop = store.subscribe(({ preview, phase }) => {
    if (!preview && phase !== 'failed') return;
    stop();
    const missing = viewMissing(look, store);
    const notices = [...problems.map(asNotice), ...(missing ? [missing] : [])];
    for (const notice of notices) store.dispatch({ type: 'notice', notice });
  });
}

/** Opens scenarios and lessons. @param {Commands} commands @param {Lessons} lessons
 * @param {Presentation} look */
function scenarios({ openRun }, lessons, look) {
  /** @type {Promise<unknown>} */
  let lessonOpened = Promise.resolve();
  /** What was loaded last. @type {[string, Options]} */
  let loaded = ['', {}];
  /** @param {string} text @param {Options} options */
  async function load(text, options) {
    loaded = [text, options];
    const lesson = lessonIn(text);
    if (lesson) {
      lessonOpened = lessons.openAddress(lesson);
      await lessonOpened;
      return true;
    }
    return openRun(text, { from: 'link', ...options });
  }
  /** Opens what was asked for, or else a scenario of the gallery. @param {Asked} asked */
  function open({ text, tooLong }) {
    const preset = GALLERY.find(({ file }) => file === look.preset) ?? GALLERY[0];
    const notice = tooLong
      ? { code: 'E_LONG', key: null, message: strings.linkTooLong(LINK_MAX) }
      : null;
    return load(text || (preset?.text ?? DEFAULT), { notice, defaultAt: look.from });
  }
  /** @param {Results} results */
  const restore = (results) => lessonOpened.then(() => lessons.restore(results));
  return { load, open, restore, reset: () => load(...loaded) };
}

/** Another language reloads the frame, after it has answered the command.
 * @param {Window} scope @param {Store} store @returns {LanguageMenu} */
const languageMenuOf = (scope, store) => ({
  all: LANGUAGES,
  now: scope.document.documentElement.lang,
  change: (lang) =>
    setTimer(
      () =>
        restart(scope, {
          lang,
          text: linkText(store.state()),
          results: store.state().lesson?.results,
        }),
      0,
    ),
});

/** Accepts commands from the page around the frame, as soon as the engine has named its version.
 * @param {Store} store @param {Presentation} look @param {ReturnType<typeof scenarios>} plays
 * @returns {Tell} */
function answerParent(store, look, plays) {
  const commands = commandsFor({
    store,
    document,
    picture,
    reset: plays.reset,
    load: plays.load,
    restore: plays.restore,
    languageMenu: languageMenuOf(window, store),
  });
  const { tell, announce } = openPort(window, {
    origin: look.origin,
    slide: followSlide(store, window, look),
    setTimer,
    execute: async (command) => /** @type {any} */ (commands)[command.type](command),
  });
  const stop = store.subscribe(({ description, phase }) => {
    if (!description && phase !== 'failed') return;
    stop();
    announce(description?.engine ?? null, Object.keys(commands));
  });
  return tell;
}

/** @param {Engine} engine @param {Asked} asked */
export function open(engine, asked) {
  if (!isSupported()) return;
  const { look, problems } = readPresentation(asked.query, {
    preset: GALLERY.map(({ file }) => file),
    lang: Object.keys(LANGUAGES),
    view: VIEWS.map(({ name }) => name),
  });
  const { controls = 'full', view = 'stage' } = look;
  const home = look.links === 'on' ? homeOf(href()) : null;
  // Links out of a frame lead to this file by itself.
  const isWhole = window.parent === window && !asked.query.has('controls');
  const hidden = [
    ...(isWhole ? WHOLE_PAGE : hiddenParts(controls, view, home !== null)),
    ...(look.graded === 'on' ? ['practice'] : []),
  ];
  applyAppearance(document.documentElement, look);
  const { store, commands, lessons, mount } = start({
    engine,
    request: requestFrame,
    first: {
      theme: look.theme,
      speed: look.speed,
      hiddenParts: hidden,
      ...(view === 'stage' || hidden.includes(view) ? {} : { view }),
    },
    reduce: look.seedlock === 'on' ? withSeedLocked(reduce) : reduce,
    href: () => home ?? href(),
    thumbnails: {},
    languageMenu: null,
  });
  const plays = scenarios(commands, lessons, look);
  const tell = answerParent(store, look, plays);
  const recovers = () =>
    engine.client.randomSeed().then(
      () => true,
      () => false,
    );
  tellEvents(store, { tell, setTimer, recovers });
  sayProblems(store, look, problems);
  if (look.to !== undefined) loopSection(store, look.from ?? 0, look.to);
  if (look.resize === 'auto') followHeight(document, look, tell);
  mount(plays.open(asked));
  if (asked.results) plays.restore(asked.results);
  if (look.autoplay === 'on' && !reducedMotion()) {
    playInView(
      store,
      (seen) => new IntersectionObserver(seen, { threshold: 0.5 }),
      place('frame-area'),
    );
  }
  if (controls === 'basic') mountBar(place('header'), store, home);
  mountPoster(place('poster'), store, home);
  window.addEventListener('hashchange', () => {
    const isPlace = document.getElementById(window.location.hash.slice(1)) !== null;
    if (!isPlace) plays.open(askedFor(href(), metaOf(document)));
  });
}

/** @param {string} id @returns {HTMLElement} */
function place(id) {
  const found = document.getElementById(id);
  if (found) return found;
  const made = document.createElement('section');
  made.id = made.className = id;
  document.body.append(made);
  return made;
}
