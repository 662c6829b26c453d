// The space-time view of real runs: heights lead back to their moments, every message has an arrow,
// 100,000 messages are counted instead, and the causes of a decision are marked.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { decode } from '../../www/trace/decode.js';
import { TIME_SCALES, timeScaleOf } from '../../www/trace/time-scale.js';
import { indexTrace } from '../../www/trace/trace-index.js';
import { drawSpacetime, lineOf, messagesIn } from '../../www/views/spacetime/draw.js';
import { layOutSpacetime, zoomToFit } from '../../www/views/spacetime/layout.js';
import { nextMessage, hitTest } from '../../www/views/spacetime/view.js';
import { run } from './support/core.js';

/** @import { TimeScaleKind } from '../../www/trace/time-scale.js' */

const SIZE = { width: 520, height: 700 };
const SEVEN = 'v=2&alg=om&n=7&t=2&rule=flat';
const VOTE = 'v=2&alg=neighbours&n=9&graph=random&t=2&strategy=silent&loss=0.2';

/** @param {string} text */
function sceneOf(text) {
  const trace = decode(run(text).buffer);
  return {
    trace,
    index: indexTrace(trace),
    now: trace.header.ticks,
    selection: null,
    hover: null,
  };
}

/** @param {ReturnType<typeof sceneOf>} scene @param {TimeScaleKind} by @param {number} [zoom] */
const whole = (scene, by, zoom = zoomToFit(scene, SIZE, by)) =>
  layOutSpacetime(scene, SIZE, { by, zoom, scrolled: 0 });

/** @param {Parameters<typeof drawSpacetime>[1]} scene
 * @param {Parameters<typeof drawSpacetime>[2]} layout */
function draw(scene, layout) {
  const { pen, tree } = svgPen(SIZE, LIGHT);
  drawSpacetime(pen, scene, layout);
  return serialize(tree);
}

test('later moments are never above earlier ones, and a height leads back to its moment', () => {
  for (const text of [SEVEN, VOTE, 'v=2&alg=ben-or&n=6&t=1', 'v=2&alg=om&n=1&t=0']) {
    const scene = sceneOf(text);
    const { ticks } = scene.trace.header;
    for (const by of TIME_SCALES) {
      const scale = timeScaleOf(scene, by);
      let before = -1;
      for (let i = 0; i <= 200; i++) {
        const tick = (ticks * i) / 200;
        const height = scale.height(tick);
        assert.ok(height >= before && height <= scale.length, `${text} ${by} ${tick}: ${height}`);
        assert.ok(
          Math.abs(scale.moment(height) - tick) <= ticks * 1e-6 + 1e-6,
          `${text} ${by} ${tick}`,
        );
        before = height;
      }
    }
  }
});

test('by events every tick with a row is one step', () => {
  const scene = sceneOf(SEVEN);
  const ticks = [...new Set(scene.trace.events.time)];
  const { height } = timeScaleOf(scene, 'events');
  assert.deepEqual(
    ticks.map(height),
    ticks.map((_, i) => i),
  );
});

test('if the whole run is visible, every message has an arrow that goes downward', () => {
  const scene = sceneOf(SEVEN);
  for (const by of TIME_SCALES) {
    const layout = whole(scene, by);
    const ids = messagesIn(scene, layout) ?? [];
    assert.deepEqual(
      [...ids].sort((a, b) => a - b),
      Array.from({ length: 156 }, (_, id) => id),
    );
    for (const id of ids) {
      const { x1, y1, x2, y2 } = lineOf(scene, layout, id);
      assert.ok(y2 > y1 && x1 !== x2);
      assert.ok([x1, x2].every((x) => x > layout.left && x < SIZE.width));
    }
    const text = draw(scene, layout);
    assert.equal(text.match(/data-message=/g)?.length, 156);
    assert.doesNotMatch(text, /NaN|undefined|Infinity/);
  }
});

test('only what is in the window is drawn', () => {
  const scene = sceneOf(SEVEN);
  const { messages } = scene.trace;
  const layout = layOutSpacetime(scene, SIZE, { by: 'events', zoom: 0, scrolled: 900 });
  const seen = new Set(messagesIn(scene, layout));
  for (let id = 0; id < messages.length; id++) {
    const inside = messages.departed[id] <= layout.until && messages.arrived[id] > layout.from;
    assert.equal(seen.has(id), inside, String(id));
  }
  assert.ok(seen.size > 0 && seen.size < 60);
});

test('100,000 messages are counted, and drawn as arrows after zooming in', () => {
  const scene = sceneOf('v=2&alg=om&n=13&t=4&rule=flat');
  assert.ok(scene.trace.messages.length > 100_000);
  const layout = whole(scene, 'events');
  assert.equal(messagesIn(scene, layout), null);
  const text = draw(scene, layout);
  assert.match(text, /About [\d,]{7} messages, too many to draw/);
  const close = messagesIn(scene, whole(scene, 'events', 0));
  assert.ok(close && close.length < 100);
});

test('a message that is on its way at the end is not crossed out', () => {
  const scene = sceneOf('v=2&alg=paxos&n=5');
  const { header, messages } = scene.trace;
  assert.ok(messages.outcome.includes(header.outcomes.indexOf('cut')));
  assert.ok(!draw(scene, whole(scene, 'time')).includes(LIGHT.violated));
});

test('lies, silence and loss are marked', () => {
  const lies = sceneOf(SEVEN);
  assert.match(draw(lies, whole(lies, 'time')), new RegExp(`${LIGHT.violated}"[^>]*dasharray`));
  const lossy = sceneOf(VOTE);
  const { header, messages } = lossy.trace;
  const count = (/** @type {string} */ name) =>
    Array.from(messages.outcome).filter((outcome) => header.outcomes[outcome] === name).length;
  assert.ok(count('lost') > 0 && count('withheld') > 0);
  const layout = layOutSpacetime(
    lossy,
    { width: 520, height: 4000 },
    { by: 'time', zoom: -1, scrolled: 0 },
  );
  const text = draw(lossy, layout);
  const drawn = new Set(Array.from(text.matchAll(/data-message="(\d+)"/g), ([, id]) => Number(id)));
  const all = Array.from(messages.outcome, (_, id) => id);
  const silent = all.filter((id) => header.outcomes[messages.outcome[id]] === 'withheld');
  assert.ok(silent.slice(0, 50).every((id) => drawn.has(id)));
});

test('arrows and nodes are found where they are drawn, and keys move between arrows', () => {
  const scene = sceneOf(SEVEN);
  const layout = layOutSpacetime(scene, SIZE, { by: 'events', zoom: 1, scrolled: 0 });
  for (const id of (messagesIn(scene, layout) ?? []).slice(0, 8)) {
    const { x1, y1, x2, y2 } = lineOf(scene, layout, id);
    const found = [0.3, 0.5, 0.7].map(
      (u) => hitTest(scene, layout, x1 + u * (x2 - x1), y1 + u * (y2 - y1))?.id,
    );
    assert.ok(found.includes(id), String(id));
  }
  assert.deepEqual(hitTest(scene, layout, layout.x(4), 20), { kind: 'node', id: 4 });
  const start = nextMessage({ ...scene, now: 0 }, 1);
  assert.equal(start, 0);
  const walk = [Number(start)];
  for (let i = 0; i < 155; i++) {
    walk.push(Number(nextMessage({ ...scene, selection: { kind: 'message', id: walk[i] } }, 1)));
  }
  assert.equal(new Set(walk).size, 156);
  const last = walk[155];
  const back = nextMessage({ ...scene, selection: { kind: 'message', id: last } }, -1);
  assert.equal(back, walk[154]);
});

test('a message with a kind has a label once it is sent, and equal labels do not crowd', () => {
  const py = `def start(me):
    if me.id == 0: me.broadcast(kind='ping')
def receive(me, message):
    if me.id == 3: me.send(0, kind='pong')`;
  const scene = sceneOf(`v=2&alg=program&n=4&py=${encodeURIComponent(py)}`);
  const labels = (/** @type {number} */ tick) =>
    draw({ ...scene, now: tick }, whole(scene, 'time')).match(/(?<=>)p[io]ng(?=<)/g);
  assert.deepEqual(labels(0), ['ping']);
  assert.deepEqual(labels(scene.now), ['ping', 'pong']);
});

test('the steps of a counterexample happen at the height of their sentences', () => {
  const scene = sceneOf('v=2&alg=om&n=3&t=1');
  const { departed, arrived } = scene.trace.messages;
  const step = { text: '', node: 0, event: null, isCurrent: false };
  const steps = [
    { ...step, tick: departed[0], message: 0, top: 100 },
    { ...step, tick: departed[1], message: 1, top: 150 },
    { ...step, tick: arrived[0], message: 0, top: 400 },
  ];
  const layout = layOutSpacetime(scene, SIZE, { by: 'events', zoom: 0, scrolled: 0, steps });
  const [first, second] = [0, 1].map((id) => lineOf(scene, layout, id));
  assert.deepEqual([first.y1, second.y1, first.y2], [100, 150, 400]);
  assert.equal(Math.round(layout.moment(400)), arrived[0]);
  assert.doesNotMatch(draw(scene, layout), /NaN|undefined|Infinity/);
});
