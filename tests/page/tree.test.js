// The report tree of real runs: it has a node for every report, its root agrees with the decision,
// and the picture marks only the lies and the reports that decided.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { lieutenantOf } from '../../www/store/commands/queries.js';
import { decode } from '../../www/trace/decode.js';
import { indexTrace } from '../../www/trace/trace-index.js';
import { drawTree } from '../../www/families/generals/tree.js';
import { layOutTree, nodeAt, NODES_MAX } from '../../www/families/generals/tree/layout.js';
import { messageFor, selectedNode } from '../../www/families/generals/tree/view.js';
import { reportTree as folded, run } from './support/core.js';

/** @import { TreeScene } from '../../www/families/generals/tree.js' */

const SEVEN = 'v=2&alg=om&n=7&t=2&rule=flat';
const ROOM = { width: 540, height: 700 };

/** @param {string} text @param {number} node @param {number} [share] of the run
 * @returns {TreeScene & { report: import('../../www/pkg/types.js').Report }} */
function sceneOf(text, node, share = 1) {
  const { buffer, report } = run(text);
  const trace = decode(buffer);
  const reportTree = folded(Math.round(trace.header.ticks * share), node);
  return {
    trace,
    index: indexTrace(trace),
    reportTree,
    folded: 0,
    selection: null,
    hover: null,
    why: null,
    rule: 'OM(2)',
    report,
  };
}

/** @param {TreeScene} scene */
function draw(scene) {
  const layout = layOutTree(scene.reportTree, ROOM);
  const { pen, tree } = svgPen(layout.size, LIGHT);
  drawTree(pen, scene, layout);
  return serialize(tree);
}

/** @param {string} text @param {string} part */
const count = (text, part) => text.split(part).length - 1;

// Seed row 13.
test('the tree has a position for every report, each with its message and its sender', () => {
  const {
    reportTree,
    trace: { messages },
  } = sceneOf(SEVEN, 3);
  assert.deepEqual(
    reportTree.levels.map(({ from }) => from.length),
    [1, 5, 20],
  );
  assert.deepEqual(reportTree.levels[1].from, [1, 2, 4, 5, 6]);
  reportTree.levels.forEach((level, depth) =>
    level.message.forEach((id, position) => {
      assert.ok(id !== null);
      assert.equal(messages.to[id], 3);
      assert.equal(messages.from[id], level.from[position]);
      assert.equal(messages.round[id], depth + 1);
      assert.equal('ra'[messages.value[id]], level.heard[position]);
    }),
  );
});

// Seed row 14.
test('the root answers what the run decides, the flat count what the notebook’s rule does', () => {
  for (const text of [
    SEVEN,
    'v=2&alg=om&n=9&t=3&tie=first',
    'v=2&alg=om&n=5&faulty=0,4&strategy=split',
    'v=2&alg=om&n=6&t=2&m=3&strategy=silent',
  ]) {
    const { n } = decode(run(text).buffer).header;
    for (let node = 1; node < n; node++) {
      const { reportTree, report } = sceneOf(text, node);
      const { recursive, flat } = /** @type {any} */ (report);
      assert.equal(reportTree.levels[0].answer, recursive.decisions[node], `${text} ${node}`);
      assert.equal(reportTree.flat.answer, flat.decisions[node], `${text} ${node}`);
    }
  }
});

test('half-way some reports have arrived, and a node is certain only with all its reports', () => {
  const { reportTree } = sceneOf(SEVEN, 2, 0.5);
  const heard = reportTree.levels.map(
    (level) => [...level.heard].filter((sign) => sign !== '-').length,
  );
  assert.equal(heard[0], 1);
  assert.ok(heard[1] > 0 && heard[2] < 20);
  assert.equal(reportTree.levels[0].complete, '0');
});

test('the picture has a node for every report and marks only the edges of lies', () => {
  const scene = sceneOf(SEVEN, 3);
  const text = draw(scene);
  assert.equal(count(text, 'data-message='), 26);
  const lies = scene.reportTree.levels.flatMap(({ message }, depth) =>
    depth === 0 ? [] : message.filter((id) => id !== null && scene.index.isLie(id)),
  ).length;
  assert.equal(count(text, 'stroke-dasharray="7 4"'), lies);
  assert.doesNotMatch(text, /NaN|undefined/);
});

test('before the decision the inner nodes and the root’s bar are empty', () => {
  const scene = sceneOf(SEVEN, 3);
  assert.match(draw(scene), />4 A · 2 R</);
  const leaves = draw({ ...scene, folded: 2 });
  assert.match(leaves, />0 A · 0 R</);
  assert.match(leaves, />10 A · 16 R</);
});

test('while the reader asks about a decision, the reports that decided it have a frame', () => {
  const scene = sceneOf('v=2&alg=om&n=4&m=1&faulty=3&strategy=split&order=attack', 1);
  const framed = scene.reportTree.levels
    .flatMap(({ alone }) => [...alone])
    .filter((flagged) => flagged === '1').length;
  const text = draw({ ...scene, why: 'alone' });
  assert.ok(text.includes(`With a frame: ${framed} `));
  assert.equal(framed, 2, 'two of three votes attack: each of the two is needed');
});

test('a tree of thousands of reports is only counted, and has the bars of both rules', () => {
  const scene = sceneOf('v=2&alg=om&n=13&t=4', 1);
  const all = scene.reportTree.levels.reduce((sum, { from }) => sum + from.length, 0);
  assert.ok(all > 9000 && all > NODES_MAX);
  const layout = layOutTree(scene.reportTree, ROOM);
  assert.equal(layout.form, 'count');
  const text = draw(scene);
  assert.match(text, /9,032 messages in 5 levels.*Every message/s);
  assert.equal(nodeAt(layout, 0, 0), null);
  assert.ok(draw(sceneOf('v=2&alg=om&n=13&t=4', 1, 0.3)).length > 0);
});

test('every node is found where it is drawn, and the keys reach every report', () => {
  for (const [width, form] of /** @type {const} */ ([
    [900, 'down'],
    [330, 'right'],
  ])) {
    const { reportTree } = sceneOf(SEVEN, 3);
    const layout = layOutTree(reportTree, { width, height: 700 });
    assert.equal(layout.form, form);
    layout.counts.forEach((many, depth) => {
      for (let position = 0; position < many; position++) {
        const { x, y } = layout.at(depth, position);
        assert.ok(x > 0 && x < width && y < layout.foot);
        assert.deepEqual(nodeAt(layout, x, y), { depth, position });
      }
    });
    const along = form === 'down' ? 'ArrowRight' : 'ArrowDown';
    const deeper = form === 'down' ? 'ArrowDown' : 'ArrowRight';
    const seen = new Set();
    let id = messageFor(reportTree, null, form, along);
    for (const level of reportTree.levels) {
      const first = id;
      for (let i = 0; i < level.from.length; i++) {
        seen.add(id);
        id = messageFor(reportTree, { kind: 'message', id: Number(id) }, form, along);
      }
      assert.equal(id, null);
      id = messageFor(reportTree, { kind: 'message', id: Number(first) }, form, deeper);
    }
    assert.equal(seen.size, 26);
    assert.deepEqual(
      selectedNode(reportTree, { kind: 'message', id: Number(reportTree.levels[2].message[7]) }),
      { depth: 2, position: 7 },
    );
  }
});

test('the tree is that of the selected general, or else of the first loyal one', () => {
  const { buffer, report } = run('v=2&alg=om&n=4&faulty=1,3');
  const trace = decode(buffer);
  const known = { trace, index: indexTrace(trace), report };
  const none = { selection: null, why: null, reportTree: null };
  assert.equal(lieutenantOf(none, known), 2);
  const chosen = (/** @type {number} */ id) =>
    lieutenantOf({ ...none, selection: { kind: 'node', id } }, known);
  assert.deepEqual([0, 1, 3].map(chosen), [2, 1, 3]);
  const last = trace.messages.length - 1;
  assert.equal(
    lieutenantOf({ ...none, selection: { kind: 'message', id: last } }, known),
    trace.messages.to[last],
  );
});
