// The facts that the core states about the three algorithms. For random scenarios with faults, a
// plain second method gets them from the events. The stage, the Story and Details must show them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { treeOf } from '../../www/families/payments/blocks/tree.js';
import { minersOf } from '../../www/families/payments/miners.js';
import { readersOf } from '../../www/families/payments/readers.js';
import { describeTurn } from '../../www/families/votes/neighbours/skin.js';
import { lastTurn } from '../../www/families/votes/turns.js';
import { groupBy } from '../../www/trace/binary-search.js';
import { changesOf } from '../../www/trace/node-state.js';
import { neighboursOf } from '../../www/trace/run.js';
import { eventOf } from '../../www/ui/events.js';
import { describe } from './support/core.js';
import { LONG } from './support/long.js';
import { chooser, coverage } from './support/random.js';
import { draw, sceneAt } from './support/stage.js';
import { load, reasonAt, storyTexts } from './support/store.js';

/** @import { Block, Chain } from '../../www/families/payments/chain.js' */
/** @import { Run } from '../../www/trace/run.js' */
/** @import { RunEvent } from '../../www/ui/events.js' */
/** @import { Pick } from './support/random.js' */
/**
 * @typedef {object} Moment
 * @property {Run} run
 * @property {number} now
 * @property {(...kinds: string[]) => RunEvent[]} past the events up to `now`
 * @property {string} where the scenario and the moment, to paste
 */

const RUNS = LONG ? 300 : 60;
const NODES = [0, 1, 2, 3, 4];

/**
 * Two entries of the schedule, and perhaps loss or churn.
 * @param {Pick} pick
 * @param {number} ms about how long the run takes
 * @param {string[]} own entries that only this algorithm has
 */
function faults(pick, ms, own) {
  function entry() {
    const one = pick(0, 1, 2, 3);
    const link = `${one}-to-${one + 1}-msg-${pick(1, 2, 3)}`;
    const from = `at-${Math.round(ms * pick(0, 0.1, 0.25, 0.4))}ms`;
    const until = `at-${Math.round(ms * pick(0.45, 0.6))}ms`;
    return pick(
      `crash-${one}-${from}`,
      `crash-${one}-${from},restart-${one}-${until}`,
      `crash-${link}`,
      `isolate-${one}-${from},heal-${until}`,
      `isolate-${one}-4-${from},isolate-${one}-${until}`,
      `cut-${one}-from-4-${from}`,
      `corrupt-${one}-${from}`,
      `corrupt-${one}-${from},restore-4-${until}`,
      `timeout-${one}-${from}`,
      `drop-${link}`,
      `delay-${link}-by-25ms`,
      `duplicate-${link}-by-9ms`,
      `alter-${link}-says-a`,
      ...own.map((one) => `${one}-${from}`),
    );
  }
  return `schedule=${entry()},${entry()}${pick('', '', '&loss=0.1', '&churn=0.2')}`;
}

/**
 * Three moments of each run. The strategies take turns.
 * @param {string} algorithm
 * @param {(pick: Pick, strategy: string) => string} settingsOf
 * @returns {Generator<Moment>}
 */
function* moments(algorithm, settingsOf) {
  const { kind } = /** @type {any} */ (
    describe().params.find((one) => one.key === 'strategy' && one.algorithms.includes(algorithm))
  );
  for (let seed = 1; seed <= RUNS; seed++) {
    const pick = chooser(seed);
    const strategy = kind.values[seed % kind.values.length];
    const text =
      `v=2&alg=${algorithm}&n=${NODES.length}&faulty=${pick('4', '0,4', '2,4')}` +
      `&strategy=${strategy}&${settingsOf(pick, strategy)}&seed=${seed}`;
    const run = load(text);
    const all = Array.from(run.trace.events.time, (_, id) => eventOf(run, id));
    for (const now of [pick(...all).tick, pick(...all).tick, run.trace.header.ticks]) {
      /** @type {Moment['past']} */
      const past = (...kinds) => all.filter((one) => one.tick <= now && kinds.includes(one.kind));
      const moment = { run, now, past, where: `${text}&at=${now}us` };
      checkGroups(moment);
      yield moment;
    }
  }
}

/**
 * Two nodes are in one group unless a partition since the last heal separates them.
 * @param {Moment} moment
 */
function checkGroups({ run: { index, trace }, now, past, where }) {
  const healed = past('heal').at(-1)?.id ?? -1;
  const partitions = past('partition').filter(({ id }) => id > healed);
  const sidesOf = (/** @type {number} */ node) =>
    partitions.map(({ id }) => index.faults.detail(id)?.side.includes(node)).join();
  const expected = groupBy(Array(trace.header.n).keys(), sidesOf).values();
  assert.deepEqual(new Set(index.faults.groups(now)), new Set(expected), where);
}

/**
 * @param {unknown} wanted
 * @param {Iterable<unknown>} all
 */
const countOf = (wanted, all) => [...all].filter((one) => one === wanted).length;

/**
 * The last vote of a node. Its moment is when the node's field `round` has changed.
 * @param {Moment} moment
 * @param {number} node
 */
function neighbourVotes({ run, now, past }, node) {
  const { header } = run.trace;
  // A last vote that changes nothing comes after the last event, and is shown at the end.
  const until = now < header.ticks ? now : Infinity;
  const changes = changesOf(
    run.trace,
    Math.min(until, run.index.decidedAt(node) ?? until),
    node,
    'field',
  );
  const ticks = changes
    .filter(({ name, json }) => name === 'round' && json !== '0')
    .map(({ tick }) => tick);
  if (ticks.length === 0) return null;
  const since = header.settings.update === 'sync' ? (ticks.at(-2) ?? 0) : 0;
  const arrivals = past('arrive').filter(
    (one) => one.node === node && since <= one.tick && one.tick < Number(ticks.at(-1)),
  );
  const votes = neighboursOf(header, node).map((from) =>
    arrivals.findLast(({ peer }) => peer === from),
  );
  const letters = votes.flatMap((vote) => vote?.letter ?? []);
  const counts = header.values.map((value) => countOf(value, letters));
  const most = Math.max(...counts);
  const outcomes = {
    plurality: countOf(most, counts) > 1 ? 'tie' : 'winner',
    strict: 2 * most > letters.length ? 'winner' : 'too-few',
    two_thirds: 3 * most >= 2 * letters.length ? 'winner' : 'too-few',
  };
  const turn = {
    round: ticks.length,
    heard: votes.flatMap((vote) => vote?.message ?? []),
    missing: [...votes.keys()].filter((i) => !votes[i]),
    after: run.index.votes.held(now, node),
    outcome: most === 0 ? 'no-votes' : outcomes[/** @type {'strict'} */ (header.settings.rule)],
    most,
    total: letters.length,
  };
  return { turn, letters };
}

test('the votes of a neighbour are those of a second count, on the stage, in the Story and Details', () => {
  const met = coverage('no vote from', 'a tie', 'No value has', 'hears nobody', '×', 'After it');
  function settingsOf(/** @type {Pick} */ pick) {
    const update = pick('sync', 'in_place');
    return (
      `graph=${pick('ring', 'grid', 'complete')}&values=3&rounds=6&update=${update}` +
      `&rule=${pick('plurality', 'plurality', 'strict', 'two_thirds')}` +
      `&${pick('stable=4', 'stop=decided')}&` +
      faults(pick, update === 'sync' ? 100 : 500, ['inject-4-to-2-round-2-says-b'])
    );
  }
  for (const moment of moments('neighbours', settingsOf)) {
    const { run, now, where } = moment;
    for (const node of NODES) {
      const expected = neighbourVotes(moment, node);
      const stated = lastTurn(run, now, node);
      assert.deepEqual(
        stated,
        expected && { ...stated, ...expected.turn },
        `${where}, node ${node}`,
      );
      if (!expected) continue;
      const { round, outcome, most, total } = expected.turn;
      const reason = reasonAt(run, now, node);
      assert.ok(reason.startsWith(`In round ${round},`), where);
      assert.equal(reason.includes(`: ${most} of ${total}.`), outcome === 'winner', where);
      const bubble = describeTurn(sceneAt(run, { now }), node);
      if (!bubble.startsWith(`In round ${round},`)) continue;
      const drawn = [...bubble.matchAll(/(\d) × (\w)/g)].flatMap(([, count, letter]) => [
        ...letter.toLowerCase().repeat(+count),
      ]);
      assert.deepEqual(drawn.sort(), expected.letters.sort(), where);
      met.note(reason + bubble);
    }
    if (now < run.trace.header.ticks) continue;
    const story = storyTexts(run).join();
    const changes = moment.past('hold').filter(({ node }) => run.report.nodes[node].correct);
    const rounds = changes.map(({ id }) => run.trace.events.round[id]);
    for (const [, round, count] of story.matchAll(/In round (\d), (\d)/g))
      assert.equal(+count, countOf(+round, rounds), where);
    met.note(story);
  }
  met.check();
});

/**
 * @param {Chain} chain
 * @param {number | null | undefined} id
 * @returns {Block[]} the block and its ancestors, the newest first
 */
function chainTo(chain, id) {
  const block = chain.blocks.find((one) => one.id === id);
  return block ? [block, ...chainTo(chain, chain.blocks[block.parent]?.id)] : [];
}

/**
 * Each chain that a miner has had. Of the changes in one handler, the last counts.
 * @param {Moment} moment
 * @param {Chain} chain
 * @param {number} node
 */
function chainsOf({ run, past }, chain, node) {
  const heads = past('head', 'reorganise').filter((one) => one.node === node);
  const byHandler = groupBy(heads, ({ id, tick }) => `${tick} ${run.trace.events.cause[id]}`);
  return Array.from(byHandler.values(), (all) => ({
    tick: all[0].tick,
    blocks: chainTo(chain, all.at(-1)?.about),
  }));
}

/**
 * @param {Block[]} blocks
 * @param {number | null} id of a payment
 */
const versionIn = (blocks, id) =>
  blocks.flatMap(({ payments }) => payments).find(({ payment }) => payment === id)?.value;

/**
 * A miner's chain, its last change of branch, and the block on which it mines.
 * @param {Moment} moment
 * @param {Chain} chain
 * @param {number} node
 */
function checkMiner(moment, chain, node) {
  const { run, now } = moment;
  const where = `${moment.where}, miner ${node}`;
  const { tip, isSecret, isRelay } = minersOf(run);
  const chains = chainsOf(moment, chain, node).map(({ blocks }) => blocks);
  assert.equal(chain.blocks[chain.head(now, node)], chains.at(-1)?.[0], where);
  const switches = chains.slice(1).flatMap((next, i) => {
    const left = chains[i].filter((block) => !next.includes(block)).length;
    const byLength = next.length > chains[i].length ? 'longer' : 'tie';
    return left > 0 ? [[left, next[0].miner === node ? 'published' : byLength]] : [];
  });
  const stated = chain.reorganisations.filter((one) => one.node === node && one.tick <= now);
  assert.deepEqual(
    stated.map(({ depth, cause }) => [depth, cause]),
    switches,
    where,
  );
  for (const { tick, parent } of chain.blocks.filter((one) => one.miner === node && one.tick > 0))
    assert.equal(tip(tick - 1, node), parent, `${where}, block at ${tick}`);
  const own = tip(now, node);
  const height = isSecret(now, own) ? chain.heightOf(own) : (chains.at(-1)?.length ?? 0);
  assert.equal(Number(reasonAt(run, now, node).match(/That has (\d+)/)?.[1] ?? 0), height, where);
  const tips = treeOf(sceneAt(run, { now })).teams.map((team) => team.tip);
  const isMining = !isRelay(now, node) && !run.index.faults.crashed(now, node);
  if (isMining) assert.ok(tips.includes(own), where);
}

/**
 * A block of the attacker is secret until it or a descendant is sent. A pool has the power of all.
 * @param {Moment} moment
 * @param {Chain} chain
 */
function checkAttacker({ run, now, past, where }, chain) {
  const { isSecret, share } = minersOf(run);
  const { faulty, offline } = run.index.faults;
  const subjects = new Set(past('send').map(({ about }) => about));
  const sent = new Set([...subjects].flatMap((id) => chainTo(chain, id)));
  // A miner that is down cannot send, whatever it intends.
  for (const block of chain.blocks.filter(
    ({ tick, miner }) => tick <= now && !offline(tick, miner),
  ))
    assert.equal(
      isSecret(now, block.position),
      !sent.has(block),
      `${where}, block at ${block.tick}`,
    );
  const attackers = NODES.filter((node) => faulty(now, node));
  const isPool = ['private', 'selfish'].includes(run.trace.header.settings.strategy);
  const powers = attackers.map((node) => Math.round(NODES.length * share(now, node)));
  assert.deepEqual(
    powers.filter(Boolean),
    isPool ? [attackers.length].filter(Boolean) : attackers.map(() => 1),
    where,
  );
  for (const { tick, text } of run.family.story(run)) {
    const height = text.match(/secret chain up to block (\d+)/)?.[1];
    if (!height || tick > now) continue;
    const sends = past('send').filter(
      (one) => one.tick === tick && chainTo(chain, one.about)[0]?.miner === one.node,
    );
    // A miner that is honest again publishes its secret blocks below a public one.
    if (!faulty(tick, sends[0].node)) continue;
    assert.equal(+height, chainTo(chain, sends.at(-1)?.about).length, where);
  }
}

/**
 * Whether the merchant is paid, and how many blocks each payment took to settle.
 * @param {Moment} moment
 * @param {Chain} chain
 */
function checkPayments(moment, chain) {
  const { run, now, past, where } = moment;
  const { ledger, network } = readersOf(run);
  assert.ok(ledger, where);
  const blocks = chainsOf(moment, chain, ledger.shop).at(-1)?.blocks ?? [];
  const unpaid = past('ship').filter(
    ({ about, id }) => versionIn(blocks, about) !== run.trace.events.value[id],
  );
  const stated = ledger.entries(now).filter((entry) => entry.unpaid);
  assert.deepEqual(
    new Set(stated.map(({ payment }) => payment.id)),
    new Set(unpaid.map(({ about }) => about)),
    where,
  );
  assert.equal(
    draw(sceneAt(run, { now })).text.includes('merchant loses'),
    unpaid.length > 0,
    where,
  );
  if (now < run.trace.header.ticks || network.correct.length === 0) return;
  assert.equal(storyTexts(run).join().includes('is not paid'), unpaid.length > 0, where);
  const histories = network.correct.map((node) => chainsOf(moment, chain, node));
  for (const { about, tick: made } of past('produce')) {
    // With two confirmations, all blocks but the newest are confirmed.
    const versions = histories.map((all) => versionIn(all.at(-1)?.blocks.slice(1) ?? [], about));
    const isSettled = versions.every((one) => one !== undefined && one === versions[0]);
    const ticks = histories.map(
      (all) =>
        all[all.findLastIndex((one) => versionIn(one.blocks, about) !== versions[0]) + 1]?.tick,
    );
    const mined = past('mine').filter(({ tick }) => made < tick && tick <= Math.max(...ticks));
    const { settled } = run.report.payments?.find(({ subject }) => subject === about) ?? {};
    assert.equal(settled?.blocks, isSettled ? mined.length : undefined, where);
  }
}

test('tips, secret blocks and payments are those of the events, on the stage, in the Story and Details', () => {
  const met = coverage(
    'published',
    'is not paid',
    'is paid',
    'equally long',
    'one pool',
    'It took',
  );
  /** @type {(pick: Pick, strategy: string) => string} */
  const settingsOf = (pick, strategy) =>
    `client=${strategy === 'private' ? 'honest' : 'conflicting'}&confirmations=2&gamma=0.5&until=2s` +
    `&${pick('block_time=100ms', 'block_time=100ms', 'block_time=500ms&draw=normal', 'block_time=110ms&draw=slots')}` +
    `&delay=30ms&${faults(pick, 2000, ['request-5'])}`;
  for (const moment of moments('lottery', settingsOf)) {
    const { chain } = readersOf(moment.run);
    assert.ok(chain, moment.where);
    for (const node of NODES) checkMiner(moment, chain, node);
    checkAttacker(moment, chain);
    checkPayments(moment, chain);
    met.note(storyTexts(moment.run).join());
  }
  met.check();
});
