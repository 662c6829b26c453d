// The text of a template of the page, without a browser: its markup with all values filled in.

import { classMap } from 'lit/directives/class-map.js';
import { repeat } from 'lit/directives/repeat.js';

const CLASS_MAP = Reflect.get(classMap({}), '_$litDirective$');
const REPEAT = Reflect.get(repeat([], String), '_$litDirective$');

/**
 * @param {any} value a template, a list of them or what lit puts into one
 * @param {(listener: Function) => string} nameOf returns the text that stands for a listener
 * @returns {string}
 */
function fillIn(value, nameOf) {
  if (typeof value === 'function') return nameOf(value);
  if (value === null || value === undefined) return '';
  if (typeof value === 'symbol' || value === false) return '';
  if (Array.isArray(value)) return value.map((part) => fillIn(part, nameOf)).join('');
  if (value._$litDirective$ === CLASS_MAP) {
    const [classes] = value.values;
    return Object.keys(classes)
      .filter((name) => classes[name])
      .join(' ');
  }
  if (value._$litDirective$ === REPEAT)
    return fillIn(Array.from(value.values[0], value.values.at(-1)), nameOf);
  if (value._$litDirective$) return fillIn(value.values, nameOf);
  if (!value.strings) return String(value);
  return value.strings
    .map(
      (/** @type {string} */ text, /** @type {number} */ position) =>
        text + fillIn(value.values[position], nameOf),
    )
    .join('');
}

/** @param {any} template */
export const markupOf = (template) => fillIn(template, () => '');

/**
 * The enabled buttons of a template. A button that submits a form does so with the value that the
 * form's field has at first, or with its last option.
 * @param {any} template
 * @returns {{ markup: string, label: string, value?: string, press: () => unknown }[]}
 */
export function buttonsIn(template) {
  const listeners = [];
  const markup = fillIn(template, (listener) => String(listeners.push(listener) - 1));
  return Array.from(markup.matchAll(/<(form|button)\b.*?<\/\1\s*>/gs), ([element, tag]) => {
    const [button] = element.match(/<button\b.*<\/button\s*>/s);
    const label = button
      .replace(/<[^>]*>/g, ' ')
      .replace(/\s+/g, ' ')
      .trim();
    const listener = listeners[element.match(/@(?:click|submit)=(\d+)/)?.[1]];
    if (tag === 'button') return { markup: button, label, press: listener };
    const value = element.match(/(?<=<option value=|\.value=)[\w.]*/g).at(-1);
    return { markup: button, label, value, press: () => submit(listener, value) };
  }).filter(({ markup: button }) => !/disabled=true/.test(button));
}

/** Node's `FormData` cannot read a form, so a map stands in for it. */
function submit(listener, value) {
  const { FormData } = globalThis;
  globalThis.FormData = Map;
  listener({ preventDefault() {}, target: [['value', value]] });
  globalThis.FormData = FormData;
}
