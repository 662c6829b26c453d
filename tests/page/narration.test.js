// The narration of real runs: the end is told correctly, lies are told before honest messages, the
// verdicts agree with the report, and labels never touch.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fullName } from '../../www/ui/names.js';
import { plainText } from '../../www/ui/values.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { placeLabels } from '../../www/draw/text-layout.js';
import { recentMessage } from '../../www/views/narration/narrate.js';
import { eventOf } from '../../www/ui/events.js';
import { readersOf } from '../../www/families/payments/readers.js';
import { playbackSpeedAt, playbackSections, playedFor } from '../../www/trace/playback-speed.js';
import { decode } from '../../www/trace/decode.js';
import { narrationOf } from '../../www/views/narration/view.js';
import { windowOf } from '../../www/views/events.js';
import { parse, run as compute } from './support/core.js';
import { REFUSED, goldens } from './support/scenarios.js';
import { runOf } from './support/store.js';
import { milestonesOf } from '../../www/trace/milestones.js';

/** @typedef {import('../../www/store/state.js').State} State */

/** @param {string} text */
function open(text) {
  const { buffer, report } = compute(text);
  const trace = decode(buffer);
  const run = runOf(trace, report);
  const { ticks } = trace.header;
  /** @type {State} */
  const state = {
    ...INITIAL_STATE,
    phase: 'ready',
    preview: parse(text),
    ticks,
    scenario: text,
  };
  return { run, state };
}

/** @param {string} text @returns {string} */
function endOf(text) {
  const { run, state } = open(text);
  return plainText(narrationOf({ ...state, now: state.ticks }, run, null));
}

// Seed row 18.
test('each kind of end has its own sentence', () => {
  assert.match(
    endOf('v=2&alg=om&n=7&t=2&rule=flat'),
    /commander ordered attack, but .* retreat\.$/,
  );
  assert.match(endOf('v=2&alg=om&n=4&t=1'), /decide to attack, as the commander ordered\.$/);
  assert.match(endOf('v=2&alg=om&n=3&t=1'), /but General 1 decides to retreat/);
  assert.match(endOf('v=2&alg=om&n=7&faulty=0&m=2&strategy=split'), /The commander is faulty\.$/);
  const seeds = Array.from(
    { length: 20 },
    (_, seed) => `v=2&alg=om&n=6&t=2&strategy=equivocate&seed=${seed}`,
  );
  const parted = seeds.find((text) => compute(text).report.verdict.agreement === 'violated');
  assert.match(endOf(parted ?? ''), /^Violated: [^.]*agreement/);
  assert.match(
    endOf('v=2&alg=om&n=4&m=0&faulty=0&strategy=split'),
    /General 1 decides to retreat, but General 2 decides to attack\./,
  );
  assert.match(endOf('v=2&alg=om&n=2&t=2'), /No loyal general/);
});

test('before the first message the page says what to look for, and no sentence is empty', () => {
  const { run, state } = open('v=2&alg=om&n=4&t=1');
  assert.equal(narrationOf(state, run, 'Look here.'), 'Look here.');
  for (const tick of new Set(run.trace.events.time)) {
    const sentence = narrationOf({ ...state, now: tick }, run, null);
    assert.ok(/[.”]$/.test(plainText(sentence)), `${tick}: ${sentence}`);
    assert.doesNotMatch(sentence, /undefined|null|NaN/);
  }
});

test('when a traitor has just sent a lie, the sentence is about the lie', () => {
  const { run } = open('v=2&alg=om&n=7&t=2&rule=flat');
  const lie = milestonesOf(run).find(({ kind }) => kind === 'first-lie');
  const told = eventOf(run, recentMessage(run, lie?.tick ?? -1) ?? assert.fail());
  assert.deepEqual([told?.lie, told?.kind, told?.node], [true, 'depart', 5]);
});

test('while the run plays, each sentence stays long enough to be read', () => {
  const { run, state } = open('v=2&alg=om&n=7&t=2');
  const second = 1000 * playbackSpeedAt(run.trace, 0);
  const [one, other] = [9.1, 10.3].map((seconds) =>
    narrationOf({ ...state, playing: true, now: Math.round(seconds * second) }, run, null),
  );
  assert.equal(one, other);
});

test('a violation shows from the first wrong decision on', () => {
  const { run } = open('v=2&alg=om&n=7&t=2&rule=flat');
  const wrong = milestonesOf(run).find(({ kind }) => kind === 'first-wrong-decision');
  assert.notEqual(run.index.verdict((wrong?.tick ?? 0) - 1, 'validity').verdict, 'violated');
  assert.equal(run.index.verdict(wrong?.tick ?? 0, 'validity').verdict, 'violated');
});

test('a long run plays in a minute and a half, a short one slowly enough to watch', () => {
  const long = open('v=2&alg=om&n=9&t=3').run.trace;
  assert.ok(long.header.ticks / playbackSpeedAt(long, 0) <= 90_001);
  const short = open('v=2&alg=om&n=4&t=1').run.trace;
  assert.ok(short.header.ticks / playbackSpeedAt(short, 0) >= 3_000);
});

test('each part of each shipped run plays neither too fast nor too slowly', () => {
  const runs = goldens().filter(({ digest }) => digest !== REFUSED);
  for (const { name, scenario } of runs) {
    const { run } = open(scenario);
    const { trace } = run;
    const stretches = playbackSections(trace);
    assert.deepEqual(
      stretches.map(({ from }) => from),
      [0, ...stretches.slice(0, -1).map(({ to }) => to)],
      name,
    );
    assert.equal(stretches.at(-1)?.to, trace.header.ticks, name);
    for (const { from, to, pace } of stretches) {
      let ms = 0;
      for (let tick = from; playedFor(run, tick, 20) <= to && tick < to; ms += 20)
        tick = playedFor(run, tick, 20);
      // The time in which nodes only connect may be short.
      const least = to < trace.header.ticks ? 0 : 2_500;
      assert.ok(ms >= least && ms <= 90_001, `${name}: ${from} to ${to} takes ${ms} ms`);
      assert.equal(playbackSpeedAt(trace, from), pace, name);
    }
  }
  const mining = open('v=2&alg=lottery&n=4&blocks=1').run;
  const [mined] = readersOf(mining).chain?.blocks ?? [];
  assert.equal(playedFor(mining, 1, 1000), mined.tick, 'the wait for a block is short');
  const spread = goldens().find(({ name }) => name === 'crash-gossip')?.scenario ?? '';
  const [prelude, gossip] = playbackSections(open(spread).run.trace);
  assert.ok(prelude.pace > gossip.pace);
});

test('labels stay at their marks and inside the line, and never touch', () => {
  const labels = [0, 3, 10, 40, 95, 99].map((share, rank) => ({
    x: share * 6,
    width: 30 + 12 * rank,
    rank,
  }));
  for (const room of [120, 320, 600]) {
    const wanted = labels.map((label) => ({ ...label, x: (label.x * room) / 600 }));
    const places = placeLabels(wanted, room);
    places.forEach((from, position) => {
      const { x, width } = wanted[position];
      assert.ok(from === null || (from <= x + 5 && from + width >= x), `${from} for ${x}`);
    });
    const spans = places
      .flatMap((from, position) => (from === null ? [] : [[from, from + labels[position].width]]))
      .sort(([one], [other]) => one - other);
    assert.ok(spans.length > 0);
    assert.ok(spans.every(([from, to]) => from >= 0 && to <= room));
    assert.ok(spans.every(([from], position) => position === 0 || from > spans[position - 1][1]));
  }
});

test('the log shows its first and its last row, however many there are', () => {
  for (const length of [1, 40, 325_000, 3_000_000]) {
    const { height } = windowOf(length, 0, 600);
    assert.equal(windowOf(length, 0, 600).first, 0);
    assert.equal(windowOf(length, Math.max(height - 600, 0), 600).last, length);
    const middle = windowOf(length, height / 2, 600);
    assert.ok(middle.last - middle.first < 30);
  }
});

test('every sentence about a general uses its given name', () => {
  const { run, state } = open('v=2&alg=om&n=4&t=1&names=,Bob');
  const texts = Array.from(run.trace.events.time, (tick) =>
    plainText(narrationOf({ ...state, now: tick }, run, null)),
  ).join(' ');
  assert.match(texts, /the commander/i);
  assert.match(texts, /General Bob/);
  assert.doesNotMatch(texts, /General 1/);
  assert.equal(fullName(state, 1), 'General Bob');
});

test('the introduction counts a node that will crash', () => {
  const { run, state } = open('v=2&alg=majority&n=4&t=0&schedule=crash-2-at-0.009ms');
  assert.match(narrationOf(state, run, null), /^4 nodes, 1 of them faulty/);
});

test('a run without rounds is narrated by the kinds of its messages', () => {
  const { run, state } = open('v=2&alg=paxos&n=3');
  const { header, messages } = run.trace;
  const id = messages.kind.findLastIndex((kind) => header.message_kinds[kind].name === 'prepare');
  const sentence = narrationOf({ ...state, now: messages.arrived[id] }, run, null);
  assert.ok(sentence.includes('“prepare”'), sentence);
});
