// Asks the engine for the messages along a path of a run that is too large to be sent.

import { latest } from './latest.js';

/** @import { Store } from '../store.js' */
/** @import { Client } from '../../worker/client.js' */

/** @param {Store} store @param {Client} engine */
export const createLoadPathMessages = (store, engine) =>
  latest(async (signal, /** @type {number[]} */ path) => {
    const { scenario } = store.state();
    const pathMessages = await engine.pathMessages(scenario, path).catch(() => null);
    // A path that does not exist leaves on the page what is there.
    if (!pathMessages || signal.aborted) return;
    store.dispatch({ type: 'answered', change: { pathMessages } });
  });
