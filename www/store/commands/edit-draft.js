// Takes over what the reader edits in the settings: the engine reads the text, and it runs by
// itself if it is quickly computed.

import { latest } from './latest.js';

/** @import { Store } from '../store.js' */
/** @import { Draft, State } from '../state.js' */
/** @import { Client } from '../../worker/client.js' */
/** @import { OpenRun } from './open-run.js' */

/** Runs of these costs start while the reader still edits. */
const LIVE_BANDS = ['draw', 'run'];
/** Two drafts are read at least this far apart. */
const THROTTLE_MS = 120;

/**
 * @param {Store} store @param {Client} engine @param {OpenRun} openRun
 * @param {(ms: number) => Promise<void>} sleep
 * @returns {(draft: Draft) => void}
 */
export function createEditDraft(store, engine, openRun, sleep) {
  const read = latest(async (_, /** @type {State} */ { draft: text, opened: before }) => {
    if (text === null) return;
    // If the engine is broken, the reader hears of it when a scenario is opened.
    const preview = await engine.parse(text, true).catch(() => null);
    if (preview) store.dispatch({ type: 'draftPreview', text, preview });
    const { draft, autoRun, opened } = store.state();
    const quick = preview?.ok && LIVE_BANDS.includes(preview.valid?.cost.band ?? '');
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
