// The space-time diagram of real runs, in the panel and on the stage: places lead back to their
// moments, every message has an arrow, 100,000 messages are counted instead, and phases have names.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../www/draw/palette.js';
import { pointBetween } from '../../www/draw/points.js';
import { serializeSvg, svgPen } from '../../www/draw/svg.js';
import { LIBRARY } from '../../www/programs/library.js';
import { TIME_SCALES, cachedTimeScale } from '../../www/trace/time-scale.js';
import { messageLine, visibleMessages } from '../../www/views/spacetime/arrows.js';
import { drawSpacetime, hitTest, nodePoint } from '../../www/views/spacetime/draw.js';
import { layOutSpacetime, zoomToFit } from '../../www/views/spacetime/layout.js';
import { findPhases } from '../../www/views/spacetime/phases.js';
import { nextMessage } from '../../www/views/spacetime/view.js';
import { scenarioOf } from './support/library.js';
import * as stage from './support/stage.js';
import { load } from './support/store.js';

/** @import { TimeScaleKind } from '../../www/trace/time-scale.js' */

const SIZE = { width: 520, height: 700 };
const WIDE = { width: 900, height: 500 };
const SEVEN = 'v=2&alg=om&n=7&t=2&rule=flat';
const VOTE = 'v=2&alg=neighbours&n=9&graph=random&t=2&strategy=silent&loss=0.2';

/** @param {string} text */
function sceneOf(text) {
  const run = load(text);
  return {
    run,
    trace: run.trace,
    index: run.index,
    now: run.trace.header.ticks,
    selection: null,
    hover: null,
  };
}

/**
 * @param {ReturnType<typeof sceneOf>} scene
 * @param {TimeScaleKind} timeScaleKind
 */
const whole = ({ run }, timeScaleKind, size = SIZE, zoom = zoomToFit(run, size, timeScaleKind)) =>
  layOutSpacetime(run, size, { timeScaleKind, zoom, scrollPosition: 0 });

/**
 * @param {Parameters<typeof drawSpacetime>[1]} scene
 * @param {Parameters<typeof drawSpacetime>[2]} layout
 */
function draw(scene, layout) {
  const { pen, tree } = svgPen(layout.size, LIGHT_PALETTE);
  drawSpacetime(pen, scene, layout);
  return serializeSvg(tree);
}

test('beside the lanes, the name of a phase is broken between its words and never cut', () => {
  for (const algorithm of LIBRARY) {
    const scene = sceneOf(scenarioOf(algorithm));
    const texts = draw(scene, whole(scene, 'events')).match(/(?<=>)[^<]+(?=<\/text>)/g) ?? [];
    assert.doesNotMatch(texts.join('\n'), /\w…\w/, algorithm.name);
    const [first] = findPhases(scene.run);
    if (first) assert.ok(texts.join('').includes(first.name), algorithm.name);
  }
});

test('later moments are never above earlier ones, and a height leads back to its moment', () => {
  for (const text of [SEVEN, VOTE, 'v=2&alg=ben-or&n=6&t=1', 'v=2&alg=om&n=1&t=0']) {
    const scene = sceneOf(text);
    const { ticks } = scene.trace.header;
    for (const timeScaleKind of TIME_SCALES) {
      const scale = cachedTimeScale(scene, timeScaleKind);
      let before = -1;
      for (let i = 0; i <= 200; i++) {
        const tick = (ticks * i) / 200;
        const position = scale.position(tick);
        assert.ok(
          position >= before && position <= scale.length,
          `${text} ${timeScaleKind} ${tick}: ${position}`,
        );
        assert.ok(
          Math.abs(scale.tickAt(position) - tick) <= ticks * 1e-6 + 1e-6,
          `${text} ${timeScaleKind} ${tick}`,
        );
        before = position;
      }
    }
  }
});

test('by events every tick with a row is one step', () => {
  const scene = sceneOf(SEVEN);
  const ticks = [...new Set(scene.trace.events.time)];
  const { position } = cachedTimeScale(scene, 'events');
  assert.deepEqual(
    ticks.map(position),
    ticks.map((_, i) => i),
  );
});

for (const { size, time, lanes } of /** @type {const} */ ([
  { size: SIZE, time: 'y', lanes: 'x' },
  { size: WIDE, time: 'x', lanes: 'y' },
])) {
  test(`in ${size.width} x ${size.height}, every message has an arrow along ${time}`, () => {
    const scene = sceneOf(SEVEN);
    for (const timeScaleKind of TIME_SCALES) {
      const layout = whole(scene, timeScaleKind, size);
      const ids = visibleMessages(scene, layout) ?? [];
      assert.deepEqual(
        [...ids].sort((a, b) => a - b),
        Array.from({ length: 156 }, (_, id) => id),
      );
      for (const id of ids) {
        const { from: start, to: end } = messageLine(scene, layout, id);
        assert.ok(end[time] > start[time] && end[lanes] !== start[lanes]);
        assert.ok([start, end].every(({ x, y }) => x < size.width && y < size.height));
      }
      const text = draw(scene, layout);
      assert.equal(text.match(/data-message=/g)?.length, 156);
      assert.doesNotMatch(text, /NaN|undefined|Infinity/);
    }
  });

  test(`in ${size.width} x ${size.height}, arrows and nodes are found where they are`, () => {
    const scene = sceneOf(SEVEN);
    const layout = whole(scene, 'events', size, 1);
    for (const id of (visibleMessages(scene, layout) ?? []).slice(0, 8)) {
      const line = messageLine(scene, layout, id);
      const points = [0.3, 0.5, 0.7].map((share) => pointBetween(line.from, line.to, share));
      assert.ok(
        points.some((point) => hitTest(scene, layout, point)?.id === id),
        String(id),
      );
    }
    assert.deepEqual(hitTest(scene, layout, nodePoint(layout, 4)), { kind: 'node', id: 4 });
  });
}

test('only what is in the window is drawn', () => {
  const scene = sceneOf(SEVEN);
  const { messages } = scene.trace;
  const layout = layOutSpacetime(scene.run, SIZE, {
    timeScaleKind: 'events',
    zoom: 0,
    scrollPosition: 900,
  });
  const seen = new Set(visibleMessages(scene, layout));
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
  assert.equal(visibleMessages(scene, layout), null);
  const text = draw(scene, layout);
  assert.match(text, /About [\d,]{7} messages, too many to draw/);
  const close = visibleMessages(scene, whole(scene, 'events', SIZE, 0));
  assert.ok(close && close.length < 100);
});

test('a message that is on its way at the end is not crossed out', () => {
  const scene = sceneOf('v=2&alg=paxos&n=5');
  const { header, messages } = scene.trace;
  assert.ok(messages.outcome.includes(header.outcomes.indexOf('cut')));
  assert.ok(!draw(scene, whole(scene, 'time')).includes(LIGHT_PALETTE.violated));
});

test('lies, silence and loss are marked', () => {
  const lies = sceneOf(SEVEN);
  const dashed = draw(lies, whole(lies, 'time')).match(/stroke-dasharray/g);
  assert.equal(dashed?.length, lies.index.lies.length);
  const lossy = sceneOf(VOTE);
  const { header, messages } = lossy.trace;
  const count = (/** @type {string} */ name) =>
    Array.from(messages.outcome).filter((outcome) => header.outcomes[outcome] === name).length;
  assert.ok(count('lost') > 0 && count('withheld') > 0);
  const layout = layOutSpacetime(
    lossy.run,
    { width: 520, height: 4000 },
    { timeScaleKind: 'time', zoom: -1, scrollPosition: 0 },
  );
  const text = draw(lossy, layout);
  const drawn = new Set(Array.from(text.matchAll(/data-message="(\d+)"/g), ([, id]) => Number(id)));
  const all = Array.from(messages.outcome, (_, id) => id);
  const silent = all.filter((id) => header.outcomes[messages.outcome[id]] === 'withheld');
  assert.ok(silent.slice(0, 50).every((id) => drawn.has(id)));
});

test('keys move from arrow to arrow', () => {
  const scene = sceneOf(SEVEN);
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

const PBFT = 'v=2&alg=pbft&n=4&jitter=0&inputs=a,a,a,a';

/**
 * @param {string} text
 * @param {number} now
 * @param {{ width: number, height: number }} [size]
 */
const onStage = (text, now, size) =>
  stage.draw(stage.sceneAt(load(text), { now, stage: { layout: 'spacetime' } }), size);

/**
 * The halo of a text is hidden from readers, and is left out.
 * @param {string} svg
 * @returns {string[]}
 */
const textsIn = (svg) =>
  Array.from(svg.matchAll(/(?<!aria-hidden="true")>([^<]+)<\/text>/g), ([, text]) => text);

test('PBFT has the three phases of its paper, also if delays vary', () => {
  const phases = findPhases(load(PBFT)).map(({ name, from, until }) => [name, from, until]);
  assert.deepEqual(phases, [
    ['pre-prepare', 0, 10_000],
    ['prepare', 10_000, 20_000],
    ['commit', 20_000, 30_000],
  ]);
  assert.deepEqual(
    findPhases(load(PBFT.replace('jitter=0', 'jitter=0.2'))).map(({ name }) => name),
    ['pre-prepare', 'prepare', 'commit'],
  );
});

test('the stage shows only the past, with the tally of each node', () => {
  const shown = (/** @type {number} */ now) =>
    textsIn(onStage(PBFT, now).text).filter((text) => /prepare$|commit|×|decides/.test(text));
  assert.deepEqual(shown(5_000), ['pre-prepare']);
  // Each backup has its own prepare and that of the primary.
  assert.deepEqual(shown(15_000), ['pre-prepare', 'prepare', '2×A', '2×A', '2×A']);
  assert.equal(shown(30_000).filter((text) => text === 'decides A').length, 4);
  assert.equal(onStage(PBFT, 5_000).text.match(/data-message=/g)?.length, 6);
});

test('on the stage, the window of a long run follows the playhead, and the nodes stay', () => {
  const text = 'v=2&alg=raft&n=5&until=2s';
  const { trace, index } = load(text);
  const frames = [0.3, 0.6, 0.9].map((share) => {
    const now = trace.messages.departed[Math.floor(share * trace.messages.length)] + 1;
    const frame = onStage(text, now, { width: 390, height: 300 });
    for (const id of index.inFlight(now)) assert.ok(frame.text.includes(`data-message="${id}"`));
    assert.ok(!frame.text.includes('data-message="0"'));
    assert.doesNotMatch(frame.text, /NaN|undefined|Infinity/);
    return frame;
  });
  assert.deepEqual(frames[0].layout.nodes, frames[2].layout.nodes);
});

test('a link cannot put space-time on a stage that has no button for the way back', () => {
  assert.equal(onStage(SEVEN, 0).isSpacetime, false);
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
  const layout = layOutSpacetime(scene.run, SIZE, {
    timeScaleKind: 'events',
    zoom: 0,
    scrollPosition: 0,
    steps,
  });
  const [first, second] = [0, 1].map((id) => messageLine(scene, layout, id));
  assert.deepEqual([first.from.y, second.from.y, first.to.y], [100, 150, 400]);
  assert.equal(Math.round(layout.tickAt(400)), arrived[0]);
  assert.doesNotMatch(draw(scene, layout), /NaN|undefined|Infinity/);
});
