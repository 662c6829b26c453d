// The page's lessons with the real store, commands, core and player, but without a document.

import { createLessonController } from '../../../www/lessons/controller.js';
import { createProgress } from '../../../www/lessons/progress.js';
import { changeSettings } from '../../../www/lessons/tasks/goal.js';
import { giveAnswer } from '../../../www/lessons/tasks/question.js';
import { tryChoice } from '../../../www/lessons/tasks/trial.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { createStore } from '../../../www/store/store.js';
import { withParams } from '../../../www/scenario/text.js';
import { buildScene } from '../../../www/views/stage/scene.js';
import { emptyPage } from './commands.js';
import { ask } from './core.js';
import { lessonOf } from './lessons.js';
import { FRAME_MS, startClock } from './player.js';

/** @import { Choice } from '../../../www/lessons/directives.js' */
/** @import { Lesson } from '../../../www/lessons/parse.js' */

/** A run that is stuck fails its test after a simulated minute. */
const FRAMES_MAX = 60_000 / FRAME_MS;

/**
 * Adds what the buttons of a question, a goal and a trial do.
 * @param {import('../../../www/lessons/controller.js').LessonController} control
 */
export function withButtons(control) {
  const task = () => /** @type {any} */ (control.step().task);
  return {
    ...control,
    answer: (/** @type {string | null} */ guess) => giveAnswer(task(), control, guess),
    change: (/** @type {Record<string, string>} */ to) => changeSettings(task(), control, to),
    attempt: (/** @type {Choice} */ choice) => tryChoice(task(), control, choice),
  };
}

/**
 * @param {object} [options]
 * @param {boolean} [options.prefersReducedMotion] if true, no step plays by itself
 * @param {(name: string) => Lesson | Promise<Lesson>} [options.load]
 * @param {ReturnType<typeof createDocuments>} [options.documents] holds the progress
 * @param {Parameters<typeof emptyPage>[0]} [options.clients] replace the clients of the core
 * @param {import('../../../www/lessons/progress.js').Host} [options.host] the page around a frame
 * @param {boolean} [options.isSlide]
 */
export function lessonPage({
  prefersReducedMotion = false,
  load = lessonOf,
  documents = createDocuments(null),
  clients,
  host,
  isSlide,
} = {}) {
  let notify = () => {};
  const store = createStore(reduce, INITIAL_STATE, (next) => (notify = next));
  const commands = /** @type {any} */ ({
    ...emptyPage({ store, ...clients }),
    ...(!clients?.pool && {
      ask: async (/** @type {[string, string]} */ ...question) => ask(...question),
    }),
  });
  /** @type {any[]} what the page would post to the page around it */
  const messages = [];
  const control = withButtons(
    createLessonController(store, {
      commands,
      progress: createProgress(documents, { tell: (message) => messages.push(message), ...host }),
      loadLesson: async (name) => load(name),
      mayAutoplay: () => !prefersReducedMotion,
      isSlide,
      names: [],
      firstRun: 'v=2&alg=om',
    }),
  );
  const nextFrame = startClock(store);

  /** Calls the listeners of the store, and waits for the work that they start. */
  async function settle() {
    notify();
    await new Promise(setImmediate);
  }

  /**
   * Changes the run as an action at a node does.
   * @param {import('../../../www/scenario/text.js').Changes} changes
   */
  async function act(changes) {
    await commands.editRun(() => ({
      text: withParams(store.state().scenario, changes),
      edit: { kind: 'crash', tick: store.state().now },
    }));
    await settle();
  }

  /**
   * @param {() => void} [afterFrame]
   * @returns {Promise<number>} the seconds on the simulated clock until the run stops playing
   */
  async function watch(afterFrame) {
    let frames = 0;
    for (await settle(); store.state().playing && frames < FRAMES_MAX; frames++) {
      nextFrame();
      // Drawing worlds asks for the story of each, which evicts the cached story of the player.
      for (const world of store.state().lesson?.runs ?? []) buildScene(world, store.state());
      await settle();
      afterFrame?.();
    }
    return (frames * FRAME_MS) / 1000;
  }

  return {
    store,
    commands,
    control,
    messages,
    settle,
    act,
    watch,
    phase: () => store.state().lesson?.phase,
  };
}
