// The execution graph of real runs, compared with the generals notebook's numbers and with the
// stage.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross } from 'd3-array';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { arrangeCamps } from '../../../www/algorithms/generals/stage/layout.js';
import { bundleAt, drawGraph } from '../../../www/algorithms/generals/graph/draw.js';
import { layOutGraph } from '../../../www/algorithms/generals/graph/layout.js';
import { marksOf } from '../claims/observe.js';
import { measure, troublesOf } from '../support/placed.js';
import { scenarios } from '../support/scenarios.js';
import { slowTest } from '../support/slow-test.js';
import { sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';

const PANEL = { width: 476, height: 464 };
const FOUR_TWO = scenarios().get('notebook-4-2') ?? '';

/**
 * @param {string} scenario
 * @param {number} [tick] the end, if it is not given
 */
function graphAt(scenario, tick, room = PANEL) {
  const run = load(scenario);
  const layout = layOutGraph(run, room);
  const graph = { ...sceneAt(run, { now: tick ?? run.trace.header.ticks }), layout };
  const { pen, tree } = svgPen(layout.size, LIGHT_PALETTE);
  drawGraph(pen, graph);
  // The rounds, the table and the legend.
  const parts = tree.children.map(serializeSvg);
  const texts = parts.map((part) =>
    Array.from(part.matchAll(/>([^<]+)</g), (hit) => hit[1]).join(' '),
  );
  return { graph, parts, texts };
}

/**
 * @param {string} text
 * @param {string} part
 */
const count = (text, part) => text.split(part).length - 1;

test('(4, 2) has the notebook’s 15 messages in 3 rounds, its names and its counts', () => {
  const { parts, texts } = graphAt(FOUR_TWO);
  const rounds = parts.slice(0, 3);
  assert.deepEqual(
    rounds.map((part) => count(part, 'data-message')),
    [3, 6, 6],
  );
  assert.deepEqual(
    rounds.map((part) => count(part, 'dasharray')),
    [0, 4, 2],
    'the lies',
  );
  assert.match(texts[0], /C L T1 T2$/);
  assert.equal(texts[3], 'L T1 T2 total heard A 1 2 2 5 R 4 3 3 10 decides retreat');
});

test('(9, 3) is a matrix for each round, with the notebook’s counts', () => {
  const { texts } = graphAt(scenarios().get('notebook-9-3') ?? '');
  assert.match(texts[2], /Round 3 messages per square: 6/);
  assert.match(texts[3], /Round 4 messages per square: 30/);
  assert.match(texts[4], /A (41 ){5}(86 ){3}463 R (219 ){5}(174 ){3}1,617 decides( retreat){5}$/);
});

test('with the recursive rule, the votes stand before the decision', () => {
  const { texts } = graphAt('v=2&alg=om&n=7&t=2');
  assert.match(texts[3], /Votes \D+ 1 2 3 4 5 6 (A A A A R R ){4}decides( attack){4}$/);
});

test('the panels fill as the run plays', () => {
  const { arrived } = load(FOUR_TWO).trace.messages;
  for (const tick of [0, arrived[2] - 1, arrived[2], arrived[9]]) {
    const discs = count(graphAt(FOUR_TWO, tick).parts.join(), 'data-message');
    assert.equal(discs, arrived.filter((one) => one <= tick).length, `at ${tick}`);
  }
});

test('a lost order is not delivered, and silence and crashes are marked', () => {
  assert.match(graphAt('v=2&alg=om&n=4&t=1&schedule=drop-0-to-1').texts[0], /order × A A C/);
  assert.equal(count(graphAt('v=2&alg=om&n=7&t=1&strategy=silent').texts[1], '×'), 5);
  assert.match(graphAt('v=2&alg=om&n=4&m=1&schedule=crash-2-at-0ms').texts[3], /crashed/);
});

test('the generals stand as on the stage', () => {
  /** @param {{ x: number, y: number }[]} nodes */
  const sidesOf = (nodes) => nodes.map(({ x }) => Math.sign(Math.round(x - nodes[0].x)) + 1);
  for (const n of [3, 4, 5]) {
    const { layout } = graphAt(`v=2&alg=om&n=${n}&t=1`).graph;
    assert.deepEqual(sidesOf(layout.nodes), sidesOf(arrangeCamps(n, PANEL).nodes));
  }
});

test('among 30 and among 100 generals, the traitors and their lies are shown', () => {
  for (const n of [30, 100]) {
    const { parts, texts } = graphAt(`v=2&alg=om&n=${n}&m=1&faulty=7,${n - 1}`);
    const red = parts[1].matchAll(new RegExp(`fill="${LIGHT_PALETTE.violated}"[^>]*>(\\d+)<`, 'g'));
    assert.deepEqual(
      Array.from(red, (hit) => +hit[1]),
      [7, n - 1],
    );
    assert.equal(texts[3].includes('showing 40 of 100 generals'), n === 100);
  }
});

test('a point on an arrow or a square finds its messages', () => {
  const few = graphAt(FOUR_TWO).graph;
  const { x, y } = few.layout.route(3, 1).at(0.5);
  const third = few.layout.panels[2];
  const arrow = bundleAt(few, { x: third.x + x, y: third.y + y });
  assert.deepEqual(Array.from(arrow?.ids ?? [], few.index.relayPath), [[0, 2, 3]]);

  const many = graphAt('v=2&alg=om&n=7&t=2').graph;
  const { panels, side } = many.layout;
  const square = bundleAt(many, { x: panels[2].x + 4.5 * side, y: panels[2].y + 0.5 * side });
  const paths = Array.from(square?.ids ?? [], (id) => many.index.relayPath(id).join(''));
  assert.deepEqual(paths.sort(), ['025', '035', '045', '065']);
});

test('panels wrap, and their texts have 12 px and stay apart', () => {
  for (const size of ['n=3&t=1', 'n=4&t=2', 'n=5&t=3', 'n=7&t=2', 'n=13&t=2']) {
    for (const width of [340, 476, 1350]) {
      const { graph } = graphAt(`v=2&alg=om&${size}`, undefined, { ...PANEL, width });
      /** @type {import('../../../www/ui/picture.js').Picture} */
      const picture = { size: graph.layout.size, draw: (pen) => drawGraph(pen, graph) };
      assert.equal(picture.size.width, width);
      assert.deepEqual(
        [...troublesOf(picture), ...measure(picture).smallTexts],
        [],
        `${size} in ${width}`,
      );
    }
  }
});

slowTest('no message of a crowded graph covers the middle of another', () => {
  const injections = ['', 'inject-0-to-1-round-1-says-r-at-1ms', 'duplicate-2-to-1-msg-1-by-1ms'];
  const armies = [
    'n=3',
    'n=4&m=2',
    'n=5&m=2',
    'n=4&faulty=0,3',
    'n=5&faulty=0,3',
    'n=5&faulty=0,1,4',
  ];
  for (const [[algorithm, army], [schedule, width]] of cross(
    cross(['om', 'sm'], armies),
    cross(injections, [350, 476, 900]),
  )) {
    const scenario = `v=2&alg=${algorithm}&${army}&strategy=split&schedule=${schedule}`;
    const { graph } = graphAt(scenario, undefined, { ...PANEL, width });
    const labels = marksOf((pen) => drawGraph(pen, graph)).filter(
      ({ text, data }) => text && 'message' in data,
    );
    const covered = labels.filter((one, i) =>
      labels.slice(i + 1).some(({ x, y }) => Math.abs(x - one.x) < 12 && Math.abs(y - one.y) < 10),
    );
    assert.deepEqual(
      covered.map(({ text }) => text),
      [],
      `${scenario} at ${width} px`,
    );
  }
});
