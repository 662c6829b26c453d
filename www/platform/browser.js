// Wraps small browser services: timers, the page's URL, the clipboard and downloads.

/**
 * Calls `setTimeout`. Modules receive this function as a parameter, so that their tests can pass a
 * fake clock instead.
 * @type {(task: () => void, ms: number) => unknown}
 */
export const setTimer = (task, ms) => setTimeout(task, ms);

/**
 * @param {number} ms
 * @returns {Promise<void>}
 */
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Calls a function and swallows any exception. Used for `localStorage`, which throws in a sandbox.
 * @template T
 * @param {() => T} action
 * @returns {T | null} null if it throws
 */
export function tryOrNull(action) {
  try {
    return action();
  } catch {
    return null;
  }
}

/** Whether the page is in a frame of another page. */
export const isFramed = () => window.parent !== window;

/** Whether the page is a figure in a text: it has few controls, and is neither a slide nor a lesson. */
export const isFigure = () =>
  globalThis.document?.body.matches('[data-controls]:not([data-in-deck]) :not([data-lesson])');

/**
 * Runs a task after the next frame. In an iframe it runs at once, because an off-screen iframe gets
 * no animation frames.
 * @param {() => void} task
 */
export const afterNextFrame = (task) =>
  isFramed() ? task() : requestAnimationFrame(() => setTimer(task, 0));

/**
 * Finds an element that index.html always contains.
 * @param {string} id
 */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** Whether the page has a URL that links can point to. A `srcdoc` iframe has none. */
export const hasAddress = () => location.protocol !== 'about:';

/** The URL of the page. A `srcdoc` iframe has none, so its `name` holds the query and the fragment. */
export const pageAddress = () => (hasAddress() ? location.href : `about:srcdoc${window.name}`);

/** Whether this is embed.html, the single-file build that contains the core. */
export const isSingleFileBuild = () => document.querySelector('script.core') !== null;

/**
 * Copies text to the clipboard.
 * @param {string} text
 * @returns {Promise<boolean>} false if the browser refused
 */
export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** How long a download's Blob URL stays valid. */
const BLOB_URL_LIFETIME_MS = 60_000;

/**
 * Saves a file on the user's device.
 * @param {string} name
 * @param {Blob} blob
 */
export function download(name, blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), BLOB_URL_LIFETIME_MS);
}

/**
 * Converts a title to a short file name without an extension: its words in lower case, joined by
 * hyphens. For example, `Größe (Übung)` becomes `größe-übung`.
 * @param {string} title
 * @returns {string}
 */
export function toFileName(title) {
  const words = title
    .normalize()
    .toLowerCase()
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  return words?.join('-').slice(0, 48) ?? 'run';
}

/** Whether the user has asked the system for reduced motion. */
export const prefersReducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
