// Compares the table, the details and the story with the core, at two hundred moments of each
// of ten scenarios. For generals the core answers questions about a moment. For networks it runs
// the scenario again up to that moment and returns what the peers hold. For votes it runs up to
// that round.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readEvent } from '../../www/ui/events.js';
import { withParams } from '../../www/scenario/text.js';
import { decode } from '../../www/trace/decode.js';
import { versionLetter } from '../../www/algorithms/gossip/names.js';
import { DEFAULT_TABLE, tableModel } from '../../www/algorithms/gossip/table/model.js';
import { reportTree, run as compute } from './support/core.js';
import { eventAt } from '../../www/views/story/headline.js';
import { slowTest } from './support/slow-test.js';
import { load, storyTexts } from './support/store.js';
import { gossipQueries } from '../../www/algorithms/gossip/queries.js';

/** @import { Run } from '../../www/trace/run.js' */
/** @import { Payments } from '../../www/algorithms/gossip/payments.js' */
/** @import { VoteQueries } from '../../www/trace/votes.js' */

const MOMENTS = 200;
const GENERALS = [
  'v=2&alg=om&n=7&t=2&rule=flat',
  'v=2&alg=om&n=7&faulty=0&m=2&strategy=split',
  'v=2&alg=om&n=6&t=2&strategy=equivocate&seed=4',
  'v=2&alg=om&n=7&t=2&strategy=silent&messengers=each',
];
const NETWORKS = [
  'v=2&alg=gossip&n=12&client=conflicting&network=p2psimpy&churn=0.2&payments=6&until=3s',
  'v=2&alg=gossip&n=10&client=conflicting&gossip=push&network=p2psimpy&until=2.2s',
  'v=2&alg=gossip&n=9&client=conflicting&gossip=push_pull' +
    '&schedule=isolate-0-1-2-3-at-0ms,heal-at-500ms' +
    '&payments=5&until=2.5s',
];
const VOTES = [
  'v=2&alg=neighbours&n=25&graph=random&t=5&values=4&update=sync&p=0.25',
  'v=2&alg=neighbours&n=25&graph=random&t=5&values=4&p=0.2&seed=3',
  'v=2&alg=ben-or&n=25&t=4&variant=course&strategy=course&miss=4',
];

/**
 * Numbers below a bound, the same each time.
 * @param {number} seed
 */
function dice(seed) {
  let state = seed >>> 0;
  return (/** @type {number} */ below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

GENERALS.forEach((text, position) => {
  test(`what a general heard and would decide agrees with the core: ${text}`, () => {
    const known = load(text);
    const { trace, index } = known;
    const roll = dice(position + 1);
    for (let i = 0; i < MOMENTS; i++) {
      const [tick, node] = [roll(trace.header.ticks + 1), 1 + roll(trace.header.n - 1)];
      const { levels } = reportTree(tick, node);
      const heard = levels.flatMap((level) => [...level.heard]);
      const [retreat, attack] = ['0', '1'].map(
        (value) => heard.filter((one) => one === value).length,
      );
      assert.deepEqual(
        index.receivedCounts(tick, node),
        [retreat, attack],
        `node ${node} at ${tick}`,
      );
      const decided = index.decision(tick, node);
      const answer = text.includes('rule=flat')
        ? Number(attack > retreat)
        : Number(levels[0].answer);
      if (decided !== null) assert.equal(decided, answer);
      const stepped = index.previousTick(tick) ?? 0;
      const told = readEvent(known, eventAt(known, stepped) ?? assert.fail());
      assert.equal(told.tick, stepped);
      const { message } = told;
      if (message === null) continue;
      const { value, held, outcome } = trace.messages;
      const silent = trace.header.outcomes[outcome[message]] === 'withheld';
      assert.equal(told.letter, trace.header.values[value[message]] ?? null);
      const isRelay = trace.messages.from[message] > 0;
      assert.equal(told.lie, isRelay && !silent && value[message] !== held[message]);
    }
  });
});

/**
 * Who holds what at a moment, by a run that ends there.
 * @param {string} text
 * @param {number} tick
 * @returns {Map<string, (string | null)[]>}
 */
function heldByCore(text, tick) {
  const { payments = [] } = compute(withParams(text, { until: `${tick + 1}us` })).report;
  return new Map(payments.map(({ id, inputs }) => [id, inputs]));
}

/**
 * What the core calls a payment.
 * @param {{ client: number, counter: number }} payment
 */
const idOf = ({ client, counter }) => `${client}_${counter}`;

/**
 * @param {Run} known
 * @param {number} tick
 * @param {Map<string, (string | null)[]>} core
 * @param {Payments} items
 */
function compareTable(known, tick, core, items) {
  const model = tableModel(known, tick, DEFAULT_TABLE);
  const made = model.payments.slice(0, model.missing.length);
  made.forEach((payment, column) => {
    const inputs = core.get(idOf(payment)) ?? new Array(items.nodeCount).fill(null);
    model.rows.forEach(({ node, cells }) => {
      const expected = ['a', 'b'].includes(inputs[node] ?? '') ? inputs[node] : null;
      assert.equal(
        versionLetter(cells[column].value),
        expected,
        `peer ${node}, item ${payment.counter} at ${tick}`,
      );
    });
    const missing = inputs.filter((one) => one !== 'a' && one !== 'b').length;
    assert.equal(model.missing[column], missing / items.nodeCount, `column ${column} at ${tick}`);
  });
  for (const name of core.keys()) {
    assert.ok(
      made.some((payment) => idOf(payment) === name),
      name,
    );
  }
}

NETWORKS.forEach((text, position) => {
  slowTest(`what the table says of ${text.slice(8, 60)} … is what nodes hold`, () => {
    const known = load(text);
    const items = gossipQueries(known).payments;
    const until = known.trace.header.ticks;
    const roll = dice(position + 11);
    let settled = 0;
    for (let i = 0; i < MOMENTS; i++) {
      const tick = 900_000 + roll(until - 900_001);
      const core = heldByCore(text, tick);
      settled += core.size;
      compareTable(known, tick, core, items);
    }
    assert.ok(settled > MOMENTS, 'there was something to compare');
  });
});

VOTES.forEach((text, position) => {
  slowTest(`the sentences about a vote agree with what nodes hold in each round: ${text}`, () => {
    const known = load(text);
    const votes = /** @type {VoteQueries} */ (known.index.votes);
    const { header } = known.trace;
    const roll = dice(position + 21);
    /** @type {Map<number, (number | null)[]>} */
    const after = new Map();
    for (let i = 0; i < MOMENTS; i++) {
      const round = 1 + roll(Math.min(votes.roundCount, 25));
      const held = after.get(round) ?? heldAfter(text, round, header.n);
      after.set(round, held);
      held.forEach((value, node) =>
        assert.equal(
          votes.valueAfterRound(round, node),
          value,
          `peer ${node} after round ${round}`,
        ),
      );
      const holdings = storyTexts(known)
        .map((one) => new RegExp(`In round ${round}, .*nodes held ([^.]*)`).exec(one)?.[1])
        .find(Boolean);
      if (!holdings) continue;
      assert.deepEqual(
        header.values.map((letter) => countIn(holdings, letter)),
        header.values.map(
          (_, value) => votes.correctNodes.filter((node) => held[node] === value).length,
        ),
      );
    }
  });
});

/**
 * @param {string} text with a list such as "A ×3 · B ×2"
 * @param {string} letter
 */
function countIn(text, letter) {
  return Number(new RegExp(`${letter.toUpperCase()} ×(\\d+)`).exec(text)?.[1] ?? 0);
}

/**
 * The last value that each peer took up in a run that is given up after so many rounds.
 * @param {string} text
 * @param {number} rounds
 * @param {number} n
 * @returns {(number | null)[]}
 */
function heldAfter(text, rounds, n) {
  const { header, events } = decode(compute(withParams(text, { rounds: String(rounds) })).buffer);
  const hold = header.kinds.indexOf('hold');
  /** @type {(number | null)[]} */
  const held = new Array(n).fill(null);
  for (let event = 0; event < events.length; event++) {
    if (events.kind[event] === hold && events.round[event] <= rounds) {
      held[events.node[event]] = events.value[event];
    }
  }
  return held;
}
