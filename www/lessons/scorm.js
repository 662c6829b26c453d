// A lesson as a package for learning platforms: the site's own SCORM package with another lesson in
// it. The package reports the score, and completion once all goals are reached.

import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { escapeXml } from '../draw/svg.js';

/**
 * @param {URL} source of the site's package
 * @param {string} address of the lesson: the part of a link after #
 * @param {string} title
 * @returns {Promise<Blob | null>} null if the site's package cannot be loaded
 */
export async function lessonPackage(source, address, title) {
  const response = await fetch(source).catch(() => null);
  if (!response?.ok) return null;
  const files = unzipSync(new Uint8Array(await response.arrayBuffer()));
  const manifest = strFromU8(files['imsmanifest.xml']);
  const zipped = zipSync({
    ...files,
    'scenario.js': strToU8(`globalThis.BIVOUAC_SCENARIO = ${JSON.stringify(address)};\n`),
    'imsmanifest.xml': strToU8(
      manifest.replace(/<title>.*?<\/title>/g, () => `<title>${escapeXml(title)}</title>`),
    ),
  });
  return new Blob([/** @type {Uint8Array<ArrayBuffer>} */ (zipped)], { type: 'application/zip' });
}
