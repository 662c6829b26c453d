// Changes single key=value pairs in the text of a scenario. Only the core knows what the pairs mean
// and whether they are valid.

/** @import { Preview } from '../pkg/types.js' */

/** @param {string} value */
export function encodeValue(value) {
  return encodeURIComponent(value).replace(
    /[!'()*]/g,
    (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

/** @param {string} key @param {string} value */
const written = (key, value) => `${key}=${encodeValue(value)}`;

/** @param {string} text @param {string} key @returns {string | null} the raw value */
export function paramOf(text, key) {
  const found = text.split('&').find((pair) => pair.startsWith(`${key}=`));
  return found === undefined ? null : found.slice(key.length + 1);
}

/** @param {{ scenario: string, preview: Preview | null }} state
 * @returns {string} the program of the run, empty if it has none */
export function programOf({ scenario, preview }) {
  if (!preview?.valid?.traits.editable) return '';
  return decodeURIComponent(paramOf(scenario, 'py') ?? preview.valid.values.py ?? '');
}

/**
 * @param {string} text
 * @param {Record<string, string | null>} changes new values; null removes the key
 * @returns {string} the text with all other pairs unchanged
 */
export function withParams(text, changes) {
  const left = new Map(Object.entries(changes));
  const kept = [];
  for (const pair of text.split('&').filter(Boolean)) {
    const key = pair.split('=', 1)[0] ?? '';
    const value = left.get(key) ?? null;
    if (!Object.hasOwn(changes, key)) kept.push(pair);
    else if (left.delete(key) && value !== null) kept.push(written(key, value));
  }
  for (const [key, value] of left) if (value !== null) kept.push(written(key, value));
  return kept.join('&');
}

/** What determines a run. Order, labels and playhead do not matter. @param {string} text */
export const runKey = (text) =>
  text
    .trim()
    .split('&')
    .filter((pair) => !/^(v|c|at|d|title|names)=/.test(pair))
    .sort()
    .join('&');

/** @param {string} one @param {string} other */
export const sameRun = (one, other) => runKey(one) === runKey(other);

/** @param {string} text @returns {string} the text for people: without its program */
export const shortened = (text) => text.replace(/(^|&)py=[^&]+/, '$1py=…');

/** @param {string} text a scenario
 * @returns {{ plain: string, moment: string | null }} the text for the core, and the name */
export function withoutMoment(text) {
  const moment = /^[a-z]+(-[a-z]+)+$/.exec(paramOf(text, 'at') ?? '')?.[0] ?? null;
  return { moment, plain: moment ? withParams(text, { at: null, c: null }) : text };
}

/** The strategy of faulty nodes that only tell the lies in a list. Without the list they are
 * honest. */
export const LISTED = 'scripted';

/** @param {string} scenario @returns {Record<string, string | null>} the changes that remove the
 * list of lies. The faulty nodes behave as usual again. */
export const withoutList = (scenario) => ({
  say: null,
  ...(paramOf(scenario, 'adv') === LISTED ? { adv: null } : {}),
});

/** @param {string} scenario @returns {Record<string, string | null>} the changes that remove what
 * was made for one run */
export const ofOneRun = (scenario) => ({ do: null, ...withoutList(scenario) });

/** @param {string} scenario @returns {string} */
export const forManyRuns = (scenario) => withParams(scenario, ofOneRun(scenario));
