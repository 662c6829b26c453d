// Assembles the page: creates the store and the commands, and mounts each view in its element of
// index.html.

import { Client } from '../worker/client.js';
import { workerCountFor, Pool } from '../worker/pool.js';
import * as drop from './file-drop.js';
import * as header from './header.js';
import * as keys from './keyboard.js';
import * as panel from './panel.js';
import * as dialogs from './dialogs/index.js';
import { createLessons } from './lessons.js';
import { loadUi } from './algorithms.js';
import { createScheduler } from './animation-frame.js';
import { createCommands } from '../store/commands/index.js';
import { createDocuments } from '../platform/documents.js';
import { titleOf } from '../ui/names.js';
import { isFramed, reducesMotion, setTimer, sleep } from '../platform/browser.js';
import { withRetry } from '../platform/loading.js';
import { createAnnouncer } from '../ui/live-region.js';
import { allowTranslation } from '../ui/view.js';
import { startPlayer } from './player.js';
import { reduce } from '../store/reducer.js';
import { INITIAL_STATE } from '../store/state.js';
import { createStore } from '../store/store.js';
import { applyTheme } from './theme.js';
import { formatNumber, loadTranslations, t } from '../i18n/index.js';
import * as findFailure from '../views/find-failure.js';
import * as controls from '../views/controls.js';
import * as notices from '../views/notices.js';
import * as undo from '../views/undo.js';
import * as verdicts from '../views/verdicts.js';
import * as narration from '../views/story/sentence.js';
import * as actions from '../views/stage/actions.js';
import * as stage from '../views/stage/view.js';
import { worlds } from '../views/index.js';
import * as placeholder from '../views/placeholder.js';
import * as timeline from '../views/timeline.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Lessons } from './lessons.js' */
/** @import { LanguageMenu } from '../i18n/preference.js' */
/** @import { Engine } from '../worker/index.js' */
/** @import { Documents } from '../platform/documents.js' */
/** @import { State } from '../store/state.js' */

/**
 * @typedef {object} PageOptions
 * @property {Engine} engine
 * @property {Partial<State>} initialState overrides of `INITIAL_STATE`
 * @property {() => string} href returns the base URL for links
 * @property {LanguageMenu} languageMenu the languages to choose from
 */

/** The longest wait for the first run before the page is shown without it. */
const FIRST_RUN_MS = 100;

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Shows the title of the run as the title of the window.
 * @param {Store} store
 */
function syncWindowTitle(store) {
  const plain = document.title;
  store.subscribe((state, before) => {
    const title = titleOf(state);
    if (title === titleOf(before)) return;
    document.title = title ? `${title} · Bivouac` : plain;
  });
}

/**
 * @param {Store} store
 * @param {PageOptions & { commands: Commands, lessons: Lessons }} services
 */
function mountParts(store, { commands, lessons, href, languageMenu }) {
  const announce = createAnnouncer(byId('live-region'), setTimer);
  keys.listen(store, commands, lessons);
  header.mount(byId('header'), store, { commands, languageMenu, href });
  controls.mount(byId('controls'), store, { commands });
  actions.mount(byId('actions'), store, { commands });
  stage.toolbar(byId('stage-toolbar'), store, { commands });
  placeholder.mount(byId('placeholder'), store, { commands });
  notices.mount(byId('notices'), store, { commands });
  narration.mount(byId('narration'), store, { announce });
  drop.mount(byId('file-drop'), store, { commands, announce });
  verdicts.mount(byId('verdicts'), store);
  findFailure.mount(byId('find-failure'), store, commands);
  timeline.mount(byId('timeline'), store, commands);
  timeline.speed(byId('speed'), store, commands);
  header.frameLink(byId('frame-link'), store, href);
  undo.mount(byId('undo'), store, { commands });
  panel.mount(byId('panel'), store, { commands });
  worlds(byId('worlds'), store);
  // Mount the stage after the other parts, because it fills the space that they leave.
  stage.mount(byId('stage'), store, { commands });
  dialogs.mount(/** @type {HTMLDialogElement} */ (byId('dialog')), store, {
    commands,
    href,
    lessonList: lessons.list,
  });
}

/**
 * @param {import('../store/commands/index.js').ProgramParts} parts
 * @param {Documents} documents
 */
async function loadPrograms(parts, documents) {
  const [{ startPrograms }] = await withRetry(() =>
    Promise.all([
      import('../programs/services.js'),
      import('../programs/style.css'),
      loadTranslations('programs'),
    ]),
  );
  return startPrograms(parts, documents, byId('unsaved'));
}

/**
 * Creates the store, the commands and the player. Call the returned `mount` to show the views.
 * @param {PageOptions} options
 * @returns {{ store: Store, commands: Commands, lessons: Lessons,
 *   mount: (firstRun: Promise<unknown>) => Promise<void> }}
 */
export function createPage(options) {
  const { client, whole, small } = options.engine;
  const scheduler = createScheduler((callback) => requestAnimationFrame(callback));
  const store = createStore(reduce, { ...INITIAL_STATE, ...options.initialState }, scheduler.paint);
  // On a busy machine, several input events can arrive within one frame. Render pending changes
  // before each one, so that it hits up-to-date buttons and handlers.
  for (const type of ['keydown', 'pointerdown'])
    window.addEventListener(type, scheduler.flush, { capture: true });
  const notice = { code: 'QUIET', message: t('notice-stalled') };
  client.onStall = (stalled) => store.dispatch({ type: stalled ? 'notice' : 'dismiss', notice });
  applyTheme(store);
  allowTranslation();
  // While a lesson is open, download the full WebAssembly module in the background, because the
  // small one cannot answer the lesson's questions.
  store.subscribe(({ lesson, phase }, before) => {
    if (lesson && phase === 'ready' && before.phase !== 'ready') whole.prefetch();
  });
  // The worker pool runs the checker, whose results need UI texts from the lazily loaded group
  // `later`. So load those texts before the pool's core.
  const loadCore = () => withRetry(() => loadTranslations('later')).then(whole.loadCore);
  const documents = createDocuments(window);
  const commands = createCommands({
    store,
    client,
    otherClient: new Client(whole, small),
    pool: new Pool({ ...whole, loadCore }, workerCountFor(navigator)),
    loadPrograms: (parts) => loadPrograms(parts, documents),
    loadUi,
    reducesMotion,
    openLesson: (text) => lessons.openFile(text),
  });
  startPlayer(store, scheduler, reducesMotion);
  syncWindowTitle(store);
  const lessons = createLessons(byId('lesson'), store, {
    commands,
    documents,
    firstRun: header.FIRST_RUN,
  });
  /**
   * Mounts the views. It waits briefly for the first run, so that the page usually appears
   * complete.
   * @param {Promise<unknown>} firstRun
   */
  async function mount(firstRun) {
    // Creating the first Intl.NumberFormat is slow, so do it while the page waits for the worker.
    // The timer lets the page send the compiled core to the worker first.
    setTimer(() => formatNumber(0), 0);
    await Promise.race([firstRun, sleep(FIRST_RUN_MS)]);
    mountParts(store, { commands, lessons, ...options });
    await firstRun;
    // Render now: an off-screen iframe gets no animation frames, but may still be printed.
    if (isFramed()) scheduler.flush();
  }
  return { store, commands, lessons, mount };
}

/**
 * Whether this browser has WebAssembly and workers. If not, this also shows a message that says so.
 */
export function isSupported() {
  const can = typeof WebAssembly === 'object' && typeof Worker === 'function';
  if (!can) byId('needs').hidden = false;
  return can;
}
