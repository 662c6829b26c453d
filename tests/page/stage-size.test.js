// Each example fills its stage, and has no text below 12 px, on the stages of all usual screens.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EXAMPLES } from '../../www/store/examples.js';
import { drawFrame, buildFrame, layOut } from '../../www/views/stage/frame.js';
import { sampleOf } from './support/level.js';
import { UNSENT } from './support/pictures.js';
import { measure } from './support/placed.js';
import { draw, sceneAt } from './support/stage.js';
import { load } from './support/store.js';

/** The stage without its legend, by window. */
const STAGES = {
  '1440x900': { width: 922, height: 624 },
  '1280x600': { width: 832, height: 350 },
  '1024x768': { width: 655, height: 502 },
  '390x664': { width: 390, height: 271 },
  '740x330': { width: 410, height: 227 },
  'a frame of 720x480': { width: 720, height: 345 },
  'a frame of 360x480': { width: 360, height: 327 },
};

for (const { name, text } of sampleOf(
  EXAMPLES.filter((one) => !UNSENT.includes(one.name)),
  { quick: 6 },
)) {
  test(`${name} spans 85 % of its stage in the end, and its texts have 12 px`, () => {
    const run = load(text);
    const troubles = Object.entries(STAGES).flatMap(([window, size]) => {
      const arrangement = layOut(sceneAt(run), size);
      return [0.1, 0.42, 1].flatMap((share) => {
        const now = Math.round(share * run.trace.header.ticks);
        const frame = buildFrame(sceneAt(run, { now }), arrangement);
        const { span, smallTexts } = measure({ size, draw: (pen) => drawFrame(pen, frame) });
        const found = share === 1 && span < 0.85 ? [`spans ${span}`] : smallTexts;
        return found.map((trouble) => `${window}: ${trouble}`);
      });
    });
    assert.deepEqual(troubles, [], text);
  });
}

test('in a narrow frame Raft still shows roles, terms and logs', () => {
  const scene = sceneAt(load('v=2&alg=raft&n=5'), { now: 900_000 });
  const { text } = draw(scene, STAGES['a frame of 360x480']);
  assert.equal(text.match(/>(leader|follower)</g)?.length, 5);
  assert.equal(text.match(/>term 1</g)?.length, 5);
  assert.equal(text.match(/data-entry="1"/g)?.length, 5);
  assert.doesNotMatch(text, /A ×/);
});

test('a node with a long name has a label', () => {
  for (const algorithm of ['gossip', 'neighbours', 'raft', 'lottery']) {
    const run = load(`v=2&alg=${algorithm}&n=4&names=Frankfurt%20am%20Main,Ulm,Hof,Bonn`);
    assert.match(draw(sceneAt(run), STAGES['1280x600']).text, /Fra[^<]*ain/, algorithm);
  }
});
