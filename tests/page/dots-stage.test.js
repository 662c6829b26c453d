// The picture of a network: nodes are inside and apart, the messages drawn in transit agree with
// the trace, the pointer finds what is drawn under it, and the same run always has the same
// picture.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SHAPE_CORNERS, valueStyle } from '../../www/draw/values.js';
import { load } from './support/store.js';
import { hitTest } from '../../www/views/stage/targets.js';
import { draw, sceneAt } from './support/stage.js';

const SIZES = [
  [390, 420],
  [708, 480],
  [1100, 680],
];
const NETWORKS = ['graph=random', 'graph=ring', 'graph=grid', 'graph=regular', 'graph=complete'];

/** @param {string} text */
const sceneOf = (text) => sceneAt(load(text));

test('nodes are inside and apart, and each is found where it is drawn', () => {
  for (const network of NETWORKS) {
    const scene = sceneOf(`v=2&alg=neighbours&n=25&t=5&rounds=3&${network}`);
    for (const [width, height] of SIZES) {
      const frame = draw(scene, { width, height });
      const r = frame.layout.outline.rx;
      frame.layout.nodes.forEach(({ x, y }, id) => {
        const where = `${network} in ${width} x ${height}`;
        assert.ok(x > r && x < width - r && y > r && y < height - r, where);
        assert.deepEqual(hitTest(frame, x, y), { kind: 'node', id }, where);
      });
    }
  }
});

test('the same network is laid out the same twice', () => {
  const text = 'v=2&alg=neighbours&n=40&graph=random&t=5&rounds=3';
  const [one, other] = [sceneOf(text), sceneOf(text)].map((scene) => draw(scene).text);
  assert.equal(one, other);
});

test('every message in flight is drawn once, and no other', () => {
  for (const text of [
    'v=2&alg=neighbours&n=9&graph=random&t=2&update=sync&rounds=4',
    'v=2&alg=ben-or&n=6&t=1',
    'v=2&alg=neighbours&n=12&graph=random&t=2&strategy=silent&rounds=4',
  ]) {
    const scene = sceneOf(text);
    const { departed, arrived, outcome } = scene.trace.messages;
    const silent = scene.trace.header.outcomes.indexOf('withheld');
    for (let i = 0; i < 20; i++) {
      const tick = Math.floor((scene.trace.header.ticks * i) / 19);
      const expected = Array.from(departed, (_, id) => id).filter(
        (id) => outcome[id] !== silent && departed[id] <= tick && tick < arrived[id],
      );
      const { drawn } = draw({ ...scene, now: tick });
      assert.deepEqual(
        [...drawn].sort((a, b) => a - b),
        expected,
        `${text} at ${tick}`,
      );
    }
  }
});

test('the bar under the network says how many of the loyal hold each value', () => {
  const scene = sceneOf('v=2&alg=majority&n=65&t=5&values=4');
  const { text } = draw(scene);
  const shown = Array.from(text.matchAll(/data-tally="(\w)" data-count="(\d+)"/g), ([, , count]) =>
    Number(count),
  );
  const inputs = scene.trace.header.inputs.slice(0, 60);
  assert.deepEqual(
    shown,
    [0, 1, 2, 3].map((value) => inputs.filter((one) => one === value).length),
  );
});

test('there is no bar until a node holds a value', () => {
  assert.doesNotMatch(draw(sceneOf('v=2&alg=gossip&n=7')).text, /data-tally/);
});

test('an accepted forgery has a letter, because a cross means that a message was rejected', () => {
  const scene = sceneOf(
    'v=2&alg=gossip&n=8&edges=0-1,1-2,1-3,2-6,3-4,3-5,5-7,6-7&faulty=1&gossip=push&ttl=7&signatures=off&graph_seed=3',
  );
  const { text } = draw({ ...scene, now: scene.trace.header.ticks });
  assert.match(text, /data-node="3".*>T<.*data-node="4"/);
});

test('the legend names liars', () => {
  const scene = {
    ...sceneOf('v=2&alg=neighbours&n=9&graph=random&t=2&update=sync&rounds=4'),
    now: 4000,
  };
  assert.ok(draw(scene).text.includes('>liar<'));
});

test('a node that only crashes has a cross and no mask, and the legend says which is which', () => {
  const MASK = 'M-11 -7Q0 -11 11 -7';
  const marks = (/** @type {string} */ settings, share = 1) => {
    const scene = sceneOf(`v=2&${settings}`);
    const { text } = draw({ ...scene, now: share * scene.trace.header.ticks });
    return [MASK, '>Byzantine<', 'data-crashed', '>crashed<'].filter((mark) => text.includes(mark));
  };
  assert.deepEqual(marks('alg=ben-or&n=6&t=1&strategy=flip'), [MASK, '>Byzantine<']);
  for (const settings of [
    'alg=ben-or&n=6&t=1&strategy=crash',
    'alg=floodset&n=4&t=1',
    'alg=om&n=4&m=1&t=0&schedule=crash-2-at-5ms',
  ]) {
    assert.deepEqual(marks(settings), ['data-crashed', '>crashed<'], settings);
    assert.ok(!marks(settings, 0).includes(MASK), settings);
  }
});

test('thousands of nodes are a field of squares, and the picture says so', () => {
  const scene = sceneOf('v=2&alg=gossip&n=1000&graph=regular&degree=6&gossip=flood');
  const { text, drawn } = draw({ ...scene, now: 45_000 });
  assert.deepEqual(drawn, []);
  assert.match(text, /1,000 nodes, one square each/);
  assert.match(text, /not drawn: 3,001 connections, [\d,]+ messages/);
});

test('tens of thousands of votes are not drawn, and the picture says how to see some', () => {
  const scene = sceneOf('v=2&alg=majority&n=160&t=9&values=3&strategy=equivocate');
  const { text } = draw({ ...scene, now: 5000 });
  assert.match(text, /select a node to see its messages/);
  assert.doesNotMatch(text, /NaN|undefined/);
  assert.ok(text.split('<path').length < 2000, String(text.length));
});

test('every value that can be voted about has a letter, a hue and a shape of its own', () => {
  const looks = [...'abcdefghu'].map(valueStyle);
  for (const part of /** @type {const} */ (['letter', 'token', 'shape'])) {
    assert.equal(new Set(looks.map((look) => look[part])).size, looks.length, part);
  }
  for (const { shape } of looks) assert.ok(SHAPE_CORNERS[shape].length >= 3);
});
