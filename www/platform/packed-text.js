// Compresses text for use in a link, and decompresses it again.

import { deflateSync, strFromU8, strToU8 } from 'fflate';

/** @param {Uint8Array} bytes */
const base64url = (bytes) =>
  btoa(strFromU8(bytes, true)).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');

/**
 * Compresses a text with raw deflate, and encodes it as base64url.
 * @param {string} text
 * @returns {string}
 */
export const pack = (text) => base64url(deflateSync(strToU8(text)));

/**
 * Decodes base64 and decompresses the result.
 * @param {string} base64
 * @param {CompressionFormat} format
 * @returns the decompressed bytes as a stream, which fails if the data is damaged
 * @throws if the text is not base64
 */
export const decompress = (base64, format) =>
  new Blob([strToU8(atob(base64), true)]).stream().pipeThrough(new DecompressionStream(format));

/**
 * Decompresses a text that `pack` has compressed.
 * @param {string} packed
 * @param {number} maxBytes the maximum size of the result. Without a limit, a short link could
 *   expand to gigabytes
 * @returns {Promise<string | null>} null if the data is damaged, truncated or too long
 */
export async function unpack(packed, maxBytes) {
  try {
    const base64 = packed.replaceAll('-', '+').replaceAll('_', '/');
    const reader = decompress(base64, 'deflate-raw').getReader();
    const decoder = new TextDecoder('utf-8', { fatal: true });
    let text = '';
    for (let size = 0; ;) {
      const { done, value } = await reader.read();
      if (done) return text + decoder.decode();
      size += value.length;
      if (size > maxBytes) {
        await reader.cancel();
        return null;
      }
      text += decoder.decode(value, { stream: true });
    }
  } catch {
    return null;
  }
}
