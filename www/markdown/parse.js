// Parses the Markdown of lessons and assignments: CommonMark with tables, formulas and directives.
// HTML is treated as text. Links must be web or mail addresses, and images must be embedded as data
// URLs. Only raster images are shown, and their total number of pixels is limited.

import { fromMarkdown } from 'mdast-util-from-markdown';
import { directiveFromMarkdown } from 'mdast-util-directive';
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table';
import { mathFromMarkdown } from 'mdast-util-math';
import { directive } from 'micromark-extension-directive';
import { gfmTable } from 'micromark-extension-gfm-table';
import { math } from 'micromark-extension-math';
import { t } from '../i18n/index.js';
import { countPixels } from './picture-size.js';
import { truncateForQuote } from './source.js';
import { withRetry } from '../platform/loading.js';
import { memoize } from '../trace/memoize.js';

/** @import { Definition, Nodes, Root, RootContent } from 'mdast' */
/** @import { Problem } from '../store/lesson-state.js' */

/**
 * @typedef {object} Formula
 * @property {'formula'} type
 * @property {string} value in TeX
 * @property {boolean} isDisplayed true for a display formula (`$$…$$`), which has its own line
 * @property {number} line
 * @property {import('./formulas.js').MathElement} [mathml] the formula as MathML; set by
 *   `typesetFormulas`
 */
/** @typedef {{ position?: import('unist').Position }} Positioned */
/** @typedef {(node: Positioned, problem: string) => void} ReportProblem */

/**
 * Options for the Markdown parser that disable HTML, indented code blocks (indentation is used only
 * for lists) and underlined headings (in a lesson, `---` separates a task from the text shown after
 * it).
 */
const DISABLED_SYNTAX = {
  disable: { null: ['codeIndented', 'htmlFlow', 'htmlText', 'setextUnderline'] },
};

const LINK_URL = /^(?:https?:\/\/|mailto:)\S/i;
const IMAGE_URL = /^data:image\/(?:png|jpeg|gif|webp|svg\+xml);base64,[a-z\d+/]+=*$/i;
/**
 * Matches a directive that shows a word in the colour of a value, such as `:a[attack]`. Anything
 * else that parses as a text directive, such as the `:1` in 3:1, stays plain text.
 */
const VALUE_DIRECTIVE = /^:[a-hr]\[/;
/** As in Pandoc, a formula has no space just inside its dollar signs, so "$5 and $10" is text. */
const SPACED_DOLLARS = /^\$\s|\s\$$/;
/** The pixels of all images and frames of a text together. A browser needs four bytes for each. */
const PIXELS_MAX = 25_000_000;

/**
 * The source line on which a Markdown node begins.
 * @param {Positioned} node
 */
export const sourceLine = ({ position }) => position?.start.line ?? 1;

/**
 * @param {Nodes} node
 * @returns {Definition[]}
 */
const definitionsIn = (node) =>
  node.type === 'definition'
    ? [node]
    : 'children' in node
      ? node.children.flatMap(definitionsIn)
      : [];

/**
 * Parses Markdown into a syntax tree. Resolves and validates the URLs of links and images, and
 * turns each formula into a `Formula` node.
 * @param {string} markdown
 * @param {Map<string, string>} pictures the data URLs that `preprocessSource` replaced with
 *   placeholders
 * @param {ReportProblem} report
 * @returns {{ tree: Root, formulas: Formula[] }}
 */
export function parseMarkdown(markdown, pictures, report) {
  const tree = fromMarkdown(markdown, {
    extensions: [directive(), gfmTable(), math(), DISABLED_SYNTAX],
    mdastExtensions: [directiveFromMarkdown(), gfmTableFromMarkdown(), mathFromMarkdown()],
  });
  // Reversed, so that the first definition of a link label wins.
  const definitions = new Map(
    definitionsIn(tree)
      .reverse()
      .map((definition) => [definition.identifier, definition]),
  );
  /** @type {Formula[]} */
  const formulas = [];
  const pixelsOf = memoize(countPixels);
  let pixelsLeft = PIXELS_MAX;

  /**
   * @param {RootContent} node
   * @param {Nodes} parent
   * @returns {object | never[]}
   */
  function resolveNode(node, parent) {
    const source = markdown.slice(node.position?.start.offset, node.position?.end.offset);
    const asText = { type: 'text', value: source };
    if (node.type === 'definition') return [];
    if (node.type === 'textDirective' && !VALUE_DIRECTIVE.test(source)) return asText;
    if (node.type === 'inlineMath' && SPACED_DOLLARS.test(source)) return asText;
    if (node.type === 'inlineMath' || node.type === 'math') {
      const isDisplayed = source.startsWith('$$');
      formulas.push({ type: 'formula', value: node.value, isDisplayed, line: sourceLine(node) });
      return /** @type {Formula} */ (formulas.at(-1));
    }
    if (node.type === 'leafDirective' && parent !== tree)
      report(node, t('lesson-problem-inside', { name: node.name }));
    resolveChildren(node);
    const target = 'identifier' in node ? definitions.get(node.identifier) : node;
    if (!target || !('url' in target)) return node;
    const url = pictures.get(target.url) ?? target.url;
    const type = 'alt' in node ? 'image' : 'link';
    if (!(type === 'image' ? IMAGE_URL : LINK_URL).test(url))
      report(target, t(`lesson-problem-address.${type}`, { got: truncateForQuote(url) }));
    if (!('alt' in node)) return { ...node, type, url };
    const { perFrame, total } = pixelsOf(url);
    if (total > pixelsLeft) {
      const value = t('lesson-picture-not-shown', {
        description: node.alt ?? '',
        max: PIXELS_MAX,
      });
      return { type: 'emphasis', children: [{ type: 'text', value }] };
    }
    pixelsLeft -= total;
    return { ...node, type, url, data: { pixels: perFrame } };
  }
  /** @param {Nodes} node */
  function resolveChildren(node) {
    if (!('children' in node)) return;
    Object.assign(node, { children: node.children.flatMap((child) => resolveNode(child, node)) });
  }
  resolveChildren(tree);
  return { tree, formulas };
}

/**
 * Converts a text's formulas to MathML. The converter is loaded only if it is needed.
 * @param {{ formulas: Formula[] }} text
 * @returns {Promise<Problem[]>} the mistakes in the formulas
 */
export async function typesetFormulas({ formulas }) {
  if (formulas.length === 0) return [];
  const { typesetFormula } = await withRetry(() => import('./formulas.js'));
  return formulas.flatMap(typesetFormula);
}
