// Starts the engine's worker from a Blob. Only such a worker also works in a sandbox and from a
// file, in every browser.

import source from '../pkg/worker.iife.js?raw';

/** @import { ScriptPolicy } from '../platform/trusted-types.js' */

/**
 * @param {Window & typeof globalThis} scope
 * @param {ScriptPolicy} policy
 * @returns {() => Worker}
 */
export function workerSpawner(scope, policy) {
  const url = scope.URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  return () => new scope.Worker(policy.createScriptURL(url));
}
