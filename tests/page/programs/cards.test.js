// The cards of programs. A small program of the test shows that they know no algorithm; what it
// does at which tick is worked out by hand. The runs of the lessons must show what their texts say.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overlaps } from '../../../www/draw/text-layout.js';
import { parseLesson } from '../../../www/lessons/parse.js';
import { unusedCommandName } from '../../../www/scenario/faults.js';
import { baseSpeed, playbackScale } from '../../../www/trace/playback-speed.js';
import { buildCard, messageContent, entryText } from '../../../www/programs/cards/content.js';
import { layOut } from '../../../www/programs/cards/layout.js';
import { describeNode } from '../../../www/views/stage/frame.js';
import { hitTest } from '../../../www/views/stage/targets.js';
import { committedCount, commandStatus } from '../../../www/programs/cards/logs.js';
import { placeLossMarks } from '../../../www/programs/cards/messages.js';
import { tagBoxes } from '../../../www/programs/cards/nodes.js';
import { tallyText } from '../../../www/programs/cards/tallies.js';
import { badges } from '../../../www/views/verdicts.js';
import { parse } from '../support/core.js';
import { lessonOf } from '../support/lessons.js';
import { draw, sceneAt } from '../support/stage.js';
import { load, endingOf, sentenceAt } from '../support/store.js';

/** @import { Run } from '../../../www/trace/run.js' */

/** After 500 ms node 0 becomes primary. It copies each command, and commits it at the first answer. */
const PROGRAM = `
from enum import Enum
class Role(Enum):
    BACKUP = 1
    PRIMARY = 2

def start(me):
    me.role, me.view, me.log, me.committed = Role.BACKUP, 1, [], 0
    if me.id == 0:
        me.wake_in(500, 'promote')

def wake(me, name):
    me.role = Role.PRIMARY

def request(me, command):
    me.log.append((me.view, command))
    for other in me.neighbours:
        me.send(other, kind='Copy', view=me.view, entries=me.log)

def receive(me, message):
    if message.kind == 'Copy':
        me.log = message.entries
        me.send(message.sender, kind='Ack', view=me.view, ok=True)
    else:
        me.committed = len(me.log)
`;
const scenario = (n = 3) =>
  `v=2&alg=program&n=${n}&jitter=0&py=${encodeURIComponent(PROGRAM)}` +
  `&schedule=isolate-2-at-550ms,request-0-at-600ms('x'),heal-at-700ms,crash-1-at-710ms`;
const RUN = load(scenario());
const at = (/** @type {number} */ tick, run = RUN) => sceneAt(run, { now: tick });
/** What the page leaves for the stage at 1440 x 900, 720 x 600 and 390 x 664 px, after a change. */
const SIZES = [
  { width: 920, height: 570 },
  { width: 720, height: 218 },
  { width: 390, height: 271 },
];

test('a card shows the role, the timer and the log at the playhead', () => {
  assert.deepEqual(buildCard(at(125_000), 0).timer, { name: 'promote', left: 0.75 });
  const [before, after] = [499_999, 500_000].map((tick) => buildCard(at(tick), 0));
  assert.deepEqual([before.role, before.hasSpecialRole, before.isLeader], ['BACKUP', false, false]);
  assert.deepEqual([after.role, after.isLeader, after.timer], ['PRIMARY', true, undefined]);
  const entries = (/** @type {number} */ tick) =>
    draw(at(tick)).text.match(/(?<=data-committed=")\w+/g);
  assert.deepEqual([599_999, 600_000, 610_000, 620_000].map(entries), [
    null,
    ['false'],
    ['false', 'false'],
    ['true', 'false'],
  ]);
  assert.match(draw(at(710_000)).text, /data-crashed="1"/);
});

test('a message has its kind as a label, and stops at a partition', () => {
  const { text, messages, layout } = draw(at(609_990));
  assert.equal(text.match(/font-weight="700"[^>]*>Copy</g)?.length, 2);
  assert.match(text, /data-partition="2"/);
  const lost = messages.find(({ id }) => RUN.trace.messages.to[id] === 2) ?? assert.fail();
  assert.ok(Math.hypot(lost.x - lost.route.to.x, lost.y - lost.route.to.y) > 8);
  assert.match(draw(at(610_000)).text, new RegExp(`data-undelivered="${lost.id}"`));
  assert.doesNotMatch(draw(at(700_000)).text, /data-partition/);
  const { x, y } = layout.nodes[1];
  const corner = [x + layout.outline.rx - 2, y + layout.outline.ry - 2];
  assert.deepEqual(hitTest(draw(at(0)), corner[0], corner[1]), { kind: 'node', id: 1 });
});

test('a screen reader and the story tell what a card shows', () => {
  assert.match(
    describeNode(at(620_000), 0),
    /^Node 0, PRIMARY, view 1, log: 1 x, 1 of 1 committed, holds a, in a partition: nodes 0 and 1/,
  );
  assert.match(describeNode(at(620_000), 2), /empty log, holds a, isolated/);
  assert.match(sentenceAt(RUN, 500_000), /Node 0 became PRIMARY in view 1\./);
  assert.equal(sentenceAt(RUN, 620_000), 'Node 0 committed its log up to entry 1.');
});

test('five cards fit on each screen', () => {
  const scene = at(0, load(scenario(5)));
  for (const size of SIZES) {
    const layout = layOut(scene, size) ?? assert.fail(`dots at ${size.width}`);
    layout.boxes.forEach((box) => {
      assert.ok(box.x >= 0 && box.x + box.width <= size.width && box.y >= 0);
      for (const other of layout.boxes) {
        assert.ok(other === box || !overlaps(box, other));
      }
    });
  }
});

test('up to nine nodes are cards, and more are dots', () => {
  const hasCards = (/** @type {number} */ n) => 'boxes' in draw(at(0, load(scenario(n)))).layout;
  assert.deepEqual([9, 10].map(hasCards), [true, false]);
});

test('a leader, a primary and a coordinator have a crown', () => {
  const hasCrown = (/** @type {string} */ role) => {
    const py = encodeURIComponent(`def start(me): me.role = '${role}'`);
    return buildCard(at(0, load(`v=2&alg=program&n=1&py=${py}`)), 0).isLeader;
  };
  const roles = ['leader', 'primary', 'coordinator', 'follower'];
  assert.deepEqual(roles.filter(hasCrown), ['leader', 'primary', 'coordinator']);
});

test('idle time passes quickly, and messages keep their speed', () => {
  const { position } = playbackScale(RUN, RUN.trace.header.ticks);
  assert.ok(550_000 / baseSpeed(RUN.trace) > 60_000, 'else it would take a minute');
  assert.ok(position(550_000) < 2000);
  assert.ok(Math.abs(position(610_000) - position(600_000) - 1200) <= 20);
});

test('each request has a new command', () => {
  const now = { run: RUN, scenario: scenario(), parsed: parse(scenario()).parsed };
  assert.deepEqual(
    [0, 600_000].map((tick) => unusedCommandName({ ...now, now: tick })),
    ['x', 'y'],
  );
});

test('after x, y and z, a request is not named like an input', () => {
  const text = `v=2&alg=raft&n=3&schedule=${[...'xyz'].map((one) => `request-0-at-1ms('${one}')`).join(',')}`;
  assert.equal(
    unusedCommandName({ run: load(text), scenario: text, parsed: parse(text).parsed, now: 2000 }),
    'p',
  );
});

/**
 * @param {string} source
 * @param {string} [settings]
 */
const program = (source, settings = 'n=4') =>
  load(`v=2&alg=program&jitter=0&${settings}&py=${encodeURIComponent(source)}`);

test('a tally counts the answers that agree, against the quorum', () => {
  const texts = {
    '{0, 2}': '2, needs 3',
    '{0: True, 1: False}': '1, needs 3',
    "{0: 'a', 1: 'a', 2: 'b', 3: 'b'}": '2×A 2×B, needs 3',
    "{0: 'a', 1: None, 2: None}": '3, needs 3',
    '{0, 4}': undefined,
    '{0: [1]}': undefined,
  };
  for (const [votes, text] of Object.entries(texts)) {
    const source = `def start(me):\n  pass\ndef show(me):\n  return {'quorum': 3, 'votes': ${votes}}`;
    assert.equal(buildCard(at(0, program(source)), 0).tallies.map(tallyText)[0], text, votes);
  }
});

/**
 * @param {string} svg
 * @returns {string[]}
 */
const textsIn = (svg) =>
  Array.from(svg.matchAll(/>([^<]+)<\/text>/g), ([, text]) => text.replace(/\p{Cf}/gu, ''));

test('a value of wide letters is cut earlier, so that it leaves room for its name', () => {
  const [narrow, wide] = ['l', 'W'].map((letter) => {
    const run = program(`def start(me): pass\ndef show(me): return {'status': '${letter}' * 30}`);
    return textsIn(draw(at(0, run)).text).find((text) => text.startsWith(letter.repeat(2))) ?? '';
  });
  // A bold W is 11.6 px wide. The line has 114 px, of which the name takes 34.
  assert.ok(wide.length > 2 && (wide.length - 1) * 11.6 < 114 - 34, wide);
  assert.ok(narrow.length > wide.length, narrow);
});

test('a card has the id of its node, and a long name whole', () => {
  const names = ['Alexandria', 'Constantinople'];
  const scene = at(0, program('def start(me): pass', 'n=2'));
  const texts = textsIn(draw({ ...scene, names }).text);
  for (const text of ['0', '1', ...names]) assert.ok(texts.includes(text), text);
});

test('a message without a kind and a value shows its fields', () => {
  const run = program('def start(me): me.broadcast(origin=0, number=1)', 'n=2');
  assert.ok(textsIn(draw(at(5000, run)).text).includes('origin=0, number=1'));
});

test('no label of PBFT covers another', () => {
  const run = load('v=2&alg=pbft&n=4');
  for (let now = 1000; now < run.trace.header.ticks; now += 1000) {
    const boxes = draw(at(now, run), SIZES[0]).messages.flatMap(({ box }) => box ?? []);
    assert.ok(!boxes.some((a, i) => boxes.slice(0, i).some((b) => overlaps(a, b))), String(now));
  }
});

test('a message without room for its label is a dot in the colour of its term', () => {
  const { text, messages } = draw(
    at(25_000, load('v=2&alg=raft&n=5&schedule=timeout-0-at-20ms')),
    SIZES[2],
  );
  const dots = messages.filter(({ box }) => !box);
  assert.ok(dots.length > 0);
  for (const { id, value } of dots) {
    assert.equal(value, 'a');
    assert.ok(text.includes(`data-message="${id}"`));
  }
});

/**
 * @param {string} name of a lesson
 * @param {number} step from 0
 */
const stepOf = (name, step) => lessonOf(name).steps[step];

/**
 * @param {string} name
 * @param {number} step
 */
const runOf = (name, step) => load(stepOf(name, step).scenario);

test('a step shows its program only if it asks for it', () => {
  const shows = (/** @type {string} */ directive) => {
    const text = `# A\n\nB\n\n## C\n\n::run{scenario="v=2&alg=two-phase-commit&n=3"}\n${directive}\n\nD\n`;
    return parseLesson(text).steps[0].show.parts.includes('program');
  };
  assert.deepEqual(['', '::show{parts="program"}'].map(shows), [false, true]);
});

test('at a partition, labels and crosses cover neither each other nor the tag of a client', () => {
  const run = runOf('raft-log', 2);
  for (const size of [...SIZES, { width: 674, height: 550 }]) {
    for (const tick of [206_000, 209_000, 214_000, 296_000, 299_000]) {
      const frame = draw(at(tick, run), size);
      assert.equal(frame.text.match(/data-partition="0 1"/g)?.length, 1, `${size.width}`);
      const boxes = [
        ...tagBoxes(frame, frame.layout),
        ...placeLossMarks(frame, frame.layout).map(({ box }) => box),
        ...frame.messages.flatMap(({ box }) => box ?? []),
      ];
      // Rounded corners leave some space.
      const inner = boxes.map(({ x, y, width, height }) => {
        return { x: x + 2, y: y + 2, width: width - 4, height: height - 4 };
      });
      const isCovered = inner.some((a, i) => inner.slice(0, i).some((b) => overlaps(a, b)));
      assert.ok(!isCovered, `${size.width} at ${tick}`);
    }
  }
});

test('the story of a log names the leaders, and how many nodes they reach', () => {
  assert.equal(
    endingOf(runOf('raft-log', 2)),
    'Node 0 is the leader in term 1, but can reach only 2 of 5 nodes. ' +
      'Node 3 is the leader in term 2 and can reach 3 of 5 nodes. 4 log entries are committed. ' +
      'The run ends at its time limit of 358 ms.',
  );
});

test('the cards of the library show the quorums that their lessons speak of', () => {
  for (const [name, step, tick, node, expected] of /** @type {const} */ ([
    ['raft-election', 4, 24_000, 0, 'votes 2, needs 3'],
    ['raft-log', 2, 300_000, 0, 'copies of entry 3 2, needs 3'],
    ['raft-log', 5, 190_000, 0, 'copies of entry 1 3, but term 1'],
    ['paxos', 7, 5_000, 0, 'promises 1, needs 2'],
    ['pbft', 6, 25_000, 2, 'prepares 1×A 2×B, needs 3'],
    ['pbft', 7, 115_000, 2, 'view-changes 4×B, needs 3'],
  ])) {
    const described = describeNode(at(tick, runOf(name, step)), node);
    assert.ok(described.includes(expected), described);
  }
});

test('a view change names the value that it proves, if it proves one', () => {
  const proven = [6, 7].map((step) => {
    const { trace, index } = runOf('pbft', step);
    return [...new Set(index.inFlight(105_000).map((id) => messageContent(trace, id).proven))];
  });
  assert.deepEqual(proven, [[null, 'b'], ['b']]);
});

test('a promise names the ballot in which its value was accepted', () => {
  const schedule = "cut-0-from-2-at-0ms,request-0-at-0ms('a'),request-2-at-50ms('b')";
  const { trace, index } = load(`v=2&alg=paxos&n=3&jitter=0&schedule=${schedule}`);
  const earlier = [15_000, 65_000].map((tick) =>
    Array.from(index.inFlight(tick), (id) => messageContent(trace, id).earlier),
  );
  assert.deepEqual(earlier, [[null], [{ name: 'accepted', epoch: 3 }]]);
});

test('the command of an isolated leader is open until it is replaced', () => {
  const run = runOf('raft-log', 3);
  const fates = (/** @type {number} */ tick) =>
    ['x', 'y', 'z'].map((one) => commandStatus(run, tick, one));
  assert.deepEqual(fates(300_000), ['committed', 'open', 'open']);
  assert.deepEqual(fates(500_000), ['committed', 'lost', 'committed']);
  assert.equal(committedCount(run, Infinity), 4);
});

test('the badge of a log notices a different committed entry', () => {
  const run = program(`
# bivouac: problem=log
def start(me):
    me.role, me.term, me.log, me.committed = 'follower', 1, [(1, me.id)], 0
    me.wake_in(10 * me.id + 1, 'lead')
    me.wake_in(10 * me.id + 100, 'commit')

def wake(me, name):
    me.role, me.committed = 'leader', int(name == 'commit')
    me.broadcast(None)
`);
  const shown = (/** @type {number} */ tick) =>
    badges(run, tick).find(({ name }) => name === 'log_agreement')?.verdict;
  assert.deepEqual([109_999, 110_000].map(shown), ['held', 'violated']);
});

/**
 * A card in a few characters. A star marks a committed entry.
 * @param {Run} run
 * @param {number} id
 */
function summary(run, id) {
  const { role, lines, log, committed, value } = buildCard(at(run.trace.header.ticks, run), id);
  const entries = log.map(
    (entry, i) => entryText(entry).replace(' ', '') + (i < committed ? '*' : ''),
  );
  return [role[0], lines[0].text, ...entries, log.length === 0 && value].filter(Boolean).join(' ');
}

/** The cards at the end of each step, from the texts of the lessons and figure 8 of Raft's paper. */
const ENDS = {
  'raft-election': [
    'f 1, f 1, l 1 1, f 1, f 1',
    'f 1 1*, f 1 1*, l 1 1*, f 1 1*, f 1 1*',
    'f 1 1*, f 1 1*, l 1 1*, f 1 1*, f 1 1*',
    'f 2 1* 2*, l 2 1* 2*, f 2 1* 2*, f 2 1* 2*, f 2 1* 2*',
    'c 1, f 1, c 1, f 1',
    'f 2 2, l 2 2*, f 2 2, f 2 2',
  ],
  'raft-log': [
    'l 1 1* 1x, f 1 1* 1x, f 1 1* 1x, f 1 1* 1x, f 1 1* 1x',
    'l 1 1* 1x*, f 1 1* 1x*, f 1 1* 1x*, f 1 1* 1x*, f 1 1* 1x*',
    'l 1 1* 1x* 1y, f 1 1* 1x* 1y, f 2 1* 1x* 2* 2z*, l 2 1* 1x* 2* 2z*, f 2 1* 1x* 2* 2z*',
    'f 2 1* 1x* 2* 2z*, f 2 1* 1x* 2* 2z*, f 2 1* 1x* 2* 2z*, l 2 1* 1x* 2* 2z*, f 2 1* 1x* 2* 2z*',
    'l 1 1* 1x*, l 3 1* 1x 3, f 3 1* 1x 3, f 3 1* 1x, f 3 1* 1x',
    'l 3 1 3, f 3 1 3, f 3 1, f 3, l 2 2',
    'f 4 2* 4*, f 4 2* 4*, f 4 2* 4*, f 4 2* 4*, l 4 2* 4*',
    'l 3 1* 3*, f 4 1 3, f 4 1 3, f 4, c 4 2',
  ],
};

for (const [name, ends] of Object.entries(ENDS)) {
  test(`the runs of the lesson ${name} end as its text says, and each fault has an effect`, () => {
    lessonOf(name).steps.forEach(({ scenario, heading }, step) => {
      const run = load(scenario);
      assert.deepEqual(run.report.schedule?.filter(({ missed }) => missed) ?? [], [], heading);
      const cards = Array.from({ length: run.trace.header.n }, (_, id) => summary(run, id));
      if (step < ends.length) assert.equal(cards.join(', '), ends[step], heading);
    });
  });
}
