// Small services of the browser: timers, the address, clipboard, downloads.

/** @type {(task: () => void, ms: number) => unknown} for modules whose tests bring another clock */
export const setTimer = (task, ms) => setTimeout(task, ms);

/**
 * @param {number} ms
 * @returns {Promise<void>}
 */
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * For storage, which throws in a sandbox.
 * @template T
 * @param {() => T} use
 * @returns {T | null} null if it throws
 */
export function attempt(use) {
  try {
    return use();
  } catch {
    return null;
  }
}

/** Whether the page is in a frame of another page. */
export const isFramed = () => window.parent !== window;

/** A `srcdoc` has no address, so no link can lead to it. */
export const hasAddress = () => location.protocol !== 'about:';

/** The parameters of the page, at the start of a fragment. */
const LEADING_PARAMETERS =
  /^#((?:(?:controls|autoplay|slide|view|layout|follow|node|theme|lang)=[^&]*(?:&|$))+)(.*)/s;
/** Mail and chat tools append these to a link. */
const TRACKING = /[?&](?:utm_[a-z_]+|fbclid|gclid)=[^&#]*/g;

/**
 * The parameters of the page may begin the fragment, so that frames with different parameters
 * share one download. This moves them to the query, and removes tracking parameters from the link.
 * @param {string} href
 */
export function normalAddress(href) {
  const [start] = href.split(/#|(?=[?&]s=)/, 1);
  const untracked = start + href.slice(start.length).replace(TRACKING, '');
  const [page] = untracked.split('#', 1);
  const [, parameters, text] = LEADING_PARAMETERS.exec(untracked.slice(page.length)) ?? [];
  if (!parameters) return untracked;
  return `${page}${page.includes('?') ? '&' : '?'}${parameters.replace(/&$/, '')}#${text}`;
}

/** In a `srcdoc`, the name of the frame holds the query and the fragment. */
export const addressOfPage = () =>
  normalAddress(hasAddress() ? location.href : `about:srcdoc${window.name}`);

/** Whether this is embed.html, which has the core inside. */
export const isOneFile = () => document.querySelector('script.core') !== null;

/**
 * @param {string} text
 * @returns {Promise<boolean>} whether it is in the clipboard now
 */
export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** A download must have started after this time. */
const REVOKE_MS = 60_000;

/**
 * Saves a file on the user's device.
 * @param {string} name
 * @param {Blob} blob
 */
export function download(name, blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.hidden = true;
  document.body.append(link);
  link.click();
  link.remove();
  setTimeout(() => URL.revokeObjectURL(link.href), REVOKE_MS);
}

/**
 * @param {string} title
 * @returns {string} the title as the first part of a file's name
 */
export function fileName(title) {
  const plain = title
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-');
  return plain.replace(/^-+|-+$/g, '').slice(0, 48) || 'run';
}

/** Whether the user wants less motion. */
export const reducesMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
