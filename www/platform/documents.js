// The one place that stores the user's work: programs, and progress in lessons.
//
// Each stored item (a document) is one entry in `localStorage`, which writes synchronously, so a
// tab can be closed at any moment. Entries are not cached, because another tab may change them. An
// entry that the browser refuses to store is kept in memory.

import { tryOrNull } from './browser.js';

/** @typedef {'python' | 'answers' | 'visit'} Kind */
/** @typedef {ReturnType<typeof createDocuments>} Documents */
/**
 * @typedef {Pick<Window, 'localStorage' | 'addEventListener'>} Scope the needed part of `window`.
 *   Accessing `localStorage` throws where storage is blocked
 */

const PREFIX = 'bivouac/';

/**
 * @param {Kind} kind
 * @param {string} id
 */
const keyOf = (kind, id) => `${PREFIX}${kind}/${id}`;

/**
 * @param {Kind} kind
 * @param {string[]} keys
 * @returns {string[]}
 */
const idsIn = (kind, keys) =>
  keys
    .filter((key) => key.startsWith(keyOf(kind, '')))
    .map((key) => key.slice(keyOf(kind, '').length));

/**
 * Creates the storage for the user's work, such as saved programs and progress in lessons.
 * @param {Scope | null} scope null keeps all documents in memory
 */
export function createDocuments(scope) {
  /**
   * The records that the browser refused to store, by key. `replaces` is the key to remove once the
   * record is stored.
   * @type {Map<string, { json: string, replaces: string }>}
   */
  const unsaved = new Map();
  /** @type {Set<() => void>} */
  const listeners = new Set();
  const storage = () => /** @type {Scope} */ (scope).localStorage;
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

  scope?.addEventListener('storage', notify);
  return {
    /**
     * Reads a stored document.
     * @param {Kind} kind
     * @param {string} id
     * @returns {any} null if it is missing or damaged
     */
    read: (kind, id) =>
      tryOrNull(() =>
        JSON.parse(
          unsaved.get(keyOf(kind, id))?.json ?? storage().getItem(keyOf(kind, id)) ?? 'null',
        ),
      ),
    /**
     * @param {Kind} kind
     * @param {string} id
     * @param {unknown} value
     * @param {string} [replacedId] a record to remove, but only after the new one has been stored
     */
    write(kind, id, value, replacedId = id) {
      const oldKey = keyOf(kind, replacedId);
      const replaces = unsaved.get(oldKey)?.replaces ?? oldKey;
      unsaved.delete(oldKey);
      unsaved.set(keyOf(kind, id), { json: JSON.stringify(value), replaces });
      flush();
    },
    /**
     * @param {Kind} kind
     * @param {string} id
     */
    remove(kind, id) {
      const key = keyOf(kind, id);
      tryOrNull(() => storage().removeItem(unsaved.get(key)?.replaces ?? key));
      unsaved.delete(key);
      flush();
    },
    /**
     * @param {Kind} kind
     * @returns {string[]}
     */
    ids(kind) {
      const replacedKeys = [...unsaved.values()].map(({ replaces }) => replaces);
      const storedKeys = tryOrNull(() => Object.keys(storage())) ?? [];
      return idsIn(kind, [
        ...storedKeys.filter((key) => !replacedKeys.includes(key)),
        ...unsaved.keys(),
      ]);
    },
    /** @param {Kind} kind */
    unsavedIds: (kind) => idsIn(kind, [...unsaved.keys()]),
    /** @param {() => void} listener is called after each change, also by another tab */
    subscribe(listener) {
      listeners.add(listener);
    },
  };
}
