// What a general heard, in real runs: the tree has a node for every report, its root agrees with
// the decision, and the inbox and the table of all generals have the numbers of the generals
// notebook.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import {
  receivedCountsTable,
  forecastTable,
} from '../../../www/algorithms/generals/received-counts.js';
import { inboxContent } from '../../../www/algorithms/generals/inbox-view.js';
import { shownLevels, treePicture } from '../../../www/algorithms/generals/report-tree.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { shownNode } from '../../../www/views/details/parts.js';
import { parse, reportTree } from '../support/core.js';
import { slowTest } from '../support/slow-test.js';
import { sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';
import { markupOf } from '../support/template.js';

const SEVEN = 'v=2&alg=om&n=7&t=2';
const ROOM = { width: 540, height: 700 };

/**
 * @param {string} text
 * @param {number} node
 * @param {number} [share] of the run
 */
function sceneOf(text, node, share = 1) {
  const run = load(text);
  const tick = Math.round(run.trace.header.ticks * share);
  return { ...sceneAt(run, { now: tick }), reportTree: reportTree(tick, node) };
}

/** @param {ReturnType<typeof sceneOf>} scene */
function draw(scene, room = ROOM) {
  const picture = treePicture(scene, scene.reportTree, room);
  const { pen, tree } = svgPen(picture.size, LIGHT_PALETTE);
  picture.draw(pen);
  assert.ok(picture.size.height <= room.height);
  return serializeSvg(tree);
}

/** @param {unknown} template */
const wordsOf = (template) =>
  markupOf(template)
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');

/**
 * @param {string} text
 * @param {string} part
 */
const count = (text, part) => text.split(part).length - 1;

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
      assert.equal(level.heard[position], String(messages.value[id]));
    }),
  );
});

test('the root answers what the run decides', () => {
  for (const text of [
    SEVEN,
    'v=2&alg=om&n=9&t=3&tie=first',
    'v=2&alg=om&n=5&faulty=0,4&strategy=split',
    'v=2&alg=om&n=6&t=2&m=3&strategy=silent',
  ]) {
    const { n } = load(text).trace.header;
    for (let node = 1; node < n; node++) {
      const { reportTree, run } = sceneOf(text, node);
      const { recursive } = /** @type {any} */ (run.report);
      const answer = run.trace.header.values[Number(reportTree.levels[0].answer)];
      assert.equal(answer, recursive.decisions[node], `${text} ${node}`);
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
  assert.equal(new Set(text.match(/data-message="\d+"/g)).size, 26);
  const lies = scene.reportTree.levels.flatMap(({ message }, depth) =>
    depth === 0 ? [] : message.filter((id) => id !== null && scene.index.isLie(id)),
  ).length;
  assert.equal(count(text, 'stroke-dasharray="6 4"'), lies);
  assert.doesNotMatch(text, /NaN|undefined/);
});

test('what a general said itself is a leaf like the others, so 3 : 2 has five leaves', () => {
  const text = draw(sceneOf('v=2&alg=om&n=7&t=2', 1), { width: 450, height: 800 });
  const labels = Array.from(text.matchAll(/"true">([^<]+)</g), (hit) => hit[1]);
  const first = labels.indexOf('3 : 2');
  assert.deepEqual(labels.slice(first - 1, first + 6), ['2', '3 : 2', '2', '3', '4', '5', '6']);
});

slowTest('levels without room are left out, and their majorities stand at the last one', () => {
  const scene = sceneOf('v=2&alg=om&n=10&t=3', 1);
  const sizes = (/** @type {number} */ height) =>
    shownLevels(scene.reportTree, height).map(({ from }) => from.length);
  assert.deepEqual([800, 300].map(sizes), [
    [1, 8, 56],
    [1, 8],
  ]);
  // About a loyal general, itself and four others tell the truth, and three lie.
  assert.match(draw(scene, { width: 300, height: 300 }), />5 : 3</);
  assert.doesNotMatch(draw(sceneOf('v=2&alg=om&n=13&t=4', 1, 0.3)), /NaN|undefined/);
});

test('the number of a sender does not overlap the flag of the next report', () => {
  // The height of a report in px: its flag, its circle, and the number of its sender.
  const needed = 46;
  for (const text of ['n=7&t=5', 'n=5&t=2', 'n=4&t=2']) {
    const scene = sceneOf(`v=2&alg=om&${text}`, 1);
    for (const height of [140, 300, 800]) {
      const inner = shownLevels(scene.reportTree, height).at(-2)?.from.length ?? 1;
      const { size } = treePicture(scene, scene.reportTree, { width: 540, height });
      assert.ok(size.height <= height && size.height / inner >= needed, `${text} in ${height} px`);
    }
  }
});

test('Details lists the received messages, unless the stage has them in its table', () => {
  const inbox = (/** @type {string} */ keys, stage = {}) => {
    const run = load(`v=2&alg=om&t=1&messengers=lockstep&${keys}`);
    const scene = sceneAt(run, { now: run.trace.header.ticks, stage });
    return wordsOf(inboxContent(scene, 1, null, 0)).trim();
  };
  assert.match(
    inbox('n=4'),
    /^Inbox The commander attack( General (2 attack|3 retreat a lie)){2}$/,
  );
  assert.equal(inbox('n=7'), '');
  assert.equal(inbox('n=7', { layout: 'ring' }).match(/attack|retreat/g)?.length, 6);
});

test('the table of all generals has the counts, and the decisions of both rules', () => {
  const words = wordsOf(receivedCountsTable(load(SEVEN), Infinity));
  assert.match(words, / 1 10 \/ 16 R A 2 10 \/ 16 R A /);
  assert.match(wordsOf(receivedCountsTable(load(SEVEN), 0)), / 1 0 \/ 0 — — /);
  const run = load(SEVEN);
  const first =
    run.trace.events.time[run.trace.events.kind.indexOf(run.trace.header.kinds.indexOf('decide'))];
  assert.equal(wordsOf(receivedCountsTable(run, first)).match(/ [AR] [AR] /g)?.length, 1);
});

test('a scenario that is too large to run has the same table', () => {
  const words = wordsOf(forecastTable(parse('v=2&alg=om&n=15&t=10').parsed));
  assert.match(words, /without simulating any messages.* 1 16 \/ 1,359,245,470 R R /);
});

test('Details is about the selected node, or else about the first loyal lieutenant', () => {
  const run = load('v=2&alg=om&n=4&faulty=1,3');
  const shown = (/** @type {any} */ selection) => shownNode({ ...INITIAL_STATE, selection }, run);
  assert.deepEqual([null, { kind: 'node', id: 0 }, { kind: 'node', id: 3 }].map(shown), [2, 0, 3]);
  assert.equal(shown({ kind: 'message', id: 4 }), run.trace.messages.to[4]);
});
