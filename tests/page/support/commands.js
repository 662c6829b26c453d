// The page's store and commands with the real core, without a document.

import { loadUi } from '../../../www/app/algorithms.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { createDrafts } from '../../../www/programs/drafts/storage.js';
import { createProgramServices } from '../../../www/programs/services.js';
import { createCommands } from '../../../www/store/commands/index.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { createStore } from '../../../www/store/store.js';
import { call, describe, run } from './core.js';

/** @import { Commands, Programs } from '../../../www/store/commands/index.js' */
/** @import { Store } from '../../../www/store/store.js' */

/** @typedef {Commands & { store: Store }} Page */

/** A client whose worker answers at once. */
export const quickClient = /** @type {any} */ ({
  request: async (/** @type {any} */ request) => call(request),
  describe: async () => describe(),
  parse: async (/** @type {string} */ text, file = false) => call({ parse: { text, file } }),
  run: async (/** @type {string} */ text) => run(text),
  randomSeed: async () => '1',
});

/** With this in place of a timer, no run counts as slow, however busy the machine is. */
export const never = () => new Promise(() => {});

/** @param {ReturnType<typeof import('./storage.js').tabWith> | null} tab null: drafts stay in memory */
export function draftsIn(tab) {
  const documents = createDocuments(tab);
  return { documents, drafts: createDrafts(tab, documents) };
}

/**
 * @param {Partial<Parameters<typeof createCommands>[0]>} [parts] replace the test's defaults
 * @returns {Page}
 */
export function emptyPage(parts = {}) {
  const { store = createStore(reduce, INITIAL_STATE, queueMicrotask) } = parts;
  const commands = createCommands({
    store,
    client: quickClient,
    sideBySideClient: quickClient,
    pool: quickClient,
    openLesson() {},
    loadPrograms: async (base) => createProgramServices(base, draftsIn(null)),
    loadUi,
    wait: (ms) => (ms > 0 ? never() : Promise.resolve()),
    ...parts,
  });
  return { store, ...commands };
}

/**
 * A page that has opened a link.
 * @param {string} text
 * @param {Parameters<typeof emptyPage>[0]} [parts]
 */
export async function pageWith(text, parts) {
  const page = emptyPage(parts);
  await page.openRun(text, { from: 'link' });
  return page;
}

/**
 * A page that has opened a link, with the commands of the editor, the checker and assignments.
 * @param {Parameters<typeof pageWith>} args
 * @returns {Promise<Page & Programs>}
 */
export async function pageWithPrograms(...args) {
  const page = await pageWith(...args);
  return { ...page, ...(await page.programs()) };
}

/**
 * Presses + or − of a stepper, or takes the next position of another control.
 * @param {Page} page
 * @param {string} name
 * @param {1 | -1} by
 */
export const stepControl = ({ store, changeControl }, name, by) =>
  changeControl((parsed) => {
    const controls = store.state().ui?.controls(parsed);
    const control = controls?.find((one) => one.name === name);
    const position = control?.choices[control.choices.indexOf(control.value) + by];
    return control && position ? control.changesFor(position) : null;
  });
