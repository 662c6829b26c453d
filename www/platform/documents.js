// Stores what a reader makes: programs, and the progress in lessons. Each document is one record in
// `localStorage`, which writes at once, so a tab can be closed at any moment. Records are not
// cached, because another tab may change them. What the browser refuses to store stays in memory.

import { attempt } from './browser.js';

/**
 * @typedef {object} Draft a program that the reader typed
 * @property {string} id changes whenever the draft is saved
 * @property {string} text
 * @property {string} base the scenario that the page showed beside it
 * @property {boolean} [isFromLink] it began as the program of a link, perhaps another person's
 * @property {number} time when it was saved, in ms since 1970
 */
/** @typedef {'python' | 'answers' | 'visit'} Kind */
/** @typedef {ReturnType<typeof createRecords>} Records */
/** @typedef {ReturnType<typeof createDraftEditor>} DraftEditor */
/** @typedef {ReturnType<typeof createDocuments>} Documents */
/**
 * @typedef {Pick<Window, 'localStorage' | 'sessionStorage' | 'addEventListener'>} Scope reading a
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

/** @param {Scope | null} scope */
function createRecords(scope) {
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

/**
 * @param {Records} records
 * @param {string[]} [ids] of some of them
 * @returns {Draft[]} the newest first
 */
const draftsOf = (records, ids = records.ids('python')) =>
  ids
    .map((id) => records.read('python', id))
    .filter((draft) => typeof draft?.text === 'string' && typeof draft.base === 'string')
    .sort((one, other) => other.time - one.time);

/**
 * Saves the draft that is in the editor of this tab. `localStorage` has no locks, so a draft is
 * never overwritten: each version gets a new id, and the version before is removed. If two tabs
 * change the same version, there are two drafts afterwards.
 * @param {Scope | null} scope
 * @param {Records} records
 */
function createDraftEditor(scope, records) {
  const kind = 'python';
  let id = attempt(() => scope?.sessionStorage.getItem(PREFIX + kind)) ?? '';
  /**
   * The draft in the editor, also after a reload.
   * @returns {Draft | null}
   */
  const current = () => draftsOf(records, [id])[0] ?? null;

  let isFromLink = current()?.isFromLink;

  /** @param {Draft | null} draft null: the next text that is saved is a new draft */
  function select(draft, fromLink = false) {
    [id, isFromLink] = [draft?.id ?? '', draft ? draft.isFromLink : fromLink];
    attempt(() => scope?.sessionStorage.setItem(PREFIX + kind, id));
  }

  /**
   * @param {string} text
   * @param {string} base
   */
  function save(text, base) {
    if (!text.trim()) return records.remove(kind, id);
    const [random] = crypto.getRandomValues(new BigUint64Array(1));
    const draft = { id: random.toString(36), text, base, isFromLink, time: Date.now() };
    records.write(kind, draft.id, draft, id);
    return select(draft);
  }

  /**
   * The draft of this tab if it matches, else the newest that does.
   * @param {(draft: Draft) => boolean} matches
   */
  const find = (matches) =>
    [current(), ...draftsOf(records)].find((draft) => draft && matches(draft)) ?? null;

  return {
    select,
    save,
    find,
    /**
     * Notes what the page shows now beside the draft, if there is one.
     * @param {string} base
     */
    rebase(base) {
      const draft = current();
      if (draft && draft.base !== base) save(draft.text, base);
    },
    /**
     * Prefers the drafts that the reader began.
     * @param {(draft: Draft) => boolean} [matches]
     */
    findOwn: (matches = () => true) =>
      find((draft) => !draft.isFromLink && matches(draft)) ?? find(matches),
  };
}

/** @param {Scope | null} scope null: all documents stay in memory */
export function createDocuments(scope) {
  const records = createRecords(scope);
  return {
    ...records,
    drafts: () => draftsOf(records),
    /** The drafts that the browser did not store. */
    unsavedDrafts: () => draftsOf(records, records.unsavedIds('python')),
    programs: createDraftEditor(scope, records),
  };
}
