// The lessons on Paxos and PBFT: the space-time diagram shows what each remark tells, at its moment.
// The expected notes were worked out by hand, from the rule of each step and its faults.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LANGUAGES } from '../../../www/i18n/catalogs.js';
import { libraryAlgorithm } from '../../../www/programs/library.js';
import { lieEntry } from '../../../www/scenario/entries.js';
import { faultyMessageGroups } from '../../../www/scenario/lies.js';
import { parseParams, splitNamedMoment, withParams } from '../../../www/scenario/text.js';
import { MS } from '../../../www/trace/time.js';
import { findPhases } from '../../../www/views/spacetime/phases.js';
import { ask } from '../support/core.js';
import { lessonOf, lessonText } from '../support/lessons.js';
import { slowTest } from '../support/slow-test.js';
import { draw, sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';
import { inLesson } from '../support/lesson-state.js';

/** @import { Run } from '../../../www/trace/run.js' */

const STEPS_MAX = 10;
const TERMS_MAX = 2;

/**
 * @param {string} name
 * @param {number} step from 1
 */
const scenarioOf = (name, step) => splitNamedMoment(lessonOf(name).steps[step - 1].scenario).plain;

/**
 * The bold terms of a text. Unlike statements and the names of buttons, they are single words.
 * @param {string} text
 */
const termsIn = (text) => text.split('**').filter((part, i) => i % 2 === 1 && !/ |:$/.test(part));

/**
 * What stands on the lifeline of a node at a moment. A star marks a quorum.
 * @param {Run} run
 * @param {number} node
 * @param {number} ms
 */
function noteOf(run, node, ms) {
  const [note] = run.ui.spacetime?.notesOf(run, node, ms * MS, ms * MS) ?? [];
  const tally = note?.tally && note.tally.text + (note.tally.isReached ? '*' : '');
  return [tally, ...(note?.captions.map(({ text }) => text) ?? [])].filter(Boolean).join(', ');
}

/**
 * For each step: the decisions of the nodes, and notes as milliseconds, node and text.
 * @type {Record<string, { decisions: string, notes: [number, number, string][] }[]>}
 */
const TOLD = {
  paxos: [
    { decisions: '---', notes: [[10, 0, '1×A 1×B 1×C']] },
    {
      decisions: 'aab',
      notes: [
        [20, 2, '1×A'],
        [30, 2, '1×A 1×B, wants B, accepted B'],
        [40, 1, '1×A 2×B*, accepted B'],
        [50, 2, '2×B*, decides B'],
      ],
    },
    {
      decisions: 'aaa',
      notes: [
        [30, 1, '2×A*, accepted A, decides A'],
        [50, 2, 'wants B'],
        [70, 2, '2×A*, accepted A, decides A'],
      ],
    },
    {
      decisions: 'aab',
      notes: [
        [20, 0, 'accepted A'],
        [30, 1, '2×A*, accepted A, decides A'],
        [30, 2, 'accepted B'],
        [40, 1, '1×A 2×B*, accepted B'],
      ],
    },
    { decisions: 'aaa', notes: [[10, 1, 'promised 3']] },
    {
      decisions: '-b-',
      notes: [
        [10, 1, 'promised 3'],
        [20, 1, 'promised 5'],
        [30, 1, '1×A'],
        [40, 1, '2×B*, accepted B, decides B'],
      ],
    },
    { decisions: 'bbb', notes: [[70, 1, 'promised 6']] },
    { decisions: 'aaa', notes: [[10, 1, 'promised 3']] },
  ],
  pbft: [
    { decisions: '-abb', notes: [[0, 0, 'primary']] },
    {
      decisions: '--bb',
      notes: [
        [20, 1, '2×A 2×B'],
        [20, 2, '1×A 3×B*, decides B'],
        [20, 3, '1×A 3×B*, decides B'],
      ],
    },
    // This step has no picture.
    { decisions: '--bb', notes: [] },
    { decisions: '-aaa', notes: [[130, 2, '3×A*, decides A']] },
    {
      decisions: '-aab',
      notes: [
        [20, 1, '2×A 1×B'],
        [20, 2, '1×A 2×B'],
        [20, 3, '1×A 3×B*, decides B'],
        [100, 1, 'primary'],
        [130, 2, '3×A*, decides A'],
      ],
    },
    {
      decisions: 'aaaa',
      notes: [
        [20, 2, '4×A*, prepared A'],
        [30, 2, '3×A*, decides A'],
      ],
    },
    {
      decisions: '-aaa',
      notes: [
        [20, 1, '2×A 1×B'],
        [20, 2, '1×A 2×B'],
        [20, 3, '1×A 3×B*, prepared B'],
        [110, 1, '3*'],
        [130, 3, '4×A*, prepared A'],
      ],
    },
    {
      decisions: '---b',
      notes: [
        [20, 0, '4×B*, prepared B'],
        [30, 2, ''],
        [30, 3, '4×B*, decides B'],
        [100, 1, 'primary, wants A'],
        [110, 1, '4×B*'],
      ],
    },
    { decisions: '-aaa', notes: [] },
  ],
};

for (const [name, steps] of Object.entries(TOLD)) {
  steps.forEach(({ decisions, notes }, index) => {
    test(`step ${index + 1} of ${name} shows what its remarks tell`, () => {
      const text = scenarioOf(name, index + 1);
      const run = load(text);
      const { byzantine } = run.trace.header;
      const decided = run.report.decisions.map((one, node) =>
        byzantine.includes(node) ? '-' : (one ?? '-'),
      );
      assert.equal(decided.join(''), decisions, text);
      const shown = notes.map(([ms, node]) => [ms, node, noteOf(run, node, ms)]);
      assert.deepEqual(shown, notes, text);
      assert.deepEqual(run.report.schedule?.filter(({ missed }) => missed) ?? [], [], text);
    });
  });

  test(`${name} has few steps, few new terms in each, and one step in which the reader acts`, () => {
    for (const language of Object.keys(LANGUAGES)) {
      const lesson = lessonOf(name, language);
      assert.ok(lesson.steps.length <= STEPS_MAX);
      assert.equal(lesson.steps.filter(({ task }) => task?.want).length, 1);
      for (const step of lessonText(name, language).split(/^## /m))
        assert.ok(termsIn(step).length <= TERMS_MAX, step);
    }
  });
}

/**
 * The picture of a step as SVG.
 * @param {string} name
 * @param {number} step from 1
 * @param {number} tick
 * @param {{ width: number, height: number }} [size]
 */
function pictureAt(name, step, tick, size) {
  const run = load(scenarioOf(name, step));
  const { ticks } = run.trace.header;
  const { show, remarks } = lessonOf(name).steps[step - 1];
  const lesson = inLesson({ show, remarks, phase: 'done' });
  return draw(sceneAt(run, { ...lesson, ticks, now: Math.min(tick, ticks), phase: 'ready' }), size)
    .text;
}

slowTest('at each remark, the diagram has arrows, and the tallies of at most one node', () => {
  for (const name of Object.keys(TOLD)) {
    lessonOf(name).steps.forEach(({ remarks }, index) => {
      for (const { from, text } of remarks) {
        const svg = pictureAt(name, index + 1, from ?? Infinity);
        assert.match(svg, /data-message=/, text);
        assert.ok(new Set(svg.match(/data-counted="\d"/g)).size <= 1, text);
      }
    });
  }
});

slowTest('the last picture of a step has its cause, also on a phone', () => {
  for (const [name, step, ...texts] of /** @type {const} */ ([
    ['paxos', 3, 'prepare', 'answer'],
    ['paxos', 4, 'prepare', 'answer'],
    ['paxos', 6, 'promised 5', 'accept A too late: ballot 3 &lt; 5'],
    ['pbft', 5, 'decides B', 'decides A'],
    ['pbft', 7, 'commits: 3×A'],
    ['pbft', 8, 'wants A', 'view-change with proof of B', 'new-view B'],
  ])) {
    for (const size of [undefined, { width: 390, height: 314 }]) {
      const svg = pictureAt(name, step, Infinity, size);
      for (const text of texts) assert.ok(svg.includes(`>${text}<`), `${name}.${step}: ${text}`);
    }
  }
});

test('the others accept only B from the new primary', () => {
  const whole = withParams(scenarioOf('pbft', 8), { until: null });
  assert.equal(load(whole).report.decisions.join(''), 'bbbb');
  const lies = [0, 2, 3].map((to) => `alter-1-to-${to}-msg-4-says-a`);
  const schedule = [parseParams(whole).schedule, ...lies];
  const { index, report } = load(withParams(whole, { faulty: 1, strategy: 'honest', schedule }));
  assert.deepEqual([index.decision(200 * MS, 2), report.decisions[2]], [null, 'b']);
});

test('a quorum of seven nodes is five', () => {
  const deciders = ['5,6', '4,5,6'].map((faulty) => {
    const { report } = load(`v=2&alg=pbft&n=7&f=2&faulty=${faulty}&strategy=silent&until=50ms`);
    return report.decisions.slice(0, 4).filter(Boolean).length;
  });
  assert.deepEqual(deciders, [4, 0]);
});

test('an acceptor that forgets its promise in a crash lets two values be chosen', () => {
  // A second, different decision of the same node would end the run with an error.
  const paxos = (libraryAlgorithm('paxos')?.program ?? '').replace(
    'if len(acceptors) >',
    'if not me.chosen and len(acceptors) >',
  );
  const forgetful = paxos.replace(
    '= (me.ballot, me.promised,',
    '= (me.ballot, me.accepted_ballot,',
  );
  const plain = scenarioOf('paxos', 6);
  const schedule = [parseParams(plain).schedule, 'crash-1-at-22ms', 'restart-1-at-25ms'];
  const decisions = [paxos, forgetful].map((py) =>
    load(withParams(plain, { alg: 'program', py, schedule, until: '60ms' })).report.decisions.join(
      '',
    ),
  );
  assert.deepEqual(decisions, ['bb', 'aab']);
});

test('whoever follows the advice prevents a decision, and each prepare has a higher ballot', () => {
  const { task: goal } = lessonOf('paxos').steps[7];
  // The prepare of node 2 arrives after 18 ms, and its promises after 28 ms.
  for (let ms = 18.5; ms < 28; ms++) {
    const schedule = `request-0-at-0ms('a'),timeout-2-at-8ms,timeout-0-at-${ms}ms`;
    const text = withParams(scenarioOf('paxos', 8), { schedule });
    assert.equal(ask(goal?.want ?? '', text).answer, 'yes', text);
    const names = findPhases(load(text)).map(({ name }) => name);
    const prepares = names.filter((name) => name.startsWith('prepare'));
    assert.deepEqual(prepares, ['prepare 3', 'prepare 5', 'prepare 6']);
  }
});

slowTest(
  'none of the 64 choices of the lying primary keeps the others from deciding one value',
  () => {
    const { task: goal } = lessonOf('pbft').steps[8];
    const plain = scenarioOf('pbft', 9);
    const targets = faultyMessageGroups(load(plain), 0)
      .filter(({ tick }) => tick <= (goal?.until ?? Infinity))
      .flatMap(({ messages }) => messages.map(({ target }) => target));
    const { header } = load(plain).trace;
    const choices = 2 ** targets.length;
    for (const language of Object.keys(LANGUAGES))
      assert.ok(lessonText('pbft', language).includes(` ${choices} `));
    for (let choice = 0; choice < choices; choice++) {
      const lies = targets.filter((_, bit) => choice & (1 << bit));
      const text = withParams(plain, {
        schedule: lies.map((target) => lieEntry(header, target, 'b')),
      });
      const [, ...decisions] = load(text).report.decisions;
      assert.ok(decisions[0] && decisions.every((one) => one === decisions[0]), text);
    }
  },
);
