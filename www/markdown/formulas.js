// Converts TeX formulas to MathML with Temml. This module is loaded only if a text contains a
// formula.

import temml from 'temml';
import { t } from '../i18n/index.js';
import { truncateForQuote } from './source.js';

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
const FORMULA_LIMITS = { characters: 1000, depth: 8 };
const FORBIDDEN_COMMANDS = [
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
const TEX_LENGTH_MAX = [10, 100];

/**
 * @param {string} tex
 * @returns {number} how deeply its braces are nested
 */
function braceDepth(tex) {
  let depth = 0;
  const braces = tex.replace(/\\./g, '').match(/[{}]/g) ?? [];
  return Math.max(
    0,
    ...braces.map((brace) => (depth = Math.max(0, depth + (brace === '{' ? 1 : -1)))),
  );
}

/**
 * Converts Temml's tree to plain data. Temml could create the DOM elements itself, but it sets
 * `style` attributes, which the content security policy forbids.
 * @param {any} node
 * @returns {(MathElement | string)[]}
 */
function toPlainData(node) {
  if (typeof node.text === 'string') return [node.text];
  const children = (node.children ?? []).flatMap(toPlainData);
  if (!node.type) return children;
  const { style: styleText = '', ...attributes } = node.attributes;
  const declarations = [...styleText.matchAll(/([\w-]+):([^;]+)/g)].map((pair) => pair.slice(1));
  if (node.classes.length > 0) attributes.class = node.classes.join(' ');
  const style = { ...Object.fromEntries(declarations), ...node.style };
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
  const asProblems = (problem) => [{ line, problem }];
  const [command] = FORBIDDEN_COMMANDS.flatMap((pattern) => pattern.exec(value) ?? []);
  if (command) return asProblems(t('lesson-problem-formula.command', { command }));
  const size = { characters: value.length, depth: braceDepth(value) };
  for (const [unit, got] of Object.entries(size)) {
    if (got > FORMULA_LIMITS[unit])
      return asProblems(t(`lesson-problem-formula.${unit}`, { got, max: FORMULA_LIMITS[unit] }));
  }
  try {
    const options = { displayMode: isDisplayed, throwOnError: true, maxSize: TEX_LENGTH_MAX };
    const [mathml] = toPlainData(temml.__renderToMathMLTree(value, { ...options, wrap: 'tex' }));
    formula.mathml = /** @type {MathElement} */ (mathml);
    return [];
  } catch (error) {
    const { name, message } = /** @type {Error} */ (error);
    const reason =
      name === 'ParseError'
        ? message.trim().split(/ at (?:position|end of)/)[0]
        : t('lesson-problem-formula.syntax');
    return asProblems(t('lesson-problem-formula', { got: truncateForQuote(value), reason }));
  }
}
