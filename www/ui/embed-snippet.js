// Writes the HTML that shows a run in another page: an iframe, or the element <bivouac-scene>.

import { addressOf } from '../store/link.js';
import { escapeXml } from '../draw/svg.js';

/** @import { EmbedSettings } from '../store/state.js' */

/** The defaults of a frame. They are left out of the HTML. @type {[string, string][]} */
const DEFAULTS = [
  ['controls', 'full'],
  ['view', 'stage'],
  ['theme', 'auto'],
  ['mode', 'explore'],
  ['autoplay', 'off'],
  ['narration', 'on'],
  ['links', 'on'],
  ['seedlock', 'off'],
  ['slide', 'play'],
];
const SANDBOX = 'allow-scripts allow-popups allow-downloads';

/** @param {EmbedSettings} settings @returns {[string, string][]} */
const chosen = (settings) =>
  DEFAULTS.flatMap(([key, usual]) => {
    const value = /** @type {Record<string, any>} */ (settings)[key];
    return value === usual ? [] : [/** @type {[string, string]} */ ([key, value])];
  });

/**
 * @param {EmbedSettings} settings
 * @param {string} home the page's own address
 * @param {string} text the scenario
 * @returns {string | null} null if no link can hold it
 */
export function frameAddress(settings, home, text) {
  const address = new URL('embed.html', home);
  for (const [key, value] of chosen(settings)) address.searchParams.set(key, value);
  return addressOf(address.href, text);
}

/** @param {EmbedSettings} settings @param {string} home @param {string} text
 * @param {string} title */
function asIframe(settings, home, text, title) {
  const address = frameAddress(settings, home, text);
  return (
    address &&
    `<iframe src="${escapeXml(address)}"
  title="${escapeXml(title)}" width="${settings.width}" height="${settings.height}" loading="lazy"
  sandbox="${SANDBOX}" allow="fullscreen; clipboard-write" style="max-width: 100%"></iframe>`
  );
}

/** @param {EmbedSettings} settings @param {string} home @param {string} text
 * @param {string} title */
function asElement(settings, home, text, title) {
  if (frameAddress(settings, home, text) === null) return null;
  const options = chosen(settings)
    .map(([key, value]) => ` ${key}="${escapeXml(value)}"`)
    .join('');
  return (
    `<script src="${escapeXml(new URL('v1/embed.js', home).href)}"></script>
<bivouac-scene scenario="${escapeXml(text)}"
  title="${escapeXml(title)}" width="${settings.width}" height="${settings.height}"${options}>` +
    '</bivouac-scene>'
  );
}

/**
 * @param {EmbedSettings} settings
 * @param {string} home the page's own address
 * @param {string} text the scenario
 * @param {string} title
 * @returns {string | null} null if no link can hold it
 */
export const snippet = (settings, home, text, title) =>
  (settings.form === 'iframe' ? asIframe : asElement)(settings, home, text, title);
