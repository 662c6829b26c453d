// Everything that the documents name exists: the files and headings that they link to, the
// scenarios that they show, and the tests and commands that they tell people to run.
// tests/core/cli/documented_commands.rs runs the commands.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { deck, readOutlines } from '../../www/build/decks.js';
import { groupsOfGuides, guide, headingId } from '../../www/build/guides.js';
import { parse, run } from './support/core.js';
import { slowTest } from './support/slow-test.js';

const ROOT = new URL('../../', import.meta.url);
const FOLDERS = ['', 'docs/', 'crate/python/'];
/** The view, the language and the workflow that readers of the guides add. */
const EXAMPLES = /\/(sent\.\w+|fr|classroom\.yml)$/;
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

/**
 * @param {URL} file
 * @returns {string[]}
 */
const headings = (file) =>
  [...read(file).matchAll(/^#+ (.*)$/gm)].map(([, title]) => headingId(title));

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

test('the README lists every guide by its title', () => {
  const listed = groupsOfGuides().flatMap(({ entries }) => entries);
  const guides = documents.filter(({ path }) => path.startsWith('docs/'));
  assert.deepEqual(
    listed.map(({ name, title }) => `docs/${name}.md # ${title}`).sort(),
    guides.map(({ path, text }) => `${path} ${text.split('\n')[0]}`).sort(),
  );
});

slowTest('every table of a guide is rendered as a table', () => {
  for (const { name } of groupsOfGuides().flatMap(({ entries }) => entries)) {
    const prose = guide(name).replace(/<pre.*?<\/pre>/gs, '');
    assert.deepEqual(prose.match(/^(<p>)?\|.*/gm), null, `docs/${name}.md`);
  }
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
    found(/v=2&[^\s"`…]*[^\s"'`,.…]/g).map(({ part }) =>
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

test('each result of the two notebooks links to runs on the same site', () => {
  const lastCells = [...guide('origins').matchAll(/<td>(.*)<\/td>\n<\/tr>/g)];
  assert.equal(lastCells.length, 64);
  for (const link of lastCells.flatMap(([, cell]) => cell.split(', '))) {
    assert.match(link, /^<a href="\.\.\/index\.html(\?view=[a-z-]+)?#v=2&/);
  }
});

test('the three decks have a frame for each link of their outlines', () => {
  const outlines = guide('teaching').split('id="a-lecture-on').slice(1);
  const links = outlines.map((html) => html.split('</table>')[0].match(/(?<=index\.html#)[^"]*/g));
  const decks = readOutlines().map(deck);
  assert.equal(decks.length, 3);
  assert.deepEqual(
    decks.map((html) => html.match(/(?<=slide=\w+&amp;)[^"]*/g)),
    links,
  );
});

test('each slide has a note of two or three sentences', () => {
  for (const { note, title } of readOutlines().flatMap(({ slides }) => slides))
    assert.ok([2, 3].includes(note.split(/(?<=[.?]) (?=[A-Z])/).length), title);
});

test('a deck keeps the dollars, quotes and braces of its outline', () => {
  const text = '$$5 $& "{title}" {slides}';
  const outline = `### ${text}\n\n[Deck][d]\n\n|a|b|c|\n|-|-|-|\n|${text}|${text}|${text}|\n\n[d]: /docs/a.html`;
  const html = deck(readOutlines(outline)[0]);
  assert.equal(html.split('$$5 $&amp; &quot;{title}&quot; {slides}').length - 1, 5);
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
  assert.match(guide('scenarios'), /head start of one block as in Rosenfeld/);
});

test('the reference names what the program signed-messages decides without an order', () => {
  const [, value] = guide('scenarios').match(/decides the first value, <code>(\w)/) ?? [];
  const { report } = run('v=2&alg=signed-messages&n=3&faulty=0&strategy=silent&inputs=b,b,b');
  assert.deepEqual(report.decisions.slice(1), [value, value]);
});
