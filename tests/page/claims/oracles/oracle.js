// The three kinds of oracles, and the patterns with which they read the English of the page.

/** @import { RunRecord } from '../record.js' */
/** @import { Mark, Moment, Passage } from '../observe.js' */

/**
 * What a sentence is about. A predicate may add properties, such as `node`, for the later sentences
 * of the same passage: "General 1 counted ... So it decided ...".
 * @typedef {Passage & { run: RunRecord } & Record<string, any>} Context
 */
/** @typedef {{ pattern: RegExp, parsers: ((text: string) => any)[] }} Reader a parser for each placeholder */
/**
 * @typedef {object} SentenceOracle
 * @property {string} name
 * @property {(valueNames: string[]) => Reader} readerFor depends on the names of the run's values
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

/** @param {string} text */
const numbersIn = (text) => (text.match(/\d+/g) ?? []).map(Number);
/** @param {string} text */
const idsIn = (text) => [...(/commander/i.test(text) ? [0] : []), ...numbersIn(text)];
/** @param {string} text */
const numberIn = (text) => Number(text.replaceAll(',', ''));

/**
 * The value that a word or a letter stands for, as the CSV has it. A name must match exactly.
 * @param {string} text
 * @param {string[]} names of the run's values
 */
export function valueIn(text, names) {
  if (names.length === 0) return text === '?' ? 'u' : text[0].toLowerCase();
  if (names.includes(text)) return text;
  return /^(unknown|\?)$/i.test(text) ? 'unknown' : /^r(etreat)?$/i.test(text) ? 'r' : `“${text}”`;
}

/**
 * The letter or name that a picture has for a value.
 * @type {(run: RunRecord, value: string) => string}
 */
export function letterOf({ valueNames }, value) {
  if (valueNames.includes(value)) return value;
  return ['u', 'unknown'].includes(value) ? '?' : value.toUpperCase();
}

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
 * The placeholders that have values in them.
 * @param {string[]} names of the run's values
 * @returns {typeof PLACEHOLDERS}
 */
function valuePlaceholders(names) {
  const hasNames = names.length > 0;
  const value = hasNames
    ? `(?:retreat|unknown|${names.toSorted((a, b) => b.length - a.length).join('|')}|[r?])`
    : '(?:attack|retreat|[a-hrt?])';
  const lastValueIn = (/** @type {string} */ text) => valueIn(text.replace(/^.* /, ''), names);
  return {
    /** The value as the CSV has it. */
    value: [value, lastValueIn],
    /** The value after "decided": "to attack", or "on x". */
    decision: [`${hasNames ? 'on' : 'to'} ${value}`, lastValueIn],
    /** The value in "the order to attack", or "the order x". */
    order: [`the order ${hasNames ? '' : 'to '}${value}`, lastValueIn],
    /** The value in "attacks", or "chooses x". */
    action: [
      `(?:retreats|${hasNames ? `chooses ${value}` : 'attacks'})`,
      (text) => lastValueIn(text.replace(/^(attack|retreat)s$/, '$1')),
    ],
    /** "(A, R, A)" becomes a list of values. If it is shortened, its last item is "…". */
    vector: [
      String.raw`\(${value}(?:, ${value})*(?:, …)?\)`,
      (text) =>
        text
          .slice(1, -1)
          .split(', ')
          .map((entry) => (entry === '…' ? entry : valueIn(entry, names))),
    ],
    /** "A ×3 · B ×2" becomes `{ a: 3, b: 2 }`. Compare with `areCounts`. */
    counts: [
      String.raw`(?:nothing|\d+ different values|${value} ×[\d,]+(?: · ${value} ×[\d,]+)*)`,
      (text) =>
        text.endsWith('values')
          ? { different: parseInt(text) }
          : Object.fromEntries(
              Array.from(text.matchAll(/(\S+) ×([\d,]+)/g), ([, one, count]) => [
                valueIn(one, names),
                numberIn(count),
              ]),
            ),
    ],
  };
}

/**
 * @param {string} name the pattern
 * @param {string[]} valueNames
 * @returns {Reader}
 */
function compile(name, valueNames) {
  const placeholders = { ...PLACEHOLDERS, ...valuePlaceholders(valueNames) };
  /** @type {Reader['parsers']} */
  const parsers = [];
  let depth = 0;
  const source = name.replace(/\{([^}]*)\}|[.*+?^$()\\|[\]]/g, (sign, inner) => {
    if (inner === undefined) {
      depth += Number(sign === '[') - Number(sign === ']');
      return { '[': '(?:', ']': ')', '|': depth > 0 ? '|' : '\\|' }[sign] ?? `\\${sign}`;
    }
    const [expression, parse] = placeholders[inner] ?? [inner, String];
    parsers.push(parse);
    return `(${expression})`;
  });
  return { pattern: new RegExp(`${source}(?= |$)`, 'iy'), parsers };
}

/**
 * @param {string} name the pattern
 * @param {SentenceOracle['isTrue']} isTrue
 * @returns {SentenceOracle}
 */
function sentenceOracle(name, isTrue) {
  /** @type {Map<string, Reader>} */
  const readers = new Map();
  const hasValues = /\{(value|decision|order|action|vector|counts)\}/.test(name);
  return {
    name,
    isTrue,
    readerFor: (valueNames) =>
      readers.getOrInsertComputed(hasValues ? String(valueNames) : '', () =>
        compile(name, valueNames),
      ),
  };
}

/**
 * A kind of sentence, with the predicate that decides whether it is true.
 *
 * The pattern is the English text, in any case. `{node}` is one of the placeholders above, and `{won|lost}`
 * passes the word that occurs. `[is|are]` and `block[s|]` allow alternatives without passing them.
 * The predicate gets one value for each pair of braces; undefined if that part does not occur.
 * @param {string} pattern
 * @param {NonNullable<SentenceOracle['isTrue']>} isTrue
 */
export const sentence = (pattern, isTrue) => sentenceOracle(pattern, isTrue);

/**
 * Texts that say nothing about the run, such as headings.
 * @param {...string} patterns
 */
export const labels = (...patterns) => patterns.map((pattern) => sentenceOracle(pattern, null));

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
 * @returns {string} the value whose colour it has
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
