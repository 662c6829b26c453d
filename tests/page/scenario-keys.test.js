// The tables of docs/scenarios/settings.md are generated from the core's description of each key.
// BLESS=1 writes them again, and keeps the introduction above them.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { t } from '../../www/i18n/index.js';
import { allowedText, settingHelp } from '../../www/i18n/core-texts.js';
import { describe, parse } from './support/core.js';

/**
 * A table in Markdown.
 * @param {string[]} heads
 * @param {string[][]} rows
 */
const table = (heads, rows) =>
  [heads, heads.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');

/** @import { Param } from '../../www/pkg/types.js' */

const DOCS = new URL('../../docs/scenarios/settings.md', import.meta.url);
/** The details of times and fractions, which the introduction states once for all keys. */
const EXPLAINED_ABOVE = / in steps of (1us|0\.000001)|, with the unit .*|, such as 0\.05 or 5%/g;
/** @type {Record<Param['role'], string>} */
const TITLES = {
  size: 'Size',
  faulty: 'Faulty nodes',
  algorithm: 'Algorithm',
  graph: 'Graph',
  network: 'Network',
  fault: 'Other faults',
  model: 'Fault model',
  code: 'Programs',
  seed: 'Seed',
  label: 'Labels',
  text: 'Version and checksum',
};

/**
 * @param {Param} param
 * @returns {string} what is so without the key
 */
function otherwise({ default: { type, ...value }, defaults_with: others }) {
  const usual = 'text' in value ? `\`${value.text}\`` : type === 'required' ? 'required' : '';
  return [usual, ...others.map(([key, is, text]) => `\`${text}\` with \`${key}=${is}\``)].join(
    '; ',
  );
}

/**
 * @param {Param} param
 * @returns {string}
 */
function allowed({ kind, unit }) {
  if (kind.type === 'choice') return kind.values.map((value) => `\`${value}\``).join(', ');
  if (kind.type === 'int')
    return `${kind.min} to ${kind.max} ${unit && t(`core-units.${unit}`)}`.trim();
  return allowedText(kind).replace(EXPLAINED_ABOVE, '');
}

/** @param {Param} param */
const help = (param) => settingHelp(param.algorithms[0], param.key);

/**
 * Returns a row for each parameter. Rows with the same key are adjacent and share its help text.
 * @param {Param[]} params
 * @returns {string[][]}
 */
const rows = (params) =>
  [...new Set(params.map(({ key }) => key))].flatMap((key) =>
    params
      .filter((param) => param.key === key)
      .map((param, i, variants) => [
        `\`${key}\``,
        param.algorithms.map((name) => `\`${name}\``).join(', ') || 'all',
        allowed(param),
        otherwise(param),
        i > 0 && help(param) === help(variants[i - 1]) ? 'As above.' : help(param),
      ]),
  );

/** @returns {Param[]} without the algorithms of the library, which have the keys of a program */
function builtInParams() {
  const { params, library } = describe();
  const builtIn = (/** @type {string[]} */ names) => names.filter((name) => !library[name]);
  return params
    .filter(({ algorithms }) => !library[algorithms[0]])
    .map(({ kind, ...param }) => ({
      ...param,
      algorithms: builtIn(param.algorithms),
      kind:
        param.key === 'alg' && 'values' in kind ? { ...kind, values: builtIn(kind.values) } : kind,
    }));
}

test('the documentation lists every key of a scenario', () => {
  const params = builtInParams();
  const tables = Object.entries(TITLES).map(
    ([role, title]) =>
      `\n## ${title}\n\n${table(
        ['Key', 'Algorithms', 'Values', 'Default', 'Description'],
        rows(params.filter((/** @type {Param} */ param) => param.role === role)),
      )}`,
  );
  const text = readFileSync(DOCS, 'utf8');
  const made = text.split('\n## ')[0] + tables.join('');
  if (process.env.BLESS) writeFileSync(DOCS, made);
  else assert.equal(text, made, 'BLESS=1 writes it anew');
});

test('the guide gives each default of `blocks`', () => {
  const line = readFileSync(DOCS, 'utf8').match(/^\| `blocks` \| `lottery` .*/m)?.[0] ?? '';
  const blocksOf = (/** @type {string} */ keys) =>
    Number(parse(`v=2&alg=lottery&n=3&t=1&confirmations=2&${keys}`).parsed?.values.blocks);
  for (const expected of [
    `\`confirmations + ${blocksOf('strategy=withhold') - 2}\``,
    `confirmations + ${blocksOf('strategy=private') - 2} with strategy=private`,
    `${blocksOf('strategy=selfish')} with strategy=selfish`,
    `${blocksOf('until=9s').toLocaleString('en')} if “until” is set`,
  ])
    assert.ok(line.includes(expected), expected);
});
