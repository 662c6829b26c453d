// Counts the pixels of an image without decoding it. A small file can describe a huge image or
// thousands of frames, so parse.js limits the number of pixels.

import { imageDimensionsFromData } from 'image-dimensions';
import { tryOrNull } from '../platform/browser.js';

/** The first character of each kind of block in a GIF file. */
const GIF_BLOCKS = { image: ',', extension: '!', trailer: ';' };

/**
 * Returns the length in bytes of the colour table that follows a GIF's header or a frame's header.
 * @param {number} flags the packed fields of that header
 */
const colourTableLength = (flags) => (flags & 0x80 ? 6 << (flags & 7) : 0);

/**
 * Whether a GIF's extension for timing or looping states a wrong length. Firefox reads the standard
 * length anyway, so it could find frames in what `countGifFrames` skips as data.
 * @param {string} block the first 19 bytes of an extension block
 */
function hasWrongLength(block) {
  if (block.startsWith('!\xf9')) return block.charCodeAt(2) !== 4;
  if (!block.startsWith('!\xff\x0bNETSCAPE2.0')) return false;
  return block.charCodeAt(14) !== 3 || block.charCodeAt(18) !== 0;
}

/**
 * Counts the frames of a GIF by walking through its blocks (GIF89a, sections 18 to 27). A malformed
 * block gives infinity, because a browser might find more frames after it.
 * @param {string} file one character for each byte
 */
function countGifFrames(file) {
  let frames = 0;
  let offset = 13 + colourTableLength(file.charCodeAt(10));
  while (offset < file.length && file[offset] !== GIF_BLOCKS.trailer) {
    const block = file.slice(offset, offset + 19);
    if (block[0] === GIF_BLOCKS.image) {
      frames += 1;
      offset += 11 + colourTableLength(block.charCodeAt(9));
    } else if (block[0] === GIF_BLOCKS.extension && !hasWrongLength(block)) {
      offset += 2;
    } else {
      return Infinity;
    }
    // The block's data comes in pieces that each begin with their length. An empty piece ends it.
    while (file.charCodeAt(offset) > 0) offset += 1 + file.charCodeAt(offset);
    offset += 1;
  }
  return frames;
}

/**
 * The allowed formats, each with the function that counts the frames of a file. In PNG and WebP,
 * each frame has a chunk with a fixed name. That name may also occur by chance in compressed data,
 * so the count can be too high, but never too low.
 * @type {Record<string, (file: string) => number>}
 */
const FRAME_COUNTERS = {
  gif: countGifFrames,
  png: (file) => file.split('fcTL').length - 1,
  webp: (file) => file.split('ANMF').length - 1,
  jpeg: () => 1,
};

/**
 * Returns the number of pixels in one frame of an image, and in all frames together. Browsers store
 * whole frames, so a frame counts in full even if it changes only one pixel. Unsupported formats
 * count as infinitely large, since even a short SVG can keep a browser busy for hours.
 * @param {string} url a data URL in base64
 * @returns {{ perFrame: number, total: number }}
 */
export function countPixels(url) {
  const file = tryOrNull(() => atob(url.split(',')[1])) ?? '';
  const bytes = Uint8Array.from(file, (char) => char.charCodeAt(0));
  // Browsers recognise every format but SVG by its content, whichever type the URL states.
  const size = !/^data:image\/svg/i.test(url) && imageDimensionsFromData(bytes);
  const perFrame = size ? size.width * size.height : 0;
  if (!size || perFrame === 0 || !FRAME_COUNTERS[size.type])
    return { perFrame: Infinity, total: Infinity };
  return { perFrame, total: perFrame * Math.max(FRAME_COUNTERS[size.type](file), 1) };
}
