// The storage of a browser, for tests without one.

/** @import { StorageWindow } from '../../../www/platform/documents.js' */

/**
 * @param {{ characters: number }} [quota]
 * @returns {Storage}
 */
export function createStorage(quota = { characters: Infinity }) {
  const storage = Object.create({
    getItem: (/** @type {string} */ key) => storage[key] ?? null,
    removeItem: (/** @type {string} */ key) => delete storage[key],
    setItem(/** @type {string} */ key, /** @type {string} */ value) {
      const size = Object.values({ ...storage, [key]: value }).join('').length;
      if (size > quota.characters) throw new DOMException('full', 'QuotaExceededError');
      storage[key] = value;
    },
  });
  return storage;
}

/**
 * A tab that is not told what other tabs store.
 * @param {Storage} localStorage
 * @returns {StorageWindow & Pick<Window, 'sessionStorage' | 'navigator'>}
 */
export const tabWith = (localStorage) => ({
  localStorage,
  sessionStorage: createStorage(),
  navigator: {},
  addEventListener() {},
});
