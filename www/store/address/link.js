// Reads a scenario from an address, and writes one into it.

import { lessonAddress } from '../../lessons/address.js';
import { withParams } from './params.js';
import { VIEW_OPTIONS } from './view-options.js';

/** @import { ViewOptions } from './view-options.js' */
/** @import { State } from '../state.js' */

/** The longest fragment of a link. It is the longest text that the core reads. */
export const LINK_MAX = 256 * 1024;

/** @typedef {{ text: string, tooLong: boolean }} LinkText */

/**
 * @param {string} href
 * @returns {LinkText} the text of the scenario, empty if the address contains none
 */
export function readLink(href) {
  const hash = href.indexOf('#');
  const fragment = hash < 0 ? '' : href.slice(hash + 1);
  const text = fragment || queryText(href.slice(0, hash < 0 ? undefined : hash));
  return text.length <= LINK_MAX ? { text, tooLong: false } : { text: '', tooLong: true };
}

/** Keys of the query that do not belong to a scenario. */
const SHOWN = ['theme', 'lang', ...VIEW_OPTIONS];

/**
 * Some tools remove the fragment of a link, so `?s=` can contain a scenario too: escaped as one
 * value, or unescaped with its other pairs after it.
 * @param {string} address
 */
function queryText(address) {
  const pairs = address.slice(address.indexOf('?') + 1).split('&');
  const at = pairs.findIndex((pair) => pair.startsWith('s='));
  if (at < 0) return '';
  const value = (pairs[at] ?? '').slice(2);
  const others = pairs.slice(at + 1).filter((pair) => !SHOWN.includes(pair.split('=', 1)[0] ?? ''));
  const escaped = /%26/i.test(value) || others.length === 0;
  return escaped ? unescaped(value) : [value, ...others].join('&');
}

/**
 * Text with wrong escapes goes to the core unchanged, which reports the error.
 * @param {string} value
 */
function unescaped(value) {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
}

/**
 * @param {State} state
 * @returns {string} the fragment without #, which reproduces the run and the moment, or the step
 *   of a lesson
 */
export function linkText(state) {
  const { phase, scenario, preview, lesson } = state;
  if (lesson) return lessonAddress(lesson);
  if (!scenario) return '';
  const t = phase === 'ready' ? state.t : Number(preview?.valid?.at ?? 0);
  return withParams(scenario, { at: t > 0 ? String(t) : null });
}

/**
 * @param {string} href
 * @param {State} state
 * @returns {string | null} null if it is too long for a link
 */
export function linkTo(href, state) {
  return addressOf(href, linkText(state));
}

/**
 * @param {string} href the page's own address
 * @param {string} text
 * @param {ViewOptions} [options] view options, if the link should contain them
 * @returns {string | null} null if no link can hold it
 */
export function addressOf(href, text, options = {}) {
  const address = new URL(href);
  for (const key of ['s', ...VIEW_OPTIONS]) address.searchParams.delete(key);
  for (const [key, value] of Object.entries(options)) address.searchParams.set(key, value);
  address.hash = '';
  return text.length <= LINK_MAX ? `${address.href.replace(/#$/, '')}#${text}` : null;
}
