// There is a sentence for everything that the core can say and for each example.
// The page chooses its language, and writes numbers in it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { helpKeyPrefix } from '../../www/i18n/core-texts.js';
import { errorText, noticeText } from '../../www/i18n/core-texts.js';
import {
  formatNumber,
  formatPercent,
  formatShortPercent,
  hasTranslation,
  setLanguage,
  translationKeySuffixes,
  t,
} from '../../www/i18n/index.js';
import { preferredLanguage } from '../../www/i18n/preference.js';
import { describe, parse } from './support/core.js';
import { sentencesOf } from './support/fluent.js';
import { goldens } from './support/scenarios.js';
import { EXAMPLES } from '../../www/store/examples.js';
import { parseParams } from '../../www/scenario/text.js';
import { slowTest } from './support/slow-test.js';

/** Texts that are wrong in many ways, beside every parameter with a value that it cannot have. */
const WRONG = [
  '',
  'alg=om',
  'v=2&alg=om&n=7&faulty=9',
  'v=2&alg=om&n=7&t=8',
  'v=2&alg=lottery&n=8&block_time=10min&churn=0.1',
  'v=2&alg=lottery&n=8&block_time=10min&churn=0.1&blocks=144',
  'v=2&alg=om&n=4&m=9',
  'v=2&alg=om&n=4&faulty=1&t=1',
  'v=2&alg=om&n=4&faulty=1&strategy=honest&schedule=alter-0-to-2-round-1-says-a',
  'v=2&alg=om&n=4&faulty=1&strategy=honest&schedule=alter-2-to-9-via-0-1-2-says-a',
  'v=2&alg=om&n=4&n=5',
  'v=2&alg=om&n=4&A=5',
  'v=2&alg=om&n=4&faulty=1&strategy=honest&schedule=alter-1-to-2-round-2-says-a' +
    ',alter-1-to-2-round-2-says-r',
  'v=2&alg=om&n=4&names=a,b,c,d,e',
  'v=2&alg=om&n=4&z=%25',
  'v=2&alg=om&n=4&title=%zz',
  'v=2&alg=om&n=4&values=2',
  'alg=om&v=2&n=4',
  'v=2&alg=om&n=4&req=x',
  'v=2&alg=om&n=4',
  'v=2&alg=om&n=4&c=00000000',
  'v=2&alg=om&n=4&foo=1',
  'v=2&alg=neighbours&n=9&graph=regular&degree=9',
  'v=2&alg=neighbours&n=9&edges=0-9',
  'v=2&alg=majority&n=4&inputs=a,b',
  'v=2&alg=majority&n=4&shares=1',
  'v=2&alg=majority&n=4&t=1&strategy=honest&schedule=alter-3-to-0-round-1-says-u',
  'v=2&alg=ben-or&n=5&f=5',
  'v=2&alg=ben-or&n=5&miss=9',
  'v=1&alg=gossip&n=5&then=om',
  'v=2&alg=gossip&n=5&latency=1ms,2ms',
  'v=2&alg=gossip&n=5&network=p2psimpy&regions=0,1',
  'v=2&alg=gossip&n=5&schedule=isolate-0-1-2-3-4-5-at-1s',
  'v=2&alg=gossip&n=5&schedule=crash-1',
  'v=2&alg=gossip&n=5&graph=ring&edges=0-1',
  'v=2&alg=gossip&n=5&sed=1',
  'v=2&alg=gossip&n=5&draw=slots',
  'v=2&alg=lottery&n=5&draw=slots&winners=9',
  'v=2&alg=lottery&n=5&power=0,0,0,0,0',
  `v=2&alg=om&n=4&title=${'x'.repeat(2000)}`,
  `v=2&alg=om&n=4&x_=${'x'.repeat(5000)}`,
  `v=2&alg=om&n=4${Array.from({ length: 99 }, (_, at) => `&x_${at}=1`).join('')}`,
  ...['', '&power=1,1,0'].map((keys) => `v=2&alg=lottery&n=3&edges=0-1&blocks=3${keys}`),
  'v=2&alg=om&z=!',
  'v=2&alg=om&z=AAAA',
  'v=2&n=4&z=ywUA',
  'v=2&alg=om&n=30&t=9',
];

/** The types of what the core says, as it declares them itself; without comments. */
const TYPES = readFileSync(new URL('../../www/pkg/types.d.ts', import.meta.url), 'utf8').replace(
  /\/\*\*.*?\*\//gs,
  '',
);

/**
 * @param {string} type
 * @returns {string} its declaration
 */
const declared = (type) => new RegExp(`export type ${type} = (.*?);`, 's').exec(TYPES)?.[1] ?? '';
/**
 * @param {string} text
 * @returns {string[]} the names of the fields in a declaration
 */
const fieldsIn = (text) => [...text.matchAll(/(\w+)\??: /g)].map(([, name]) => name);
/**
 * @param {string} type of plain words
 * @param {string} record that holds one of them
 * @returns {[string, string[]][]} each word with the parameters of its sentence
 */
const wordsOf = (type, record) =>
  [...declared(type).matchAll(/"(\w+)"/g)].map(([, word]) => [word, fieldsIn(declared(record))]);
/**
 * @param {string} type of records, each with its code
 * @returns {[string, string[]][]}
 */
const codesOf = (type) =>
  [...declared(type).matchAll(/\{ "\w+": "(\w+)"([^}]*)\}/g)].map(([, code, fields]) => [
    code,
    fieldsIn(fields),
  ]);

/**
 * @param {string[]} codes without parameters
 * @returns {[string, string[]][]}
 */
const plain = (codes) => [...new Set(codes)].filter(Boolean).map((code) => [code, []]);
/** @type {import('../../www/pkg/types.js').Description} */
const description = describe();

/** @type {Record<string, [string, string[]][]>} each section of the core's translations: codes and parameters */
const CODES = {
  errors: wordsOf('Reason', 'InputError'),
  notices: codesOf('Notice'),
  missed: wordsOf('NotAppliedReason', 'FaultReport'),
  allowed: [...codesOf('Allowed'), ...codesOf('ParamType'), ...codesOf('Problem')],
  algorithms: plain(
    description.algorithms.map(({ name }) => name).filter((name) => !description.library[name]),
  ),
  units: plain([...description.params, ...description.measures].map(({ unit }) => unit)),
  // Only sweeps have the last one.
  measures: plain([...description.measures.map(({ name }) => name), 'duration_ms']),
};

test('every parameter has a help text, and every help text belongs to a parameter', () => {
  const used = description.algorithms.flatMap(({ name }) =>
    description.params
      .filter(({ algorithms }) => algorithms.length === 0 || algorithms.includes(name))
      .map(
        ({ key }) =>
          [`${helpKeyPrefix(name)}-help.${key}`, `core-help.${key}`].find(hasTranslation) ?? key,
      ),
  );
  const owners = ['core', ...translationKeySuffixes('core-algorithms.')];
  const defined = owners.flatMap((owner) =>
    translationKeySuffixes(`${owner}-help.`).map((key) => `${owner}-help.${key}`),
  );
  assert.deepEqual([...new Set(used)].sort(), defined.sort());
});

test('there is a translation for every code of the core, which uses only its fields', () => {
  const sentences = sentencesOf('en');
  for (const [section, codes] of Object.entries(CODES)) {
    const fields = new Map(codes);
    assert.deepEqual(translationKeySuffixes(`core-${section}.`).sort(), [...fields.keys()].sort());
    for (const [code, known] of fields) {
      const id = `core-${section}.${code}`;
      for (const name of sentences.get(id)?.variables ?? []) {
        assert.ok(known.includes(name), `${id} has no field ${name}`);
      }
    }
  }
});

test('there is a translation for every reason of a violation, and for every end of a run', () => {
  const reasons = wordsOf('ViolationReason', 'Violation').map(([word]) => word);
  assert.deepEqual(translationKeySuffixes('core-violation.'), [...reasons, 'state']);
  assert.deepEqual(
    translationKeySuffixes('core-end.'),
    codesOf('RunEnd').map(([code]) => code),
  );
});

slowTest('every error and warning of the core has a sentence', () => {
  const { params, algorithms } = description;
  const each = algorithms.flatMap(({ name }) =>
    params.filter(({ key }) => key !== 'alg').map(({ key }) => `v=2&alg=${name}&n=5&${key}=!!`),
  );
  for (const text of [...WRONG, ...each]) {
    const { errors, notices } = parse(text);
    for (const error of errors) {
      const sentence = errorText(error);
      assert.match(sentence, /^[A-Za-z].*\.$/, text);
      assert.doesNotMatch(sentence, /undefined|null|[{}]|\[object/, text);
      if (error.code === 'E_COST' || error.reason === 'program_error') continue;
      assert.ok(sentence.startsWith(`${error.key}: `), sentence);
    }
    for (const notice of notices) assert.doesNotMatch(noticeText(notice), /undefined|[{}]/, text);
  }
});

test('every example has a title and says what to look for', () => {
  const files = readdirSync(new URL('../../crate/core/examples/', import.meta.url));
  const names = EXAMPLES.map(({ name }) => name);
  assert.deepEqual(names, translationKeySuffixes('example-'), 'each title has a scenario');
  for (const file of files.filter((name) => name.endsWith('.bivouac'))) {
    const name = file.replace('.bivouac', '');
    const { scenario = '' } = goldens().find((golden) => golden.name === name) ?? {};
    assert.equal(t(`example-${name}`), parseParams(scenario).title);
  }
  for (const name of names) assert.ok(hasTranslation(`example-${name}.text`), name);
});

/**
 * The parts of a window that the choice of the language reads.
 * @param {string | null} kept
 * @param {string[]} tags
 */
const scope = (kept, tags) =>
  /** @type {any} */ ({
    navigator: { languages: tags },
    get localStorage() {
      if (kept === null) throw new Error('a sandbox');
      return { getItem: () => kept };
    },
  });

test('the language comes from the address, else from the last visit, else from the browser', () => {
  const { searchParams } = new URL('http://x/?lang=de#v=1');
  assert.equal(preferredLanguage(scope('en', ['en']), searchParams), 'de');
  assert.equal(preferredLanguage(scope('de', ['en']), new URLSearchParams('lang=xx')), 'de');
  assert.equal(preferredLanguage(scope(null, ['xx', 'de-CH', 'en']), new URLSearchParams()), 'de');
  assert.equal(preferredLanguage(scope(null, ['xx']), new URLSearchParams()), 'en');
});

test('numbers follow the language, and rounding never makes all or none of a share', async () => {
  for (const [tag, point, large] of [
    ['de', ',', '19.029.436.804'],
    ['en', '.', '19,029,436,804'],
  ]) {
    await setLanguage(tag);
    assert.equal(formatNumber(19029436804n), large);
    assert.equal(formatPercent(4999 / 5000), `99${point}98\u00a0%`);
    assert.equal(formatPercent(1 / 5000), `0${point}02\u00a0%`);
    const short = [0, 0.001, 0.999, 1].map(formatShortPercent);
    assert.equal(short.join().replaceAll('\u00a0%', ''), '0,<1,>99,100');
  }
});
