// Reads the kind and the named fields of a message, and formats field values as text.

import { readString } from './decode.js';

/** @import { Trace } from './decode.js' */

/**
 * The value of a message field or state field. Python types that JSON lacks are objects with a
 * single key, such as `{ tuple: [1, 2] }`.
 * @typedef {null | boolean | number | string | any[] | Tagged} Data
 * @typedef {{tuple?: Data[], set?: Data[], dict?: [Data, Data][], record?: Field[],
 *   repr?: string, error?: import('../pkg/types.js').InputError}} Tagged
 * @typedef {[string, Data]} Field
 */

/**
 * The name of a message's kind, or an empty string if it has none.
 * @param {Trace} trace
 * @param {number} id a message
 * @returns {string}
 */
export function messageKind({ header, messages }, id) {
  return header.message_kinds[messages.kind[id]]?.name ?? '';
}

/**
 * Returns true if the messages of a run carry values, such as votes. In other runs, for example
 * with gossip, each kind of message has a class such as `control` instead.
 * @param {Pick<Trace, 'header'>} trace
 */
export const messagesCarryValues = ({ header }) =>
  header.message_kinds.every((kind) => !kind.class);

/**
 * Returns the kind that a Python program gave to a message, such as `vote`. The kinds of built-in
 * messages are excluded, because the page has its own UI texts and symbols for them.
 * @param {Trace} trace
 * @param {number} id
 * @returns {string} empty if there is none
 */
export function programMessageKind({ header, messages }, id) {
  const kind = header.program ? header.message_kinds[messages.kind[id]] : null;
  return kind && !kind.class ? kind.name : '';
}

/**
 * Reads the named fields that a message carries.
 * @param {Trace} trace
 * @param {number} id a message
 * @returns {Field[]} the message's fields, except for its kind
 */
export function readMessageFields(trace, id) {
  const fields = Object.entries(
    JSON.parse(readString(trace.fields, trace.fields_utf8, id) || '{}'),
  );
  return fields.filter(([name, data]) => name !== 'kind' || data !== messageKind(trace, id));
}

/**
 * Formats the `value` field of a Python program's message as short text. A message has this field
 * only if it carries structured data, such as a list.
 * @param {Trace} trace
 * @param {number | null} id
 * @returns {string} empty if there is no such field
 */
export function valueFieldText(trace, id) {
  if (id === null || !trace.header.program) return '';
  const field = readMessageFields(trace, id).find(([name]) => name === 'value');
  return field ? compactDataText(field[1]) : '';
}

/**
 * Formats fields as text, such as `term=2, last=(1, 3)`.
 * @param {Field[]} fields
 * @returns {string}
 */
export function fieldsText(fields) {
  return fields.map(([name, data]) => `${name}=${dataText(data)}`).join(', ');
}

/**
 * Formats a field's value in Python notation.
 * @param {Data} data
 * @returns {string}
 */
export function dataText(data) {
  const list = (/** @type {Data[]} */ items) => items.map(dataText).join(', ');
  if (data === null) return 'None';
  if (typeof data === 'boolean') return data ? 'True' : 'False';
  if (typeof data === 'number') return String(data);
  if (typeof data === 'string') {
    return /['\\\p{Cc}]/u.test(data) ? JSON.stringify(data) : `'${data}'`;
  }
  if (Array.isArray(data)) return `[${list(data)}]`;
  const { tuple, set, dict, record, repr = '' } = data;
  if (tuple) return `(${list(tuple)}${tuple.length === 1 ? ',' : ''})`;
  if (set) return set.length > 0 ? `{${list(set)}}` : 'set()';
  if (dict) return `{${dict.map((pair) => pair.map(dataText).join(': ')).join(', ')}}`;
  return record ? `(${fieldsText(record)})` : repr;
}

/**
 * Formats data compactly: Python notation without quotes and spaces. An enum member is reduced to
 * its name.
 * @param {Data} data
 */
export function compactDataText(data) {
  if (typeof data === 'string') return data;
  const text = dataText(data);
  return /^<?\w+\.([A-Za-z_]\w*)(: .*>)?$/.exec(text)?.[1] ?? text.replace(/'|(?<=,) /g, '');
}

/**
 * Truncates a text to `maxLength` characters, ending in an ellipsis.
 * @param {string} text
 * @param {number} maxLength
 * @returns {string}
 */
export const truncate = (text, maxLength) =>
  text.length > maxLength ? `${[...text].slice(0, maxLength - 1).join('')}…` : text;
