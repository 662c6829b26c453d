// The only module that knows the syntax of a scenario's text: `key=value` joined by `&`, with lists
// joined by commas. It is for texts that the core has not read yet, and for changing them. The
// entries of the list `schedule` have a syntax of their own, which store/fault-schedule.js knows.
//
// The core checks a text, fills in the defaults and prints the canonical text. So the settings of a
// run come from its answers, `preview.valid` and `trace.header`, and never from here.

import PARAMS from '../pkg/params.json' with { type: 'json' };
import { parseTime, writeTime } from './time.js';

/** @import { ParamRole } from '../pkg/types.js' */

/**
 * New values by key. Null, undefined and an empty list remove the key.
 * @typedef {Record<string, string | number | (string | number)[] | null | undefined>} Changes
 */

/**
 * @param {...ParamRole} roles
 * @returns {string[]} the keys that have one of them
 */
export const keysOf = (...roles) =>
  PARAMS.filter(({ role }) => roles.some((one) => one === role)).map(({ key }) => key);

/** @param {string} text */
const pairsOf = (text) => text.split('&').filter(Boolean);

/** @param {string} pair */
const keyOf = (pair) => pair.split('=', 1)[0];

/**
 * @param {string} value
 * @param {string} [key]
 * @returns {string} escaped as the core does it
 */
export function encodeValue(value, key) {
  const kept = key === 'schedule' ? /%(2C|27|28|29|3D)/g : /%2C/g;
  return encodeURIComponent(value)
    .replace(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(kept, decodeURIComponent);
}

/**
 * A value with wrong escapes stays as it is. The core reports the error.
 * @param {string} value
 */
export function decodeValue(value) {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
}

/**
 * @param {string} text
 * @returns {Record<string, string>} what the text itself says, unescaped, unchecked and without
 *   defaults
 */
export const paramsOf = (text) =>
  Object.fromEntries(
    pairsOf(text).map((pair) => [keyOf(pair), decodeValue(pair.slice(keyOf(pair).length + 1))]),
  );

/**
 * Whether a text can be changed. The core must first unpack a packed text, and convert an old one.
 * @param {string} text
 */
export function isEditable(text) {
  const { v, z } = paramsOf(text);
  return v !== '1' && z === undefined;
}

/**
 * Commas in parentheses and quotes belong to their item.
 * @param {string} [value] of a list
 */
export function listOf(value = '') {
  const items = [''];
  let depth = 0;
  for (const [piece] of value.matchAll(/'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[^,()'"]+|./gs)) {
    depth += Number(piece === '(') - Number(piece === ')');
    if (piece === ',' && depth === 0) items.push('');
    else items[items.length - 1] += piece;
  }
  return items.map((item) => item.trim()).filter(Boolean);
}

/**
 * @param {string} value a number, a percentage or a time
 * @returns {number} a share for a percentage, and ticks for a time
 */
export const amountOf = (value) =>
  parseTime(value) ?? (value.endsWith('%') ? Number(`${value.slice(0, -1)}e-2`) : Number(value));

/**
 * Changes a scenario. A key keeps its position, and a new key comes last.
 * @param {string} text
 * @param {Changes} changes
 * @returns {string}
 */
export function withParams(text, changes) {
  const pending = new Map(Object.entries(changes));
  /** @param {string} key */
  function take(key) {
    const items = [pending.get(key) ?? []].flat();
    pending.delete(key);
    return items.length === 0 ? [] : `${key}=${encodeValue(items.join(','), key)}`;
  }
  const pairs = pairsOf(text).flatMap((pair) =>
    Object.hasOwn(changes, keyOf(pair)) ? take(keyOf(pair)) : pair,
  );
  return [...pairs, ...[...pending.keys()].flatMap(take)].join('&');
}

/**
 * @param {string} text
 * @param {readonly string[]} keys
 */
export const withoutParams = (text, keys) =>
  withParams(text, Object.fromEntries(keys.map((key) => [key, null])));

/**
 * @param {Changes} params
 * @returns {string} a new scenario
 */
export const scenarioWith = (params) => withParams('v=2', params);

/**
 * @param {string} text
 * @param {number} tick
 * @returns {string} the scenario that opens there
 */
export const atTick = (text, tick) => withParams(text, { at: tick > 0 ? writeTime(tick) : null });

/**
 * A link can name a moment, such as `at=first-lie`. The core knows only times.
 * @param {string} text
 * @returns {{ plain: string, moment: string | null }} the text for the core, and the name
 */
export function withoutMoment(text) {
  const { at = '' } = paramsOf(text);
  if (!/^[a-z]+(-[a-z]+)+$/.test(at)) return { plain: text, moment: null };
  return { plain: withoutParams(text, ['at', 'c']), moment: at };
}

/**
 * @param {string} text
 * @returns {string} what determines its run, whatever the order of keys
 */
const runKey = (text) =>
  pairsOf(withoutParams(text.trim(), keysOf('text', 'label')))
    .sort()
    .join('&');

/**
 * @param {string} one
 * @param {string} other
 */
export const sameRun = (one, other) => runKey(one) === runKey(other);

/**
 * @param {string} text
 * @returns {string} the text for people: without its code
 */
export function shortened(text) {
  const short = (/** @type {string} */ pair) =>
    keysOf('code').includes(keyOf(pair)) ? `${keyOf(pair)}=…` : pair;
  return text.split('&').map(short).join('&');
}

/** The types of the parameters that name nodes, count them, or have an item for each. */
const ABOUT_NODES = ['count', 'ids_or_random', 'edges', 'values', 'literals', 'numbers'];

/**
 * @param {string} text
 * @returns {string} without what fits only one number of nodes or of faulty nodes
 */
export function withoutSize(text) {
  const given = paramsOf(text);
  const unfit = PARAMS.filter(
    ({ key, type, formula = '', overriddenBy }) =>
      ABOUT_NODES.includes(type) ||
      /\bt\b/.test(formula) ||
      // Weights that stand in for inputs are those of values, and a single one is a share.
      (type === 'weights' && !overriddenBy && given[key]?.includes(',')),
  );
  return withoutParams(
    text,
    unfit.map(({ key }) => key),
  );
}
