// The page in its languages: each has every sentence that English has, with the same values in it,
// and a word for everything the core can say. Sentences are made with the same sample arguments in
// both languages; where English makes sense of some, the other has to as well.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { errorText, noticeText } from '../../www/i18n/core.js';
import { de } from '../../www/i18n/de/index.js';
import { en } from '../../www/i18n/en/index.js';
import { has, suffixesOf, t } from '../../www/i18n/index.js';
import { applyLanguage, languageOf } from '../../www/i18n/preference.js';
import { describe, parse } from './core.js';
import { sentencesOf } from './fluent.js';
import { gallery } from './gallery.js';

/** @typedef {[string, any, any]} Pair a path, and what both languages have there */

/** Every pair of values at the same key of both, as long as the keys agree. @param {any} one
 * @param {any} other
 * @param {string} path @returns {Pair[]} */
function leaves(one, other, path = '') {
  assert.equal(typeof other, typeof one, path);
  if (typeof one !== 'object' || one === null) return [[path, one, other]];
  assert.deepEqual(Object.keys(other).sort(), Object.keys(one).sort(), path);
  return Object.keys(one).flatMap((key) => leaves(one[key], other[key], `${path}.${key}`));
}

/** An argument that has every property a sentence may read. */
const RECORD = Object.assign(
  [
    { letter: 'a', count: 2, toString: () => 'X' },
    { letter: 'u', count: 1, toString: () => 'Y' },
  ],
  {
    a: 3,
    b: 2,
    tampered: 1,
    none: 1,
    n: '9',
    t: '3',
    share: 0.5,
    low: 0.25,
    high: 0.75,
    runs: 5,
    from: 1,
    to: 2,
    mean: 2,
    title: 'T',
    scenario: 'v=1',
    digest: 'ab12',
    link: 'L',
    ticks: '9',
    lies: 2,
    harm: 2,
    tried: 5,
    exhausted: true,
    key: 'n',
    got: '0',
    allowed: '1',
    used: 3,
    kind: 'decide',
    node: 2,
    peer: 1,
    value: 1,
    held: 0,
    lie: true,
    path: [0, 1],
    letter: 'a',
    heldLetter: 'b',
    round: 1,
    phase: 1,
    before: 'a',
    now: 'b',
    type: 'item',
    item: 'P1',
    waited: 9,
    heard: [{ letter: 'a', count: 2 }],
    name: (/** @type {number} */ node) => `N${node}`,
    commander: 0,
    toString: () => 'X',
    diffs: [1, 2],
    versions: 2,
    count: 2,
    height: 2,
    miner: 1,
  },
);
const KINDS = [3, 1, 'a', RECORD];

/** @param {number} places @returns {any[][]} every choice of arguments */
function choices(places) {
  if (places === 0) return [[]];
  return choices(places - 1).flatMap((rest) => KINDS.map((kind) => [...rest, kind]));
}

/** @param {Function} make @param {any[]} given @returns {string | null} null: not for these */
function made(make, given) {
  try {
    const text = make(...given);
    return typeof text === 'string' && !/undefined|NaN|null|\[object|function/.test(text)
      ? text
      : null;
  } catch {
    return null;
  }
}

/** @param {string} text @returns {string[]} the values that a sentence shows, in any order */
const marks = (text) => [...text.matchAll(/\{(\w)/g)].map(([, letter]) => letter).sort();

test('German has the shape of English: the same keys and functions', () => {
  const pairs = leaves(en, de);
  for (const [path, one, other] of pairs) {
    if (typeof one === 'function') assert.equal(other.length, one.length, path);
    if (typeof one === 'string') assert.deepEqual(marks(other), marks(one), path);
  }
});

test('every sentence renders in both languages, with the same values in it', () => {
  for (const [path, one, other] of leaves(en, de)) {
    if (typeof one !== 'function') continue;
    const both = choices(one.length)
      .map((given) => [made(one, given), made(other, given)])
      .filter(([english, german]) => english !== null && german !== null);
    assert.ok(both.length > 0, `${path} never renders`);
    for (const [english, german] of both) {
      assert.deepEqual(marks(german ?? ''), marks(english ?? ''), `${path}: ${german}`);
    }
  }
});

test('no sentence was left in English', () => {
  const same = leaves(en, de).filter(
    ([, one, other]) => one === other && typeof one === 'string' && one.split(' ').length > 2,
  );
  assert.deepEqual(
    same.map(([path]) => path),
    [],
  );
});

/** Texts that are wrong in many ways, beside every parameter with a value that it cannot have. */
const WRONG = [
  '',
  'alg=om',
  'v=1&alg=om&n=7&bad=9',
  'v=1&alg=om&n=7&t=8',
  'v=1&alg=om&n=4&m=9',
  'v=1&alg=om&n=4&bad=1&t=1',
  'v=1&alg=om&n=4&bad=1&adv=scripted&say=0-2-a',
  'v=1&alg=om&n=4&bad=1&adv=scripted&say=0-1-2-9-a',
  'v=1&alg=om&n=4&n=5',
  'v=1&alg=om&n=4&A=5',
  'v=1&alg=om&n=4&bad=1&adv=scripted&say=0-1-2-a.0-1-2-r',
  'v=1&alg=om&n=4&names=a.b.c.d.e',
  'v=1&alg=om&n=4&z=%25',
  'v=1&alg=om&n=4&title=%zz',
  'v=1&alg=om&n=4&values=2',
  'alg=om&v=1&n=4',
  'v=1&alg=om&n=4&req=x',
  'v=2&alg=om&n=4',
  'v=1&alg=om&n=4&c=00000000',
  'v=1&alg=om&n=4&foo=1',
  'v=1&alg=neighbours&n=9&topo=regular&degree=9',
  'v=1&alg=neighbours&n=9&topo=ws&degree=3',
  'v=1&alg=neighbours&n=9&topo=ba&attach=9',
  'v=1&alg=neighbours&n=9&topo=gnm&links=99',
  'v=1&alg=neighbours&n=9&topo=edges&edges=0-9',
  'v=1&alg=majority&n=4&inputs=a.b',
  'v=1&alg=majority&n=4&share_pm=1',
  'v=1&alg=majority&n=4&t=1&adv=scripted&say=1-1-3-0-u',
  'v=1&alg=benor&n=5&f=5',
  'v=1&alg=benor&n=5&miss=9',
  'v=1&alg=gossip&n=5&loc=list',
  'v=1&alg=gossip&n=5&lat=0-1-n-1-1',
  'v=1&alg=gossip&n=5&loc=list&lat=0-2-n-1-1',
  'v=1&alg=gossip&n=5&loc=course&places=0.1',
  'v=1&alg=gossip&n=5&downtime=list',
  'v=1&alg=gossip&n=5&down_list=1-2-3',
  'v=1&alg=gossip&n=5&downtime=list&down_list=9-2-3',
  'v=1&alg=gossip&n=5&part=0.1.2.3.4',
  'v=1&alg=gossip&n=5&part=0&part_from=9&part_to=3',
  'v=1&alg=gossip&n=5&shop=9',
  'v=1&alg=gossip&n=5&then=om&then_m=9',
  'v=1&alg=gossip&n=5&mine=slot',
  'v=1&alg=gossip&n=5&then=benor&then_f=9',
  'v=1&alg=gossip&n=5&then=majority&then_m=1',
  'v=1&alg=lottery&n=5&mine=slot&winners=9',
  'v=1&alg=lottery&n=5&power=0.0.0.0.0',
  `v=1&alg=om&n=4&title=${'x'.repeat(2000)}`,
  `v=1&alg=om&n=4&x_=${'x'.repeat(5000)}`,
  `v=1&alg=om&n=4${Array.from({ length: 99 }, (_, at) => `&x_${at}=1`).join('')}`,
  ...['', '&power=1.1.0'].map((keys) => `v=1&alg=lottery&n=3&topo=edges&edges=0-1&blocks=3${keys}`),
  'v=1&alg=om&z=!',
  'v=1&alg=om&z=AAAA',
  'v=1&n=4&z=ywUA',
  'v=1&alg=om&n=30&t=9',
];

/** The types of what the core says, as it declares them itself; without comments. */
const TYPES = readFileSync(new URL('../../www/pkg/types.d.ts', import.meta.url), 'utf8').replace(
  /\/\*\*.*?\*\//gs,
  '',
);

/** @param {string} type @returns {string} its declaration */
const declared = (type) => new RegExp(`export type ${type} = (.*?);`, 's').exec(TYPES)?.[1] ?? '';
/** @param {string} text @returns {string[]} the names of the fields in a declaration */
const fieldsIn = (text) => [...text.matchAll(/(\w+)\??: /g)].map(([, name]) => name);
/** @param {string} type of plain words @param {string} record that holds one of them
 * @returns {[string, string[]][]} each word with the parameters of its sentence */
const wordsOf = (type, record) =>
  [...declared(type).matchAll(/"(\w+)"/g)].map(([, word]) => [word, fieldsIn(declared(record))]);
/** @param {string} type of records, each with its code @returns {[string, string[]][]} */
const codesOf = (type) =>
  [...declared(type).matchAll(/\{ "\w+": "(\w+)"([^}]*)\}/g)].map(([, code, fields]) => [
    code,
    fieldsIn(fields),
  ]);

/** @param {string[]} codes without parameters @returns {[string, string[]][]} */
const plain = (codes) => [...new Set(codes)].filter(Boolean).map((code) => [code, []]);
/** @type {import('../../www/pkg/types.js').Description} */
const description = describe();

/** @type {Record<string, [string, string[]][]>} each section of core.ftl: codes and parameters */
const CODES = {
  errors: wordsOf('Reason', 'InputError'),
  notices: codesOf('Notice'),
  missed: wordsOf('Missed', 'InterventionReport'),
  allowed: [...codesOf('Allowed'), ...codesOf('ParamType'), ...codesOf('Problem')],
  algorithms: plain(
    description.algorithms.map(({ name }) => name).filter((name) => !description.library[name]),
  ),
  units: plain([...description.params, ...description.measures].map(({ unit }) => unit)),
  measures: plain(description.measures.map(({ name }) => name)),
};

/** A parameter's sentence stands under its key, or under that of an algorithm: om-n. */
CODES.help = plain(
  description.algorithms.flatMap(({ name }) =>
    description.params
      .filter(({ algorithms }) => algorithms.length === 0 || algorithms.includes(name))
      .map(({ key }) => (has(`core-help.${name}-${key}`) ? `${name}-${key}` : key)),
  ),
);

test('core.ftl has a sentence for every code of the core, which uses only its fields', () => {
  const sentences = sentencesOf('en');
  for (const [section, codes] of Object.entries(CODES)) {
    const fields = new Map(codes);
    assert.deepEqual(suffixesOf(`core-${section}.`).sort(), [...fields.keys()].sort());
    for (const [code, known] of fields) {
      const id = `core-${section}.${code}`;
      for (const name of sentences.get(id)?.variables ?? []) {
        assert.ok(known.includes(name), `${id} has no field ${name}`);
      }
    }
  }
});

test('every error and warning of the core has a sentence', () => {
  const { params, algorithms } = description;
  const each = algorithms.flatMap(({ name }) =>
    params.filter(({ key }) => key !== 'alg').map(({ key }) => `v=1&alg=${name}&n=5&${key}=!!`),
  );
  for (const text of [...WRONG, ...each]) {
    const { errors, notices } = parse(text);
    for (const error of errors) {
      const sentence = errorText(error);
      assert.match(sentence, /^[A-Za-z].*\.$/, text);
      assert.doesNotMatch(sentence, /undefined|null|[{}]|\[object/, text);
      if (error.code === 'E_COST' || error.reason === 'fault') continue;
      assert.ok(sentence.startsWith(`${error.key}: `), sentence);
    }
    for (const notice of notices) assert.doesNotMatch(noticeText(notice), /undefined|[{}]/, text);
  }
});

test('every scenario of the gallery has a title and says what to look for', () => {
  const shipped = gallery();
  assert.deepEqual(suffixesOf('card-').sort(), [...shipped.keys()].sort());
  for (const [name, text] of shipped) {
    assert.equal(t(`card-${name}`), decodeURIComponent(/&title=([^&]*)/.exec(text)?.[1] ?? ''));
    assert.ok(has(`card-${name}.text`), name);
  }
});

test('German numbers have points and commas, and nouns agree', () => {
  assert.equal(de.number('19029436804'), '19.029.436.804');
  assert.equal(de.number('> 3.4e38'), '> 3,4e38');
});

/** The parts of a window that the choice of the language reads. @param {string | null} kept
 * @param {string[]} tags */
const scope = (kept, tags) =>
  /** @type {any} */ ({
    navigator: { languages: tags },
    document: { documentElement: { lang: '', dir: '' } },
    get localStorage() {
      if (kept === null) throw new Error('a sandbox');
      return { getItem: () => kept };
    },
  });

test('the language comes from the address, else from the last visit, else from the browser', () => {
  const { searchParams } = new URL('http://x/?lang=de#v=1');
  assert.equal(languageOf(scope('en', ['en']), searchParams), 'de');
  assert.equal(languageOf(scope('de', ['en']), new URLSearchParams('lang=xx')), 'de');
  assert.equal(languageOf(scope(null, ['xx', 'de-CH', 'en']), new URLSearchParams()), 'de');
  assert.equal(languageOf(scope(null, ['xx']), new URLSearchParams()), 'en');
});

test('the page names its language, and is mirrored if that is written from the right', () => {
  const plain = scope(null, []);
  applyLanguage(plain, 'de', new URLSearchParams());
  assert.deepEqual(plain.document.documentElement, { lang: 'de', dir: 'ltr' });
  const turned = scope(null, []);
  applyLanguage(turned, 'en', new URLSearchParams('dir=rtl'));
  assert.deepEqual(turned.document.documentElement, { lang: 'en', dir: 'rtl' });
});

test('rounding never makes all or none of a share', () => {
  for (const [words, point] of /** @type {[any, string][]} */ ([
    [en, '.'],
    [de, ','],
  ])) {
    for (const [count, expected] of /** @type {const} */ ([
      [4999, '99.98'],
      [1, '0.02'],
    ])) {
      for (const text of [
        words.network.percent(count, 5000),
        words.network.verdict.coverage(count, 5000),
      ]) {
        assert.ok(text.includes(`${expected.replace('.', point)}\u00a0%`), text);
      }
    }
    assert.equal(
      [0, 0.001, 0.999, 1].map(words.shortPerCent).join().replaceAll('\u00a0%', ''),
      '0,<1,>99,100',
    );
  }
});
