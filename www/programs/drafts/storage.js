// Uses the browser's storage to save the programs that the user types into the editor. Each saved
// program is called a draft.

import { tryOrNull } from '../../platform/browser.js';
import { isSameRunScenario, parseParams } from '../../scenario/text.js';

/** @import { Documents } from '../../platform/documents.js' */

/**
 * @typedef {object} Draft a program that the user typed
 * @property {string} [id] a random id, which changes whenever the program is saved. A program that
 *   is not saved yet has none
 * @property {string} text
 * @property {string} base the scenario that was displayed when the draft was saved
 * @property {boolean} [isFromLink] true if it began as the program in a link, which may be somebody
 *   else's
 * @property {boolean} [isReplacement] see `EditedProgram`
 */
/**
 * @typedef {Draft & { id: string, time: number, editTime?: number }} SavedDraft `time` is when it was
 *   last used, and `editTime` when its text last changed, if that was earlier; in ms since 1970
 */
/** @typedef {ReturnType<typeof createDrafts>} Drafts */

/** The key in `sessionStorage` for the id of the saved program that this browser tab is editing. */
const SELECTED_KEY = 'bivouac/python';

/**
 * @param {Documents} documents
 * @param {string[]} [ids] the drafts to read; all by default
 * @returns {SavedDraft[]} the newest first
 */
const readDrafts = (documents, ids = documents.ids('python')) =>
  ids
    .map((id) => documents.read('python', id))
    .filter((draft) => typeof draft?.text === 'string' && typeof draft.base === 'string')
    .sort((one, other) => other.time - one.time);

/**
 * Creates the functions with which this browser tab reads and writes saved programs (drafts).
 * `localStorage` has no locks, so a draft is never overwritten: each version gets a new id, and the
 * previous one is removed. If two tabs edit the same version, both results are kept as separate
 * drafts.
 * @param {Pick<Window, 'sessionStorage' | 'navigator'> | null} scope
 * @param {Documents} documents
 */
export function createDrafts(scope, documents) {
  const kind = 'python';
  let id = tryOrNull(() => scope?.sessionStorage.getItem(SELECTED_KEY)) ?? '';
  /**
   * Returns the saved program that this browser tab is editing. The choice survives a reload.
   * @returns {SavedDraft | undefined}
   */
  const current = () => readDrafts(documents, [id])[0];

  /** @type {boolean | undefined} */
  let isFromLink;

  /**
   * Makes a saved program the one that this browser tab edits, so that the next `save` replaces it.
   * @param {Draft | null} draft null makes the next saved text a new draft
   */
  function select(draft) {
    [id, isFromLink] = [draft?.id ?? '', draft?.isFromLink];
    tryOrNull(() => scope?.sessionStorage.setItem(SELECTED_KEY, id));
  }

  /**
   * The request not to delete the site's storage, which Safari may otherwise do after a week without
   * a visit. Firefox asks the user, so it is made only once there is a draft.
   * @type {Promise<boolean> | undefined}
   */
  let persistence;

  /**
   * Saves the next version of the draft that this browser tab is editing, or else a new draft,
   * unless there already is an equal one. An empty text leaves the draft as it was.
   * @param {string} text
   * @param {string} base
   * @param {boolean} [isReplacement] a replacement never continues an equal draft, because Undo
   *   removes it
   */
  function save(text, base, isReplacement) {
    if (!text.trim()) return select(null);
    if (!id && !isReplacement)
      id = find((draft) => draft.text === text && isSameRunScenario(draft.base, base))?.id ?? '';
    persistence ??= scope?.navigator.storage?.persist().catch(() => false);
    const [random] = crypto.getRandomValues(new BigUint64Array(1));
    const draft = { id: random.toString(36), text, base, isFromLink, isReplacement };
    const earlier = current();
    const editTime = earlier?.text === text ? (earlier.editTime ?? earlier.time) : undefined;
    documents.write(kind, draft.id, { ...draft, time: Date.now(), editTime }, id);
    return select(draft);
  }

  /**
   * Finds a saved program that satisfies `matches`: the one that this browser tab is editing if it
   * matches, or else the newest.
   * @param {(draft: Draft) => boolean} matches
   */
  const find = (matches) =>
    [current(), ...readDrafts(documents)].find((draft) => draft && matches(draft));

  return {
    all: () => readDrafts(documents),
    /**
     * Returns the user's programs that the browser refused to store, and that would be lost when
     * the page closes.
     */
    unsaved: () => readDrafts(documents, documents.unsavedIds(kind)),
    current,
    /** Whether the editor's text is the user's own, and not just the program of a link. */
    isEditing: () => id !== '',
    select,
    save,
    find,
    removeCurrent: () => documents.remove(kind, id),
    /**
     * Finds a saved program like `find`, but prefers those that did not start from a link, which
     * may hold somebody else's code.
     * @param {string} [assignment] the address of the assignment that the program is for. By
     *   default, the programs for assignments are left out
     */
    findOwn(assignment) {
      const matches = (/** @type {Draft} */ { base }) =>
        parseParams(base).assignment === assignment;
      return find((draft) => !draft.isFromLink && matches(draft)) ?? find(matches);
    },
  };
}
