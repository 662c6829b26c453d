// Reads the Fluent files with the strict parser. The page's own parser skips what it cannot read.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { lineOffset, parse } from '@fluent/syntax';
import { catalogFiles } from '../../../www/i18n/catalogs.js';

/**
 * @typedef {object} Sentence
 * @property {string} text its words, of all variants
 * @property {string[]} variables
 * @property {string[]} shown the variables that it prints, not those that only select a variant
 * @property {string[]} references the ids of the sentences and terms in it
 */

/**
 * @param {any} node of a syntax tree
 * @returns {any[]} it and all below it
 */
export const nodesOf = (node) =>
  typeof node === 'object' && node ? [node, ...Object.values(node).flatMap(nodesOf)] : [];

/**
 * @param {object} pattern
 * @returns {Sentence}
 */
function describe(pattern) {
  const nodes = nodesOf(pattern);
  const all = (/** @type {string} */ type) => nodes.filter((node) => node.type === type);
  const selectors = all('SelectExpression').flatMap(({ selector }) => nodesOf(selector));
  const variables = all('VariableReference');
  const idOf = (/** @type {any} */ { id, attribute }) =>
    attribute ? `${id.name}.${attribute.name}` : id.name;
  return {
    text: all('TextElement')
      .map(({ value }) => value)
      .join(''),
    variables: variables.map(idOf),
    shown: variables.filter((node) => !selectors.includes(node)).map(idOf),
    references: [
      ...all('MessageReference').map(idOf),
      ...all('TermReference').map((node) => `-${idOf(node)}`),
    ],
  };
}

/**
 * Fails on a syntax error, and on an id that is defined twice. A term's id begins with `-`.
 * @param {string} language
 * @returns {Map<string, Sentence>} by id
 */
export function sentencesOf(language) {
  const sentences = new Map();
  const ids = new Set();
  for (const file of catalogFiles(language)) {
    const source = readFileSync(file, 'utf8');
    for (const entry of /** @type {any[]} */ (parse(source, {}).body)) {
      for (const { span, message } of entry.annotations ?? []) {
        assert.fail(`${file}:${lineOffset(source, span.start) + 1}: ${message}`);
      }
      if (!entry.id) continue;
      const name = (entry.type === 'Term' ? '-' : '') + entry.id.name;
      for (const part of [entry, ...entry.attributes]) {
        const id = part === entry ? name : `${name}.${part.id.name}`;
        assert.ok(!ids.has(id), `${file}: ${id} is defined twice`);
        ids.add(id);
        if (part.value) sentences.set(id, describe(part.value));
      }
    }
  }
  return sentences;
}
