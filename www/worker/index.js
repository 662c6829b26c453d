// The engine of the page: the client that runs what the page shows, and the environment in which
// more workers start.

import { Client } from './client.js';
import { loadCore } from './fetch-core.js';
import { workerSpawner } from './spawn-worker.js';

/** @import { ScriptPolicy } from '../platform/trusted-types.js' */
/** @import { WorkerEnvironment } from './supervised-worker.js' */

/** @typedef {ReturnType<typeof startEngine>} Engine */

/** The first worker starts at once, so that it is ready when the page has loaded.
 * @param {Window & typeof globalThis} scope @param {ScriptPolicy} policy */
export function startEngine(scope, policy) {
  /** @type {WorkerEnvironment} */
  const environment = {
    spawn: workerSpawner(scope, policy),
    loadCore: () => loadCore(scope.document),
    setTimer: (task, ms) => scope.setTimeout(task, ms),
  };
  const client = new Client(environment);
  // The first run reports a failure.
  client.describe().catch(() => {});
  return { client, environment };
}
