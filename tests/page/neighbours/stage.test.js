// The stage of a majority among neighbours: what it chooses to show, and the edits that it offers.
// claims.test.js checks that what it shows is true.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toggleEdges } from '../../../www/algorithms/neighbours/actions.js';
import { picture } from '../../../www/algorithms/neighbours/diagram.js';
import { resolveStyle } from '../../../www/draw/styles.js';
import { valueStyle } from '../../../www/draw/values.js';
import { setInputs } from '../../../www/scenario/inputs.js';
import { toggleFaulty } from '../../../www/scenario/roles.js';
import { drawFrame } from '../../../www/views/stage/frame.js';
import { linkPaths } from '../../../www/views/stage/links.js';
import { bentRoute } from '../../../www/views/stage/route.js';
import { hitTest } from '../../../www/views/stage/targets.js';
import { marksOf } from '../claims/observe.js';
import { parse } from '../support/core.js';
import { byLevel } from '../support/level.js';
import { troublesOf } from '../support/placed.js';
import { slowTest } from '../support/slow-test.js';
import { draw, sceneAt } from '../support/stage.js';
import { load, storeAt } from '../support/store.js';

const RING = 'v=2&alg=neighbours&n=6&graph=ring&inputs=a,b,a,b,a,b';
const GROUPS = 'v=2&alg=neighbours&n=6&edges=0-1,0-2,1-2,2-3,3-4,3-5,4-5&inputs=a,a,a,b,b,b';
/** The stage on a laptop and on a phone. */
const SIZES = [
  { width: 832, height: 350 },
  { width: 390, height: 271 },
];

/** @param {Parameters<typeof draw>} args */
const marksOn = (...args) => marksOf((pen) => drawFrame(pen, draw(...args)));

test('a cycle and a fixed point are named, but only at the end', () => {
  const endings = { cycle: `${RING}&update=sync`, 'fixed-point': GROUPS };
  for (const [name, text] of Object.entries(endings)) {
    const run = load(text);
    const { ticks } = run.trace.header;
    assert.ok(draw(sceneAt(run, { now: ticks })).text.includes(`data-ending="${name}"`), name);
    assert.doesNotMatch(draw(sceneAt(run, { now: ticks - 1 })).text, /data-ending/);
  }
});

test('at the end of a sampled vote, only the turn of a selected node is explained', () => {
  const run = load(`${GROUPS}&sample=2`);
  const tick = run.trace.header.ticks;
  assert.doesNotMatch(draw(sceneAt(run, { now: tick })).text, /data-explains/);
  const scene = sceneAt(run, { now: tick, selection: { kind: 'node', id: 4 } });
  assert.match(draw(scene).text, /data-explains="4"/);
});

test('every node has its number, at the same place', () => {
  for (const graph of ['n=9', 'n=25&t=3', 'n=12&graph=ring', 'n=12&graph=regular&degree=3']) {
    const scene = sceneAt(load(`v=2&alg=neighbours&rounds=1&${graph}`));
    for (const size of SIZES) {
      const { nodes, outline } = draw(scene, size).layout;
      const names = marksOn(scene, size).filter(({ style }) => style.startsWith('disc-name'));
      assert.equal(names.length, nodes.length, graph);
      // It is left of a voter's head, and on the right of a plain disc.
      const side = marksOn(scene, size).some(({ data }) => data.person) ? -1 : 1;
      for (const [id, { x, y }] of names.entries()) {
        const middle = y - (side > 0 ? 0 : 4);
        assert.ok(side * (x - nodes[id].x) > outline.rx / 2, graph);
        assert.ok(middle < nodes[id].y - outline.ry / 4, graph);
      }
    }
  }
});

test('all nodes are people or none, for a whole run, and only if they have room', () => {
  /** @type {(keys: string, size: typeof SIZES[0], changes?: object) => number[]} */
  function countPeople(keys, size, changes) {
    const run = load(`v=2&alg=${keys}`);
    const counts = [0, 5000, 15_000, run.trace.header.ticks].map((now) => {
      const marks = marksOn({ ...sceneAt(run, { now }), ...changes }, size);
      return new Set(marks.filter(({ data }) => data.person).map(({ data }) => data.node)).size;
    });
    return [...new Set(counts)];
  }
  const [laptop, phone] = SIZES;
  for (const size of SIZES)
    assert.deepEqual(countPeople('neighbours&n=6&t=1&schedule=crash-1-at-9ms', size), [6]);
  assert.deepEqual(countPeople('neighbours&n=12', laptop), [12]);
  assert.deepEqual(countPeople('neighbours&n=12', phone), [0]);
  assert.deepEqual(countPeople('neighbours&n=6', laptop, { hasPeople: false }), [0]);
  for (const keys of ['neighbours&n=2&names=Ulm,Hof', 'ben-or&n=5'])
    assert.deepEqual(countPeople(keys, laptop), [0]);
});

test('two envelopes pass each other, and have their letters only if there is room', () => {
  const run = load('v=2&alg=neighbours&n=12&update=sync&jitter=0');
  for (const [size, hasLetters] of /** @type {const} */ ([
    [{ width: 832, height: 470 }, true],
    [SIZES[1], false],
  ])) {
    const [width, height] = hasLetters ? [26, 21] : [14, 11];
    for (let now = 500; now < 10_000; now += 500) {
      const scene = sceneAt(run, { now });
      const { messages } = draw(scene, size);
      const { from, to } = run.trace.messages;
      assert.equal(messages.length, 2 * run.trace.header.edges.length);
      for (const { id, x, y } of messages) {
        const other = messages.find((one) => from[one.id] === to[id] && to[one.id] === from[id]);
        assert.ok(other);
        assert.ok(Math.abs(other.x - x) >= width || Math.abs(other.y - y) >= height, `at ${now}`);
      }
      const letters = marksOn(scene, size).filter(({ data, text }) => 'message' in data && text);
      assert.equal(letters.length, hasLetters ? messages.length : 0, `at ${now}`);
    }
  }
});

test('a liar shows every value that it last sent, or else the mark for different values', () => {
  const counts = new Set();
  for (const values of [2, 3, 4, 8]) {
    const keys = `n=9&values=${values}&faulty=4&strategy=equivocate&update=sync&seed=2`;
    const run = load(`v=2&alg=neighbours&rounds=1&${keys}`);
    // It is a person on the laptop, and a disc on the phone.
    for (const size of SIZES) {
      const marks = marksOn(sceneAt(run, { now: 15_000 }), size);
      const received = marks.filter(({ data, text }) => data.vote?.startsWith('4-') && text);
      const said = [...new Set(received.map(({ text }) => text))].sort();
      const shown = marks.filter(({ data, text }) => data.node === 4 && text);
      assert.equal(received.length, 4);
      assert.deepEqual(
        shown.map(({ text }) => text),
        said.length > 2 ? ['≠'] : said,
        keys,
      );
      counts.add(said.length);
    }
  }
  assert.deepEqual([...counts].sort(), [2, 3, 4]);
});

test('an envelope of either size is filled with the colour of its value', () => {
  const run = load('v=2&alg=neighbours&n=12&values=3&update=sync&rounds=1');
  const { header, messages } = run.trace;
  for (const size of [{ width: 832, height: 470 }, SIZES[1]]) {
    const marks = marksOn(sceneAt(run, { now: 5000 }), size);
    for (let id = 0; id < 2 * header.edges.length; id++) {
      const fills = marks
        .filter(({ data, text, style }) => data.message === id && !text && !/ride/.test(style))
        .flatMap(({ style }) => resolveStyle(style).fill ?? []);
      assert.deepEqual(fills, [valueStyle(header.values[messages.value[id]]).token]);
    }
  }
});

test('the numbers of the nodes are large, and grow with the stage', () => {
  const sizes = [SIZES[1], SIZES[0], { width: 922, height: 624 }];
  /** @type {(n: number, size: typeof SIZES[0]) => number} */
  function numberSize(n, size) {
    const { text } = draw(sceneAt(load(`v=2&alg=neighbours&rounds=1&n=${n}`)), size);
    return Number(/font-size="([\d.]+)[^>]*>0</.exec(text)?.[1]);
  }
  const [phone, laptop, projector] = sizes.map((size) => numberSize(6, size));
  assert.ok(phone >= 15 && laptop >= 20 && projector > laptop, `${[phone, laptop, projector]}`);
  assert.ok(numberSize(25, sizes[2]) >= 16, 'on discs');
});

test('a click in the table selects its node, whether the table lies or stands upright', () => {
  const scene = sceneAt(load(RING));
  const axes = [SIZES[0], { width: 390, height: 420 }].map((size) => {
    const cells = marksOn(scene, size).filter(({ style }) => style.startsWith('cell.'));
    const hits = cells.map(({ x, y }) => hitTest(draw(scene, size), x, y)?.id);
    assert.deepEqual(hits, [0, 1, 2, 3, 4, 5]);
    return cells[0].x === cells[5].x ? 'upright' : 'lying';
  });
  assert.deepEqual(axes, ['upright', 'lying']);
});

test('in a small graph, no edge runs through a third node', () => {
  const graphs = ['n=3&edges=0-1,0-2&positions=0,0,500,0,1000,0'];
  for (let seed = 1; seed <= byLevel(3, 30); seed++) {
    for (const n of [6, 8, 12, 16]) graphs.push(`n=${n}&graph=regular&degree=3&seed=${seed}`);
    for (const n of [5, 7, 9, 12]) graphs.push(`n=${n}&graph=random&seed=${seed}`);
  }
  const crossings = new Set();
  for (const graph of graphs) {
    const scene = sceneAt(load(`v=2&alg=neighbours&rounds=1&${graph}`));
    for (const { layout } of SIZES.map((size) => draw(scene, size))) {
      for (const ends of scene.trace.header.edges) {
        const [{ from, to, bend = from }] = linkPaths(layout, ends);
        const { at } = bentRoute(from, bend, to);
        const points = Array.from({ length: 100 }, (_, i) => at(i / 100));
        for (const [id, node] of layout.nodes.entries()) {
          const gap = Math.min(...points.map(({ x, y }) => Math.hypot(x - node.x, y - node.y)));
          if (!ends.includes(id) && gap < layout.outline.rx + 1)
            crossings.add(`${graph}: ${ends.join('-')} through ${id} at ${layout.size.width} px`);
        }
      }
    }
  }
  assert.deepEqual([...crossings], []);
});

test('the messages of a selected node add no lines beside its edges', () => {
  for (const text of [
    RING,
    RING.replace('ring', 'complete'),
    'v=2&alg=gossip&n=7&graph=ring&gossip=flood&jitter=0&seed=5',
  ]) {
    const scene = sceneAt(load(text), { now: 5000, selection: { kind: 'node', id: 0 } });
    const marks = marksOn(scene);
    assert.ok(
      marks.some(({ data }) => 'message' in data),
      `no message is drawn: ${text}`,
    );
    assert.doesNotMatch(String(marks.map(({ style }) => style)), /route/, text);
  }
});

test('each column of the diagram has a heading of its own, however long the names are', () => {
  const long = 'northamerica-northeast';
  for (const names of [`${long}1,x,y`, `x,y,${long}1`, [...'123456'].map((i) => long + i).join()]) {
    const n = names.split(',').length;
    const store = storeAt(`v=2&alg=neighbours&n=${n}&names=${names}`, 1);
    for (const width of [320, 490, 750]) {
      const diagram = picture(store, { width, height: 400 });
      assert.ok(diagram);
      const headings = marksOf(diagram.draw).filter(({ style }) => style === 'axis-text');
      assert.equal(new Set(headings.map(({ text }) => text)).size, n, names);
      assert.deepEqual(troublesOf(diagram), [], names);
    }
  }
});

test('an edit changes one value or one edge, and nothing else', () => {
  for (const graph of ['graph=random&p=0.5', 'graph=regular&degree=2', 'graph=complete']) {
    const text = `v=2&alg=neighbours&n=7&values=3&seed=5&${graph}`;
    const run = load(text);
    const { inputs, edges, complete } = run.trace.header;
    assert.deepEqual(
      load(setInputs(run, text, [3], 'c').text).trace.header.inputs,
      inputs.with(3, 2),
    );
    const once = toggleEdges({ run, scenario: text }, [4, 1])?.text ?? '';
    assert.deepEqual(parse(once).errors, []);
    const changed = load(once);
    const count =
      (complete ? 21 : edges.length) +
      (complete || edges.some((edge) => `${edge}` === '1,4') ? -1 : 1);
    assert.equal(changed.trace.header.edges.length, count, graph);
    const twice = load(toggleEdges({ run: changed, scenario: once }, [1, 4])?.text ?? '');
    assert.deepEqual(twice.trace.header.inputs, inputs);
    assert.deepEqual(twice.report.decisions, run.report.decisions);
    if (!complete) assert.deepEqual(twice.trace.header.edges, edges);
  }
});

slowTest('no node moves when edges are added or removed, also in the link of the result', () => {
  const sizes = [
    { width: 1060, height: 700 },
    { width: 390, height: 380 },
  ];
  /** @param {string} text */
  const positionsIn = (text) => sizes.map((size) => draw(sceneAt(load(text)), size).layout.nodes);
  const graphs = [
    'graph=grid',
    'graph=ring',
    'graph=complete',
    'graph=random',
    'graph=regular',
    'edges=0-1',
  ];
  for (const graph of graphs) {
    for (const n of [3, 9, 14, 60]) {
      let scenario = `v=2&alg=neighbours&n=${n}&${graph}&rounds=2`;
      const before = positionsIn(scenario);
      for (const ends of [
        [0, 1],
        [0, 2],
        [n - 1, 1],
      ]) {
        scenario = parse(toggleEdges({ run: load(scenario), scenario }, ends)?.text ?? '').parsed
          .scenario;
        assert.deepEqual(positionsIn(scenario), before, scenario);
      }
    }
  }
});

test('positions change no run, and need an x and a y for each node', () => {
  const three = 'v=2&alg=neighbours&n=3';
  assert.equal(load(`${three}&positions=0,0,9,9,1000,0`).report.digest, load(three).report.digest);
  for (const wrong of [
    `${three}&positions=0,0,9,9`,
    `v=2&alg=neighbours&n=61&positions=${Array(122).fill(1)}`,
  ])
    assert.equal(parse(wrong).errors[0].allowed.type, 'points', wrong);
});

test('the first liar that is made on the stage lies as those of the lesson do', () => {
  const grid = 'v=2&alg=neighbours&n=9&inputs=a,a,a,a,b,a,a,a,a&stable=3';
  /** @type {(scenario: string, node: number) => string} */
  const turned = (scenario, node) =>
    toggleFaulty({ run: load(scenario), scenario, parsed: parse(scenario).parsed, now: 0 }, node)
      .text;
  const lying = turned(grid, 4);
  assert.match(lying, /strategy=split/);
  assert.equal(turned(lying, 4), grid);
  assert.match(turned(`${grid}&faulty=0&strategy=flip`, 4), /strategy=flip/);
});

test('the table is on the stage up to 20 nodes, if it leaves the edges enough room', () => {
  /** @type {(keys: string, size: typeof SIZES[0], hasAnswers?: boolean) => boolean} */
  const hasTable = (keys, size, hasAnswers = true) => {
    const scene = { ...sceneAt(load(`v=2&alg=${keys}`)), hasAnswers };
    return marksOn(scene, size).some(({ text }) => text === 'start');
  };
  const [laptop, phone] = SIZES;
  assert.ok(hasTable('neighbours&n=20&graph=ring', laptop));
  assert.ok(!hasTable('neighbours&n=21', laptop));
  assert.ok(hasTable('neighbours&n=25', laptop, false), 'an exam question needs its empty rows');
  assert.ok(hasTable('neighbours&n=9', { ...phone, height: 420 }));
  assert.ok(!hasTable('neighbours&n=9', phone));
  assert.ok(hasTable('ben-or&n=5', phone), 'only the table shows the coins');
});
