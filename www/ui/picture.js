// Exports a picture as a printable figure: cropped, on a white background, as SVG or PNG.

import { PRINT_PALETTE } from '../draw/palette.js';
import { svgElement, serializeSvg, patchElement, SVG_NAMESPACE, svgPen } from '../draw/svg.js';

/** @import { Box, Size, Pen } from '../draw/pen.js' */
/** @import { Tree } from '../draw/svg.js' */

/**
 * A drawing together with its size in px.
 * @typedef {object} Picture
 * @property {Size} size
 * @property {(pen: Pen) => void} draw
 * @property {string} [title] what a chart shows
 * @property {Tree} [chart] SVG elements to add to the figure, for content that is not drawn with a
 *   `Pen`, such as the chart of a sweep
 */

/**
 * The default size of a figure, in px. When it is printed 16 cm wide, a 12 px label measures 7.1
 * pt.
 */
export const FIGURE_SIZE = { width: 750, height: 540 };
/** The white margin around a figure, in px. */
const MARGIN = 6;
/** PNG pixels per px of the figure, which gives about 360 dpi in print. */
const PNG_SCALE = 3;

/**
 * The bounding box of a drawing, ignoring its background, clipped to `size` and extended by
 * `MARGIN`.
 * @param {Tree} tree
 * @param {Size} size
 * @returns {Box}
 */
function croppedBox(tree, { width, height }) {
  const svg = document.createElementNS(SVG_NAMESPACE, 'svg');
  patchElement(svg, tree);
  for (const background of svg.querySelectorAll(
    `path[fill="${PRINT_PALETTE.paper}"]:not([stroke])`,
  ))
    background.remove();
  document.body.append(svg);
  const bounds = svg.getBBox();
  svg.remove();
  const x = Math.floor(Math.max(bounds.x, 0)) - MARGIN;
  const y = Math.floor(Math.max(bounds.y, 0)) - MARGIN;
  const right = Math.ceil(Math.min(bounds.x + bounds.width, width)) + MARGIN;
  const bottom = Math.ceil(Math.min(bounds.y + bounds.height, height)) + MARGIN;
  return { x, y, width: right - x, height: bottom - y };
}

/**
 * Renders a picture as a standalone SVG document.
 * @param {Picture} picture
 * @param {string} link the link to the run, which is stored in the SVG's metadata
 * @returns {string}
 */
export function toSvgDocument({ size, draw, chart }, link) {
  const drawing = svgPen(size, PRINT_PALETTE);
  draw(drawing.pen);
  if (chart) drawing.tree.children.push(chart);
  const box = croppedBox(drawing.tree, size);
  const { pen, tree } = svgPen(box, PRINT_PALETTE);
  pen.rect(0, 0, box.width, box.height).paint('paper');
  tree.children.unshift(svgElement('metadata', {}, [link]));
  tree.children.push(
    svgElement('g', { transform: `translate(${-box.x} ${-box.y})` }, drawing.tree.children),
  );
  return serializeSvg(tree);
}

/**
 * Whether a canvas returns the pixels that were drawn. A browser that prevents fingerprinting
 * returns noise.
 * @param {CanvasRenderingContext2D} context
 */
function isCanvasReadable(context) {
  const colours = [
    [16, 32, 48],
    [240, 224, 208],
  ];
  const expectedBytes = colours.flatMap((colour, x) => {
    context.fillStyle = `rgb(${colour})`;
    context.fillRect(x, 0, 1, 1);
    return [...colour, 255];
  });
  const { data } = context.getImageData(0, 0, colours.length, 1);
  return expectedBytes.every((part, index) => data[index] === part);
}

/**
 * Rasterizes an SVG figure.
 * @param {string} svg from `toSvgDocument`
 * @returns {Promise<HTMLCanvasElement | null>} null if the browser does not allow reading a canvas
 */
export async function rasterizeToCanvas(svg) {
  const image = new Image();
  // Use a data URL, because in a sandbox an image from a Blob would make the canvas unreadable.
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = image.naturalWidth * PNG_SCALE;
  canvas.height = image.naturalHeight * PNG_SCALE;
  const context = canvas.getContext('2d');
  if (!context || !isCanvasReadable(context)) return null;
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}
