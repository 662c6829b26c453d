// The text of a template of the page, without a browser: its markup with all values filled in.

import { classMap } from 'lit/directives/class-map.js';

const CLASS_MAP = Reflect.get(classMap({}), '_$litDirective$');

/**
 * @param {any} value a template, a list of them or what lit puts into one
 * @returns {string}
 */
export function markupOf(value) {
  if (value === null || value === undefined || typeof value === 'function') return '';
  if (typeof value === 'symbol' || value === false) return '';
  if (Array.isArray(value)) return value.map(markupOf).join('');
  if (value._$litDirective$ === CLASS_MAP) {
    const [classes] = value.values;
    return Object.keys(classes)
      .filter((name) => classes[name])
      .join(' ');
  }
  if (value._$litDirective$) return markupOf(value.values);
  if (!value.strings) return String(value);
  return value.strings
    .map(
      (/** @type {string} */ text, /** @type {number} */ position) =>
        text + markupOf(value.values[position]),
    )
    .join('');
}
