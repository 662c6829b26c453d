// Turns a formula in TeX into MathML, with Temml. This is loaded only if a text has a formula.

import temml from 'temml';
import { t } from '../i18n/index.js';
import { shortened } from './source.js';

/** @import { Problem } from '../store/lesson-state.js' */
/** @import { Formula } from './parse.js' */

/**
 * @typedef {object} MathElement
 * @property {string} tag
 * @property {Record<string, string>} attributes
 * @property {Record<string, string>} style
 * @property {(MathElement | string)[]} children
 */

/** @type {Record<string, number>} */
const LIMITS = { characters: 1000, depth: 8 };
const REFUSED = [
  // Refuse macro definitions, because a few of them can expand to gigabytes.
  /\\(?:[egx]?def|let|futurelet|(?:new|renew|provide)command)(?![a-z])/i,
  // Refuse commands that copy their argument, because they grow exponentially when nested.
  /\\(?:cancelto|(?:math)?llap|equilibrium(?:Left|Right))/,
  // Refuse environments with anything but a plain name, and `alignat` with more than nine columns.
  /\\begin(?!group|\s*\{[a-z]+\*?\})|\\begin\s*\{align(?:ed)?at\*?\}(?!\{\d\})/i,
  // Refuse commands that reach outside the formula, such as links, images and HTML attributes.
  /\\(?:href|url|(?:eq)?ref|label|includegraphics|class|id|style|data)(?![a-z])/i,
];
/**
 * The largest length in a formula, in em and in pt.
 * @type {[number, number]}
 */
const SIZE_MAX = [10, 100];

/**
 * @param {string} tex
 * @returns {number} how deeply its braces are nested
 */
function depthOf(tex) {
  let depth = 0;
  const signs = tex.replace(/\\./g, '').match(/[{}]/g) ?? [];
  return Math.max(
    0,
    ...signs.map((sign) => (depth = Math.max(0, depth + (sign === '{' ? 1 : -1)))),
  );
}

/**
 * Converts Temml's tree to plain data. Temml could create the DOM elements itself, but it sets
 * `style` attributes, which the content security policy forbids.
 * @param {any} node
 * @returns {(MathElement | string)[]}
 */
function plain(node) {
  if (typeof node.text === 'string') return [node.text];
  const children = (node.children ?? []).flatMap(plain);
  if (!node.type) return children;
  const { style: written = '', ...attributes } = node.attributes;
  const declared = [...written.matchAll(/([\w-]+):([^;]+)/g)].map((pair) => pair.slice(1));
  if (node.classes.length > 0) attributes.class = node.classes.join(' ');
  const style = { ...Object.fromEntries(declared), ...node.style };
  return [{ tag: node.type, attributes, style, children }];
}

/**
 * Converts a formula to MathML, and stores the result in `formula.mathml`.
 * @param {Formula} formula
 * @returns {Problem[]} the errors in the formula
 */
export function typesetFormula(formula) {
  const { value, isDisplayed, line } = formula;
  /** @param {string} problem */
  const wrong = (problem) => [{ line, problem }];
  const [command] = REFUSED.flatMap((pattern) => pattern.exec(value) ?? []);
  if (command) return wrong(t('lesson-problem-formula.command', { command }));
  const size = { characters: value.length, depth: depthOf(value) };
  for (const [unit, got] of Object.entries(size)) {
    if (got > LIMITS[unit])
      return wrong(t(`lesson-problem-formula.${unit}`, { got, most: LIMITS[unit] }));
  }
  try {
    const options = { displayMode: isDisplayed, throwOnError: true, maxSize: SIZE_MAX };
    const [mathml] = plain(temml.__renderToMathMLTree(value, { ...options, wrap: 'tex' }));
    formula.mathml = /** @type {MathElement} */ (mathml);
    return [];
  } catch (error) {
    const { name, message } = /** @type {Error} */ (error);
    const reason =
      name === 'ParseError'
        ? message.trim().split(/ at (?:position|end of)/)[0]
        : t('lesson-problem-formula.syntax');
    return wrong(t('lesson-problem-formula', { got: shortened(value), reason }));
  }
}
