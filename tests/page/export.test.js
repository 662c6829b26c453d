// Exports: tables from which the trace can be read again, and pictures that look the same as SVG
// and as PNG.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { t } from '../../www/i18n/index.js';
import { csvOf, csvOfCells } from '../../www/trace/csv.js';
import { absent } from '../../www/trace/decode.js';
import { valueName } from '../../www/trace/votes.js';
import { asPng, asSvg } from '../../www/ui/picture.js';
import { fileName } from '../../www/platform/browser.js';
import { VIEWS, viewsOf } from '../../www/views/index.js';
import * as log from '../../www/views/log/picture.js';
import * as spacetime from '../../www/views/spacetime/view.js';
import { load, storeAt } from './support/store.js';
import { outcomeTable } from '../../www/ui/many-runs.js';

/** @import { Cells } from '../../www/trace/csv.js' */
/** @import { Run } from '../../www/trace/run.js' */
/** @import { ExportTable } from '../../www/views/index.js' */

const SIZE = { width: 900, height: 800 };
const GENERALS = 'v=1&alg=om&n=7&t=2&rule=flat';
const VOTE = 'v=1&alg=neighbours&n=9&t=2&adv=silent&loss_pm=200';
const SETTLED = 'v=1&alg=gossip&n=9&t=2&produce_count=3&loc=course&until=2500000&then=majority';
const MINED =
  'v=1&alg=lottery&n=9&bad=8&adv=private&topo=complete&gossip=flood&ties=8' +
  '&produce_from=0&produce_count=2&mine_mean=1000000&blocks=12';

test('every row and message of a run is a line that reads back', () => {
  for (const text of [GENERALS, VOTE, 'v=1&alg=benor&n=6&t=1']) {
    const { trace, index } = load(text);
    for (const name of /** @type {const} */ (['rows', 'messages'])) {
      const lines = [...csvOf(trace, name)].join('').trimEnd().split('\n');
      const keys = lines[0].split(',');
      assert.equal(lines.length, trace[name].length + 1);
      const cells = (/** @type {number} */ position) =>
        Object.fromEntries(lines[position + 1].split(',').map((cell, i) => [keys[i], cell]));
      for (let position = 0; position < trace[name].length; position++) {
        const cell = cells(position);
        assert.equal(Object.keys(cell).length, keys.length);
        assert.equal(cell.value, valueName(trace.header, trace[name].value[position]) ?? '');
        const cause = trace[name].cause[position];
        assert.equal(cell.cause, cause === absent(trace[name].cause) ? '' : String(cause));
        if (name === 'rows') {
          assert.equal(cell.kind, trace.header.kinds[trace.rows.kind[position]]);
          assert.equal(cell.time, String(trace.rows.time[position]));
        } else {
          const path = trace.header.commander === null ? '' : index.path(position).join('>');
          assert.equal(cell.path, path);
          assert.equal(cell.outcome, trace.header.outcomes[trace.messages.outcome[position]]);
        }
      }
    }
  }
});

/** The exports of each view, by its name. */
const MODULES = new Map(
  await Promise.all(
    VIEWS.map(async (view) => /** @type {const} */ ([view.name, await view.load()])),
  ),
);

test('every view with a picture draws it for the runs that it applies to', async () => {
  for (const text of [GENERALS, VOTE, SETTLED, MINED]) {
    const store = storeAt(text);
    for (const { name, load: loadView } of viewsOf(store.state())) {
      const { picture: draw, hasPicture = () => true, pictureSize } = await loadView();
      if (!draw || !hasPicture(store)) continue;
      const picture = draw(store, SIZE);
      assert.ok(picture && pictureSize, `${name} of ${text}`);
      const svg = await asSvg(picture, 'digest & "more"', LIGHT).text();
      assert.match(svg, /^<svg [^>]*xmlns="http:\/\/www.w3.org\/2000\/svg"/, name);
      assert.match(svg, />digest &amp; &quot;more&quot;</, name);
      assert.doesNotMatch(svg, /NaN|undefined|Infinity|paint-order/, name);
      assert.ok(svg.length > 5000, name);
    }
  }
});

/** Draws a file with librsvg, as many programs do. @param {string} input @returns {Buffer} */
const drawnElsewhere = (input) => execFileSync('rsvg-convert', { input, maxBuffer: 1e8 });
const missing = spawnSync('rsvg-convert', ['--version']).error
  ? 'rsvg-convert is missing: apt-get install librsvg2-bin'
  : false;

test('an exported picture opens in another program', { skip: missing }, async () => {
  for (const [text, name] of [
    [GENERALS, 'stage'],
    [GENERALS, 'graph'],
  ]) {
    const picture = MODULES.get(name)?.picture?.(storeAt(text), SIZE);
    assert.ok(picture, name);
    const png = drawnElsewhere(await asSvg(picture, 'caption', LIGHT).text());
    assert.deepEqual(
      [png.readUInt32BE(16), png.readUInt32BE(20)],
      [picture.size.width, picture.size.height + 26].map(Math.round),
      name,
    );
  }
});

test('the outline of a text lies under its letters in programs without paint-order', () => {
  const { pen, tree } = svgPen({ width: 99, height: 20 }, LIGHT);
  pen.text('General 3', 9, 9, 'name');
  const texts = [...serialize(tree).matchAll(/<text ([^>]*)>General 3</g)];
  assert.deepEqual(
    texts.map(([, attributes]) => /stroke=/.test(attributes)),
    [true, false],
  );
});

/** Reads a CSV file. @param {Iterable<string>} pieces @returns {string[][]} */
function readBack(pieces) {
  const cells = /("(?:[^"]|"")*"|[^,\n]*)(,|\n|$)/gy;
  /** @type {string[][]} */
  const lines = [[]];
  for (const [, cell, end] of [...pieces].join('').matchAll(cells)) {
    lines[lines.length - 1].push(
      cell.startsWith('"') ? cell.slice(1, -1).replaceAll('""', '"') : cell,
    );
    if (end === '\n') lines.push([]);
  }
  return lines.slice(0, -1);
}

/** @param {Cells} cells */
const asText = (cells) => cells.map((line) => line.map((cell) => String(cell ?? '')));

test('a table of any cells reads back as it was', () => {
  const cells = [
    ['plain', 'with, comma', 'with "quotes"'],
    [1, null, 'two\nlines'],
    ['', -2, 'é'],
  ];
  assert.deepEqual(readBack(csvOfCells(cells)), asText(cells));
});

/** The tables of all views, by name. @returns {Record<string, ExportTable>} */
const tables = () => Object.assign({}, ...[...MODULES.values()].map(({ tables: own }) => own));

test('every table of every kind of run is a rectangle that reads back', () => {
  const all = tables();
  /** @type {Set<string>} */
  const seen = new Set();
  for (const text of [GENERALS, VOTE, 'v=1&alg=benor&n=6&t=1', SETTLED, MINED]) {
    for (const share of [0, 0.5, 1]) {
      const store = storeAt(text, share);
      const known = /** @type {Run} */ (store.run());
      for (const [name, { has, cells }] of Object.entries(all)) {
        if (!has(store.state(), known)) continue;
        seen.add(name);
        const made = cells(store.state(), known);
        assert.ok(
          made.every((line) => line.length === made[0].length),
          `${name} of ${text}`,
        );
        assert.deepEqual(readBack(csvOfCells(made)), asText(made), `${name} of ${text}`);
        assert.doesNotMatch(String(made), /NaN|undefined/, `${name} of ${text}`);
      }
    }
  }
  const expected = Object.keys(all).filter((name) => name !== 'map' && name !== 'sweep');
  assert.deepEqual([...seen].sort(), expected.sort());
});

test('every table has a title', () => {
  for (const name of Object.keys(tables())) assert.ok(t(`export-table.${name}`), name);
});

test('the tables agree with the result of the run', () => {
  const generals = storeAt(GENERALS, 1);
  const nodes = tables().nodes.cells(generals.state(), /** @type {Run} */ (generals.run()));
  assert.deepEqual(nodes[0].slice(0, 5), ['node', 'name', 'role', 'holds', 'decided']);
  assert.deepEqual(nodes.map((line) => line[2]).slice(1), [
    'commander',
    'loyal',
    'loyal',
    'loyal',
    'loyal',
    'faulty',
    'faulty',
  ]);
  assert.equal(nodes[3][4], 'r', 'the flat vote disobeys');

  const settled = storeAt(SETTLED, 1);
  const known = /** @type {Run} */ (settled.run());
  const shown = tables().table.cells(settled.state(), known);
  const falses = shown.slice(1, -2).reduce((sum, line) => sum + Number(line[1]), 0);
  const counted = shown
    .slice(1, -2)
    .flat()
    .filter((cell) => cell === 'False').length;
  assert.equal(counted, falses);
  const verdicts = tables().settled.cells(settled.state(), known);
  assert.equal(verdicts.length, 1 + (known.index.items?.list.length ?? 0));

  const mined = storeAt(MINED, 1);
  const blocks = tables().blocks.cells(mined.state(), /** @type {Run} */ (mined.run()));
  const heads = blocks.slice(1).reduce((sum, line) => sum + Number(line[6]), 0);
  assert.equal(heads, 9, 'every node’s chain ends somewhere');
});

test('no name becomes a formula in a spreadsheet', () => {
  const store = storeAt("v=1&alg=om&n=4&t=1&names=A.%3Dcmd%7C'%2FC%20calc'!A0.-1.%40x", 1);
  const cells = tables().nodes.cells(store.state(), /** @type {Run} */ (store.run()));
  const lines = [...csvOfCells(cells)].join('').split('\n');
  assert.match(lines[2] ?? '', /^1,'=cmd\|'\/C calc'!A0,/);
  assert.match(lines[3] ?? '', /^2,-1,/);
  assert.match(lines[4] ?? '', /^3,'@x,/);
  assert.equal(
    [...csvOfCells([['+1+1', '\t=1', -2, '=1,2']])].join(''),
    "'+1+1,'\t=1,-2,\"'=1,2\"\n",
  );
});

test('the table of many runs has a column for each measure', () => {
  const spread = { n: 1, sum: 2, mean: 2, p50: 2, p90: 2, max: 2, bars: [] };
  const row = (/** @type {string} */ n, /** @type {object} */ more) =>
    /** @type {any} */ ({
      cell: { n },
      outcome: {
        runs: 3,
        refused: 0,
        errors: 0,
        distributions: { rounds: spread, ...more },
        verdicts: { agreed: { count: 3, share: 1, low: 0.4, high: 1 } },
      },
    });
  const rows = [row('4', {}), { cell: { n: '5' }, outcome: null }, row('9', { tosses: spread })];
  const [head, ...body] = outcomeTable(rows);
  const columns = ['n', 'runs', 'errors', 'agreed', 'agreed_low', 'rounds_p90', 'tosses_mean'];
  assert.deepEqual(
    body.map((line) => columns.map((name) => line[head.indexOf(name)])),
    [
      ['4', 3, 0, 3, 0.4, 2, null],
      ['5', null, null, null, null, null, null],
      ['9', 3, 0, 3, 0.4, 2, 2],
    ],
  );
});

test('the log as text has every event once, in its order', () => {
  const store = storeAt(GENERALS);
  const known = /** @type {Run} */ (store.run());
  const lines = [...log.text(store, known)].join('').trimEnd().split('\n');
  assert.equal(lines.length, known.trace.rows.length);
  assert.deepEqual(
    lines.map((line) => Number(line.split('\t')[0])),
    Array.from(known.trace.rows.time),
  );
});

/** A canvas that notes the texts on it. @param {string[]} texts
 * @param {(pixel: number) => number} [given] what it gives back of a pixel */
function canvasFor(texts, given = (pixel) => pixel) {
  /** @type {number[]} */
  const pixels = [];
  const own = {
    globalAlpha: 1,
    fillStyle: '',
    fillText: (/** @type {string} */ text) => texts.push(text),
    fillRect: () => pixels.push(...Buffer.from(`${own.fillStyle.slice(1)}ff`, 'hex')),
    getImageData: () => ({ data: pixels.map(given) }),
  };
  const context = new Proxy(own, {
    get: (target, key) => (key in target ? Reflect.get(target, key) : () => {}),
    set: (target, key, value) => key !== 'fillStyle' || Reflect.set(target, key, value),
  });
  // Node has no Path2D, and this test only needs the texts.
  globalThis.Path2D ??= /** @type {any} */ (class {});
  return /** @type {any} */ ({
    getContext: () => context,
    toBlob: (/** @type {(blob: Blob) => void} */ done) => done(new Blob(['png'])),
  });
}

test('if a browser returns noise instead of the picture, no PNG is saved', async () => {
  const picture = spacetime.picture(storeAt(GENERALS), SIZE);
  assert.ok(picture);
  assert.equal(
    await asPng(
      picture,
      'caption',
      LIGHT,
      canvasFor([], () => 255),
    ),
    null,
  );
});

test('a PNG is drawn by the same strokes as the SVG', async () => {
  const store = storeAt(GENERALS);
  const picture = spacetime.picture(store, SIZE);
  assert.ok(picture);
  /** @type {string[]} */
  const texts = [];
  const canvas = canvasFor(texts);
  const blob = await asPng(picture, 'caption', LIGHT, canvas);
  assert.equal(await blob?.text(), 'png');
  assert.deepEqual([canvas.width, canvas.height], [1800, 1652]);
  const svg = await asSvg(picture, 'caption', LIGHT).text();
  const written = Array.from(svg.matchAll(/<text ([^>]*)>([^<]*)</g))
    .filter(([, attributes]) => !attributes.includes('aria-hidden'))
    .map(([, , text]) => text);
  assert.deepEqual(texts, written);
});

test('a file is named after its run, in plain letters', () => {
  assert.equal(
    fileName('Seven generals, two traitors: every message counts'),
    'seven-generals-two-traitors-every-message-counts',
  );
  assert.equal(fileName('../..'), 'run');
  assert.equal(fileName('Größe <b>'), 'gro-e-b');
});
