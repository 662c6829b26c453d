// The table of answers after gossip: each row says what the CLI says about the run that it opens.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { extent } from 'd3-array';
import { answers } from '../../../www/algorithms/gossip/answers.js';
import { layOut } from '../../../www/views/stage/frame.js';
import { letterOf, paymentsAt } from '../claims/oracles/gossip/payments.js';
import { areCounts } from '../claims/oracles/oracle.js';
import { recordOf } from '../claims/record.js';
import { pageWith, quickClient } from '../support/commands.js';
import { parse } from '../support/core.js';
import { byLevel, IS_LONG } from '../support/level.js';
import { chooser, coverage, FIRST_SEED } from '../support/random.js';
import { scenarios } from '../support/scenarios.js';
import { slowTest } from '../support/slow-test.js';
import { sceneAt } from '../support/stage.js';
import { markupOf } from '../support/template.js';

/** @import { RunRecord } from '../claims/record.js' */
/** @import { Page } from '../support/commands.js' */

const EXAMPLE = scenarios().get('which-payment') ?? '';
const OTHER_VERSIONS = 'Not all nodes start with the version that they hold now.';
const NO_LIARS = 'The faulty nodes are honest in this run.';
const NO_SCHEDULE = 'These runs leave out the scheduled events.';

/** @param {import('../support/random.js').Pick} pick */
function randomScenario(pick) {
  const n = pick(3, 6, 9, 9, 12, 16, 20, 25, pick(36, 60));
  const graph = pick(
    ...'complete ring grid random random&p=0.2 regular star torus scale_free small_world'.split(
      ' ',
    ),
  );
  const gossip = pick(
    ...'flood flood flood push direct pull ranged push_pull'.split(' '),
    pick('uniform_push', 'uniform_pull', 'uniform_push_pull'),
  );
  const seed = pick(...Array(1000).keys());
  return [
    `v=2&alg=gossip&n=${n}&client=conflicting&graph=${graph}&gossip=${gossip}&seed=${seed}`,
    pick('', '', '&delay=200ms', '&delay=2s', n < 13 ? '&network=p2psimpy&payments=2' : ''),
    pick('', '', '', '&t=1&strategy=silent', '&t=2&faulty=random&signatures=off'),
    pick('', '', '', '&loss=0.1', '&schedule=crash-1-at-0ms', '&schedule=isolate-0-2-at-5ms'),
  ].join('');
}

/** A template in which each `until` is replaced by what it finally shows. */
async function settled(part) {
  if (Array.isArray(part)) return Promise.all(part.map(settled));
  if (part?.values?.[0] instanceof Promise) return part.values[0];
  return part?.strings ? { ...part, values: await settled(part.values) } : part;
}

/** @param {string} markup */
const textOf = (markup) =>
  markup
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();

/** The templates of the rows, anywhere below a template. */
const rowsIn = (part) =>
  part?.strings?.[0].startsWith('<tbody')
    ? [part]
    : (Array.isArray(part) ? part : (part?.strings && part.values) || []).flatMap(rowsIn);

/**
 * Reads the table at the end of the page's run; null if there is none.
 * @param {Page} page
 */
async function tableOf(page, stage = {}) {
  const run = page.store.run();
  const template = await settled(answers(run, { stage, now: run.trace.header.ticks }, page));
  if (!template) return null;
  const rows = rowsIn(template).map((row) => {
    const [name, winner, when, remarks] = markupOf(row)
      .match(/<t[hd]\b.*?<\/t[hd]>/gs)
      .map(textOf);
    const open = row.values.find((value) => typeof value === 'function');
    return { name, winner, when, remarks, open };
  });
  return { text: textOf(markupOf(template)), rows };
}

/**
 * The version of a payment that each node stored first, or null.
 * @type {(run: RunRecord, payment: string) => (string | null)[]}
 */
const firstVersions = (run, payment) =>
  run.nodes.map(
    (id) =>
      run.all('store').find(({ node, subject }) => node === id && subject === payment)?.value ??
      null,
  );

/** @type {(count: number, unit: string) => string} */
const after = (count, unit) => `after ${count} ${unit}${count === 1 ? '' : 's'}`;

/**
 * The winner of a vote and its rounds.
 * @param {RunRecord} run
 */
function voteResult({ correct, report }) {
  const [decision] = correct.map((node) => report.decisions[node]);
  const rounds = after(report.rounds, 'round');
  if (decision) return [decision.toUpperCase(), rounds];
  const isStuck = report.violations.some(({ end }) => end?.code === 'cycle');
  return ['none', `${isStuck ? 'stuck' : 'undecided'} ${rounds}`];
}

/**
 * The winner of a lottery and its blocks.
 * @param {RunRecord} run
 * @param {number} number of the payment, from 1
 */
function lotteryResult(run, number) {
  const { version, blocks } = run.report.payments[number - 1]?.settled ?? {};
  if (version) return [version.toUpperCase(), after(blocks, 'block')];
  return ['none', `undecided ${after(run.all('mine').length, 'block')}`];
}

/**
 * What must be true of a run, by the sentence that describes its method.
 * @type {Record<string, (run: RunRecord, gossip: RunRecord) => boolean>}
 */
const RULES = {
  'Each node counts the votes of the whole network.': (run) =>
    run.algorithm === 'majority' && run.edges === null,
  'Each node counts only the votes of its neighbours.': (run, gossip) =>
    run.algorithm === 'neighbours' && linksOf(run) === linksOf(gossip),
  'Nobody counts votes. Chance decides who mines each block.': (run, gossip) =>
    run.settings.draw === 'exponential' && linksOf(run) === linksOf(gossip),
};

/** @param {RunRecord} run the links between its nodes, without those of the client */
function linksOf({ nodes, edges }) {
  const isLinked = (one, other) =>
    edges?.some((ends) => ends.includes(one) && ends.includes(other)) ?? true;
  return String(nodes.map((one) => nodes.filter((other) => other > one && isLinked(one, other))));
}

/**
 * Where the stage draws the first `n` nodes, relative to the box around them.
 * @param {Page} page
 * @param {number} n
 */
function arrangementOf({ store }, n) {
  const { nodes } = layOut(sceneAt(store.run()), { width: 888, height: 540 }).layout;
  return ['x', 'y'].flatMap((axis) => {
    const places = nodes.slice(0, n).map((node) => node[axis]);
    const [min, max] = extent(places);
    return places.map((place) => (place - min) / (max - min));
  });
}

/**
 * Compares the table of a scenario with the CLI.
 * @param {string} scenario
 * @returns {Promise<string | null>} the table's text; null if no payment is contested
 */
async function checkTable(scenario) {
  const page = await pageWith(scenario);
  const table = await tableOf(page);
  const gossip = recordOf(scenario);
  const isContested = (/** @type {string} */ payment) =>
    ['a', 'b'].every((version) =>
      gossip.correct.some((node) => firstVersions(gossip, payment)[node] === version),
    );
  const number = paymentsAt(gossip, gossip.end).findIndex(isContested) + 1;
  assert.equal(table !== null, number > 0, scenario);
  if (!table) return null;

  const payment = paymentsAt(gossip, gossip.end)[number - 1];
  const held = firstVersions(gossip, payment);
  const [, counts, named] = /^The nodes hold (.*)\. Which version of payment (\d+)/.exec(
    table.text,
  );
  const counted = counts.split(' · ').map((part) => part.split(/\s×/));
  const countByLetter = Object.fromEntries(counted.map(([word, n]) => [letterOf(word), Number(n)]));
  assert.ok(areCounts(countByLetter, held.filter(Boolean)), `${scenario}: ${counts}`);
  assert.equal(Number(named), number, scenario);
  assert.equal(table.text.includes(NO_SCHEDULE), scenario.includes('schedule'), scenario);

  const n = gossip.nodes.length;
  const arrangement = arrangementOf(page, n);
  assert.equal(table.rows.length, 3);
  for (const { name, winner, when, remarks, open } of table.rows) {
    await open();
    const run = recordOf(page.store.state().scenario);
    const where = `${scenario}, ${name}: ${run.scenario}`;
    const isLottery = run.algorithm === 'lottery';
    const result = isLottery ? lotteryResult(run, number) : voteResult(run);
    assert.deepEqual([winner, when], result, where);
    // The client may have been the only connection between groups of nodes.
    const notices = page.store.state().notices.filter(({ code }) => code !== 'GROUPS');
    assert.deepEqual(notices, [], where);
    assert.equal(run.settings.schedule ?? '', '', where);

    const start = isLottery ? firstVersions(run, payment) : run.inputs;
    const [rule] = Object.keys(RULES).filter((sentence) => remarks.startsWith(sentence));
    assert.ok(RULES[rule](run, gossip), `${where}: ${rule}`);
    const notes = [
      start.some((version, node) => version !== held[node]) && OTHER_VERSIONS,
      gossip.faultyAtStart.some((node) => !run.everChosen.includes(node)) && NO_LIARS,
    ];
    const [said, limit] = remarks.split(' The run ends ');
    assert.equal(said, [rule, ...notes].filter(Boolean).join(' '), where);
    assert.equal(Boolean(limit), winner === 'none' && run.report.limit !== null, where);

    if (gossip.edges === null || n < 9) continue;
    const shifts = arrangementOf(page, n).map((place, i) => Math.abs(place - arrangement[i]));
    assert.ok(Math.max(...shifts) < 0.01, `${where}: the nodes have moved`);
  }
  return table.text;
}

// A row puts the focus on the headline when it opens its run.
test.before(() => (globalThis.document = { getElementById: () => null }));
test.after(() => delete globalThis.document);

test('the three methods give three answers for the example, and start from its versions', async () => {
  const text = await checkTable(EXAMPLE);
  const { rows } = await tableOf(await pageWith(EXAMPLE));
  assert.deepEqual(
    rows.map(({ name, winner, when }) => `${name}: ${winner}, ${when}`),
    [
      'All vote: A, after 1 round',
      'Neighbours: none, stuck after 3 rounds',
      'Lottery: B, after 3 blocks',
    ],
  );
  assert.match(text, /A\s×17 · B\s×8/);
  assert.ok(!text.includes(OTHER_VERSIONS));
});

slowTest('each row agrees with the CLI about the run that it opens', async () => {
  const phrases = coverage(OTHER_VERSIONS, NO_LIARS, NO_SCHEDULE, 'stuck', 'undecided', 'limit');
  for (let seed = FIRST_SEED, left = byLevel(5, 15, 500); left > 0; seed++) {
    const scenario = randomScenario(chooser(seed));
    // Some graphs, such as a torus, do not exist in every size.
    if (parse(scenario).errors.length > 0) continue;
    const text = await checkTable(scenario);
    if (text) left--;
    phrases.note(text ?? '');
  }
  if (IS_LONG) phrases.check();
});

test('the table appears at the end, and is about the payment that the user follows', async () => {
  const page = await pageWith(`${EXAMPLE}&payments=3`);
  const run = page.store.run();
  assert.equal(answers(run, { stage: {}, now: run.trace.header.ticks - 1 }, page), null);
  const { text, rows } = await tableOf(page, { follow: String(run.report.payments[2].subject) });
  assert.match(text, /payment 3 wins/);
  await rows[2].open();
  const lottery = recordOf(page.store.state().scenario);
  assert.deepEqual([rows[2].winner, rows[2].when], lotteryResult(lottery, 3));
});

test('a run that needs the user’s consent is not computed, but its row opens it', async () => {
  const started = [];
  const run = (/** @type {string} */ text) => started.push(text) && quickClient.run(text);
  const page = await pageWith('v=2&alg=gossip&n=2000&gossip=flood&client=conflicting&graph=star', {
    sideBySideClient: { ...quickClient, run },
  });
  const [all] = (await tableOf(page)).rows;
  assert.deepEqual([all.winner, all.when], ['', 'too large to compute here']);
  assert.ok(!started.some((text) => text.includes('alg=majority')));
  await all.open();
  assert.match(page.store.state().phase, /asking|refused/);
});

test('more than 60 nodes vote without their places', async () => {
  for (const n of [60, 61]) {
    const page = await pageWith(`v=2&alg=gossip&n=${n}&gossip=flood&client=conflicting&graph=grid`);
    await (await tableOf(page)).rows[0].open();
    const { scenario, notices } = page.store.state();
    assert.deepEqual([scenario.includes('positions='), notices], [n === 60, []]);
  }
});

test('a run that fails spoils only its own row', async () => {
  const run = (/** @type {string} */ text) =>
    text.includes('alg=neighbours') ? Promise.reject(new Error('crash')) : quickClient.run(text);
  const page = await pageWith(EXAMPLE, { sideBySideClient: { ...quickClient, run } });
  assert.deepEqual(
    (await tableOf(page)).rows.map(({ when }) => when),
    ['after 1 round', 'the run failed', 'after 3 blocks'],
  );
});

test('runs that still wait are not computed once the user has left', async () => {
  const started = [];
  async function run(/** @type {string} */ text) {
    started.push(text);
    await page.openRun('v=2&alg=om&n=4');
    return quickClient.run(text);
  }
  const page = await pageWith(EXAMPLE, { sideBySideClient: { ...quickClient, run } });
  await tableOf(page);
  assert.equal(started.length, 1);
});
