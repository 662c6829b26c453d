// Takes over what the reader edits in the settings: the worker reads the text, and it runs by
// itself if it is quickly computed.

import { latest } from './task.js';
import { isQuick } from './open-run.js';

/** @import { Store } from '../store.js' */
/** @import { Draft, State } from '../state.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { OpenRun } from './open-run.js' */

/** Two drafts are read at least this far apart. */
const THROTTLE_MS = 120;

/**
 * @param {Store} store @param {Client} client @param {OpenRun} openRun
 * @param {(ms: number) => Promise<void>} sleep
 * @returns {(draft: Draft) => void}
 */
export function createEditDraft(store, client, openRun, sleep) {
  const read = latest(async (_, /** @type {State} */ { draft: text, opened: before }) => {
    if (text === null) return;
    // If the worker is broken, the reader is told when a scenario is opened.
    const preview = await client.parse(text, true).catch(() => null);
    if (preview) store.dispatch({ type: 'draftPreview', text, preview });
    const { draft, autoRun, opened } = store.state();
    const quick = preview && isQuick(preview);
    // The reader may have run it in the meantime.
    const hasRun = opened !== before && opened?.text === text;
    if (draft === text && autoRun && quick && !hasRun) openRun(text, { from: 'settings' });
    await sleep(THROTTLE_MS);
  });

  return (draft) => {
    store.dispatch({ type: 'draft', ...draft });
    read(store.state());
  };
}
