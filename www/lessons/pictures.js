// Makes the address that stores a picture in a lesson. A large picture is made smaller, so that the
// lesson still fits into a link.

import { PICTURE } from '../markdown/parse.js';

/** In characters. Three such pictures and a long text fit into a link. */
const ADDRESS_MAX = 72_000;
/** In pixels: twice the width of the lesson on a large screen. */
const SIDE_MAX = 960;
const QUALITY = 0.85;

/** @param {Blob} file @returns {Promise<string>} */
const addressOf = (file) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });

/** @param {HTMLImageElement} image @param {number} side the longer one @returns {string} */
function scaled(image, side) {
  const scale = side / Math.max(image.width, image.height);
  const canvas = document.createElement('canvas');
  canvas.width = Math.ceil(image.width * scale);
  canvas.height = Math.ceil(image.height * scale);
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  // A browser that cannot write WebP writes PNG.
  const [webp, jpeg] = ['webp', 'jpeg'].map((type) => canvas.toDataURL(`image/${type}`, QUALITY));
  const address = webp.length < jpeg.length ? webp : jpeg;
  return address.length <= ADDRESS_MAX ? address : scaled(image, side * 0.8);
}

/** @param {Blob} file @returns {Promise<string | null>} null if the browser cannot show the file */
export async function pictureAddress(file) {
  try {
    const image = new Image();
    const address = await addressOf(file);
    image.src = address;
    await image.decode();
    if (address.length <= ADDRESS_MAX && PICTURE.test(address)) return address;
    const ownSide = file.type === 'image/svg+xml' ? SIDE_MAX : Math.max(image.width, image.height);
    return scaled(image, Math.min(ownSide, SIDE_MAX));
  } catch {
    return null;
  }
}
