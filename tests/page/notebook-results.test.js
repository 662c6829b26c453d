// The results of the two notebooks of docs/origins.md that no other test covers.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT_PALETTE } from '../../www/draw/palette.js';
import { svgPen } from '../../www/draw/svg.js';
import { decode } from '../../www/trace/decode.js';
import { run } from './support/core.js';
import { byLevel } from './support/level.js';
import { scenarios } from './support/scenarios.js';
import { slowTest } from './support/slow-test.js';
import { endingOf, storeAt, stagePicture } from './support/store.js';
import { parseParams, withParams } from '../../www/scenario/text.js';
import { gossipQueries } from '../../www/algorithms/gossip/queries.js';
import { indexTrace } from './support/trace-index.js';

/** @import { GeneralsExtension, RunReport } from '../../www/pkg/types.js' */
/** @import { Tree } from '../../www/draw/svg.js' */
/** @import { Run } from '../../www/trace/run.js' */
/** @import { VoteQueries } from '../../www/trace/votes.js' */
/** @import { Payments } from '../../www/algorithms/gossip/payments.js' */

/** @param {string} text */
const reportOf = (text) => run(text).report;
/**
 * Four standard errors of a share of a half.
 * @param {number} runs
 */
const margin = (runs) => 4 * Math.sqrt(0.25 / runs);
/**
 * @param {string} text
 * @returns {RunReport & GeneralsExtension}
 */
const generals = (text) => /** @type {RunReport & GeneralsExtension} */ (reportOf(text));
/** @param {string} text */
const traceOf = (text) => decode(run(text).buffer);

test('a random order is fair, and a loyal commander orders what is so', () => {
  const runs = 600;
  const orders = Array.from({ length: runs }, (_, seed) =>
    generals(`v=2&alg=om&n=4&m=1&order=random&seed=${seed}`),
  );
  const attacks = orders.filter(({ order }) => order === 'a').length;
  assert.ok(Math.abs(attacks / runs - 0.5) < margin(runs), `${attacks} of ${runs}`);
  for (const { order, plan } of orders) assert.equal(plan, order);
  for (const order of ['attack', 'retreat']) {
    assert.equal(generals(`v=2&alg=om&n=4&order=${order}`).order, order[0]);
  }
});

test('alone there is nothing to send and no plan; without anybody there is no run', () => {
  for (const traitors of [0, 1]) {
    const { messages, plan } = generals(`v=2&alg=om&n=1&t=${traitors}`);
    assert.deepEqual([messages.sent, plan], [0, null]);
  }
  assert.throws(() => reportOf('v=2&alg=om&n=0'), /E_VALUE n=0/);
});

test('the commander records nothing of what it hears', () => {
  for (const t of [0, 2, 4]) {
    const { nodes } = reportOf(`v=2&alg=om&n=6&t=${t}&m=3`);
    assert.deepEqual(nodes[0].heard, { a: 0, r: 0 });
    assert.equal(nodes[0].correct, true);
    assert.deepEqual(
      nodes.filter(({ correct }) => !correct).map(({ id }) => id),
      [2, 3, 4, 5].slice(4 - t),
      'the last ids are the traitors',
    );
  }
});

test('a run ends with its last message, a time-out loses what is still under way', () => {
  const plain = traceOf('v=2&alg=om&n=7&t=2');
  const { messages, events, header } = plain;
  const last = Math.max(...messages.arrived);
  assert.ok(header.ticks >= last && events.time[events.length - 1] === header.ticks);
  assert.equal(reportOf('v=2&alg=om&n=7&t=2').messages.dropped, 0);
  const early = reportOf('v=2&alg=om&n=7&t=2&until=200ms');
  assert.ok(early.messages.dropped && early.messages.delivered);
  assert.equal(early.duration_ms, 200);
  assert.equal(early.verdict.termination, 'held', 'everybody decides on what it has');
});

test('with 3m generals, traitors who say retreat break validity and never agreement', () => {
  for (const m of [1, 2, 3]) {
    const text = `v=2&alg=om&n=${3 * m}&t=${m}&m=${m}`;
    for (const order of ['attack', 'retreat']) {
      const { recursive, flat } = generals(`${text}&order=${order}`);
      const validity = order === 'attack' ? 'violated' : 'held';
      assert.deepEqual([recursive.agreement, recursive.validity], ['held', validity], text);
      assert.deepEqual([flat.agreement, flat.validity], ['held', validity], text);
    }
    const { recursive } = generals(`v=2&alg=om&n=${3 * m + 1}&t=${m}&m=${m}`);
    assert.deepEqual([recursive.agreement, recursive.validity], ['held', 'held']);
  }
});

test('p2psimpy’s network: 25 nodes, a client with five or six ties, 21 items in 5.2 s', () => {
  const trace = traceOf(scenarios().get('crash-gossip') ?? '');
  assert.deepEqual([trace.header.n, trace.header.clients], [26, 1]);
  const { list } = gossipQueries({ trace }).payments;
  assert.deepEqual(
    list.map(({ tick }) => tick),
    Array.from({ length: 21 }, (_, i) => 1_000_000 + 200_000 * i),
  );
  for (const { counter, versions } of list) {
    assert.equal(list[counter - 1].counter, counter);
    for (const { hash, amount } of versions) {
      assert.match(hash, /^[A-Z]{20}$/);
      assert.ok(amount >= 1 && amount <= 9);
    }
  }
  const ties = Array.from({ length: 60 }, (_, seed) => {
    const text = `v=2&alg=gossip&n=25&network=p2psimpy&payments=1&until=1.1s&seed=${seed}`;
    return traceOf(text).header.edges.filter((edge) => edge.includes(25)).length;
  });
  assert.deepEqual([...new Set(ties)].sort(), [5, 6]);
});

test('two nodes in five are linked for every random seed', () => {
  const pairs = (25 * 24) / 2;
  const graphs = 60;
  const edges = Array.from(
    { length: graphs },
    (_, seed) =>
      traceOf(`v=2&alg=gossip&n=25&graph=random&client=none&until=1ms&seed=${seed}`).header.edges
        .length,
  );
  const share = edges.reduce((sum, count) => sum + count, 0) / (pairs * graphs);
  assert.ok(Math.abs(share - 0.4) < 4 * Math.sqrt(0.24 / (pairs * graphs)), String(share));
});

/**
 * How long each message with an item was in its inbox, and whose inbox it was.
 * @param {string} keys
 */
function inboxTimes(keys) {
  const { messages, header } = traceOf(
    withParams('v=2&alg=gossip&n=12&gossip=push&until=2.5s&network=p2psimpy', parseParams(keys)),
  );
  const item = header.message_kinds.findIndex(({ name }) => name === 'item');
  const delivered = header.outcomes.indexOf('delivered');
  const read = Array.from({ length: messages.length }, (_, id) => id).filter(
    (id) => messages.kind[id] === item && messages.outcome[id] === delivered,
  );
  return read.map((id) => ({
    to: messages.to[id],
    handled: messages.handled[id],
    waited: messages.handled[id] - messages.arrived[id],
  }));
}

test('a message is checked before it is handled: 1 ms its signature, 5 ms more its data', () => {
  const least = (/** @type {string} */ keys) =>
    Math.min(...inboxTimes(keys).map(({ waited }) => waited));
  assert.ok(least('signatures=on') > 100 && least('signatures=on') < 1_000);
  assert.ok(least('client=conflicting') > 5_000 && least('client=conflicting') < 6_500);
  assert.equal(least('network=ideal'), 0);
  const last = new Map();
  const read = inboxTimes('client=conflicting').toSorted((a, b) => a.handled - b.handled);
  for (const { to, handled } of read) {
    assert.ok(handled - (last.get(to) ?? -Infinity) > 5_000, 'one message at a time');
    last.set(to, handled);
  }
});

/**
 * How long votes among neighbours take, on average.
 * @param {string} keys
 */
function meanRounds(keys) {
  const runs = 120;
  const text = `v=2&alg=neighbours&n=25&graph=random&faulty=random&update=sync&rounds=100&${keys}`;
  const rounds = Array.from({ length: runs }, (_, seed) => reportOf(`${text}&seed=${seed}`).rounds);
  return rounds.reduce((sum, one) => sum + one, 0) / runs;
}

slowTest(
  'more values, fewer ties and more faulty nodes make a vote among neighbours longer',
  () => {
    const usual = meanRounds('values=4&t=5');
    assert.ok(meanRounds('values=2&t=5') < usual);
    assert.ok(meanRounds('values=8&t=5') > usual);
    assert.ok(meanRounds('values=4&t=5&p=0.2') > 2 * usual);
    assert.ok(meanRounds('values=4&t=5&p=0.8') < usual);
    assert.ok(meanRounds('values=4&t=0') < usual);
    assert.ok(meanRounds('values=4&t=8') > usual);
  },
);

test('after the first decision of random agreement, all decide within a round', () => {
  const modes = [
    'variant=course&strategy=course&miss=4',
    'variant=byzantine&strategy=same',
    'variant=byzantine&strategy=equivocate',
  ];
  for (const mode of modes) {
    for (let seed = 0; seed < byLevel(2, 3, 25); seed++) {
      const { buffer, report } = run(`v=2&alg=ben-or&n=25&t=4&${mode}&seed=${seed}`);
      const trace = decode(buffer);
      const votes = /** @type {VoteQueries} */ (indexTrace(trace).votes);
      const decided = votes.correctNodes.map((node) => votes.decisionRound(node) ?? Infinity);
      assert.ok(Math.max(...decided) - Math.min(...decided) <= 1, `${mode}, seed ${seed}`);
      assert.ok(report.rounds >= Math.max(...decided));
    }
  }
});

test('agreed but wrong is told apart from not agreed, and both from having no answer', () => {
  const ending = (/** @type {string} */ text) => {
    const store = storeAt(text, 1);
    const known = /** @type {Run} */ (store.run());
    return /** @type {Record<string, string>} */ ({
      ...known.report.verdict,
      told: endingOf(known),
    });
  };
  const text = scenarios().get('majority-same') ?? '';
  const wrong = ending(text);
  assert.deepEqual([wrong.convergence, wrong.validity], ['held', 'violated']);
  const capped = ending(
    'v=2&alg=majority&n=25&t=5&values=2&strategy=equivocate&rule=two_thirds' + '&rounds=2&seed=2',
  );
  assert.equal(capped.convergence, 'violated');
  const split = ending('v=2&alg=ben-or&n=5&t=1&strategy=split&jitter=0.9&rounds=100&seed=0');
  assert.equal(split.agreement, 'violated');
  const all = [wrong, capped, split].map(({ told }) => told);
  assert.equal(new Set(all.map((told) => told.replace(/\d+/g, '#'))).size, 3, all.join(' / '));
});

/**
 * @param {Tree} tree
 * @returns {Tree[]} itself and all under it
 */
const within = (tree) => [
  tree,
  ...tree.children.flatMap((child) => (typeof child === 'string' ? [] : within(child))),
];

test('a decided node has a badge on the stage, and the run ends when all have decided', () => {
  for (const share of [0, 0.4, 0.6, 0.7, 1]) {
    const store = storeAt(scenarios().get('benor-b') ?? '', share);
    const { index } = /** @type {Run} */ (store.run());
    const { pen, tree } = svgPen({ width: 900, height: 600 }, LIGHT_PALETTE);
    stagePicture(store, { width: 900, height: 600 })?.draw(pen);
    const ticked = within(tree).filter(
      ({ attributes, children }) =>
        attributes['data-node'] &&
        children.some(
          (child) =>
            typeof child !== 'string' &&
            child.attributes.fill === 'none' &&
            child.attributes.stroke === LIGHT_PALETTE.paper,
        ),
    );
    const decided = index.votes.correctNodes.filter(
      (node) => index.decision(store.state().now, node) !== null,
    );
    assert.deepEqual(
      ticked.map(({ attributes }) => Number(attributes['data-node'])),
      decided,
    );
    if (share === 0 || share === 1) assert.equal(decided?.length, 9 * share);
  }
});
