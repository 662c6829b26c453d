// The reason with which Details begins. The tests read its sentences, for random runs with faults,
// and compare what they say with the trace and with a count of their own.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { turnAt } from '../../www/families/votes/turns.js';
import { tablesOf } from '../../www/families/payments/tables.js';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { groupBy } from '../../www/trace/binary-search.js';
import { eventOf } from '../../www/ui/events.js';
import { timeText } from '../../www/ui/names.js';
import { parse } from './support/core.js';
import { LONG } from './support/long.js';
import { chooser, coverage } from './support/random.js';
import { load, reasonAt } from './support/store.js';

/** @import { Run } from '../../www/trace/run.js' */
/** @import { Pick } from './support/random.js' */

const RUNS = LONG ? 1000 : 100;
const NODES = 5;

/**
 * @param {Pick} pick
 * @param {number} ms about how long the run takes
 */
function faults(pick, ms) {
  const one = pick(0, 1, 2, 3);
  const link = `${one}-to-${one + 1}-msg-${pick(1, 2, 3)}`;
  const from = Math.round(ms * pick(0.1, 0.25, 0.4));
  const until = Math.round(ms * pick(0.45, 0.6));
  const atNode = pick(
    `crash-${one}-at-${from}ms`,
    `crash-${one}-at-${from}ms,restart-${one}-at-${until}ms`,
    `isolate-${one}-at-${from}ms,heal-at-${until}ms`,
    `corrupt-${one}-at-${from}ms`,
    `timeout-${one}-at-${from}ms`,
  );
  const atMessage = pick(`drop-${link}`, `delay-${link}-by-25ms`, `duplicate-${link}-by-9ms`);
  return `schedule=${pick(atNode, atMessage, `${atNode},${atMessage}`)}`;
}

/**
 * The reason for each node at two moments of each run.
 * @param {(pick: Pick) => string} settingsOf
 */
function* reasons(settingsOf, runs = RUNS) {
  for (let seed = 1; seed <= runs; seed++) {
    const pick = chooser(seed);
    const scenario = `v=2&${settingsOf(pick)}&seed=${seed}`;
    const run = load(scenario);
    const { ticks, n, clients } = run.trace.header;
    const all = Array.from({ length: run.trace.events.length }, (_, id) => eventOf(run, id));
    for (const now of [Math.round(ticks * pick(0.2, 0.5, 0.7)), ticks]) {
      for (let node = 0; node < Math.min(n - clients, 2 * NODES); node++) {
        const text = reasonAt(run, now, node);
        const own = all.filter((event) => event.node === node && event.tick <= now);
        /** @param {...string} kinds */
        const events = (...kinds) => own.filter(({ kind }) => kinds.includes(kind));
        yield { run, now, node, text, events, where: `${scenario} at ${now}, ${node}: ${text}` };
      }
    }
  }
}

/**
 * @param {string} text
 * @returns {[number, string][]} who says what, by sender
 */
function votesIn(text) {
  const parts = text.replace(/^In round \d+/, '').matchAll(/([^;.]*) says? (\w+)/g);
  /** @type {[number, string][]} */
  const votes = [...parts].flatMap(([, who, value]) =>
    (who.match(/commander|\d+/g) ?? []).map((name) => [Number(name) || 0, value[0].toLowerCase()]),
  );
  return votes.sort(([a], [b]) => a - b);
}

test('each of two generals names the message that it follows', () => {
  const met = coverage('has arrived', 'has not arrived', 'has decided', 'not decided');
  const cases = reasons(
    (pick) =>
      `alg=two-generals&n=2&rounds=${pick(1, 2, 3, 4, 5)}&loss=${pick(0, 0.3)}&schedule=` +
      pick('drop-0-to-1-msg-3', 'alter-0-to-1-msg-1-says-a', 'crash-1-at-12ms,restart-1-at-30ms'),
  );
  for (const { text, events, where } of cases) {
    met.note(text);
    const decision = events('decide')[0]?.letter;
    assert.equal(text.match(/(?:decides to|has decided) ([ar])/)?.[1], decision, where);
    if (!text.includes('That message')) continue;
    assert.equal(text.match(/and says ([ar])/)?.[1] ?? 'r', decision, where);
  }
  met.check();
});

/**
 * The values that a node may hold after some votes.
 * @param {string[]} votes
 * @param {Record<string, string>} settings
 * @param {string} own
 */
function winners(votes, { rule, tie }, own) {
  const groups = [...groupBy(votes, String).values()];
  const most = Math.max(0, ...groups.map(({ length }) => length));
  const leaders = groups.filter(({ length }) => length === most).map(([value]) => value);
  if (most === 0) return [own];
  if (rule === 'strict') return 2 * most > votes.length ? leaders : [own];
  if (rule === 'two_thirds') return 3 * most >= 2 * votes.length ? leaders : [own];
  if (leaders.length === 1 || tie === 'random') return leaders;
  return [{ first: leaders[0], lowest: leaders.toSorted()[0] }[tie] ?? own];
}

/** @param {Pick} pick */
const voting = (pick) =>
  `values=${pick(2, 3)}&rounds=6&t=${pick(0, 1, 2)}&stop=${pick('agreed', 'decided')}` +
  `&strategy=${pick('random', 'silent', 'crash', 'split')}&` +
  pick('rule=strict', 'rule=two_thirds', 'tie=first', 'tie=own', 'tie=random', 'tie=lowest');

/**
 * Checks that a reason ends in the node's value, and that its votes lead there.
 * @param {{ run: Run, now: number, node: number, text: string, where: string }} reason
 */
function checkVote({ run, now, node, text, where }) {
  const { settings, values } = run.trace.header;
  const [, was, is = was] =
    text.match(/(?:it keeps|started with|from) ([A-H])(?: to (\w))?\./) ?? [];
  const held = values[run.index.votes.held(now, node) ?? -1];
  assert.equal(is?.toLowerCase(), held, where);
  if (!text.startsWith('In round') || text.includes('does not record')) return;
  const own = text.match(/Its own (\w)/)?.[1].toLowerCase() ?? [];
  const votes = votesIn(text).map(([, value]) => value);
  assert.ok(winners(votes.concat(own), settings, was.toLowerCase()).includes(held), where);
  const [, count, all] = text.match(/votes: (\d+) of (\d+)/) ?? [];
  if (!count) return;
  assert.equal(Number(all), votes.concat(own).length, where);
  assert.equal(Number(count), votes.concat(own).filter((vote) => vote === held).length, where);
}

test('the votes that a node names lead to its value, and are those on the stage', () => {
  const met = coverage('a tie', 'no vote from', 'Its own', 'lied', 'has decided', 'No value has');
  const cases = reasons((pick) => {
    const graph = `alg=neighbours&graph=${pick('ring', 'grid', 'complete')}`;
    const atOnce = `${pick('alg=majority', `${graph}&update=sync`)}&${faults(pick, 80)}`;
    return `${pick(atOnce, `${graph}&${faults(pick, 500)}`)}&n=${pick(NODES, 7)}&${voting(pick)}`;
  });
  for (const reason of cases) {
    const { run, now, node, text, where } = reason;
    met.note(text);
    checkVote(reason);
    const { header, messages } = run.trace;
    const turn = header.algorithm === 'neighbours' && turnAt(run, now, node);
    if (!turn || !text.startsWith(`In round ${turn.round},`)) continue;
    const drawn = turn.heard.map((id) => [messages.from[id], header.values[messages.value[id]]]);
    assert.deepEqual(votesIn(text), drawn, where);
  }
  met.check();
});

test('in a run without messages, a node names the votes of its last change', () => {
  const met = coverage('does not record', 'No vote has changed that.', 'most votes', 'a tie');
  const settingsOf = (/** @type {Pick} */ pick) =>
    `alg=neighbours&n=289&update=${pick('sync', 'in_place')}&` +
    voting(pick).replace(/&t=\d/, pick('', '&faulty=3,18,24'));
  for (const reason of reasons(settingsOf, RUNS / 4)) {
    met.note(reason.text);
    checkVote(reason);
  }
  met.check();
});

test('the proposals that a node of Ben-Or names lead to its value', () => {
  const met = coverage('it decides', 'it takes', 'coin', 'started');
  const cases = reasons(
    (pick) =>
      `alg=ben-or&n=7&${pick('f=1', 't=1', 'f=1&miss=1')}&variant=${pick('crash', 'byzantine')}&rounds=8&` +
      faults(pick, 60),
  );
  for (const { run, text, events, where } of cases) {
    met.note(text);
    const last = events('decide')[0] ?? events('hold').at(-1);
    const value = text.match(/(?:decides|takes|shows|with) ([AB])\./)?.[1];
    assert.equal(value?.toLowerCase(), last.letter, where);
    if (text.includes('started')) continue;
    const counts = [...text.matchAll(/(\d+) for (\w+)/g)];
    const most = Number(counts.find(([, , name]) => name !== 'no')?.[1] ?? 0);
    const [adopts, decides] = run.trace.header.settings.variant === 'crash' ? [1, 2] : [2, 5];
    const expected = most >= decides ? 'it decides' : most >= adopts ? 'it takes' : 'coin';
    assert.ok(text.includes(expected), where);
    assert.ok(counts.reduce((sum, [, count]) => sum + Number(count), 0) >= 6, where);
  }
  met.check();
});

test('a node of gossip names who gave it its version', () => {
  const met = coverage('version A', 'version B', 'forged', 'not got');
  const cases = reasons(
    (pick) =>
      `alg=gossip&n=16&gossip=push&signatures=off&t=${pick(0, 5)}&client=conflicting&payments=${pick(1, 3)}&until=3s&` +
      faults(pick, 1500),
    RUNS / 2,
  );
  for (const { text, events, where } of cases) {
    met.note(text);
    const stored = events('store').at(-1);
    if (!stored) assert.match(text, /has not got/, where);
    if (!stored) continue;
    const version = stored.letter === 't' ? 'a forged' : `version ${stored.letter?.toUpperCase()}`;
    assert.ok(text.startsWith(`It has ${version}`), where);
    assert.ok(text.includes(` ${stored.peer}, at ${timeText(stored.tick)}`), where);
  }
  met.check();
});

test('a miner names its chain, the blocks that it gave up, and what the merchant has lost', () => {
  const met = coverage('a longer', 'equally long', 'not paid', 'in full', 'not longer', 'ships');
  const ofAttacker = coverage('of its own secret', 'published');
  const cases = reasons(
    (pick) =>
      `alg=lottery&n=${NODES}&t=1&power=0.4&block_time=100ms&until=2s&confirmations=2&delay=30ms` +
      `&client=honest&strategy=${pick('private', 'selfish&gamma=0.5', 'withhold')}&` +
      faults(pick, 2000),
    RUNS / 2,
  );
  for (const { run, node, text, events, where } of cases) {
    met.note(text);
    ofAttacker.note(text);
    const { blocks } = tablesOf(run.trace);
    /**
     * @param {number | null | undefined} id
     * @returns {number[]} the last block first
     */
    const chainTo = (id) => {
      const at = blocks.id.indexOf(id ?? -1);
      return at < 0 ? [] : [at, ...chainTo(blocks.parent[at])];
    };
    const heads = events('head', 'reorganise');
    const isSecret = text.includes('of its own secret');
    const chain = chainTo((isSecret ? events('mine') : heads).at(-1)?.about);
    assert.equal(Number(text.match(/That has (\d+)/)?.[1] ?? 0), chain.length, where);
    if (isSecret || text.includes('published')) {
      assert.ok(run.trace.header.faulty.includes(node), where);
      continue;
    }
    if (chain.length > 0) assert.ok(text.includes(`miner ${blocks.miner[chain[0]]} mined`), where);
    const at = heads.findLastIndex(({ kind }) => kind === 'reorganise');
    const [old, next] = [heads[at - 1], heads[at]].map((head) => chainTo(head?.about));
    const [gaveUp, count = 1] = text.match(/gave up its last (\d+)?/) ?? [];
    const left = old.filter((block) => !next.includes(block));
    assert.equal(gaveUp ? Number(count) : 0, left.length, where);
    const shipped = events('ship');
    assert.equal(text.includes('it shipped'), shipped.length > 0, where);
    const isFinal = (/** @type {typeof shipped[0]} */ { about, letter }) =>
      events('confirm', 'reverse').findLast((one) => one.about === about && one.letter === letter)
        ?.kind === 'confirm';
    if (shipped.every(isFinal)) assert.doesNotMatch(text, /not paid/, where);
  }
  met.check();
  ofAttacker.check();
});

test('of a program, the reason has only what it handled when it got its value', () => {
  const program = `def start(me):
    me.send((me.id + 1) % 4, 'b')
    if me.id == 1: me.wake_in(30, 'late')
def receive(me, message):
    if me.id == 0: me.decide('b')
def wake(me, name): me.decide('a')`;
  const run = load(
    'v=2&alg=program&n=4&inputs=a,a,a,b&schedule=crash-2-at-1ms,restart-2-at-15ms' +
      `&py=${encodeURIComponent(program)}`,
  );
  const [first, second, third, fourth] = [0, 1, 2, 3].map((node) => reasonAt(run, 40_000, node));
  assert.match(first, /^It has decided B at [\d.]+ ms\. The cause: Node 0 .*B from node 3/);
  assert.equal(second, 'It has decided A at 30 ms. Its timer “late” fired at that moment.');
  assert.match(third, /value A at 15 ms\. The cause: Node 2 restarted\. It has not decided\.$/);
  assert.equal(fourth, 'It has started with B. It has not decided.');
});

test('a node of a replicated log has no value to explain, also after a restart', () => {
  const run = load('v=2&alg=raft&n=3&until=300ms&schedule=crash-2-at-50ms,restart-2-at-90ms');
  for (const now of [0, 60_000, 200_000]) assert.equal(reasonAt(run, now, 2), '');
});

test('a selection on the stage opens Details, but leaves the reader with a program', () => {
  const target = /** @type {const} */ ({ kind: 'node', id: 1 });
  /**
   * @param {string} alg
   * @param {string} view
   * @param {object} action
   */
  const viewAfter = (alg, view, action) =>
    reduce(
      { ...INITIAL_STATE, view, preview: parse(`v=2&alg=${alg}`), selection: target },
      { type: 'select', target, ...action },
    ).view;
  assert.equal(viewAfter('om', 'code', { isOnStage: true }), 'details');
  assert.equal(viewAfter('raft', 'diagram', { isOnStage: true }), 'details');
  assert.equal(viewAfter('raft', 'code', { isOnStage: true }), 'code');
  assert.equal(viewAfter('om', 'diagram', {}), 'diagram');
  assert.equal(viewAfter('om', 'diagram', { isOnStage: true, target: null }), 'diagram');
});
