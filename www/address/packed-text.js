// Compresses text for a link, and reads it again.

/**
 * @param {string} text
 * @returns {Promise<Uint8Array | null>} null if the browser cannot compress
 */
export async function deflated(text) {
  try {
    const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    return new Uint8Array(await new Response(stream).arrayBuffer());
  } catch {
    return null;
  }
}

/** @param {Uint8Array} bytes */
export const base64url = (bytes) => btoa(String.fromCharCode(...bytes))
  .replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');

/** @param {string} text @returns {Promise<string>} empty if the browser cannot compress */
export async function pack(text) {
  const bytes = await deflated(text);
  return bytes ? base64url(bytes) : '';
}

/**
 * @param {string} packed
 * @param {number} most how many bytes the text may have: a short link can hold gigabytes
 * @returns {Promise<string | null>} null if it is damaged, incomplete or longer
 */
export async function unpack(packed, most) {
  try {
    const bytes = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    const packedBytes = Uint8Array.from(bytes, (letter) => letter.charCodeAt(0));
    const reader = new Blob([packedBytes]).stream()
      .pipeThrough(new DecompressionStream('deflate-raw')).getReader();
    const decoder = new TextDecoder('utf-8', { fatal: true });
    let text = '';
    for (let size = 0; ;) {
      const { done, value } = await reader.read();
      if (done) return text + decoder.decode();
      size += value.length;
      if (size > most) {
        await reader.cancel();
        return null;
      }
      text += decoder.decode(value, { stream: true });
    }
  } catch {
    return null;
  }
}
