// Exports: a table from which the events can be read again, and a picture that another program can
// draw.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import sharp from 'sharp';
import { LIGHT_PALETTE } from '../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../www/draw/svg.js';
import { toCsvChunks } from '../../www/trace/csv.js';
import { emptyCellValue } from '../../www/trace/decode.js';
import { valueName } from '../../www/trace/votes.js';
import { toFileName } from '../../www/platform/browser.js';
import { svgOf } from './support/pictures.js';
import { load, storeAt, stagePicture } from './support/store.js';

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
    const [keys, ...lines] = readBack(toCsvChunks(trace));
    assert.equal(lines.length, events.length);
    lines.forEach((line, event) => {
      assert.equal(line.length, keys.length);
      const cell = Object.fromEntries(line.map((one, i) => [keys[i], one]));
      assert.equal(cell.value, valueName(header, events.value[event]) ?? '');
      assert.equal(
        cell.cause,
        events.cause[event] === emptyCellValue(events.cause) ? '' : `${events.cause[event]}`,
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
  const [keys, ...lines] = readBack(toCsvChunks(trace));
  const found = new Set(lines.map((line) => line[keys.indexOf('message_kind')]).filter(Boolean));
  assert.deepEqual([...found], ['a,"b"', "'=1+1", "'@x", "'+1+1"]);
});

test('no cell is a formula, whichever separator a spreadsheet expects', () => {
  const starts = ['', ' ', 'k;', 'k; ', 'k;"', 'k\t', 'k\n', 'k\r', 'k;;'];
  const texts = starts.flatMap((start) => [...'=+-@'].map((sign) => `${start}${sign}1+1;`));
  const py = `def start(me):\n for text in ${JSON.stringify(texts)}: me.send(1, kind=text, text=text)`;
  const { trace } = load(`v=2&alg=program&n=2&py=${encodeURIComponent(py)}`);
  assert.doesNotMatch([...toCsvChunks(trace)].join(''), /[,;\t\n\r][ "]*[=+\-@]/);
  const [keys, ...lines] = readBack(toCsvChunks(trace));
  const fields = lines.map((line) => line[keys.indexOf('fields')]).filter(Boolean);
  assert.deepEqual(new Set(fields.map((json) => JSON.parse(json).text)), new Set(texts));
});

test('the stage of every kind of run is plain SVG', () => {
  for (const text of [GENERALS, VOTE, SPREAD, MINED]) {
    const picture = stagePicture(storeAt(text), SIZE);
    assert.ok(picture, text);
    const svg = svgOf(picture, LIGHT_PALETTE);
    assert.match(svg, /^<svg [^>]*xmlns="http:\/\/www.w3.org\/2000\/svg"/, text);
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
  const picture = stagePicture(storeAt(GENERALS), SIZE);
  assert.ok(picture);
  const png = await drawnElsewhere(svgOf(picture, LIGHT_PALETTE));
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [900, picture.size.height]);
});

test('the outline of a text lies under its letters in programs without paint-order', () => {
  const { pen, tree } = svgPen({ width: 99, height: 20 }, LIGHT_PALETTE);
  pen.text('General 3', 9, 9, 'name');
  const texts = [...serializeSvg(tree).matchAll(/<text ([^>]*)>General 3</g)];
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

test('a file is named after its run, in the letters of its title', () => {
  assert.equal(
    toFileName('Seven generals, two traitors: every message counts'),
    'seven-generals-two-traitors-every-message-counts',
  );
  assert.equal(toFileName('../..'), 'run');
  for (const [title, name] of [
    ['Größe (Übung)', 'größe-übung'],
    ['U\u0308bung <b>', 'übung-b'],
    ['Задача 2: 拜占庭将军', 'задача-2-拜占庭将军'],
    ['सहमति', 'सहमति'],
    ['a/b\\c:d*e?f"g|h\u202ei\n.', 'a-b-c-d-e-f-g-h-i'],
    ['ä'.repeat(60), 'ä'.repeat(48)],
  ])
    assert.equal(toFileName(title), name);
});
