// Reads and edits the text of a scenario: `key=value` pairs joined by `&`, with lists joined by
// commas. No other module takes this text apart. The entries of the list `schedule` have their own
// syntax, which entries.js writes.
//
// Nothing here validates a text or fills in defaults; the core does that. So read the settings of a
// run from the core's answers (`preview.parsed` and `trace.header`), never from this module.

import PARAMS from '../pkg/params.json' with { type: 'json' };
import { parseTime } from '../trace/time.js';

/** @import { ParamRole } from '../pkg/types.js' */

/** Limits that the core declares, such as the most generals of SM(m). */
export { default as CORE_LIMITS } from '../pkg/limits.json' with { type: 'json' };

/**
 * Changes to a scenario: the new value for each key. Null, undefined or an empty list removes the
 * key.
 * @typedef {Record<string, string | number | (string | number)[] | null | undefined>} Changes
 */

/**
 * Looks up scenario keys by the role that the core declares for them. For example, the role `graph`
 * selects the settings that define the network graph.
 * @param {...ParamRole} roles
 * @returns {string[]} the scenario keys whose parameter has one of these roles
 */
export const paramKeysWithRole = (...roles) =>
  PARAMS.filter(({ role }) => roles.some((wantedRole) => wantedRole === role)).map(
    ({ key }) => key,
  );

/**
 * Returns the type that the core declares for a scenario key, such as `int` or `share`. If
 * algorithms declare it differently, this is the first of their types.
 * @param {string} key
 */
export const paramType = (key) => PARAMS.find((param) => param.key === key)?.type;

/** @param {string} text */
const splitPairs = (text) => text.split('&').filter(Boolean);

/** @param {string} pair */
const keyOf = (pair) => pair.split('=', 1)[0];

/**
 * Percent-encodes a scenario value in the same way as the core.
 * @param {string} value
 * @param {string} [key]
 * @returns {string}
 */
export function encodeValue(value, key) {
  const allowedEscapes = key === 'schedule' ? /%(2C|27|28|29|3D)/g : /%2C/g;
  return encodeURIComponent(value)
    .replace(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(allowedEscapes, decodeURIComponent);
}

/**
 * Percent-decodes a scenario value. A malformed value is returned unchanged, for the core to
 * report.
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
 * Splits a scenario into its keys and decoded values, without validating them or adding defaults.
 * @param {string} text
 * @returns {Record<string, string>}
 */
export const parseParams = (text) =>
  Object.fromEntries(
    splitPairs(text).map((pair) => [keyOf(pair), decodeValue(pair.slice(keyOf(pair).length + 1))]),
  );

/**
 * Whether `withParams` can edit a text. A compressed text must first be decompressed by the core.
 * @param {string} text
 */
export const isEditable = (text) => parseParams(text).z === undefined;

/**
 * Splits a comma-separated value into items. Commas inside parentheses or quotes do not split.
 * @param {string} [value]
 */
export function splitList(value = '') {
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
 * Parses a number, a percentage or a time: `5%` gives 0.05, and `2ms` gives 2000 ticks.
 * @param {string} value
 * @returns {number}
 */
export const parseAmount = (value) =>
  parseTime(value) ?? (value.endsWith('%') ? Number(`${value.slice(0, -1)}e-2`) : Number(value));

/**
 * Applies changes to a scenario's text. Existing keys keep their position, and new keys are
 * appended.
 * @param {string} text
 * @param {Changes} changes
 * @returns {string}
 */
export function withParams(text, changes) {
  const pending = new Map(Object.entries(changes));
  /** @param {string} key */
  function takePair(key) {
    const items = [pending.get(key) ?? []].flat();
    pending.delete(key);
    return items.length === 0 ? [] : `${key}=${encodeValue(items.join(','), key)}`;
  }
  const pairs = splitPairs(text).flatMap((pair) =>
    Object.hasOwn(changes, keyOf(pair)) ? takePair(keyOf(pair)) : pair,
  );
  return [...pairs, ...[...pending.keys()].flatMap(takePair)].join('&');
}

/**
 * Removes keys from a scenario's text.
 * @param {string} text
 * @param {readonly string[]} keys
 */
export const withoutParams = (text, keys) =>
  withParams(text, Object.fromEntries(keys.map((key) => [key, null])));

/**
 * Builds a new scenario text from settings.
 * @param {Changes} params
 * @returns {string}
 */
export const scenarioWith = (params) => withParams('v=2', params);

/**
 * Separates a named moment, such as `at=first-lie`, from a scenario, because the core accepts only
 * times for `at`. The page looks the name up in the Story once the run is computed.
 * @param {string} text
 * @returns {{ plain: string, moment: string | null }} `plain` is the scenario to send to the core,
 *   and `moment` is the name
 */
export function splitNamedMoment(text) {
  const { at = '' } = parseParams(text);
  if (!/^[a-z]+(-[a-z]+)+$/.test(at)) return { plain: text, moment: null };
  return { plain: withoutParams(text, ['at', 'c']), moment: at };
}

/**
 * @param {string} text
 * @returns {string} a key that is equal for scenarios with the same settings, ignoring their order
 *   and labels such as the title
 */
export const runKey = (text) =>
  splitPairs(withoutParams(text.trim(), paramKeysWithRole('text', 'label')))
    .sort()
    .join('&');

/**
 * Whether two scenarios have the same settings, ignoring their order and labels such as the title.
 * @param {string} one
 * @param {string} other
 */
export const isSameRunScenario = (one, other) => runKey(one) === runKey(other);

/**
 * Shortens a scenario for display, for example in a bug report.
 * @param {string} text
 * @returns {string} the scenario with its program code replaced by an ellipsis
 */
export function withCodeElided(text) {
  const elideCode = (/** @type {string} */ pair) =>
    paramKeysWithRole('code').includes(keyOf(pair)) ? `${keyOf(pair)}=…` : pair;
  return text.split('&').map(elideCode).join('&');
}

/**
 * The parameter types that depend on the number of nodes: they name nodes, count them, or have an
 * item per node.
 */
const SIZE_DEPENDENT_TYPES = [
  'count',
  'ids_or_random',
  'edges',
  'values',
  'literals',
  'numbers',
  'observations',
];

/**
 * The keys that say how many faulty nodes an algorithm is built to tolerate, such as the m of
 * OM(m). Their defaults are computed from `t`, the number of faulty nodes.
 */
export const TOLERANCE_KEYS = PARAMS.filter(({ formula = '' }) => /\bt\b/.test(formula)).map(
  ({ key }) => key,
);

/**
 * Removes all settings that depend on the number of nodes or of faulty nodes.
 * @param {string} text
 * @returns {string}
 */
export function withoutSizeDependentParams(text) {
  const params = parseParams(text);
  const sizeDependentParams = PARAMS.filter(
    ({ key, type, overriddenBy }) =>
      SIZE_DEPENDENT_TYPES.includes(type) ||
      TOLERANCE_KEYS.includes(key) ||
      // Settings of the type `weights`, such as `power`, depend on the number of nodes only if they
      // list one weight per node. A single fraction fits any size, and so does an alternative to
      // `inputs`, which has one weight per value.
      (type === 'weights' && !overriddenBy && params[key]?.includes(',')),
  );
  return withoutParams(
    text,
    sizeDependentParams.map(({ key }) => key),
  );
}

/**
 * Maps a variant to its base algorithm, such as `sm` to `om`. Any other algorithm maps to itself.
 * Variants share their examples and their button in the header, and their runs can be compared.
 * @param {string} [algorithm]
 */
export const baseAlgorithm = (algorithm = '') =>
  ['sm', 'om-all'].includes(algorithm) ? 'om' : algorithm;
