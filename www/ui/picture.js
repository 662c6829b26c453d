// Exports a picture as SVG or PNG, with a caption below it.

import { canvasPen } from '../draw/canvas.js';
import { textWidth } from '../draw/pen.js';
import { serialize, svgPen } from '../draw/svg.js';

/** @import { Size, Pen } from '../draw/pen.js' */
/** @import { Palette } from '../draw/palette.js' */

/** @typedef {{ size: Size, draw: (pen: Pen) => void }} Picture */

const FOOT = 26;
const SHARP = 2;

/**
 * @param {Picture} picture
 * @returns {Size} with the caption
 */
const framed = ({ size }) => ({ width: size.width, height: size.height + FOOT });

/**
 * @param {Pen} pen
 * @param {Picture} picture
 * @param {string} caption
 */
function onPaper(pen, picture, caption) {
  const { width, height } = framed(picture);
  pen.rect(0, 0, width, height).paint('paper');
  picture.draw(pen);
  pen.rect(0, picture.size.height, width, FOOT).paint('paper');
  const size = Math.min(11, (11 * (width - 24)) / textWidth(caption, 11));
  pen.text(caption, 12, height - 9, 'note', { size });
}

/**
 * @param {Picture} picture
 * @param {string} caption
 * @param {Palette} palette
 * @returns {Blob}
 */
export function asSvg(picture, caption, palette) {
  const { pen, tree } = svgPen(framed(picture), palette);
  onPaper(pen, picture, caption);
  return new Blob([serialize(tree)], { type: 'image/svg+xml' });
}

/**
 * Whether a canvas returns the pixels that were drawn. A browser that prevents fingerprinting
 * returns noise.
 * @param {CanvasRenderingContext2D} context
 */
function isReadable(context) {
  const colours = ['#102030', '#f0e0d0'];
  const drawn = colours.flatMap((colour, x) => {
    context.fillStyle = colour;
    context.fillRect(x, 0, 1, 1);
    return [1, 3, 5].map((at) => parseInt(colour.slice(at, at + 2), 16)).concat(255);
  });
  const { data } = context.getImageData(0, 0, colours.length, 1);
  return drawn.every((part, index) => data[index] === part);
}

/**
 * @param {Picture} picture
 * @param {string} caption
 * @param {Palette} palette
 * @param {HTMLCanvasElement} canvas to draw on
 * @returns {Promise<Blob | null>} null if the browser does not allow it
 */
export function asPng(picture, caption, palette, canvas) {
  const { width, height } = framed(picture);
  canvas.width = Math.round(width * SHARP);
  canvas.height = Math.round(height * SHARP);
  const context = canvas.getContext('2d');
  if (!context) return Promise.resolve(null);
  if (!isReadable(context)) return Promise.resolve(null);
  context.setTransform(SHARP, 0, 0, SHARP, 0, 0);
  onPaper(canvasPen(context, palette), picture, caption);
  return new Promise((resolve) => {
    canvas.toBlob(resolve, 'image/png');
  });
}
