// The three kinds of oracles, and the patterns with which they read the English of the page.

/** @import { RunRecord } from '../record.js' */
/** @import { Mark, Moment, Passage } from '../observe.js' */

/**
 * What a sentence is about. A predicate may add properties, such as `node`, for the later sentences
 * of the same passage: "General 1 counted ... So it decided ...".
 * @typedef {Passage & { run: RunRecord } & Record<string, any>} Context
 */
/**
 * @typedef {object} SentenceOracle
 * @property {string} name
 * @property {RegExp} pattern
 * @property {((text: string) => any)[]} parsers one for each placeholder
 * @property {((context: Context, ...values: any[]) => unknown) | null} isTrue null for a label
 */
/**
 * @typedef {(actual: unknown, expected: unknown, what?: string) => void} Expect compares deeply
 * @typedef {object} MomentOracle
 * @property {string} name
 * @property {(moment: Moment, run: RunRecord, expect: Expect) => void} check
 */
/** @typedef {SentenceOracle | MomentOracle} Oracle */

const NOUN = '(?:general|node|miner|client)';
const LIST = String.raw`\d+(?:, \d+)* and \d+`;
const NODE = String.raw`(?:the commander|${NOUN} \d+)`;
const VALUE = '(?:attack|retreat|[a-hrt?])';

/** @param {string} text */
const numbersIn = (text) => (text.match(/\d+/g) ?? []).map(Number);
/** @param {string} text */
const idsIn = (text) => [...(/commander/i.test(text) ? [0] : []), ...numbersIn(text)];
/** @param {string} text */
const valueIn = (text) => (text === '?' ? 'u' : text[0].toLowerCase());
/** @param {string} text */
const numberIn = (text) => Number(text.replaceAll(',', ''));

/**
 * The placeholders of a pattern, each with its regular expression and the value that a predicate gets.
 * @type {Record<string, [string, (text: string) => any]>}
 */
const PLACEHOLDERS = {
  number: [String.raw`\d+(?:,\d{3})*(?:\.\d+)?`, numberIn],
  node: [NODE, (text) => idsIn(text)[0]],
  /** Ids, or `{ length }` for "12 nodes" and "client 20 and 12 nodes". Compare with `areNodes`. */
  nodes: [
    String.raw`(?:(?:the commander|client \d+) and )?(?:\d+ ${NOUN}s|${NOUN}s ${LIST}|${NODE})`,
    (text) => {
      const ids = idsIn(text);
      return text.endsWith('s') ? { length: Number(ids.pop()) + ids.length } : ids;
    },
  ],
  /** "0, 2, 5", which ends with "…" if it is shortened. Compare with `areIds`. */
  ids: [String.raw`\d+(?:, \d+)*(?:, …)?`, (text) => text],
  /** The lower-case letter of the CSV. */
  value: [VALUE, valueIn],
  /** "A ×3 · B ×2" becomes `{ a: 3, b: 2 }`. Compare with `areCounts`. */
  counts: [
    String.raw`(?:nothing|\d+ different values|${VALUE} ×[\d,]+(?: · ${VALUE} ×[\d,]+)*)`,
    (text) =>
      text.endsWith('values')
        ? { different: parseInt(text) }
        : Object.fromEntries(
            Array.from(text.matchAll(/(\S+) ×([\d,]+)/g), ([, value, count]) => [
              valueIn(value),
              numberIn(count),
            ]),
          ),
  ],
  /** Compare with `isTime`. */
  time: [String.raw`[\d,]+(?:\.\d+)? m?s`, (text) => text],
  /** A share from 0 to 1. */
  percent: [String.raw`[\d.]+ ?%`, (text) => parseFloat(text) / 100],
  /** A signed message, such as "attack:0:2". */
  chain: [String.raw`(?:attack|retreat)(?::\d+)+`, (text) => text],
  /** A set of orders, such as "V = {attack}". */
  set: [String.raw`V = \{[a-z, ]+\}`, (text) => text],
  word: [String.raw`[^\s.,:;]+`, (text) => text],
  /** The shortest text that fits, within one sentence. */
  text: ['[^.]+?', (text) => text],
};

/**
 * @param {string} name the pattern
 * @param {SentenceOracle['isTrue']} isTrue
 * @returns {SentenceOracle}
 */
function compile(name, isTrue) {
  /** @type {SentenceOracle['parsers']} */
  const parsers = [];
  let depth = 0;
  const source = name.replace(/\{([^}]*)\}|[.*+?^$()\\|[\]]/g, (sign, inner) => {
    if (inner === undefined) {
      depth += Number(sign === '[') - Number(sign === ']');
      return { '[': '(?:', ']': ')', '|': depth > 0 ? '|' : '\\|' }[sign] ?? `\\${sign}`;
    }
    const [expression, parse] = PLACEHOLDERS[inner] ?? [inner, String];
    parsers.push(parse);
    return `(${expression})`;
  });
  return { name, pattern: new RegExp(`${source}(?= |$)`, 'iy'), parsers, isTrue };
}

/**
 * A kind of sentence, with the predicate that decides whether it is true.
 *
 * The pattern is the English text, in any case. `{node}` is one of `PLACEHOLDERS`, and `{won|lost}`
 * passes the word that occurs. `[is|are]` and `block[s|]` allow alternatives without passing them.
 * The predicate gets one value for each pair of braces; undefined if that part does not occur.
 * @param {string} pattern
 * @param {NonNullable<SentenceOracle['isTrue']>} isTrue
 */
export const sentence = (pattern, isTrue) => compile(pattern, isTrue);

/**
 * Texts that say nothing about the run, such as headings.
 * @param {...string} patterns
 */
export const labels = (...patterns) => patterns.map((pattern) => compile(pattern, null));

/**
 * A kind of fact in a picture, or something that the Story must not leave out.
 * @param {string} name
 * @param {MomentOracle['check']} check counts as reached once it calls `expect`
 * @returns {MomentOracle}
 */
export const fact = (name, check) => ({ name, check });

/**
 * The nodes that a text calls by a noun, such as 0 and 5 for `miner` in "miners 0 and 5". The
 * placeholders pass only ids, so the nouns need a check of their own.
 * @param {string} noun
 * @param {string} text
 */
export const idsCalled = (noun, text) =>
  (text.match(new RegExp(String.raw`\b${noun}(?:s ${LIST}| \d+)`, 'gi')) ?? []).flatMap(numbersIn);

/**
 * Finds the marks of a picture that an oracle is going to check. Any text or coloured mark that no
 * oracle takes must be a known sentence or label.
 * @param {Mark[] | undefined} marks
 * @param {RegExp} style
 * @param {(mark: Mark) => boolean} [isWanted]
 */
export function take(marks = [], style, isWanted = () => true) {
  const found = marks.filter((mark) => style.test(mark.style) && isWanted(mark));
  for (const mark of found) mark.isTaken = true;
  return found;
}

/**
 * @param {Mark} mark
 * @returns {string} the letter of the value whose colour it has
 */
export const colourOf = ({ style }) => style.split('.')[1];

/**
 * @param {Mark} mark
 * @returns the upper left and the lower right corner of its bounding box
 */
export const cornersOf = ({ points }) =>
  [Math.min, Math.max].map((extreme) => ({
    x: extreme(...points.map(({ x }) => x)),
    y: extreme(...points.map(({ y }) => y)),
  }));

/**
 * @param {number[] | { length: number }} said the value of `{nodes}`
 * @param {number[]} ids
 */
export function areNodes(said, ids) {
  const unique = [...new Set(ids)];
  return (
    said.length === unique.length &&
    (!Array.isArray(said) || unique.every((id) => said.includes(id)))
  );
}

/**
 * @param {string} said the value of `{ids}`
 * @param {number[]} ids
 */
export const areIds = (said, ids) =>
  said.endsWith('…') ? ids.join(', ').startsWith(said.slice(0, -1)) : ids.join(', ') === said;

/**
 * @param {Record<string, number>} said the value of `{counts}`
 * @param {string[]} values
 */
export const areCounts = (said, values) =>
  said.different === new Set(values).size ||
  [...Object.keys(said), ...values].every((value) => said[value] === countOf(value, values));

/**
 * @param {unknown} wanted
 * @param {Iterable<unknown>} all
 */
export const countOf = (wanted, all) => [...all].filter((one) => one === wanted).length;

/**
 * Whether a time is a tick, rounded to the digits that it shows.
 * @param {string} said the value of `{time}`
 * @param {number} tick
 */
export function isTime(said, tick) {
  const [number, unit] = said.split(' ');
  const ticks = unit === 'ms' ? 1e3 : 1e6;
  const error = ticks / 2 / 10 ** (number.split('.')[1]?.length ?? 0);
  return Math.abs(numberIn(number) * ticks - tick) <= error + 1e-6;
}
