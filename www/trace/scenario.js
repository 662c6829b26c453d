// The only module that knows the syntax of a scenario's text: `key=value` joined by `&`, with lists
// joined by dots. It is for texts that the core has not read yet, and for changing them.
//
// The core checks a text, fills in the defaults and prints the canonical text. So the settings of a
// run come from its answers, `preview.valid` and `trace.header`, and never from here.

/** New values by key. Null, undefined and an empty list remove the key.
 * @typedef {Record<string, string | number | (string | number)[] | null | undefined>} Changes */

/** Keys that do not change a run: version, checksum, playhead, digest and labels. */
const COSMETIC = ['v', 'c', 'at', 'd', 'title', 'names'];
/** Keys that come after the playhead in a canonical text, like all unknown keys. */
const AFTER_PLAYHEAD = ['title', 'names', 'd'];

/** @param {string} text */
const pairsOf = (text) => text.split('&').filter(Boolean);

/** @param {string} pair */
const keyOf = (pair) => pair.split('=', 1)[0];

/** @param {string} value @returns {string} escaped as the core does it */
export const encodeValue = (value) =>
  encodeURIComponent(value).replace(
    /[!'()*]/g,
    (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`,
  );

/** A value with wrong escapes stays as it is. The core reports the error. @param {string} value */
export function decodeValue(value) {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
}

/** @param {string} text @returns {Record<string, string>} what the text itself says, unescaped,
 * unchecked and without defaults */
export const paramsOf = (text) =>
  Object.fromEntries(
    pairsOf(text).map((pair) => [keyOf(pair), decodeValue(pair.slice(keyOf(pair).length + 1))]),
  );

/** @param {string} [value] of a list without free text, such as `bad` or `say` */
export const listOf = (value = '') => value.split('.').filter(Boolean);

/**
 * Changes a scenario. A key keeps its position, and a new key comes last.
 * @param {string} text @param {Changes} changes @returns {string}
 */
export function withParams(text, changes) {
  const pending = new Map(Object.entries(changes));
  /** @param {string} key */
  function take(key) {
    const items = [pending.get(key) ?? []].flat();
    pending.delete(key);
    return items.length === 0 ? [] : `${key}=${encodeValue(items.join('.'))}`;
  }
  const pairs = pairsOf(text).flatMap((pair) =>
    Object.hasOwn(changes, keyOf(pair)) ? take(keyOf(pair)) : pair,
  );
  return [...pairs, ...[...pending.keys()].flatMap(take)].join('&');
}

/** @param {string} text @param {readonly string[]} keys */
export const withoutParams = (text, keys) =>
  withParams(text, Object.fromEntries(keys.map((key) => [key, null])));

/** @param {Changes} params @returns {string} a new scenario */
export const scenarioWith = (params) => withParams('v=1', params);

/** @param {string} text @param {number} tick @returns {string} the scenario that opens there */
export const atTick = (text, tick) => withParams(text, { at: tick > 0 ? tick : null });

/** A link can name a moment, such as `at=first-lie`. The core knows only ticks.
 * @param {string} text
 * @returns {{ plain: string, moment: string | null }} the text for the core, and the name */
export function withoutMoment(text) {
  const { at = '' } = paramsOf(text);
  if (!/^[a-z]+(-[a-z]+)+$/.test(at)) return { plain: text, moment: null };
  return { plain: withoutParams(text, ['at', 'c']), moment: at };
}

/** @param {string} text @returns {string} what determines its run, whatever the order of keys */
const runKey = (text) => pairsOf(withoutParams(text.trim(), COSMETIC)).sort().join('&');

/** @param {string} one @param {string} other */
export const sameRun = (one, other) => runKey(one) === runKey(other);

/** @param {string} one @param {string} other @returns {string[]} the keys that differ, sorted */
export function changedKeys(one, other) {
  const [a, b] = [paramsOf(one), paramsOf(other)];
  return Object.keys({ ...a, ...b })
    .filter((key) => a[key] !== b[key])
    .sort();
}

/** @param {string} text @returns {string} the text for people: without its code */
export const shortened = (text) => text.replace(/(^|&)(py|properties|assignment)=[^&]+/g, '$1$2=…');

/**
 * The part of a canonical text that a checksum covers: all but the version, with the playhead at
 * its canonical position.
 * @param {string} text @param {number} tick @param {string[]} knownKeys those of the algorithm
 */
export function checkedPart(text, tick, knownKeys) {
  const pairs = pairsOf(text).slice(1);
  const index = pairs
    .map(keyOf)
    .findIndex((key) => AFTER_PLAYHEAD.includes(key) || !knownKeys.includes(key));
  if (tick > 0) pairs.splice(index < 0 ? pairs.length : index, 0, `at=${tick}`);
  return pairs.join('&');
}

/** The strategy of faulty nodes that tell only the lies in `say`. */
export const SCRIPTED = 'scripted';

/** @param {string} text @returns {Changes} they remove the scripted lies, so that the faulty nodes
 * behave as usual again */
export const withoutList = (text) => ({
  say: null,
  ...(paramsOf(text).adv === SCRIPTED ? { adv: null } : {}),
});

/** @param {string} text @returns {string} without the lies and faults that fit only one run */
export const forManyRuns = (text) => withParams(text, { do: null, ...withoutList(text) });
