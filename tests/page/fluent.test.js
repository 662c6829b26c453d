// The Fluent files of all languages agree with each other and with the code that uses them.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { normalize } from 'node:path';
import { test } from 'node:test';
import { FluentBundle, FluentResource } from '@fluent/bundle';
import { parseAst } from 'vite';
import { FOLDERS_BY_PART, readCatalogPart } from '../../www/build/catalogs.js';
import { LANGUAGES } from '../../www/i18n/catalogs.js';
import { scenarioTitle } from '../../www/i18n/core-texts.js';
import { hasTranslation, setLanguage, t } from '../../www/i18n/index.js';
import { GLOSSARY_LINK } from '../../www/ui/glossary.js';
import { nodesOf, sentencesOf } from './support/fluent.js';
import { namesIn } from './support/folders.js';

/** @import { Sentence } from './support/fluent.js' */

const WWW = new URL('../../www/', import.meta.url);
const read = (/** @type {string} */ file) => readFileSync(new URL(file, WWW), 'utf8');

const catalogs = new Map(Object.keys(LANGUAGES).map((tag) => [tag, sentencesOf(tag)]));
const english = sentencesOf('en');

/**
 * Each language has the terms that its grammar needs.
 * @param {string} id
 */
const isMessage = (id) => !id.startsWith('-');
const IDS = [...english.keys()].filter(isMessage);
/** @param {string[]} items */
const distinct = (items) => [...new Set(items)].sort();

/**
 * The variables of a sentence, and of the sentences in it.
 * @param {Map<string, Sentence>} catalog
 * @param {string} id
 * @param {'variables' | 'shown'} kind
 * @returns {string[]}
 */
function variablesOf(catalog, id, kind) {
  const sentence = catalog.get(id);
  if (!sentence) return [];
  const inner = sentence.references
    .filter(isMessage)
    .flatMap((to) => variablesOf(catalog, to, kind));
  return distinct([...sentence[kind], ...inner]);
}

/** @param {string} sentence */
const termsIn = (sentence) =>
  [...sentence.matchAll(new RegExp(GLOSSARY_LINK, 'g'))].map(([, term]) => term);

for (const [tag, catalog] of catalogs) {
  const textOf = (/** @type {string} */ id, from = catalog) => from.get(id)?.text ?? '';

  test(`${tag}: every reference and every link to the glossary has a target`, () => {
    const references = [...catalog.values()].flatMap((sentence) => sentence.references);
    const terms = IDS.filter((id) => id.startsWith('about-')).flatMap((id) => termsIn(textOf(id)));
    const targets = [...references, ...terms.map((term) => `term-${term}`)];
    assert.deepEqual(
      targets.filter((id) => !catalog.has(id)),
      [],
    );
  });
  if (tag === 'en') continue;

  test(`${tag} has the same ids as English`, () => {
    const missing = IDS.filter((id) => !catalog.has(id));
    const extra = [...catalog.keys()].filter((id) => isMessage(id) && !english.has(id));
    assert.deepEqual({ missing, extra }, { missing: [], extra: [] });
  });

  // Languages differ in what their grammar selects by, so only printed variables must agree.
  test(`${tag} shows the same variables as English`, () => {
    const differing = IDS.filter((id) => catalog.has(id)).flatMap((id) => {
      const [got, wanted] = [catalog, english].map((from) => variablesOf(from, id, 'shown').join());
      return got === wanted ? [] : `${id} shows (${got}), but in English (${wanted})`;
    });
    assert.deepEqual(differing, []);
  });

  test(`${tag} links to the same terms of the glossary as English`, () => {
    for (const page of IDS.filter((id) => /^about-[^.]*$/.test(id))) {
      const ids = IDS.filter((id) => id.startsWith(`${page}.`));
      const [got, wanted] = [catalog, english].map((from) =>
        ids.flatMap((id) => termsIn(textOf(id, from))),
      );
      assert.deepEqual(distinct(got), distinct(wanted), page);
    }
  });

  test(`${tag} has no sentence that was left in English`, () => {
    const sentences = IDS.filter((id) => /\p{L}{2,}\s\p{L}+\s\p{L}{2,}/u.test(textOf(id)));
    assert.deepEqual(
      sentences.filter((id) => textOf(id) === textOf(id, english)),
      [],
    );
  });
}

/** The nodes of the syntax tree of each script of the page. */
const scripts = readdirSync(WWW, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.js') && !/^(pkg|build)/.test(file))
  .map((file) => ({ file, nodes: nodesOf(parseAst(read(file))) }));
const code = scripts.flatMap(({ nodes }) => nodes);
const calls = code
  .filter(({ callee }) => ['t', 'tIfDefined', 'tFor'].includes(callee?.name))
  .map(({ callee, arguments: all }) => all.slice(callee.name === 'tFor' ? 1 : 0));
const inMarkup = [...read('index.html').matchAll(/data-(?:text|label)="(.*?)"/g)].map(
  ([, id]) => id,
);

/** A computed id names its area or its attribute. */
const ID_PATTERN = /^(?:[a-z]+[-.][\w.*-]*|\*\.[\w-]+)$/;

/**
 * The ids that an expression can be. `*` stands for a part that is computed.
 * @param {any} node
 * @returns {string[]}
 */
function patternsOf(node) {
  if (node.type === 'ConditionalExpression')
    return [node.consequent, node.alternate].flatMap(patternsOf);
  if (node.type === 'Literal') return [String(node.value)];
  if (node.type !== 'TemplateLiteral') return [];
  const pattern = node.quasis.map((/** @type {any} */ { value }) => value.raw).join('*');
  return ID_PATTERN.test(pattern) ? [pattern.replace(/-$/, '-*')] : [];
}

/** @type {Map<string, string[]>} The same patterns occur in many scripts and tests. */
const idsByPattern = new Map();

/**
 * @param {string} pattern
 * @returns {string[]}
 */
function idsMatching(pattern) {
  if (!ID_PATTERN.test(pattern) || !pattern.includes('*'))
    return english.has(pattern) ? [pattern] : [];
  const expression = new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '.*')}$`);
  const ids =
    idsByPattern.get(pattern) ??
    IDS.filter((id) => expression.test(id) || expression.test(replaced(id)));
  idsByPattern.set(pattern, ids);
  return ids;
}

test('every id that the page uses is defined', () => {
  const patterns = [...calls.flatMap(([id]) => patternsOf(id)), ...inMarkup];
  assert.deepEqual(
    patterns.filter((pattern) => idsMatching(pattern).length === 0),
    [],
  );
  assert.deepEqual(
    IDS.filter((id) => !hasTranslation(id)),
    [],
  );
});

/** The families and algorithms that have sentences of their own. */
const OWNERS = [
  'om-all',
  'generals',
  'votes',
  'payments',
  'programs',
  'om',
  'sm',
  'neighbours',
  'lottery',
  'gossip',
  'ben-or',
];

/**
 * Such a sentence is used where the one that it replaces is.
 * @param {string} id
 */
const replaced = (id) => id.replace(new RegExp(`^(${OWNERS.join('|')})-`), '');

test('every id is used', () => {
  const references = [...catalogs.values()].flatMap((catalog) =>
    [...catalog.values()].flatMap((sentence) => sentence.references),
  );
  // The build reads the first, and the command the others.
  const elsewhere = [
    'language',
    'program-help.*',
    'core-sweep.*',
    'core-measures.*',
    'core-units.*',
  ];
  // These ids begin with the name of a family.
  const ofFamilies = ['help.*', 'word.*', 'world.*', 'violation.*', 'node-name.first'];
  const patterns = distinct([
    ...code.flatMap(patternsOf),
    ...inMarkup,
    ...references,
    ...elsewhere,
    ...OWNERS.flatMap((name) => ofFamilies.map((id) => `${name}-${id}`)),
  ]);
  const used = new Set(patterns.flatMap(idsMatching));
  assert.deepEqual(
    IDS.filter((id) => !used.has(id) && !used.has(replaced(id))),
    [],
  );
});

/** The scripts that run only after the second download of translations. */
const WAITS_FOR_LATER =
  /^(programs|views.how-it-works|views.many-runs|ui.glossary|i18n.core|store.commands.edge-list)/;

for (const [part, folders] of Object.entries(FOLDERS_BY_PART)) {
  test(`no other folder needs the translations of ${part}, which are loaded on demand`, () => {
    const own = new Set(readCatalogPart('en', part).map(({ id }) => id));
    const isOwn = (/** @type {string} */ id) => own.has(id.split('.')[0]);
    // Shared code asks for a key such as `votes-neutral` only when it shows a run of that family.
    const isNeeded = (/** @type {string} */ id) => isOwn(id) && replaced(id) === id;
    const later = new Set(readCatalogPart('en', 'later').map(({ id }) => id));
    const fromCode = scripts
      .filter(({ file }) => !folders.some((folder) => file.startsWith(normalize(folder))))
      .flatMap(({ file, nodes }) => {
        const isMissing = (/** @type {string} */ id) =>
          isNeeded(id) && !(WAITS_FOR_LATER.test(file) && later.has(id.split('.')[0]));
        return nodes
          .flatMap(patternsOf)
          .filter((pattern) => idsMatching(pattern).length > 0)
          .filter((pattern) => idsMatching(pattern).every(isMissing));
      });
    const fromTranslations = [...catalogs.values()]
      .flatMap((catalog) => [...catalog])
      .flatMap(([id, { references }]) => (isOwn(id) ? [] : references.filter(isOwn)));
    assert.deepEqual([...fromCode, ...fromTranslations], []);
  });
}

test('only code that waits for the second download of translations uses them', () => {
  const ofAlgorithms = Object.keys(FOLDERS_BY_PART).flatMap((part) => readCatalogPart('en', part));
  const later = readCatalogPart('en', 'later')
    .filter(({ id }) => !ofAlgorithms.some((other) => other.id === id))
    .map(({ id }) => `${id}.`);
  const isLater = (/** @type {string} */ id) => later.some((start) => id.startsWith(start));
  const early = scripts
    .filter(({ file }) => !WAITS_FOR_LATER.test(file))
    .flatMap(({ nodes }) => nodes.flatMap(patternsOf))
    .filter((pattern) => idsMatching(pattern).length > 0 && idsMatching(pattern).every(isLater));
  assert.deepEqual(early, []);
});

test('importing a module needs no translation that is downloaded in parallel with it', async (context) => {
  const getMessage = context.mock.method(FluentBundle.prototype, 'getMessage');
  const entries = /^(algorithms.\w+.index|programs.(index|services)|app.dialogs.index|.*view)\.js$/;
  for (const { file } of scripts) if (entries.test(file)) await import(new URL(file, WWW).href);
  const first = new Set(readCatalogPart('en', 'first').map(({ id }) => id));
  const asked = getMessage.mock.calls.map(({ arguments: [id] }) => id);
  assert.deepEqual(
    asked.filter((id) => english.has(id) && !first.has(id)),
    [],
  );
});

test('a call that lists its arguments has those that each language needs', () => {
  const missing = calls.flatMap(([first, { properties } = { properties: [] }]) => {
    const given = properties?.map((/** @type {any} */ { key }) => key?.name);
    if (!given || given.includes(undefined)) return [];
    return patternsOf(first).flatMap((id) =>
      [...catalogs].flatMap(([tag, catalog]) =>
        variablesOf(catalog, id, 'variables')
          .filter((name) => !given.includes(name))
          .map((name) => `${tag}: ${id} needs $${name}`),
      ),
    );
  });
  assert.deepEqual(missing, []);
});

test('a missing argument and an unknown id fail the test in which they occur', () => {
  assert.throws(() => t('glossary-link'), /glossary-link: Unknown variable: \$term/);
  assert.throws(() => t('glossary-link', { term: undefined }), /\$term/);
  assert.throws(() => t('no-such-id'), /no-such-id/);
});

test('what a translation lacks or has broken is shown in English', async (context) => {
  context.after(() => setLanguage('en'));
  const broken = 'settings-title = {\nexample-raft-requests = Le\n  radeau\n';
  await setLanguage('fr', async () => new FluentResource(broken));
  assert.equal(scenarioTitle('Raft'), 'Le radeau');
  assert.equal(scenarioTitle('My own title'), 'My own title');
  assert.match(t('example-raft-requests.text'), /^Five nodes/);
  assert.equal(t('settings-title'), 'All settings');
  assert.equal(t('glossary-title'), 'Glossary');
});

test('every choice of the fault model is explained', () => {
  const choices = IDS.filter((id) => /^check-model-.*\./.test(id));
  assert.ok(choices.includes('check-model-problem.consensus'));
  assert.deepEqual(
    IDS.filter((id) => /^check-meaning-.*\./.test(id)),
    choices.map((id) => id.replace('model', 'meaning')),
  );
});

for (const [tag, catalog] of catalogs)
  test(`no translation or lesson in ${tag} assumes a mouse or a finger`, () => {
    const folder = `lessons/content/${tag}/`;
    const texts = [
      ...Array.from(catalog.values(), ({ text }) => text),
      ...namesIn(new URL(folder, WWW)).flatMap((file) => read(folder + file).split('\n')),
    ];
    assert.deepEqual(
      texts.filter((text) => /[ck]lick|\b(hover|mouse|maus|tap\b|antipp|tippe auf)/i.test(text)),
      [],
    );
  });
