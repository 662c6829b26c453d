// The values of programs, in pictures, sentences, exports and faults.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { addFault } from '../../../www/scenario/faults.js';
import { setLies } from '../../../www/scenario/lies.js';
import { toCsvChunks } from '../../../www/trace/csv.js';
import { valueNames } from '../../../www/trace/votes.js';
import { eventText } from '../../../www/ui/events.js';
import { countsText, plainText } from '../../../www/ui/values.js';
import { storeAt, stagePicture } from '../support/store.js';

/** @param {string} scenario */
function open(scenario) {
  const store = storeAt(scenario, 0);
  const [run, parsed] = [store.run(), store.state().preview?.parsed];
  assert.ok(run && parsed);
  return { store, run, parsed, scenario, now: 0 };
}

test('the stage, the counts and the CSV show values as Python writes them', () => {
  const { store, run } = open('v=2&alg=leader&n=3&inputs=[(1,2),2.5,2.5]');
  const drawn = stagePicture(store, { width: 900, height: 700 });
  assert.ok(drawn);
  const { pen, tree } = svgPen(drawn.size, LIGHT_PALETTE);
  drawn.draw(pen);
  assert.match(serializeSvg(tree), />\w+ 2\.5</);
  const { header } = run.trace;
  assert.equal(plainText(countsText(header, header.inputs)), '2.5 ×2 · (1, 2) ×1');
  assert.match([...toCsvChunks(run.trace)].join(''), /,"\(1, 2\)",/);
});

test('a string is never read as markup, and a long one is cut', () => {
  const { run } = open(`v=2&alg=floodset&n=2&inputs=['}{r}','${'x'.repeat(150)}']`);
  const log = Array.from(run.trace.events.kind, (_, event) =>
    plainText(eventText(run, event)),
  ).join();
  assert.ok(log.includes("'}{r}'"));
  assert.match(log, /'x{22}…/);
});

test('a lie and an altered message get the value that was chosen', () => {
  const now = open(
    "v=2&alg=leader&n=2&faulty=0&strategy=honest&values=[1,2,3,4,5,6,7,8,'a','x.y']",
  );
  for (const [index, expected] of /** @type {const} */ ([
    [8, 'a'],
    [9, "'x.y'"],
  ])) {
    const value = valueNames(now.run.trace.header)[index];
    const altered = addFault(now, { kind: 'alter', message: 0, value });
    for (const { text } of [altered, setLies(now, 0, ['0-to-1-round-1'], value)]) {
      assert.equal(open(text).run.report.decisions[1], expected);
    }
  }
});
