// Exports: a table from which the events can be read again, and a picture that looks the same as SVG
// and as PNG.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import sharp from 'sharp';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { csvOf } from '../../www/trace/csv.js';
import { absent } from '../../www/trace/decode.js';
import { valueName } from '../../www/trace/votes.js';
import { asPng, asSvg } from '../../www/ui/picture.js';
import { fileName } from '../../www/platform/browser.js';
import * as stage from '../../www/views/stage/view.js';
import { load, storeAt } from './support/store.js';

const SIZE = { width: 900, height: 800 };
const GENERALS = 'v=2&alg=om&n=7&t=2&rule=flat';
const VOTE = 'v=2&alg=neighbours&n=9&graph=random&t=2&strategy=silent&loss=0.2';
const SPREAD = 'v=2&alg=gossip&n=9&client=conflicting&t=2&payments=3&network=p2psimpy&until=2.5s';
const MINED =
  'v=2&alg=lottery&n=9&faulty=8&strategy=private&graph=complete&gossip=flood' +
  '&payments=2&block_time=1s&blocks=12';

test('every event of a run is a line that reads back', () => {
  for (const text of [GENERALS, VOTE, 'v=2&alg=ben-or&n=6&t=1']) {
    const { trace } = load(text);
    const { header, events } = trace;
    const [keys, ...lines] = readBack(csvOf(trace));
    assert.equal(lines.length, events.length);
    lines.forEach((line, event) => {
      assert.equal(line.length, keys.length);
      const cell = Object.fromEntries(line.map((one, i) => [keys[i], one]));
      assert.equal(cell.value, valueName(header, events.value[event]) ?? '');
      assert.equal(
        cell.cause,
        events.cause[event] === absent(events.cause) ? '' : `${events.cause[event]}`,
      );
      assert.equal(cell.kind, header.kinds[events.kind[event]]);
      assert.equal(cell.time, String(events.time[event]));
    });
  }
});

test('any kind of message reads back, and none becomes a formula in a spreadsheet', () => {
  const kinds = ['a,"b"', '=1+1', '@x', '+1+1'];
  const py = `def start(me):\n    for kind in ${JSON.stringify(kinds)}: me.send(1, kind=kind)\n`;
  const { trace } = load(`v=2&alg=program&n=2&py=${encodeURIComponent(py)}`);
  const [keys, ...lines] = readBack(csvOf(trace));
  const found = new Set(lines.map((line) => line[keys.indexOf('message_kind')]).filter(Boolean));
  assert.deepEqual([...found], ['a,"b"', "'=1+1", "'@x", "'+1+1"]);
});

test('the stage of every kind of run is a file with a caption', async () => {
  for (const text of [GENERALS, VOTE, SPREAD, MINED]) {
    const picture = stage.picture(storeAt(text), SIZE);
    assert.ok(picture, text);
    const svg = await asSvg(picture, 'digest & "more"', LIGHT).text();
    assert.match(svg, /^<svg [^>]*xmlns="http:\/\/www.w3.org\/2000\/svg"/, text);
    assert.match(svg, />digest &amp; &quot;more&quot;</, text);
    assert.doesNotMatch(svg, /NaN|undefined|Infinity|paint-order/, text);
    assert.ok(svg.length > 5000, text);
  }
});

/**
 * Draws a file with librsvg, as many programs do.
 * @param {string} input
 * @returns {Promise<Buffer>} a PNG
 */
const drawnElsewhere = (input) => sharp(Buffer.from(input)).png().toBuffer();

test('an exported picture opens in another program', async () => {
  const picture = stage.picture(storeAt(GENERALS), SIZE);
  assert.ok(picture);
  const png = await drawnElsewhere(await asSvg(picture, 'caption', LIGHT).text());
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [900, 826]);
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

/**
 * Reads a CSV file.
 * @param {Iterable<string>} pieces
 * @returns {string[][]}
 */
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

/**
 * A canvas that notes the texts on it.
 * @param {string[]} texts
 * @param {(pixel: number) => number} [given] what it gives back of a pixel
 */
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
  const picture = stage.picture(storeAt(GENERALS), SIZE);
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
  const picture = stage.picture(store, SIZE);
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
