// Stores the user's programs and lesson progress. No other module saves this data.
//
// Each stored item (a document) is one entry in `localStorage`, which writes synchronously, so the
// user can close the tab at any moment. Entries are not cached, because another tab may change
// them. An entry that the browser refuses to store is kept in memory.

import { tryOrNull } from './browser.js';

/**
 * @typedef {'python' | 'progress' | 'answers' | 'visit'} DocumentKind part of the storage key: a
 *   saved program, the progress in a lesson, (`answers`) that progress in an earlier format, or
 *   (`visit`) which lesson the user left open
 */
/** @typedef {ReturnType<typeof createDocuments>} Documents */
/**
 * @typedef {Pick<Window, 'localStorage' | 'addEventListener'>} StorageWindow the needed part of
 *   `window`. Accessing `localStorage` throws where storage is blocked
 */

const KEY_PREFIX = 'bivouac/';

/**
 * @param {DocumentKind} kind
 * @param {string} id
 */
const storageKey = (kind, id) => `${KEY_PREFIX}${kind}/${id}`;

/**
 * @param {DocumentKind} kind
 * @param {string[]} keys
 * @returns {string[]}
 */
const idsOfKind = (kind, keys) =>
  keys
    .filter((key) => key.startsWith(storageKey(kind, '')))
    .map((key) => key.slice(storageKey(kind, '').length));

/**
 * Creates the storage for the user's work, such as saved programs and progress in lessons.
 * @param {StorageWindow | null} storageWindow pass null to keep all documents in memory
 */
export function createDocuments(storageWindow) {
  /**
   * The records that the browser refused to store, by key. `replaces` is the key to remove once the
   * record is stored.
   * @type {Map<string, { json: string, replaces: string }>}
   */
  const unsaved = new Map();
  /** @type {Set<() => void>} */
  const listeners = new Set();
  const storage = () => /** @type {StorageWindow} */ (storageWindow).localStorage;
  const notify = () => {
    for (const listener of listeners) listener();
  };

  /** Tries to store all unsaved records, because space may have been freed. */
  function flush() {
    for (const [key, { json, replaces }] of unsaved) {
      tryOrNull(() => {
        storage().setItem(key, json);
        if (replaces !== key) storage().removeItem(replaces);
        unsaved.delete(key);
      });
    }
    notify();
  }

  storageWindow?.addEventListener('storage', notify);
  return {
    /**
     * Reads a stored document.
     * @param {DocumentKind} kind
     * @param {string} id
     * @returns {any} null if it is missing or damaged
     */
    read: (kind, id) =>
      tryOrNull(() =>
        JSON.parse(
          unsaved.get(storageKey(kind, id))?.json ??
            storage().getItem(storageKey(kind, id)) ??
            'null',
        ),
      ),
    /**
     * @param {DocumentKind} kind
     * @param {string} id
     * @param {unknown} value
     * @param {string} [replacedId] a record to remove, but only after the new one has been stored
     */
    write(kind, id, value, replacedId = id) {
      const oldKey = storageKey(kind, replacedId);
      const replaces = unsaved.get(oldKey)?.replaces ?? oldKey;
      unsaved.delete(oldKey);
      unsaved.set(storageKey(kind, id), { json: JSON.stringify(value), replaces });
      flush();
    },
    /**
     * @param {DocumentKind} kind
     * @param {string} id
     */
    remove(kind, id) {
      const key = storageKey(kind, id);
      tryOrNull(() => storage().removeItem(unsaved.get(key)?.replaces ?? key));
      unsaved.delete(key);
      flush();
    },
    /**
     * @param {DocumentKind} kind
     * @returns {string[]}
     */
    ids(kind) {
      const replacedKeys = [...unsaved.values()].map(({ replaces }) => replaces);
      const storedKeys = tryOrNull(() => Object.keys(storage())) ?? [];
      return idsOfKind(kind, [
        ...storedKeys.filter((key) => !replacedKeys.includes(key)),
        ...unsaved.keys(),
      ]);
    },
    /** @param {DocumentKind} kind */
    unsavedIds: (kind) => idsOfKind(kind, [...unsaved.keys()]),
    /** @param {() => void} listener is called after each change, also by another tab */
    subscribe(listener) {
      listeners.add(listener);
    },
  };
}
