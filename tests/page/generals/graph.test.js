// The execution graph of real runs, compared with the generals notebook's numbers and with the
// stage. The second half is about its two forms, and its focus on a selected lieutenant.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross, range } from 'd3-array';
import { distanceToSegment } from '../../../www/draw/arrow.js';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { estimateTextWidth } from '../../../www/draw/pen.js';
import { distanceBetween } from '../../../www/draw/points.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { arrangeCamps } from '../../../www/algorithms/generals/stage/layout.js';
import { bundleAt, drawGraph } from '../../../www/algorithms/generals/graph/draw.js';
import { formOf } from '../../../www/algorithms/generals/graph/form.js';
import { layOutGraph } from '../../../www/algorithms/generals/graph/layout.js';
import { currentGraph, hintText } from '../../../www/algorithms/generals/graph/view.js';
import { t } from '../../../www/i18n/index.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { availableFigures } from '../../../www/views/figures.js';
import { marksOf } from '../claims/observe.js';
import { nearest } from '../claims/oracles/generals/stage.js';
import { cornersOf } from '../claims/oracles/oracle.js';
import { recordOf } from '../claims/record.js';
import { sampleOf } from '../support/level.js';
import { measure, troublesOf } from '../support/placed.js';
import { scenarios } from '../support/scenarios.js';
import { slowTest } from '../support/slow-test.js';
import { sceneAt } from '../support/stage.js';
import { load, storeAt } from '../support/store.js';

/** @import { Mark } from '../claims/observe.js' */

const PANEL = { width: 476, height: 464 };
const FOUR_TWO = scenarios().get('notebook-4-2') ?? '';

/**
 * @param {string} scenario
 * @param {number} [tick] the end, if it is not given
 * @param {object} [state] what else is chosen
 */
function graphAt(scenario, tick, room = PANEL, state = {}) {
  const run = load(scenario);
  const scene = sceneAt(run, { now: tick ?? run.trace.header.ticks, ...state });
  const layout = layOutGraph(run, room, formOf(scene));
  const graph = { ...scene, layout };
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

const OM = 'v=2&alg=om&messengers=lockstep';
const SEVEN = `${OM}&n=7&m=2&t=2&strategy=equivocate`;

/** @param {number} id */
const selecting = (id) => ({ selection: { kind: 'node', id } });

/**
 * The marks of the graph at the end of a run.
 * @param {string} scenario
 * @param {object} [state]
 */
function marksWith(scenario, state, room = PANEL) {
  const { graph } = graphAt(scenario, undefined, room, state);
  return marksOf((pen) => drawGraph(pen, graph));
}

/** @param {Mark[]} marks */
const formIn = (marks) => (marks.some(({ style }) => style === 'node') ? 'arrows' : 'matrix');

/** @param {Mark[]} marks */
const discsIn = (marks) =>
  marks.filter(({ style, data }) => style.startsWith('order-') && 'message' in data);

/** @param {Mark[]} marks */
const messagesIn = (marks) =>
  discsIn(marks)
    .map(({ data }) => data.message)
    .sort((a, b) => a - b);

/**
 * The messages that lead to a lieutenant's decision in a run without crashes. Each report reaches
 * it directly, or in the next round unless the lieutenant has handled that report already.
 * @param {string} scenario
 * @param {number} lieutenant
 */
function messagesFor(scenario, lieutenant) {
  const { messages, settings } = recordOf(scenario);
  const isPassedOn = (/** @type {(typeof messages)[0]} */ { round, path }) =>
    round <= Number(settings.m) && !path.includes(lieutenant);
  return messages.filter((one) => one.to === lieutenant || isPassedOn(one)).map(({ id }) => id);
}

test('arrows are the default while they can be read', () => {
  for (const [keys, whole, selected] of [
    ['n=5&m=2', 'arrows', 'arrows'],
    ['n=6&m=1', 'arrows', 'arrows'],
    ['n=7&m=1', 'arrows', 'arrows'],
    ['n=8&m=1', 'matrix', 'matrix'],
    ['n=6&m=2', 'matrix', 'arrows'],
    ['n=7&m=2', 'matrix', 'arrows'],
    ['n=7&m=3', 'matrix', 'matrix'],
  ]) {
    const forms = [{}, selecting(0), selecting(2)].map((one) =>
      formIn(marksWith(`${OM}&${keys}`, one)),
    );
    assert.deepEqual(forms, [whole, whole, selected], keys);
  }
});

test('the option “form” overrides the default, unless the arrows would have too many discs', () => {
  for (const [keys, form, expected = form] of [
    ['n=4&m=1', 'matrix'],
    ['n=7&m=1', 'matrix'],
    ['n=7&m=2', 'arrows'],
    ['n=10&m=1', 'arrows'],
    ['n=7&m=3', 'arrows', 'matrix'],
    ['n=7&m=1', 'circles', 'arrows'],
  ])
    for (const state of [{}, selecting(2)]) {
      const marks = marksWith(`${OM}&${keys}`, { ...state, stage: { form } });
      assert.equal(formIn(marks), expected, `${form} for ${keys}`);
    }
});

test('a focus leaves exactly the messages that lead to the decision', () => {
  // General 1 gets 1 + 5 + 20 messages. These pass on 5 orders, and 20 reports of round 2.
  assert.equal(messagesFor(SEVEN, 1).length, 26 + 5 + 20);
  for (const [scenario, lieutenant] of /** @type {const} */ ([
    [SEVEN, 1],
    [SEVEN, 6],
    [`${OM}&n=4&m=1&faulty=0&values=x,y,z&strategy=equivocate`, 2],
    [`${OM}&n=5&m=3&t=1&strategy=silent`, 3],
    [`${OM}&n=6&m=0`, 5],
  ]))
    assert.deepEqual(
      messagesIn(marksWith(scenario, selecting(lieutenant))),
      messagesFor(scenario, lieutenant),
      `${lieutenant} in ${scenario}`,
    );
});

test('the focus stays while one of its messages is selected, but not for another', () => {
  const scenario = `${OM}&n=5&m=2`;
  const all = recordOf(scenario).messages.map(({ id }) => id);
  const own = messagesFor(scenario, 2);
  const shownWith = (/** @type {number | undefined} */ id) =>
    messagesIn(marksWith(scenario, { selection: { kind: 'message', id }, stage: { around: '2' } }));
  assert.deepEqual(shownWith(own.at(-1)), own);
  assert.deepEqual(shownWith(all.find((id) => !own.includes(id))), all);
});

test('a saved figure follows the selection and the form, but an exam figure does not', async () => {
  const scenario = `${OM}&n=6&m=1&t=1`;
  const run = load(scenario);
  /** @type {(state: object, hasAnswers: boolean) => Promise<Mark[]>} */
  async function figureWith(state, hasAnswers) {
    const atEnd = { ...INITIAL_STATE, now: run.trace.header.ticks, ...state };
    return marksOf(
      (await availableFigures(run, atEnd, /** @type {any} */ ({})).diagram(hasAnswers)).draw,
    );
  }
  const matrix = { stage: { form: 'matrix' } };
  const focused = await figureWith(selecting(2), true);
  assert.deepEqual(messagesIn(focused), messagesFor(scenario, 2));
  assert.ok(focused.some(({ text }) => text?.endsWith('General 2’s decision are shown.')));
  assert.equal(formIn(await figureWith(matrix, true)), 'matrix');
  for (const state of [selecting(2), matrix])
    assert.deepEqual(messagesIn(await figureWith(state, false)), range(25));
});

/**
 * What makes the discs of one round hard to read.
 * @param {Mark[]} marks of that round
 * @param {ReturnType<typeof recordOf>['messages']} messages
 */
function discTroubles(marks, messages) {
  const radiusOf = (/** @type {Mark} */ mark) => mark.x - cornersOf(mark)[0].x;
  const generals = marks.filter(({ style }) => style === 'node');
  const discs = discsIn(marks);
  const arrows = marks
    .filter(({ style }) => /^(trail\.|lie-strong|silence)/.test(style))
    .map(({ points }) => ({
      ends: String(points.map((point) => nearest(generals, point))),
      from: points[0],
      to: points[1],
    }));
  return discs.flatMap((disc, i) => {
    const { id, from, to } = messages[disc.data.message];
    const own =
      arrows.find(({ ends }) => ends === `${from},${to}`) ?? assert.fail(`arrow of ${id}`);
    const distance = distanceToSegment(own, disc);
    const name = marks.find(({ text, data }) => text && data.message === id)?.text ?? '';
    const covers = (/** @type {Mark} */ other) =>
      distanceBetween(disc, other) < radiusOf(disc) + radiusOf(other) - 0.01;
    return Object.entries({
      'covers a disc': discs.slice(i + 1).some(covers),
      'covers a general': generals.some(covers),
      'is beside its arrow': distance > 1,
      'is on another arrow too': arrows.some(
        (other) => other !== own && distanceToSegment(other, disc) < distance + CLEARANCE,
      ),
      'is narrower than its name': estimateTextWidth(name, 12, 700) > 2 * radiusOf(disc),
    }).flatMap(([trouble, applies]) => (applies ? `${from} › ${to} ${trouble}` : []));
  });
}

/** Other arrows must be this much further from the middle of a disc than its own arrow, in px. */
const CLEARANCE = 2;
const READABLE = [
  ...cross([6, 7], [0, 3], (n, selected) => ({ n, m: 1, selected })),
  ...range(4, 8).flatMap((n) => range(1, n).map((selected) => ({ n, m: 2, selected }))),
];

for (const values of sampleOf(['', '&values=WWW,mmm', '&values=sea,air'], { quick: 3 }))
  test(`the default arrows can be read, with ${values.slice(8) || 'attack and retreat'}`, () => {
    const troubles = sampleOf(READABLE, { quick: 3, all: values ? 3 : 1 }).flatMap(
      ({ n, m, selected }) => {
        const scenario = `${OM}&n=${n}&m=${m}&t=${m}&strategy=equivocate${values}`;
        const { messages } = recordOf(scenario);
        return [350, 1350].flatMap((width) => {
          const marks = marksWith(scenario, selecting(selected), { ...PANEL, width });
          assert.equal(formIn(marks), 'arrows');
          return range(1, m + 2)
            .flatMap((round) =>
              discTroubles(
                marks.filter(({ data }) => data.round === round),
                messages,
              ),
            )
            .map((trouble) => `n=${n}&m=${m}, selecting ${selected} at ${width} px: ${trouble}`);
        });
      },
    );
    assert.deepEqual(troubles, []);
  });

test('the hint below the graph offers only what is drawn', () => {
  for (const [keys, key] of [
    ['n=4&t=1', 'focus'],
    ['n=4&m=0', 'focus'],
    ['n=9&t=3&rule=flat', 'matrix'],
  ]) {
    const hintAt = (share) =>
      hintText(currentGraph(storeAt(`v=2&alg=om&${keys}`, share), { width: 600, height: 500 }));
    assert.deepEqual([0, 1].map(hintAt), ['', t(`graph-hint.${key}`)], keys);
  }
});
