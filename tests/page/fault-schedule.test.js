// Faults as the page writes them, run by the core: each leaves the events before it
// unchanged, several at one moment all take effect, and the trace records them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bisectRight } from 'd3-array';
import { parseParams } from '../../www/scenario/text.js';
import { isInTransit } from '../../www/scenario/fault-timing.js';
import { addFault, removeFault } from '../../www/scenario/faults.js';
import { faultyMessageGroups, flipLie, setLies } from '../../www/scenario/lies.js';
import { toggleFaulty, toggleRole } from '../../www/scenario/roles.js';
import { decode } from '../../www/trace/decode.js';
import { cycleLies } from '../../www/ui/lies.js';
import { parse, run as compute } from './support/core.js';
import { runOf } from './support/store.js';

/** @typedef {import('../../www/scenario/edit.js').RunAtPlayhead} Now */

const SEVEN = 'v=2&alg=om&n=7&faulty=5&m=2&strategy=flip';
const VOTES = 'v=2&alg=majority&n=7&t=2&values=3&strategy=same&rounds=6';
const GOSSIP = 'v=2&alg=gossip&n=8&client=conflicting&network=p2psimpy&until=2s&t=1';

/**
 * @param {string} text
 * @param {number} tick
 * @returns {Now}
 */
function at(text, tick) {
  const { parsed } = parse(text);
  const { buffer, report } = compute(text);
  const trace = decode(buffer);
  return { run: runOf(trace, report), scenario: parsed.scenario, parsed, now: tick };
}

/**
 * The events up to a moment, without faults and row numbers.
 * @param {Now} now
 */
function past({
  run: {
    trace: { events, header },
  },
  now,
}) {
  const kinds = [
    'corrupt',
    'restore',
    'cut_link',
    'crash',
    'drop',
    'delay',
    'alter',
    'restart',
    'partition',
    'heal',
    'fire_early',
  ];
  return Array.from({ length: bisectRight(events.time, now) }, (_, event) => event)
    .filter((event) => !kinds.includes(header.kinds[events.kind[event]]))
    .map((event) => [
      events.time[event],
      events.kind[event],
      events.node[event],
      events.peer[event],
      events.message[event],
    ]);
}

/**
 * @param {Now} now
 * @param {{ text: string }} edited
 * @returns {Now} the edited run at that moment
 */
function opened(now, { text }) {
  const found = at(text, now.now);
  assert.deepEqual(past(found), past(now), text);
  for (const done of found.run.report.schedule ?? []) assert.equal(done.missed, null, text);
  return found;
}

test('a general becomes a traitor at the playhead, not earlier', () => {
  const now = at(SEVEN, 25000);
  const turned = opened(now, toggleRole(now, 3));
  const { isFaulty } = turned.run.index.faults;
  assert.deepEqual([isFaulty(0, 3), isFaulty(25000, 3), isFaulty(25000, 4)], [false, true, false]);
  assert.equal(turned.run.report.nodes[3].correct, false);
  assert.deepEqual(turned.run.trace.header.faulty, [3, 5]);
  const back = opened(turned, toggleRole(turned, 3));
  assert.equal(back.run.index.faults.isFaulty(25000, 3), false);
  assert.equal(parseParams(back.scenario).schedule?.split(',').length, 2);
});

test('at the start a general becomes a traitor for the whole run, at the same depth', () => {
  const now = at('v=2&alg=om&n=7&t=1&schedule=alter-6-to-1-round-2-says-a', 0);
  const more = at(toggleFaulty(now, 3).text, 0);
  assert.deepEqual(more.parsed.faulty, [3, 6]);
  assert.equal(more.parsed.m, 1);
  assert.equal(parseParams(more.scenario).schedule, 'alter-6-to-1-round-2-says-a');
  const fewer = at(toggleFaulty(more, 6).text, 0);
  assert.deepEqual([fewer.parsed.faulty, parseParams(fewer.scenario).schedule], [[3], undefined]);
});

test('two faults at one moment have the same result in either order', () => {
  for (const [text, tick] of /** @type {[string, number][]} */ ([
    [SEVEN, 25000],
    [VOTES, 4000],
  ])) {
    const now = at(text, tick);
    const [one, two] = now.run.index.inFlight(tick).slice(-2);
    const says = text === SEVEN ? 'r' : 'b';
    const first = opened(now, addFault(now, { kind: 'drop', message: one }));
    const both = opened(first, addFault(first, { kind: 'alter', message: two, value: says }));
    const other = opened(now, addFault(now, { kind: 'alter', message: two, value: says }));
    const again = opened(other, addFault(other, { kind: 'drop', message: one }));
    assert.equal(both.scenario, again.scenario);
    const {
      trace: { messages, header },
      index,
    } = both.run;
    assert.equal(header.outcomes[messages.outcome[one]], 'lost');
    assert.deepEqual(
      index.faults.appliedTo(two).map(({ kind }) => kind),
      ['alter'],
    );
    assert.equal(index.isLie(two), false);
  }
});

test('an altered message is a lie only if its sender is Byzantine', () => {
  const lies = (/** @type {number} */ traitor) =>
    at(`v=2&alg=om&n=4&faulty=${traitor}&strategy=honest&schedule=alter-3-to-1-msg-1-says-r`, 0).run
      .index.lies.length;
  assert.deepEqual([lies(3), lies(2)], [1, 0]);
});

test('a message is delayed by the given time, also repeatedly', () => {
  const now = at(SEVEN, 25000);
  const [id] = now.run.index.inFlight(25000);
  const once = opened(now, addFault(now, { kind: 'delay', message: id, value: 700 }));
  const twice = opened(once, addFault(once, { kind: 'delay', message: id, value: 11 }));
  assert.equal(twice.run.trace.messages.arrived[id], now.run.trace.messages.arrived[id] + 711);
  assert.ok(isInTransit(twice.run, id, 25000));
});

test('a crash and a cut work in a network, and a fork drops later faults', () => {
  const now = at(GOSSIP, 1200000);
  const crashed = opened(now, addFault(now, { kind: 'crash', node: 2 }));
  assert.equal(crashed.run.index.faults.isOffline(2000000, 2), true);
  const cut = opened(crashed, addFault(crashed, { kind: 'cut', node: 4, peer: 1 }));
  assert.deepEqual(cut.run.index.faults.cutLinks(1200000), [[1, 4]]);
  const earlier = { ...cut, now: 600000 };
  const edited = addFault(earlier, { kind: 'crash', node: 5 });
  assert.equal(parseParams(edited.text).schedule?.split(',').length, 1);
  assert.equal(edited.droppedCount, 2);
});

test('the reader chooses what a traitor says, or that it is silent', () => {
  const now = at(SEVEN, 0);
  const groups = faultyMessageGroups(now.run, 5);
  assert.deepEqual(groups[0].path, [0, 5]);
  assert.deepEqual(
    groups[0].messages.map(({ says }) => says),
    ['r', 'r', 'r', 'r', 'r'],
  );
  const targets = groups[0].messages.map(({ target }) => target);
  const first = at(setLies(now, 5, [targets[0]], 'a').text, 0);
  const edited = setLies(first, 5, [targets[1]], null);
  assert.equal(
    parseParams(edited.text).schedule,
    'alter-5-to-1-round-2-says-a,drop-5-to-2-round-2',
  );
  const told = at(edited.text, 0);
  const heard = faultyMessageGroups(told.run, 5)[0].messages;
  assert.deepEqual(
    heard.map(({ says }) => says),
    ['a', null, 'r', 'r', 'r'],
  );
  assert.deepEqual(
    heard.map(({ isChosen }) => isChosen),
    [true, true, false, false, false],
  );
});

test('a toggle first says another value, then steps through every value and silence', () => {
  for (const [text, node, expected] of /** @type {[string, number, string][]} */ ([
    ['v=2&alg=om&n=4&t=1&strategy=retreat', 3, 'a-ra-'],
    ['v=2&alg=om&n=4&t=1&strategy=attack', 3, 'ra-ra'],
    ['v=2&alg=om&n=4&t=1&strategy=silent', 3, 'ra-ra'],
    ['v=2&alg=om&n=4&t=1&strategy=retreat&values=x,y', 3, 'xy-rx'],
    ['v=2&alg=om-all&n=4&t=1&strategy=retreat&values=n,x&default=unknown', 3, 'nx-nn'],
    ['v=2&alg=neighbours&n=3&values=3&faulty=0&inputs=c,a,b&strategy=stubborn', 0, 'abc-a'],
  ])) {
    let now = at(text, 0);
    const first = () => faultyMessageGroups(now.run, node)[0].messages[0];
    const said = Array.from(expected, () => {
      now = at(cycleLies(now, node, [first().target])?.text ?? '', 0);
      return first().says?.at(-1) ?? '-';
    });
    assert.equal(said.join(''), expected, text);
  }
});

test('a toggle has an effect on a message that was changed on its way', () => {
  for (const [text, node, value] of [
    [SEVEN, 5, 'a'],
    [VOTES, 6, 'c'],
  ]) {
    const original = at(text, 0);
    const first = ({ run }) => faultyMessageGroups(run, node)[0].messages[0];
    const { id, target } = first(original);
    const altered = at(addFault(original, { kind: 'alter', message: id, value }).text, 0);
    for (const edit of [cycleLies(altered, node, [target]), flipLie(altered, id)])
      assert.notEqual(first(at(edit.text, 0)).says, first(altered).says, edit.text);
  }
});

test('from round 3 on a lie names its path, and it stays when a fault is added earlier', () => {
  const now = at(SEVEN, 0);
  const group = faultyMessageGroups(now.run, 5).find(({ path }) => path.join() === '0,1,5');
  const told = at(setLies(now, 5, [group?.messages[0].target ?? ''], 'a').text, 1000);
  const { schedule } = parseParams(addFault(told, { kind: 'crash', node: 6 }).text);
  assert.equal(schedule, 'alter-5-to-2-via-0-1-5-says-a,crash-6-at-1ms');
});

test('each lie of a general who observes changes exactly one message', () => {
  const now = at('v=2&alg=om-all&n=5&m=2&faulty=3&strategy=honest&values=x,y&inputs=x,x,x,x,x', 0);
  for (const { id, target } of faultyMessageGroups(now.run, 3).flatMap(({ messages }) => messages))
    assert.deepEqual([...at(flipLie(now, id).text, 0).run.index.lies], [id], target);
});

test('the reader chooses lies by round', () => {
  const now = at(VOTES, 0);
  const groups = faultyMessageGroups(now.run, 6);
  assert.equal(groups[0].messages.length, 6);
  assert.equal(groups[0].messages[0].target, '6-to-0-round-1');
  assert.ok(parse(setLies(now, 6, ['6-to-0-round-1'], 'b').text).ok);
});

test('removing a fault keeps the others', () => {
  const now = at(SEVEN, 25000);
  const once = opened(now, toggleRole(now, 3));
  const twice = opened(once, addFault(once, { kind: 'crash', node: 1 }));
  assert.equal(at(removeFault(twice, 'crash-1-at-25ms')?.text ?? '', 0).scenario, once.scenario);
  assert.equal(
    parseParams(removeFault(twice, twice.run.report.schedule?.[0].text ?? '')?.text ?? '').schedule,
    'crash-1-at-25ms',
  );
});

test('a crash lasts until the restart, and a partition until it heals', () => {
  const { index, trace } = at(
    `${GOSSIP}&graph=complete&schedule=crash-2-at-0.01ms,isolate-0-1-at-0.01ms` +
      ',restart-2-at-0.02ms,heal-at-0.02ms',
    0,
  ).run;
  for (const tick of [9, 10, 19, 20]) {
    const { isCrashed, isCut, partitionGroups } = index.faults;
    const now = [
      isCrashed(tick, 2),
      index.faults.isOffline(tick, 2),
      isCut(tick, 5, 1),
      partitionGroups(tick).length === 2,
    ];
    assert.deepEqual(now, Array(4).fill(tick === 10 || tick === 19), `tick ${tick}`);
    assert.equal(isCut(tick, 0, 1), false);
  }
  assert.deepEqual(trace.header.faulty, [7]);
});

test('duplicates and injected messages do not change the names of later messages', () => {
  const now = at(
    'v=2&alg=ben-or&n=4&schedule=duplicate-0-to-1-msg-1-by-0.005ms' +
      ',inject-0-to-1-round-9-says-a-at-0.001ms',
    0,
  );
  const { from, to, phase, queued } = now.run.trace.messages;
  const id = from.findIndex((sender, id) => sender === 0 && to[id] === 1 && phase[id] === 2);
  const { text } = addFault({ ...now, now: queued[id] }, { kind: 'drop', message: id });
  assert.match(text, /drop-0-to-1-msg-2/);
  assert.equal(at(text, 0).run.index.faults.appliedTo(id)[0].kind, 'drop');
});

test('a command reaches the program as it was typed, also after another change', () => {
  const program = encodeURIComponent('def request(me, command):\n print(command)');
  const command = `a.b) 'ü" \\ 5%&`;
  const once = at(
    addFault(at(`v=2&alg=program&n=3&py=${program}`, 5), {
      kind: 'request',
      node: 1,
      value: command,
    }).text,
    5,
  );
  const twice = at(addFault(once, { kind: 'request', node: 2, value: 'x' }).text, 5);
  assert.deepEqual(
    twice.run.report.output?.printed.map(({ text }) => text),
    [command, 'x'],
  );
});

test('a faulty node that crashes is shown as crashed', () => {
  const { trace, index } = at('v=2&alg=majority&n=5&t=1&strategy=crash&stable=6', 0).run;
  assert.equal(index.faults.isCrashed(trace.header.ticks, 4), true);
});
