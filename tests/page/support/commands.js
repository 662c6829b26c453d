// The page's store and commands with the real core, without a document.

import { familyOfWorld, loadFamily } from '../../../www/app/algorithms.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { createCommands } from '../../../www/store/commands/index.js';
import { reduce } from '../../../www/store/reducer.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { createStore } from '../../../www/store/store.js';
import { call, describe, run } from './core.js';

/** @import { Commands } from '../../../www/store/commands/index.js' */
/** @import { Store } from '../../../www/store/store.js' */

/** @typedef {Commands & { store: Store }} Page */

/** A client whose worker answers at once. */
export const quickClient = /** @type {any} */ ({
  request: async (/** @type {any} */ request) => call(request),
  describe: async () => describe(),
  parse: async (/** @type {string} */ text, file = false) => call({ parse: { text, file } }),
  run: async (/** @type {string} */ text) => run(text),
});

/** With this in place of a timer, no run counts as slow, however busy the machine is. */
export const never = () => new Promise(() => {});

/**
 * @param {Partial<Parameters<typeof createCommands>[0]>} [parts] replace the test's defaults
 * @returns {Page}
 */
export function emptyPage(parts = {}) {
  const { store = createStore(reduce, INITIAL_STATE, queueMicrotask) } = parts;
  const commands = createCommands({
    store,
    client: quickClient,
    otherClient: quickClient,
    pool: /** @type {any} */ (null),
    openLesson() {},
    programDrafts: createDocuments(null).programs,
    loadFamily,
    familyOfWorld,
    wait: never,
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
 * Presses + or − of a stepper, or takes the next position of another control.
 * @param {Page} page
 * @param {string} name
 * @param {1 | -1} by
 */
export const stepControl = ({ store, changeControl }, name, by) =>
  changeControl((valid) => {
    const controls = store.state().family?.controls(valid);
    const control = controls?.find((one) => one.name === name);
    const position = control?.positions[control.positions.indexOf(control.value) + by];
    return control && position ? control.change(position) : null;
  });
