// Everything that the documents name exists: the files and headings that they link to, the
// scenarios that they show, and the tests and commands that they tell people to run.
// tests/core/cli/documented_commands.rs runs the commands, and tests/browser/book.spec.js tests the
// built book.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { deckPage } from '../../www/build/decks.js';
import { parse, run } from './support/core.js';
import { DECKS } from './support/decks.js';
import { slowTest } from './support/slow-test.js';

const ROOT = new URL('../../', import.meta.url);
const FOLDERS = ['', 'docs/', 'docs/scenarios/', 'docs/decks/', 'crate/python/'];
/** The view, the language and the workflow that readers of the guides add. */
const EXAMPLES = /\/(sent\.\w+|fr|grade\.yml)$/;
/** File names that are generated, that readers add, or that are names of libraries. */
const FOREIGN_NAMES = ['types.js', 'bivouac_wasm.js', 'fr.ftl', 'Node.js', 'reveal.js'];
/** The scenario of docs/origins.md that has too many messages to run. */
const TOO_LARGE = 'v=2&alg=om&n=15&t=10&rule=flat&tie=first';

/**
 * @param {URL} file
 * @returns {string}
 */
const read = (file) => readFileSync(file, 'utf8');
const documents = FOLDERS.flatMap((folder) =>
  readdirSync(new URL(folder, ROOT))
    .filter((name) => name.endsWith('.md'))
    .map((name) => folder + name),
).map((path) => ({ path, url: new URL(path, ROOT), text: read(new URL(path, ROOT)) }));

/**
 * All matches of an expression, each with its document.
 * @param {RegExp} pattern
 */
const found = (pattern) =>
  documents.flatMap(({ path, url, text }) =>
    [...text.matchAll(pattern)].map(([all, part = all]) => ({ path, url, part })),
  );

/** @param {string} name */
const guide = (name) => read(new URL(`docs/${name}.md`, ROOT));

/**
 * Returns the ids that GitHub gives to the headings of a file.
 * @param {URL} file
 * @returns {string[]}
 */
const headings = (file) =>
  [...read(file).matchAll(/^#+ (.*)$/gm)].map(([, title]) =>
    title
      .toLowerCase()
      .replace(/[^\w\s-]/g, '')
      .replace(/\s/g, '-'),
  );

test('every link leads to a file, and to a heading in it', () => {
  const links = found(/\]\((?!https?:)([^)\s]+)\)/g);
  assert.ok(links.length > 50);
  const dead = links.filter(({ url, part }) => {
    const target = new URL(part, url);
    const heading = target.hash.slice(1);
    target.hash = '';
    return !existsSync(target) || (heading && !headings(target).includes(heading));
  });
  assert.deepEqual(
    dead.map(({ path, part }) => `${path}: ${part}`),
    [],
  );
});

test('the guides keep their released URLs and anchors', () => {
  const released = JSON.parse(read(new URL('tests/data/released-anchors.json', ROOT)));
  const lost = Object.entries(released).flatMap(([path, anchors]) => {
    const url = new URL(path, ROOT);
    const isKept = (id) => headings(url).includes(id) || read(url).includes(`id="${id}"`);
    return anchors.filter((id) => !isKept(id)).map((id) => `${path}#${id}`);
  });
  assert.deepEqual(lost, []);
});

test('the table of contents lists every guide by its title', () => {
  const listed = [...guide('SUMMARY').matchAll(/\[(.*)\]\((.*)\)/g)];
  const guides = documents.filter(({ path }) => /^docs\/(?!decks|SUMMARY)/.test(path));
  assert.deepEqual(
    listed.map(([, title, path]) => `docs/${path} # ${title}`).sort(),
    guides.map(({ path, text }) => `${path} ${text.split('\n')[0]}`).sort(),
  );
});

test('every file that is named is there', () => {
  const names = found(/(?<![\w./-])(?:crate|docs|tests|www|\.github)\/[\w./-]*\w/g);
  assert.ok(names.length > 30);
  const missing = names.filter(
    ({ part }) => !EXAMPLES.test(part) && !existsSync(new URL(part, ROOT)),
  );
  assert.deepEqual(
    missing.map(({ path, part }) => `${path}: ${part}`),
    [],
  );
});

test('every source file that a comment or a document names without its full path is there', () => {
  const files = ['crate', 'tests', 'www']
    .flatMap((folder) =>
      readdirSync(new URL(folder, ROOT), { recursive: true }).map((path) =>
        `${folder}/${path}`.replaceAll('\\', '/'),
      ),
    )
    .filter((path) => !/\/(pkg|target|node_modules)\//.test(path))
    .concat(
      readdirSync(ROOT),
      documents.map(({ path }) => path),
    );
  const names = new Set([...files.map((path) => path.split('/').at(-1)), ...FOREIGN_NAMES]);
  const sources = files.filter((path) => /\.(rs|js|ftl|md)$/.test(path) && path !== 'CHANGELOG.md');
  const missing = sources.flatMap((path) => {
    const text = read(new URL(path, ROOT));
    const prose = path.endsWith('.md') ? text : String(text.match(/^ *(\/\/|\/?\*|#).*/gm));
    const named = prose.match(/\w[\w.-]*\.(rs|js|ftl)\b/g) ?? [];
    return named.filter((name) => !names.has(name)).map((name) => `${path}: ${name}`);
  });
  assert.deepEqual(missing, []);
});

slowTest('every scenario runs', () => {
  // Where a moment has a name, the page finds its tick.
  const texts = new Set(
    found(/(?<=\(http\S*)v=2&\S*(?=\))|v=2&[^\s"`…]*[^\s"'`,.…]/g).map(({ part }) =>
      part.replaceAll('&amp;', '&').replace(/&at=[a-z-]+/, ''),
    ),
  );
  assert.ok(texts.size > 15);
  assert.ok(texts.delete(TOO_LARGE));
  assert.throws(() => run(TOO_LARGE), { code: 'E_COST' });
  for (const text of texts) {
    assert.deepEqual(parse(text).errors, [], text);
    assert.match(run(text).report.digest, /^\w{16}$/);
  }
});

test('each result of the two notebooks links to a run', () => {
  const text = guide('origins');
  const lastCells = [...text.matchAll(/\| (\[[^|]*\]) \|$/gm)];
  assert.equal(lastCells.length, 65);
  for (const link of lastCells.flatMap(([, cell]) => cell.split(', '))) {
    const definition = text.split(`\n${link.replace('[]', '')}: `)[1];
    assert.match(definition, /^\S*#v=2&/, link);
  }
});

test('the links of the README and the tutorial open the program that the tutorial prints', () => {
  const [, program] = guide('tutorial').match(/```python\n(.*?)```/s) ?? [];
  for (const text of [guide('tutorial'), read(new URL('README.md', ROOT))])
    assert.equal(decodeURIComponent(text.match(/&py=(\S*)/)?.[1] ?? ''), program);
});

test('every link to a lesson names one of its steps', () => {
  const links = found(/#lesson=([\w.-]*\w)/g);
  assert.ok(links.length > 30);
  for (const { path, part } of links) {
    const [name, step = 1] = part.split('.');
    const steps = read(new URL(`www/lessons/content/en/${name}.md`, ROOT)).match(/^## /gm) ?? [];
    assert.ok(Number(step) <= steps.length, `${path}: ${part}`);
  }
});

test('each slide has a note of two or three sentences', () => {
  for (const { note, title } of DECKS.flatMap(({ slides }) => slides))
    assert.ok([2, 3].includes(note.split(/(?<=[.?]) (?=[A-Z])/).length), title);
});

test('a deck keeps the dollars and braces of its Markdown', () => {
  const text = '$$5 $& {title} {slides}';
  assert.equal(deckPage(`## ${text}\n\n${text}`).split(text).length - 1, 3);
});

test('the build driver and Cargo have every command that the documents name', () => {
  const help = read(new URL('crate/xtask/src/main.rs', ROOT));
  const verbs = found(/cargo xtask (\w+)/g).map(({ part }) => part);
  assert.ok(verbs.length > 10);
  assert.deepEqual(
    verbs.filter((verb) => !help.includes(`\ncargo xtask ${verb} `)),
    [],
  );
  const tests = found(/cargo test --test core ([\w:]+)/g).map(
    ({ part }) => `tests/core/${part.replace(/::$/, '').replaceAll('::', '/')}`,
  );
  assert.deepEqual(
    tests.filter((path) => ![path, `${path}.rs`].some((name) => existsSync(new URL(name, ROOT)))),
    [],
  );
});

test('the reference credits the head start of a double spender to Rosenfeld', () => {
  assert.match(guide('scenarios/lottery'), /head start of one block as in Rosenfeld/);
});

test('the reference names what the program signed-messages decides without an order', () => {
  const [, value] = guide('scenarios/generals').match(/decides the first value, `(\w)/) ?? [];
  const { report } = run('v=2&alg=signed-messages&n=3&faulty=0&strategy=silent&inputs=b,b,b');
  assert.deepEqual(report.decisions.slice(1), [value, value]);
});
