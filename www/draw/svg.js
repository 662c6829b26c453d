// Implements the `Pen` interface for SVG. The pen builds a plain tree of elements with presentation
// attributes. `patchElement` updates an element of the page to match such a tree, and
// `serializeSvg` converts the tree to text for export.

import { resolveStyle } from './styles.js';

/** @import { Palette } from './palette.js' */
/** @import { StyleOverrides, Pen } from './pen.js' */
/** @import { Style } from './styles.js' */

/**
 * @typedef {{tag: string, attributes: Record<string, string>,
 *   children: (Tree | string)[]}} Tree
 */

export const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';
/** Attributes that `patchElement` leaves on a DOM element even though they are not in the tree. */
const PRESERVED_ATTRIBUTES = ['role', 'aria-label', 'class'];

/**
 * @param {number} number
 * @returns {string}
 */
const formatCoordinate = (number) => String(Math.round(number * 100) / 100);

/**
 * Creates a pen that records what is drawn in `tree`.
 * @param {{width: number, height: number}} size
 * @param {Palette} palette
 * @returns {{pen: Pen, tree: Tree}}
 */
export function svgPen({ width, height }, palette) {
  /** @type {Tree} */
  const tree = svgElement('svg', {
    xmlns: SVG_NAMESPACE,
    viewBox: `0 0 ${formatCoordinate(width)} ${formatCoordinate(height)}`,
    width: formatCoordinate(width),
    height: formatCoordinate(height),
    direction: 'ltr',
  });
  let parent = tree;
  let path = '';
  /** @type {(verb: string, ...at: number[]) => Pen} */
  const addCommand = (verb, ...at) => {
    path += verb + at.map(formatCoordinate).join(' ');
    return pen;
  };
  /** @type {Pen} */
  const pen = {
    move: (x, y) => addCommand('M', x, y),
    line: (x, y) => addCommand('L', x, y),
    curve: (x1, y1, x2, y2, x, y) => addCommand('C', x1, y1, x2, y2, x, y),
    bend: (x1, y1, x, y) => addCommand('Q', x1, y1, x, y),
    ellipse: (x, y, rx, ry = rx) => {
      addCommand('M', x + rx, y);
      addCommand('A', rx, ry, 0, 1, 1, x - rx, y);
      return addCommand('A', rx, ry, 0, 1, 1, x + rx, y);
    },
    rect: (x, y, w, h) => {
      addCommand('M', x, y);
      addCommand('L', x + w, y);
      addCommand('L', x + w, y + h);
      addCommand('L', x, y + h);
      return addCommand('Z');
    },
    close: () => addCommand('Z'),
    shape: (outline) => {
      path += outline.replace(/\s*([MLCQZ])\s*/g, '$1');
      return pen;
    },
    paint: (name, overrides) => {
      parent.children.push(
        svgElement('path', { d: path, ...pathAttributes(resolveStyle(name), palette, overrides) }),
      );
      path = '';
    },
    text: (text, x, y, name, overrides) => {
      const attributes = {
        x: formatCoordinate(x),
        y: formatCoordinate(y),
        ...textAttributes(resolveStyle(name), palette, overrides),
      };
      parent.children.push(svgElement('text', attributes, [text]));
    },
    group: (options, body) => {
      const outer = parent;
      parent = svgElement('g', groupAttributes(options));
      outer.children.push(parent);
      body(pen);
      parent = outer;
    },
    cached: (_key, _box, body) => body(pen),
  };
  return { pen, tree };
}

/**
 * Creates an element of an SVG tree.
 * @param {string} tag
 * @param {Record<string, string>} attributes
 * @param {(Tree | string)[]} [children]
 * @returns {Tree}
 */
export function svgElement(tag, attributes, children = []) {
  return { tag, attributes, children };
}

/**
 * @param {import('./pen.js').GroupOptions} options
 * @returns {Record<string, string>}
 */
function groupAttributes({ x = 0, y = 0, scale = 1, flip = false, opacity = 1, data = {} }) {
  /** @type {Record<string, string>} */
  const attributes = {};
  if (x !== 0 || y !== 0)
    attributes.transform = `translate(${formatCoordinate(x)} ${formatCoordinate(y)})`;
  if (scale !== 1 || flip) {
    const size = `scale(${formatCoordinate(flip ? -scale : scale)} ${formatCoordinate(scale)})`;
    attributes.transform = `${attributes.transform ?? ''}${size}`;
  }
  if (opacity !== 1) attributes.opacity = formatCoordinate(opacity);
  for (const [key, value] of Object.entries(data)) attributes[`data-${key}`] = String(value);
  return attributes;
}

/**
 * @param {Style} style
 * @param {Palette} palette
 * @param {StyleOverrides} [overrides]
 * @returns {Record<string, string>}
 */
function pathAttributes(style, palette, overrides) {
  /** @type {Record<string, string>} */
  const attributes = { fill: style.fill ? palette[style.fill] : 'none' };
  if (style.opacity !== undefined) attributes.opacity = String(style.opacity);
  if (!style.stroke) return attributes;
  attributes.stroke = palette[style.stroke];
  attributes['stroke-width'] = formatCoordinate(overrides?.width ?? style.width ?? 1);
  attributes['stroke-linecap'] = attributes['stroke-linejoin'] = 'round';
  if (style.dash) attributes['stroke-dasharray'] = style.dash.join(' ');
  return attributes;
}

/**
 * @param {Style} style
 * @param {Palette} palette
 * @param {StyleOverrides} [overrides]
 * @returns {Record<string, string>}
 */
function textAttributes(style, palette, overrides) {
  /** @type {Record<string, string>} */
  const attributes = {
    fill: palette[overrides?.fill ?? style.fill ?? 'ink'],
    'font-family': palette[style.face ?? 'sans'],
    'font-size': formatCoordinate(overrides?.size ?? style.size ?? 12),
    'text-anchor': style.anchor ?? 'start',
  };
  if (style.weight) attributes['font-weight'] = String(style.weight);
  if (style.italic) attributes['font-style'] = 'italic';
  if (!style.halo) return attributes;
  return {
    ...attributes,
    stroke: palette[style.halo],
    'stroke-width': '3.5',
    'stroke-linejoin': 'round',
    'paint-order': 'stroke',
  };
}

/**
 * Updates a DOM element to match a tree. Existing child elements are reused where possible, so that
 * a click works even if the picture changes between press and release.
 * @param {Element} element
 * @param {Tree} tree its root must have the same tag as `element`
 */
export function patchElement(element, tree) {
  for (const [key, value] of Object.entries(tree.attributes)) {
    if (key !== 'xmlns' && element.getAttribute(key) !== value) element.setAttribute(key, value);
  }
  for (const { name } of [...element.attributes]) {
    if (!(name in tree.attributes) && !PRESERVED_ATTRIBUTES.includes(name))
      element.removeAttribute(name);
  }
  tree.children.forEach((child, i) => patchChild(element, child, element.childNodes[i]));
  while (element.childNodes.length > tree.children.length) element.lastChild?.remove();
}

/**
 * @param {Element} element
 * @param {Tree | string} child
 * @param {ChildNode | undefined} existingChild
 */
function patchChild(element, child, existingChild) {
  if (typeof child === 'string') {
    if (existingChild?.nodeValue !== child) element.replaceChildren(child);
    return;
  }
  if (existingChild?.nodeName === child.tag) {
    patchElement(/** @type {Element} */ (existingChild), child);
    return;
  }
  const newElement = element.ownerDocument.createElementNS(SVG_NAMESPACE, child.tag);
  patchElement(newElement, child);
  if (existingChild) existingChild.replaceWith(newElement);
  else element.append(newElement);
}

/** @type {Record<string, string>} */
const XML_ESCAPES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
/** The characters that XML 1.0 forbids even as references: most control characters, and a few more. */
const NOT_XML = /[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

/**
 * Escapes text for use as content or as an attribute value in XML or HTML. A character that XML
 * forbids becomes a space.
 * @param {string} text
 * @returns {string}
 */
export const escapeXml = (text) =>
  text.replace(NOT_XML, ' ').replace(/[&<>"]/g, (character) => XML_ESCAPES[character]);

/**
 * Serializes outlined text as two elements: the outline, and the letters on top. Many SVG programs
 * ignore `paint-order`, and would otherwise draw the outline over the letters.
 * @param {Tree} text
 * @returns {string}
 */
function serializeOutlinedText({ tag, attributes, children }) {
  const {
    stroke,
    'stroke-width': width,
    'stroke-linejoin': join,
    'paint-order': _,
    ...letters
  } = attributes;
  const outline = {
    ...letters,
    fill: stroke,
    stroke,
    'stroke-width': width,
    'stroke-linejoin': join,
    'aria-hidden': 'true',
  };
  return (
    serializeSvg(svgElement(tag, outline, children)) +
    serializeSvg(svgElement(tag, letters, children))
  );
}

/**
 * Serializes an SVG tree as XML.
 * @param {Tree | string} tree
 * @returns {string}
 */
export function serializeSvg(tree) {
  if (typeof tree === 'string') return escapeXml(tree);
  if ('paint-order' in tree.attributes) return serializeOutlinedText(tree);
  const attributes = Object.entries(tree.attributes)
    .map(([key, value]) => ` ${key}="${escapeXml(value)}"`)
    .join('');
  const content = tree.children.map(serializeSvg).join('');
  return `<${tree.tag}${attributes}>${content}</${tree.tag}>`;
}
