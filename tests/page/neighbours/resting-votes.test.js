// The votes that rest around a node are those that it counts next.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross } from 'd3-array';
import { drawFrame } from '../../../www/views/stage/frame.js';
import { marksOf } from '../claims/observe.js';
import { countsOwnVote, turnsOf } from '../claims/oracles/neighbours/vote.js';
import { recordOf } from '../claims/record.js';
import { byLevel } from '../support/level.js';
import { draw, sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';

/**
 * The letters of the resting votes, such as "2-5 a" for one from node 2 at node 5.
 * @param {Parameters<typeof draw>} args
 */
const votesOn = (...args) =>
  marksOf((pen) => drawFrame(pen, draw(...args)))
    .filter(({ data, text }) => data.vote && text)
    .map(({ data, text }) => `${data.vote} ${text?.toLowerCase()}`);

const FAULTS = [
  't=0',
  't=2&strategy=equivocate',
  'schedule=crash-1-at-25ms',
  'schedule=crash-1-at-15ms,restart-1-at-47ms',
  'loss=0.3',
  'schedule=timeout-4-at-10ms,timeout-2-at-33ms',
  'own_vote=on&schedule=delay-1-to-0-by-25ms',
];
/** With random turns, a node has no timer that could fire early. */
const CASES = cross(['sync', 'in_place', 'random'], FAULTS).filter(
  ([update, faults]) => update !== 'random' || !faults.includes('timeout'),
);

for (const [update, faults] of CASES)
  test(`just before each turn, the resting votes are the counted ones: ${update}, ${faults}`, () => {
    let checked = 0;
    for (let seed = 1; seed <= byLevel(1, 2, 20); seed++) {
      const scenario = `v=2&alg=neighbours&n=6&values=3&rounds=4&stable=3&update=${update}&${faults}&seed=${seed}`;
      const [run, record] = [load(scenario), recordOf(scenario)];
      const honest = record.nodes.filter((node) => !record.isByzantine(0, node));
      for (const { tick, node, votes, before } of honest.flatMap((id) => turnsOf(record, id))) {
        // A node that restarts takes its missed turn at once, and has no votes while it is down.
        const now = record.isCrashed(tick - 1, node) ? tick : tick - 1;
        // The playhead stops at the last event, which can be before a turn that changes nothing.
        if (now >= record.end) continue;
        const counted = [
          ...votes,
          ...(countsOwnVote(record) ? [{ from: node, value: before }] : []),
        ];
        assert.deepEqual(
          votesOn(sceneAt(run, { now }))
            .filter((vote) => vote.includes(`-${node} `))
            .sort(),
          counted.map(({ from, value }) => `${from}-${node} ${value}`).sort(),
          `${scenario}&at=${now}us`,
        );
        checked += 1;
      }
    }
    assert.ok(checked > 4);
  });

test('the last votes remain in a fixed point, but not in a cycle', () => {
  const counts = ['a,a,b,b', 'a,b,a,b'].map((inputs) => {
    const run = load(`v=2&alg=neighbours&n=4&graph=ring&update=sync&tie=own&inputs=${inputs}`);
    return votesOn(sceneAt(run, { now: run.trace.header.ticks })).length;
  });
  assert.deepEqual(counts, [8, 0]);
});

test('on a dense or large graph, only the selected node has its votes', () => {
  for (const [graph, degree] of [
    ['n=8&graph=complete', 7],
    ['n=64&graph=regular&degree=3', 3],
  ]) {
    const run = load(`v=2&alg=neighbours&${graph}&update=sync&rounds=1`);
    const scene = sceneAt(run, { now: 15_000, selection: { kind: 'node', id: 2 } });
    const marks = marksOf((pen) => drawFrame(pen, draw(scene)));
    const links = new Set(marks.flatMap(({ data }) => data.vote ?? []));
    assert.deepEqual(
      Array.from(links, (link) => link.split('-')[1]),
      Array(degree).fill('2'),
    );
  }
});

test('a figure without answers, a sampled vote and Ben-Or have no resting votes', () => {
  const sceneOf = (/** @type {string} */ keys) => sceneAt(load(`v=2&alg=${keys}`), { now: 15_000 });
  assert.equal(votesOn(sceneOf('neighbours&n=4')).length, 8);
  assert.deepEqual(votesOn({ ...sceneOf('neighbours&n=4'), hasAnswers: false }), []);
  for (const keys of ['neighbours&n=4&sample=1', 'ben-or&n=5'])
    assert.deepEqual(votesOn(sceneOf(keys)), []);
});
