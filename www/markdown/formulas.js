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

const LIMITS = { characters: 1000, depth: 8 };
const REFUSED = [
  // A few macros can expand to gigabytes.
  /\\(?:[egx]?def|let|futurelet|(?:new|renew|provide)command)(?![a-z])/i,
  // So can these if they are nested, because they copy their argument.
  /\\(?:cancelto|(?:math)?llap|equilibrium(?:Left|Right))/,
  // The name of an environment is plain, and `alignat` has at most nine columns.
  /\\begin(?!group|\s*\{[a-z]+\*?\})|\\begin\s*\{align(?:ed)?at\*?\}(?!\{\d\})/i,
  // These reach outside the formula.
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
 * Temml can make elements itself, but it sets attributes `style`, which the policy forbids.
 * @param {any} node of Temml's tree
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
 * Gives a formula its MathML.
 * @param {Formula} formula
 * @returns {Problem[]}
 */
export function typesetFormula(formula) {
  const { value, isDisplayed, line } = formula;
  /** @param {string} problem */
  const wrong = (problem) => [{ line, problem }];
  const [command] = REFUSED.flatMap((pattern) => pattern.exec(value) ?? []);
  if (command) return wrong(t('lesson-problem-formula.command', { command }));
  const size = { characters: value.length, depth: depthOf(value) };
  for (const unit of /** @type {const} */ (['characters', 'depth'])) {
    if (size[unit] > LIMITS[unit])
      return wrong(t(`lesson-problem-formula.${unit}`, { got: size[unit], most: LIMITS[unit] }));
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
