// Stores the programs that the user types, as drafts.

import { attempt } from '../../platform/browser.js';

/** @import { Documents } from '../../platform/documents.js' */

/**
 * @typedef {object} Draft a program that the user typed
 * @property {string} id changes whenever the draft is saved
 * @property {string} text
 * @property {string} base the scenario that the page showed beside it
 * @property {boolean} [isFromLink] it began as the program of a link, perhaps another person's
 * @property {number} time when it was saved, in ms since 1970
 */
/** @typedef {ReturnType<typeof createDrafts>} Drafts */

/** The key in `sessionStorage` that has the id of this tab's draft. */
const SELECTED_KEY = 'bivouac/python';

/**
 * @param {Documents} documents
 * @param {string[]} [ids] of some of them
 * @returns {Draft[]} the newest first
 */
const draftsOf = (documents, ids = documents.ids('python')) =>
  ids
    .map((id) => documents.read('python', id))
    .filter((draft) => typeof draft?.text === 'string' && typeof draft.base === 'string')
    .sort((one, other) => other.time - one.time);

/**
 * Saves the draft that is in the editor of this tab. `localStorage` has no locks, so a draft is
 * never overwritten: each version gets a new id, and the version before is removed. If two tabs
 * change the same version, there are two drafts afterwards.
 * @param {Pick<Window, 'sessionStorage'> | null} scope
 * @param {Documents} documents
 */
export function createDrafts(scope, documents) {
  const kind = 'python';
  let id = attempt(() => scope?.sessionStorage.getItem(SELECTED_KEY)) ?? '';
  /**
   * The draft in the editor, also after a reload.
   * @returns {Draft | null}
   */
  const current = () => draftsOf(documents, [id])[0] ?? null;

  let isFromLink = current()?.isFromLink;

  /** @param {Draft | null} draft null: the next text that is saved is a new draft */
  function select(draft, fromLink = false) {
    [id, isFromLink] = [draft?.id ?? '', draft ? draft.isFromLink : fromLink];
    attempt(() => scope?.sessionStorage.setItem(SELECTED_KEY, id));
  }

  /**
   * @param {string} text
   * @param {string} base
   */
  function save(text, base) {
    if (!text.trim()) return documents.remove(kind, id);
    const [random] = crypto.getRandomValues(new BigUint64Array(1));
    const draft = { id: random.toString(36), text, base, isFromLink, time: Date.now() };
    documents.write(kind, draft.id, draft, id);
    return select(draft);
  }

  /**
   * The draft of this tab if it matches, else the newest that does.
   * @param {(draft: Draft) => boolean} matches
   */
  const find = (matches) =>
    [current(), ...draftsOf(documents)].find((draft) => draft && matches(draft)) ?? null;

  return {
    all: () => draftsOf(documents),
    /** The drafts that the browser did not store. */
    unsaved: () => draftsOf(documents, documents.unsavedIds(kind)),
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
     * Prefers the drafts that the user began.
     * @param {(draft: Draft) => boolean} [matches]
     */
    findOwn: (matches = () => true) =>
      find((draft) => !draft.isFromLink && matches(draft)) ?? find(matches),
  };
}
