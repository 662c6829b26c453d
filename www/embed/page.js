// The page in a frame on another page: reads its parameters, starts with the parts that they allow,
// and receives commands. It never changes its own address.

import { t } from '../i18n/index.js';
import { mount as mountBar, mountPoster } from '../app/frame-header.js';
import { LANGUAGES } from '../i18n/catalogs.js';
import { lessonIn, LINK_MAX, linkText } from '../store/link.js';
import { isSupported, createPage } from '../app/page.js';
import { GALLERY } from '../scenarios/gallery.js';
import { reduce } from '../store/reducer.js';
import { activeView, VIEWS, viewsOf } from '../views/index.js';
import { picture } from '../views/stage/view.js';
import { homeOf, readRequest, restart } from './request.js';
import { followSlide, loopSection, playInView } from './playback.js';
import { hiddenParts, readPresentation, WHOLE_PAGE, withSeedLocked } from './parameters.js';
import { commandsFor } from './commands.js';
import { followHeight, emitEvents } from './events.js';
import { submitFormsByScript } from './forms.js';
import { openPort } from './port.js';
import { setTimer } from '../platform/browser.js';

/** @import { LanguageMenu } from '../i18n/preference.js' */
/** @import { Presentation, Problem } from '../pkg/messages.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Engine } from '../worker/index.js' */
/** @import { Options } from '../store/commands/open-run.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Lessons } from '../lessons/index.js' */
/** @import { Results } from '../store/lesson-state.js' */
/** @import { Notice } from '../store/state.js' */
/** @import { FrameRequest } from './request.js' */
/** @import { Emit } from './events.js' */

const href = () => window.location.href;
const reducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** @param {Problem} problem @returns {Notice} */
const asNotice = ({ key, message }) => ({ code: 'PARAMETER', key, message });

/** A notice if the run does not have the view that was asked for. @param {Presentation} options
 * @param {Store} store @returns {Notice | null} */
function viewMissing({ view = 'stage' }, store) {
  const views = viewsOf(store.state()).map(({ name }) => name);
  if (views.includes(view)) return null;
  const message = t('frame-bad-value-replaced', {
    key: 'view',
    got: view,
    allowed: views.join(', '),
    used: activeView(store.state()).name,
  });
  return { code: 'PARAMETER', key: 'view', message };
}

/** Shows what was wrong with the parameters. A new scenario removes all notices, so this waits
 * until the scenario is read.
 * @param {Store} store @param {Presentation} options @param {Problem[]} problems */
function showProblems(store, options, problems) {
  const stop = store.subscribe(({ preview, phase }) => {
    if (!preview && phase !== 'failed') return;
    stop();
    const missing = viewMissing(options, store);
    const notices = [...problems.map(asNotice), ...(missing ? [missing] : [])];
    for (const notice of notices) store.dispatch({ type: 'notice', notice });
  });
}

/** Opens scenarios and lessons. @param {Commands} commands @param {Lessons} lessons
 * @param {Presentation} options */
function createLoader({ openRun }, lessons, options) {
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
  /** Opens what was asked for, or else a scenario of the gallery. @param {FrameRequest} request */
  function open({ text, tooLong }) {
    const preset = GALLERY.find(({ file }) => file === options.preset) ?? GALLERY[0];
    const notice = tooLong
      ? { code: 'E_LONG', key: null, message: t('notice-link-too-long', { max: LINK_MAX }) }
      : null;
    return load(text || preset.text, { notice, defaultAt: options.from });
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
 * @param {Store} store @param {Presentation} options
 * @param {ReturnType<typeof createLoader>} loader @returns {Emit} */
function connectParent(store, options, loader) {
  const commands = commandsFor({
    store,
    document,
    picture,
    reset: loader.reset,
    load: loader.load,
    restore: loader.restore,
    languageMenu: languageMenuOf(window, store),
  });
  const { emit, announce } = openPort(window, {
    origin: options.origin,
    slide: followSlide(store, window, options),
    setTimer,
    execute: async (command) => /** @type {any} */ (commands)[command.type](command),
  });
  const stop = store.subscribe(({ description, phase }) => {
    if (!description && phase !== 'failed') return;
    stop();
    announce(description?.engine ?? null, Object.keys(commands));
  });
  return emit;
}

/** @param {Engine} engine @param {FrameRequest} request */
export function startEmbed(engine, request) {
  if (!isSupported()) return;
  const { options, problems } = readPresentation(request.query, {
    preset: GALLERY.map(({ file }) => file),
    lang: Object.keys(LANGUAGES),
    view: VIEWS.map(({ name }) => name),
  });
  const { controls = 'full', view = 'stage' } = options;
  const home = options.links === 'on' ? homeOf(href()) : null;
  // Links out of a frame lead to this file by itself.
  const isStandalone = window.parent === window && !request.query.has('controls');
  const hidden = [
    ...(isStandalone ? WHOLE_PAGE : hiddenParts(controls, view, home !== null)),
    ...(options.graded === 'on' ? ['practice'] : []),
  ];
  applyAppearance(document.documentElement, options);
  submitFormsByScript(document);
  const { store, commands, lessons, mount } = createPage({
    engine,
    requestFrame,
    initialState: {
      theme: options.theme,
      speed: options.speed,
      hiddenParts: hidden,
      ...(view === 'stage' || hidden.includes(view) ? {} : { view }),
    },
    reduce: options.seedlock === 'on' ? withSeedLocked(reduce) : reduce,
    href: () => home ?? href(),
    thumbnails: {},
    languageMenu: null,
  });
  const loader = createLoader(commands, lessons, options);
  const emit = connectParent(store, options, loader);
  const recovers = () =>
    engine.client.randomSeed().then(
      () => true,
      () => false,
    );
  emitEvents(store, { emit, setTimer, recovers });
  showProblems(store, options, problems);
  if (options.to !== undefined) loopSection(store, options.from ?? 0, options.to);
  if (options.resize === 'auto') followHeight(document, options, emit);
  mount(loader.open(request));
  if (request.results) loader.restore(request.results);
  if (options.autoplay === 'on' && !reducedMotion()) {
    playInView(
      store,
      (seen) => new IntersectionObserver(seen, { threshold: 0.5 }),
      sectionById('frame-area'),
    );
  }
  if (controls === 'basic') mountBar(sectionById('header'), store, home);
  mountPoster(sectionById('poster'), store, home);
  window.addEventListener('hashchange', () => {
    const isAnchor = document.getElementById(window.location.hash.slice(1)) !== null;
    if (!isAnchor) loader.open(readRequest(window));
  });
}

/** @param {string} id @returns {HTMLElement} */
function sectionById(id) {
  const found = document.getElementById(id);
  if (found) return found;
  const made = document.createElement('section');
  made.id = made.className = id;
  document.body.append(made);
  return made;
}

/** A browser calls no animation frames for a frame that is not visible. Then this timer calls them,
 * so that the frame still answers commands. */
const OUT_OF_SIGHT_MS = 400;

/** The style sheet reads these attributes.
 * @param {HTMLElement} root @param {Presentation} options */
function applyAppearance(root, options) {
  const { controls, mode, view, narration, resize, seedlock } = options;
  Object.assign(root.dataset, { embed: '', controls, mode, view, narration, resize, seedlock });
  if (controls !== 'full') root.dataset.few = '';
}

/** @param {(now: number) => void} callback */
function requestFrame(callback) {
  let ran = false;
  const once = () => {
    if (ran) return;
    ran = true;
    callback(performance.now());
  };
  requestAnimationFrame(once);
  setTimeout(once, OUT_OF_SIGHT_MS);
}
