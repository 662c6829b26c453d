// Splits a link into its parts, and joins them again. store/address.js says what the parts mean.
// `Link::read` in the core does the same for the CLI, and tests/data/formats.json has cases for both.

/**
 * @typedef {object} Link
 * @property {string} page the URL without the fragment, and without Bivouac's own parameters
 * @property {string} text the scenario, lesson or assignment; empty if the link names none
 * @property {URLSearchParams} options the parameters that configure the page
 */

/**
 * The keys of a link that configure the page. They are not part of a scenario.
 * @type {import('../pkg/types.js').PageKeys}
 */
export const PAGE_PARAMETERS = [
  'controls',
  'autoplay',
  'slide',
  'exits',
  'counted',
  'resume',
  'theme',
  'lang',
  'view',
  'layout',
  'follow',
  'around',
  'branch',
  'form',
  'node',
  'message',
  'entry',
  'counterexample',
  'show',
  'against',
  'and',
  'runs',
  'with',
  'point',
];
const PAGE_PARAMETER = new RegExp(`^(${PAGE_PARAMETERS.join('|')})=`);
/** Matches the tracking parameters that mail and chat tools append to links. */
const TRACKING_PARAMETER = /^(utm_[a-z_]+|fbclid|gclid)=/;
/** Some tools append them with a `?`, even to a fragment. Others leave `&` escaped as in HTML. */
const SEPARATOR = /&(?:amp;)*|\?(?=utm_|fbclid=|gclid=)/;
/** The backslashes of Markdown and the invisible characters that other programs put into links. */
const INSERTED_CHARACTERS = /\\|%5C|[\u200b\ufeff\u00ad]|%E2%80%8B|%EF%BB%BF|%C2%AD/g;

/**
 * Removes the end of a sentence, which can stick to the last parameter of a link. A closing bracket
 * stays if the parameter has an opening one.
 * @param {string} pair
 */
function withoutPunctuation(pair) {
  const brackets = (pair.includes('(') ? '' : ')') + (pair.includes('[') ? '' : '\\]');
  return pair.replace(new RegExp(`[.,;:!?${brackets}]{1,4}$`), '');
}

/**
 * Sorts the pairs of a fragment or query into the page's parameters and the rest.
 * @param {string} pairs
 */
function splitPairs(pairs) {
  // A tool may have escaped the separators.
  const plain = pairs.includes('=') ? pairs : pairs.replace(/%26|%3D/gi, decodeURIComponent);
  const all = plain.split(SEPARATOR).filter((pair) => !TRACKING_PARAMETER.test(pair));
  const cleaned = all.map((pair) => pair.replace(INSERTED_CHARACTERS, ''));
  return {
    options: cleaned.filter((pair) => PAGE_PARAMETER.test(pair)),
    // The core repairs the scenario, because only it can tell whether a program needs such characters.
    rest: all.filter((_, i) => !PAGE_PARAMETER.test(cleaned[i])).join('&'),
  };
}

/**
 * Some tools remove the fragment of a link, so `?s=` can contain a scenario too: escaped as one
 * value, or unescaped with its other pairs after it.
 * @param {string} text what follows `s=`, without the page's parameters
 */
function scenarioInQuery(text) {
  const [value] = text.split('&', 1);
  if (!/%26/i.test(value) && text !== value) return text;
  try {
    return decodeURIComponent(value);
  } catch {
    // The core reports what is wrong with it.
    return value;
  }
}

/**
 * Splits a text at the first match of a separator.
 * @param {string} text
 * @param {RegExp} separator
 */
function splitOnce(text, separator) {
  const match = separator.exec(text);
  return match
    ? [text.slice(0, match.index), text.slice(match.index + match[0].length)]
    : [text, ''];
}

/**
 * Reads a URL, or a scenario that may have been copied from one. A parameter may be on either side
 * of the `#`, and the one after it wins.
 * @param {string} link
 * @returns {Link}
 */
export function readLink(link) {
  const isAddress = /^[^=]*(:\/\/|[?#])|^about:/.test(link);
  const [address, fragment] = isAddress ? splitOnce(link, /#/) : ['', link];
  const [path, pairs] = splitOnce(address, /\?/);
  const query = splitPairs(pairs);
  const [otherPairs, s] = splitOnce(query.rest, /(^|&)s=/);
  const parts = [splitPairs(fragment), splitPairs(scenarioInQuery(s))];
  const options = [...parts, query].flatMap((part) => part.options);
  return {
    page: otherPairs ? `${path}?${otherPairs}` : path,
    text: parts[0].rest || parts[1].rest,
    options: new URLSearchParams(options.map(withoutPunctuation).join('&')),
  };
}

/**
 * Builds a link. It escapes the brackets and quotes at which Markdown and chat programs would cut it.
 * @param {string} page
 * @param {string} fragment
 */
export const writeLink = (page, fragment) =>
  `${page}#${fragment.replace(/[()[\]'"]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)}`;
