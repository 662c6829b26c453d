// Stores what a user makes: programs, and the progress in lessons. Each document is one record in
// `localStorage`, which writes at once, so a tab can be closed at any moment. Records are not
// cached, because another tab may change them. What the browser refuses to store stays in memory.

import { attempt } from './browser.js';

/** @typedef {'python' | 'answers' | 'visit'} Kind */
/** @typedef {ReturnType<typeof createDocuments>} Documents */
/**
 * @typedef {Pick<Window, 'localStorage' | 'addEventListener'>} Scope reading a
 *   storage throws where it is blocked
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

/** @param {Scope | null} scope null: all documents stay in memory */
export function createDocuments(scope) {
  /**
   * The records that the browser refused, each with the key of the record that it replaces.
   * @type {Map<string, { json: string, replaces: string }>}
   */
  const unsaved = new Map();
  /** @type {Set<() => void>} */
  const listeners = new Set();
  const storage = () => /** @type {Scope} */ (scope).localStorage;
  const notify = () => {
    for (const listener of listeners) listener();
  };

  /** Tries all unsaved records, because there may be space again. */
  function flush() {
    for (const [key, { json, replaces }] of unsaved) {
      attempt(() => {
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
     * @param {Kind} kind
     * @param {string} id
     * @returns {any} null if it is missing or damaged
     */
    read: (kind, id) =>
      attempt(() =>
        JSON.parse(
          unsaved.get(keyOf(kind, id))?.json ?? storage().getItem(keyOf(kind, id)) ?? 'null',
        ),
      ),
    /**
     * @param {Kind} kind
     * @param {string} id
     * @param {unknown} value
     * @param {string} [replacedId] this record is removed, but only once the new one is stored
     */
    write(kind, id, value, replacedId = id) {
      const old = keyOf(kind, replacedId);
      const replaces = unsaved.get(old)?.replaces ?? old;
      unsaved.delete(old);
      unsaved.set(keyOf(kind, id), { json: JSON.stringify(value), replaces });
      flush();
    },
    /**
     * @param {Kind} kind
     * @param {string} id
     */
    remove(kind, id) {
      const key = keyOf(kind, id);
      attempt(() => storage().removeItem(unsaved.get(key)?.replaces ?? key));
      unsaved.delete(key);
      flush();
    },
    /**
     * @param {Kind} kind
     * @returns {string[]}
     */
    ids(kind) {
      const replaced = [...unsaved.values()].map(({ replaces }) => replaces);
      const stored = attempt(() => Object.keys(storage())) ?? [];
      return idsIn(kind, [...stored.filter((key) => !replaced.includes(key)), ...unsaved.keys()]);
    },
    /** @param {Kind} kind */
    unsavedIds: (kind) => idsIn(kind, [...unsaved.keys()]),
    /** @param {() => void} listener is called after each change, also by another tab */
    subscribe(listener) {
      listeners.add(listener);
    },
  };
}
