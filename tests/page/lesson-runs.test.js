// The runs behind the questions of lessons, the formulas beside them, and what the lessons state
// about their runs. lessons.test.js checks the answers that the core computes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LANGUAGES } from '../../www/i18n/catalogs.js';
import { worldScenario } from '../../www/lessons/show.js';
import { changedLesson } from '../../www/store/lesson-state.js';
import { paramsOf, sameRun, withoutMoment, withParams } from '../../www/trace/scenario.js';
import { parseTime } from '../../www/trace/time.js';
import { LIGHT } from '../../www/draw/palette.js';
import { treePicture } from '../../www/families/generals/tree.js';
import { votesOf } from '../../www/families/generals/votes.js';
import { svgOf } from './support/pictures.js';
import { ask, reportTree, run } from './support/core.js';
import { lessonNames, lessonOf, lessonText } from './support/lessons.js';
import { load, sentenceAt } from './support/store.js';
import { draw, sceneAt } from './support/stage.js';
import { cardOf } from '../../www/families/programs/cards/content.js';
import { versionLetter } from '../../www/families/payments/names.js';
import { readersOf } from '../../www/families/payments/readers.js';

/**
 * @param {string} name
 * @param {number} step from 0
 */
const scenarioOf = (name, step) => lessonOf(name).steps[step].scenario;
/** @param {string | null} text */
const measuresOf = (text) => run(text ?? '').report.measures;

/**
 * @param {string} name of a lesson
 * @param {number[]} numbers that it has in every language
 */
function assertStates(name, ...numbers) {
  for (const language of Object.keys(LANGUAGES)) {
    const prose = lessonText(name, language).replace(/^::.*$|`.*?`/gm, '');
    const found = prose.replace(/(\d)[,.](\d{3})/g, '$1$2').match(/\d+/g) ?? [];
    for (const number of numbers)
      assert.ok(found.map(Number).includes(number), `${language}/${name} lacks ${number}`);
  }
}

const LOSSES = 'percent of 100 runs where shipped_lost=1';
const BLOCKS = 'mean faulty_blocks in 100 runs';
const MERCHANT = scenarioOf('attacks', 1);
const SELFISH = withParams(scenarioOf('attacks', 4), { power: '0.3' });

/**
 * @param {string} question
 * @param {string} text
 * @param {Record<string, string>} changes
 */
const formulaOf = (question, text, changes) =>
  ask(question.replace('100 runs', '1 runs'), withParams(text, changes)).runs[0].formula?.mean_pm;

test('each square opens the run that it stands for', () => {
  const { answer, runs } = ask(LOSSES, MERCHANT);
  const [{ scenario, seeds, values }] = runs;
  const again = seeds.map((seed) => measuresOf(withParams(scenario, { seed })).shipped_lost);
  assert.deepEqual(again.map(String), values);
  assert.equal(again.filter(Boolean).length, Number(answer));
});

test('the formulas give the numbers of their papers', () => {
  // Rosenfeld, table 1.
  assert.equal(formulaOf(LOSSES, MERCHANT, {}), 156);
  assert.equal(formulaOf(LOSSES, MERCHANT, { power: '0.1', confirmations: '1' }), 200);
  assert.equal(formulaOf(LOSSES, MERCHANT, { power: '0.1', confirmations: '2' }), 56);
  // Eyal and Sirer, observation 1: at these thresholds the shares of blocks and power are equal.
  assert.equal(formulaOf(BLOCKS, SELFISH, { power: '1,1,1' }), 33_333);
  assert.equal(formulaOf(BLOCKS, SELFISH, { power: '3,3,2', gamma: '0.5' }), 25_000);
});

test('there is no formula for runs that do not meet its assumptions', () => {
  const others = { blocks: '12', power: '0.42', delay: '100ms', loss: '0.1' };
  const more = { graph: 'ring', payments: '2', draw: 'slots', gossip: 'push' };
  for (const [key, value] of Object.entries({ ...others, ...more }))
    assert.equal(formulaOf(LOSSES, MERCHANT, { [key]: value }), undefined, key);
  assert.equal(formulaOf(LOSSES, MERCHANT, { blocks: '40', until: '20s' }), undefined);
  assert.equal(formulaOf(BLOCKS, SELFISH, { power: '1,1,2' }), undefined);
  assert.equal(formulaOf(LOSSES.replace('=1', '=0'), MERCHANT, {}), undefined);
});

test('the merchant needs three confirmations, by the runs and by the formula', () => {
  const { goal, scenario } = lessonOf('attacks').steps[2];
  for (const confirmations of [2, 3]) {
    const found = ask(goal?.want ?? '', withParams(scenario, { confirmations }));
    assert.equal(found.answer, confirmations === 3 ? 'yes' : 'no');
    assert.equal((found.runs[0].formula?.mean_pm ?? NaN) <= 30, confirmations === 3);
    assert.equal(
      measuresOf(found.scenario).shipped_lost,
      confirmations === 3 ? 0 : 1,
      'the run shown',
    );
  }
});

test('selfish mining pays from a third of the power on, by the runs and by the formula', () => {
  const shares = [0.25, 0.3, 0.35, 0.4].map((power) => {
    const { answer, runs } = ask(BLOCKS, withParams(SELFISH, { power }));
    assert.ok(Math.abs(Number(answer) - (runs[0].formula?.mean_pm ?? NaN) / 1000) < 1.5);
    return Number(answer) > 100 * power;
  });
  assert.deepEqual(shares, [false, false, true, true]);
});

/**
 * @param {string} name
 * @param {number} step from 0
 */
const runOf = (name, step) => load(withoutMoment(scenarioOf(name, step)).plain);

/**
 * The ticks at which the remarks of a step begin.
 * @param {string} name
 * @param {number} step
 */
function momentsOf(name, step) {
  const { ticks } = runOf(name, step).trace.header;
  return lessonOf(name).steps[step].remarks.map(({ from }) => from ?? ticks);
}

test('each remark is shown at some moment of a run of its step', () => {
  const steps = lessonNames().flatMap((name) => lessonOf(name).steps);
  for (const { scenario, show, remarks, question, heading } of steps) {
    const { plain } = withoutMoment(scenario);
    const texts = show.worlds.map((world) => worldScenario(plain, world));
    const isAboutOneRun = remarks.some(({ settings }) => settings.seed);
    if (isAboutOneRun) texts.push(ask(question?.ask ?? '', plain).scenario ?? '');
    const runs = (texts.length > 0 ? texts : [plain]).map((text) => load(text));
    const last = Math.max(...runs.map(({ trace }) => trace.header.ticks));
    const ticks = last * (1 + (runs[0].family.epilogue ?? 0));
    const lesson = changedLesson(null, {
      remarks,
      phase: 'done',
      runs: show.worlds.length > 0 ? runs : [],
    });
    for (const remark of remarks) {
      const tick = remark.from ?? last;
      assert.ok(tick <= ticks, `${heading}: the run is over before “${remark.text}”`);
      assert.equal(
        sentenceAt(runs[isAboutOneRun ? runs.length - 1 : 0], tick, { lesson, ticks }),
        remark.text,
        heading,
      );
    }
  }
});

/** By lesson and step: for each remark, the blocks that were mined so far, as height and miner. */
const MINED = /** @type {const} */ ([
  ['lottery', 0, ['', '1:1', '1:1 2:1 3:0']],
  ['lottery', 4, ['1:0 1:2', '1:0 1:2 2:0', '1:0 1:2 2:0']],
  ['attacks', 0, ['1:3', '1:3 2:3', '1:3 2:3 1:0', '1:3 2:3 1:0 2:1', '1:3 2:3 1:0 2:1 3:3']],
  ['attacks', 3, ['', '1:1 2:2', '1:1 2:2 3:2', '1:1 2:2 3:2 2:1']],
]);

test('the blocks that the remarks name are there when they appear', () => {
  for (const [name, step, expected] of MINED) {
    const blocks = readersOf(runOf(name, step)).chain?.blocks ?? [];
    const mined = momentsOf(name, step).map((now) =>
      blocks
        .flatMap(({ tick, height, miner }) => (tick <= now ? `${height}:${miner}` : []))
        .join(' '),
    );
    assert.deepEqual(mined, expected, `${name}, step ${step + 1}`);
  }
});

test('the miners build on the blocks that the remarks name, and version A stays', () => {
  /**
   * The last block of each miner's chain.
   * @param {number} step
   * @param {number} tick
   */
  function heads(step, tick) {
    const { chain } = readersOf(runOf('lottery', step));
    const blocks = [0, 1, 2, 3].map((miner) => chain?.blocks[chain.head(tick, miner)]);
    return blocks.map((block) => `${block?.height}:${block?.miner}`).join(' ');
  }
  assert.equal(heads(2, momentsOf('lottery', 2)[0]), '1:0 1:0 1:0 1:0');
  assert.equal(heads(3, momentsOf('lottery', 3)[0]), '3:0 3:0 4:2 4:2');
  assert.equal(heads(4, momentsOf('lottery', 4)[2]), '2:0 2:0 2:0 2:0');
  const [a, b, next] = readersOf(runOf('lottery', 4)).chain?.blocks ?? [];
  assert.deepEqual([a.payments[0].value, b.payments[0].value, next.parent], [0, 1, a.position]);
});

test('the miners that a cheat invents share its three dice', () => {
  /** @param {number} step */
  const dice = (step) =>
    Array.from(
      draw(sceneAt(runOf('lottery', step))).text.matchAll(/data-dice="(\d)"/g),
      ([, count]) => count,
    ).join();
  assert.deepEqual([0, 1].map(dice), ['4,3,3', '4,3,1,1,1']);
});

test('every split of the four miners forks the chain, and healing leaves two stale blocks', () => {
  for (const group of ['0', '1', '2', '3', '0-1', '0-2', '0-3']) {
    const text = withParams(scenarioOf('lottery', 2), { schedule: `isolate-${group}-at-1s` });
    assert.ok(measuresOf(text).forks > 0, text);
  }
  const { scenario, goal } = lessonOf('lottery').steps[3];
  const healed = load(withParams(scenario, paramsOf(goal?.solution ?? '')));
  const moves = readersOf(healed).chain?.reorganisations.map(({ node, depth }) => [node, depth]);
  assert.deepEqual(moves?.map(String).sort(), ['0,2', '1,2']);
});

test('OM(2) repairs the very run that OM(1) has lost', () => {
  const [lost, ...repaired] = [0, 1, 2].map((step) => scenarioOf('oral-messages', step));
  for (const text of repaired) assert.ok(sameRun(text, withParams(lost, { m: 2 })), text);
  /** @type {(step: number, general: number) => string} for attack and for retreat */
  const votes = (step, general) =>
    votesOf(runOf('oral-messages', step).trace).tally(Infinity, general).toReversed().join(':');
  assert.equal(votes(0, 2), '3:3');
  for (const general of [1, 2, 3, 4, 5]) assert.equal(votes(2, general), '4:2');
  assert.deepEqual([votes(3, 2), votes(4, 2)], ['10:16', '1:4']);
  assert.equal(
    ask('decision of 2', withParams(scenarioOf('oral-messages', 3), { rule: null })).answer,
    'a',
  );
});

test('even a low tree shows the reports that the remark counts', () => {
  for (const [step, traced, votes] of /** @type {const} */ ([
    [1, 6, '3 : 2'],
    [4, 1, '2 : 2'],
    [4, 3, '2 : 2'],
  ])) {
    const scene = { ...sceneAt(runOf('oral-messages', step)), followedNode: 2, remarked: traced };
    run(scenarioOf('oral-messages', step));
    const tree = reportTree(scene.trace.header.ticks, 2);
    const svg = svgOf(treePicture(scene, tree, { width: 300, height: 160 }), LIGHT);
    assert.ok(
      svg.includes(`>${votes}<`) && svg.includes(`>from ${traced} via 4<`),
      `step ${step + 1}`,
    );
  }
});

test('the merchant ships, and the run of the double spend stops at the reversal', () => {
  const run = runOf('attacks', 0);
  const entries = momentsOf('attacks', 0).map((tick) => readersOf(run).ledger?.entries(tick)[0]);
  assert.deepEqual(
    entries.map((entry) => (entry?.unpaid ? 'lost' : entry?.shipped ? 'shipped' : 'waits')),
    ['waits', 'waits', 'waits', 'shipped', 'lost'],
  );
  assert.equal(readersOf(run).chain?.blocks.length, 5);
});

test('while a remark is read, the block tree already shows what it tells', () => {
  const run = runOf('attacks', 0);
  const { remarks, show } = lessonOf('attacks').steps[0];
  const lesson = changedLesson(null, { remarks, show, phase: 'done' });
  const state = { phase: 'ready', lesson, playing: true, ticks: run.trace.header.ticks };
  const shown = momentsOf('attacks', 0).map(
    (now) => draw(sceneAt(run, { ...state, now })).text.match(/data-merchant="(\w+)"/)?.[1],
  );
  assert.deepEqual(shown.slice(2), ['waits', 'shipped', 'lost']);
});

test('gossip reaches the nodes that the remarks name', () => {
  /**
   * What the nodes hold at each remark: a version, t for a forgery.
   * @param {number} step
   */
  function held(step) {
    const { payments } = readersOf(runOf('gossip', step));
    const versions = (/** @type {number} */ tick) =>
      Array.from({ length: payments.nodeCount }, (_, node) => payments.held(tick, node, 0)?.value);
    return momentsOf('gossip', step).map((tick) =>
      versions(tick)
        .map((value) => versionLetter(value) ?? '-')
        .join(''),
    );
  }
  assert.deepEqual(held(0), ['-------', 'a------', 'aaaaaaa']);
  assert.deepEqual(held(1), ['--------', 'aa------', 'aaat----']);
  assert.deepEqual(held(2), ['--------', 'aa------', 'aaa-----', 'aaaa-aaa']);
  assert.deepEqual(held(3), ['-------', 'a---b--', 'aaabbba']);
});

test('the neighbours hold the values that the remarks name, and the student can succeed', () => {
  const { trace, index } = runOf('neighbours', 0);
  const values = momentsOf('neighbours', 0).map((tick) =>
    [0, 1, 2, 3, 4, 5]
      .map((node) => trace.header.values[index.votes.held(tick, node) ?? -1])
      .join(''),
  );
  assert.deepEqual([values, trace.header.rounds], [['bbaaaa', 'aabaaa', 'aaaaaa'], 2]);
  const moreB = withParams(scenarioOf('neighbours', 1), { inputs: 'b,b,b,b,a,a' });
  assert.equal(ask('decision of 5', moreB).answer, 'b');
  const groups = scenarioOf('neighbours', 3);
  const joined = withParams(groups, { edges: `${paramsOf(groups).edges},0-3,1-3` });
  assert.equal(ask('convergence', joined).answer, 'held');
});

test('seven liars are the fewest that keep 25 neighbours apart in half of the runs', () => {
  const { goal, scenario } = lessonOf('neighbours').steps[5];
  const reached = [3, 4, 5, 6, 7].map((t) => ask(goal?.want ?? '', withParams(scenario, { t })));
  assert.equal(reached.map(({ answer }) => answer).join(), 'no,no,no,no,yes');
});

test('the nodes of Ben-Or crash, toss and decide when the remarks say so', () => {
  const { index } = runOf('ben-or', 0);
  const nodes = [0, 1, 2, 3, 4];
  const found = momentsOf('ben-or', 0).map((tick) => [
    nodes.filter((node) => index.faults.crashed(tick, node)).join(''),
    nodes.filter((node) => index.decision(tick, node) !== null).join(''),
  ]);
  assert.deepEqual(found.map(String), ['34,', '34,', '34,', '34,', '34,012']);
  const coins = [1, 2].map((round) => [0, 1, 2].map((node) => index.votes.toss(round, node)));
  assert.ok(!coins.flat().includes(null));
  assert.deepEqual(
    coins.map((all) => new Set(all).size),
    [2, 1],
  );
  const ownCoins = withParams(scenarioOf('ben-or', 4), { coin: 'local' });
  assertStates('ben-or', Number(ask('greatest rounds in 500 runs', ownCoins).answer));
});

test('the generals decide what the remarks say', () => {
  const decisions = (/** @type {string} */ name, /** @type {number} */ step) =>
    runOf(name, step)
      .report.decisions.map((one) => one ?? '-')
      .join('');
  assert.equal(decisions('three-generals', 4), '-rrr');
  assert.equal(decisions('oral-messages', 0).slice(1, 6), 'arraa');
  assert.equal(decisions('two-generals', 1), 'ra');
});

test('a node of Raft leads when a remark on it says so', () => {
  const found = ['raft-election', 'raft-log'].flatMap((name) =>
    lessonOf(name).steps.flatMap(({ remarks, scenario }, step) =>
      remarks
        .filter(({ node, text }) => node !== null && /leads|elected|make node/.test(text))
        .map(({ node, from, text }) => {
          const tick = Math.max(from ?? 0, parseTime(paramsOf(scenario).at) ?? 0);
          return [text, cardOf(sceneAt(runOf(name, step), { now: tick }), node ?? 0).isLeader];
        }),
    ),
  );
  assert.ok(found.length > 5);
  assert.deepEqual(
    found.filter(([, leads]) => !leads),
    [],
  );
});

test('two of four nodes of Raft never elect a leader, and three of five do', () => {
  const { plain } = withoutMoment(scenarioOf('raft-election', 2));
  /** @param {number} n */
  function hasLeader(n) {
    const known = load(withParams(plain, { n }));
    const scene = sceneAt(known, { now: known.trace.header.ticks });
    return [...Array(n).keys()].some((node) => cardOf(scene, node).isLeader);
  }
  assert.deepEqual([4, 5].map(hasLeader), [false, true]);
});

test('the liar of the first program withholds the message that the remark names', () => {
  const { question, scenario } = lessonOf('own-rule').steps[0];
  const { report } = run(ask(question?.ask ?? '', scenario).scenario ?? '');
  assert.equal(paramsOf(report.scenario).schedule, 'drop-0-to-1-msg-1');
  assert.deepEqual(report.decisions.slice(1), ['a', 'b', 'b']);
});

test('no remark claims the time before the moment at which its step opens', () => {
  for (const language of Object.keys(LANGUAGES)) {
    for (const name of lessonNames()) {
      for (const step of lessonText(name, language).split('\n## ')) {
        const opens = parseTime(step.match(/^::run.*&at=(\d+m?s)/m)?.[1] ?? '0ms');
        for (const [remark, from] of step.matchAll(/^::remark.*from="(.*?)"/gm))
          assert.ok(Number(parseTime(from)) >= Number(opens), `${language}/${name}: ${remark}`);
      }
    }
  }
});
