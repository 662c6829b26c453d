// The runs behind the questions of lessons, the formulas beside them, and what the lessons state
// about their runs. lessons.test.js checks the answers that the core computes, and
// remarks.test.js the remarks.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LANGUAGES } from '../../../www/i18n/catalogs.js';
import {
  parseParams,
  isSameRunScenario,
  splitNamedMoment,
  withParams,
} from '../../../www/scenario/text.js';
import { parseTime } from '../../../www/trace/time.js';
import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { treePicture } from '../../../www/algorithms/generals/report-tree.js';
import { recordOf } from '../claims/record.js';
import { svgOf } from '../support/pictures.js';
import { ask, reportTree, run } from '../support/core.js';
import { lessonNames, lessonOf, lessonText } from '../support/lessons.js';
import { slowTest } from '../support/slow-test.js';
import { load } from '../support/store.js';
import { draw, sceneAt } from '../support/stage.js';
import { libraryAlgorithm } from '../../../www/programs/library.js';
import { buildCard } from '../../../www/programs/cards/content.js';
import { chainOf } from '../../../www/algorithms/lottery/chain.js';
import { inLesson } from '../support/lesson-state.js';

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
    const found = prose.replace(/(\d)[,.](\d{3})/g, '$1$2').match(/\d+([,.]\d+)?/g) ?? [];
    for (const number of numbers)
      assert.ok(
        found.some((one) => Number(one.replace(',', '.')) === number),
        `${language}/${name} lacks ${number}`,
      );
  }
}

const LOSSES = 'percent of 100 runs where shipped_lost=1';
const BLOCKS = 'mean faulty_blocks in 100 runs';
const MERCHANT = 'v=2&alg=lottery&n=4&faulty=3&strategy=private&power=35,20,15,30';
const SELFISH = withParams(scenarioOf('selfish-mining', 3), { power: '0.3' });

/**
 * @param {string} question
 * @param {string} text
 * @param {Record<string, string>} changes
 */
const formulaOf = (question, text, changes) =>
  ask(question.replace('100 runs', '1 runs'), withParams(text, changes)).runs[0].formula?.mean_pm;

slowTest('each square opens the run that it stands for', () => {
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

test('the merchant needs five confirmations, by the runs and by the formula', () => {
  const { task: goal, scenario } = lessonOf('attacks').steps[9];
  for (const confirmations of [4, 5]) {
    const found = ask(goal?.want ?? '', withParams(scenario, { confirmations }));
    assert.equal(found.answer, confirmations === 5 ? 'yes' : 'no');
    assert.equal((found.runs[0].formula?.mean_pm ?? NaN) <= 50, confirmations === 5);
    assert.equal(
      measuresOf(found.scenario).shipped_lost,
      confirmations === 5 ? 0 : 1,
      'the run shown',
    );
  }
});

test('the lessons state the risk of two confirmations, and a selfish miner’s blocks', () => {
  const risk = formulaOf(LOSSES, scenarioOf('attacks', 9), { confirmations: '2' });
  assertStates('attacks', Number(risk) / 10);
  const long = withParams(scenarioOf('selfish-mining', 3), { blocks: 1000 });
  const [own, stale] = ['faulty_blocks', 'stale'].map((measure) =>
    Number(ask(`mean ${measure} in 20 runs`, long).answer),
  );
  const [ownOf100, othersOf100] = [own, 1000 - own].map((kept) => (100 * kept) / (1000 + stale));
  assert.ok(Math.abs(ownOf100 - 34) < 1 && Math.abs(othersOf100 - 36) < 1.5);
  assertStates('selfish-mining', 34, 36);
});

test('a selfish miner answers a block with one of its own, or with both if it led by two', () => {
  const published = [1, 2, 3, 4].map((lead) => {
    const wins = [...Array(lead).keys()].map((i) => `win-2-at-${i + 1}ms`);
    const schedule = [...wins, 'win-0-at-50ms'];
    const { trace } = load(withParams(SELFISH, { block_time: '900000s', until: '1s', schedule }));
    const { from, to, about } = trace.messages;
    return new Set(about.filter((_, id) => from[id] === 2 && to[id] === 0)).size;
  });
  assert.deepEqual(published, [1, 2, 1, 1]);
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
const runOf = (name, step) => load(splitNamedMoment(scenarioOf(name, step)).plain);

/**
 * The ticks at which the remarks of a step begin.
 * @param {string} name
 * @param {number} step
 */
function momentsOf(name, step) {
  const { ticks } = runOf(name, step).trace.header;
  return lessonOf(name).steps[step].remarks.map(({ from }) => from ?? ticks);
}

test('the miners that a cheat invents share its three dice', () => {
  /** @param {number} step */
  const dice = (step) =>
    Array.from(
      draw(sceneAt(runOf('lottery', step))).text.matchAll(/data-dice="(\d)"/g),
      ([, count]) => count,
    ).join();
  assert.deepEqual([0, 2].map(dice), ['4,3,3', '4,3,1,1,1']);
});

test('every split of the four miners forks the chain, and healing leaves two stale blocks', () => {
  for (const group of ['0', '1', '2', '3', '0-1', '0-2', '0-3']) {
    const text = withParams(scenarioOf('lottery', 3), { schedule: `isolate-${group}-at-1s` });
    assert.ok(measuresOf(text).forks > 0, text);
  }
  const { scenario, task: goal } = lessonOf('lottery').steps[4];
  const healed = load(withParams(scenario, parseParams(goal?.solution ?? '')));
  const moves = chainOf(healed).reorganisations.map(({ node, depth }) => [node, depth]);
  assert.deepEqual(moves?.map(String).sort(), ['0,2', '1,2']);
});

test('OM(2) repairs the very run that OM(1) has lost', () => {
  const [lost, ...repaired] = [0, 1, 2].map((step) => scenarioOf('oral-messages', step));
  for (const text of repaired) assert.ok(isSameRunScenario(text, withParams(lost, { m: 2 })), text);
  const [branches, flat] = [4, 5].map((step) => scenarioOf('oral-messages', step));
  assert.equal(withParams(flat, { rule: null }), branches);
});

test('the reduction draws the run in which six generals have failed', () => {
  assert.ok(isSameRunScenario(scenarioOf('oral-messages', 7), scenarioOf('oral-messages', 6)));
});

test('if every message counts, the loyal columns have 10 : 6, and those of the traitors 0 : 10', () => {
  const { messages } = recordOf(scenarioOf('oral-messages', 5));
  const counts = [false, true].flatMap((isTraitor) =>
    ['a', 'r'].map(
      (said) =>
        messages.filter(
          ({ to, path, value }) =>
            to === 2 && value === said && [5, 6].includes(path[1]) === isTraitor,
        ).length,
    ),
  );
  assert.deepEqual(counts, [10, 6, 0, 10]);
});

slowTest(
  'the curve of the last step on selfish mining crosses the diagonal at about a third',
  () => {
    const blocksWith = (/** @type {number} */ power) =>
      Number(
        ask(`mean faulty_blocks in 100 runs with power=${power}`, scenarioOf('selfish-mining', 5))
          .answer,
      );
    assert.ok(blocksWith(0.3) < 30 && blocksWith(0.35) > 35);
  },
);

test('even a low tree shows the reports of the selected branch, and their count', () => {
  for (const [step, traced, votes] of /** @type {const} */ ([
    [1, 6, '3 : 2'],
    [6, 1, '2 : 2'],
    [6, 3, '2 : 2'],
  ])) {
    const stage = { follow: '2', branch: `0-${traced}` };
    const scene = sceneAt(runOf('oral-messages', step), { stage });
    run(scenarioOf('oral-messages', step));
    const tree = reportTree(scene.trace.header.ticks, 2);
    const svg = svgOf(treePicture(scene, tree, { width: 300, height: 160 }), LIGHT_PALETTE);
    assert.ok(
      svg.includes(`>${votes}<`) && svg.includes(`>from ${traced} via 4<`),
      `step ${step + 1}`,
    );
  }
});

test('while a remark is read, the block tree already shows what it tells', () => {
  const run = runOf('selfish-mining', 0);
  const { remarks, show } = lessonOf('selfish-mining').steps[0];
  const lesson = inLesson({ remarks, show, phase: 'done' });
  const state = { phase: 'ready', ...lesson, playing: true, ticks: run.trace.header.ticks };
  const shown = momentsOf('selfish-mining', 0).map(
    (now) => draw(sceneAt(run, { ...state, now })).text.match(/leads by \d/)?.[0],
  );
  assert.deepEqual(shown, ['leads by 2', 'leads by 1', undefined]);
});

test('the comparison of the algorithms states the messages of a round, and those of OM(1)', () => {
  const [ring, all, generals] = [1, 2, 4].map((step) => runOf('which-payment', step));
  const sent = (/** @type {typeof ring} */ { trace }) => trace.messages.from.length;
  assertStates('which-payment', sent(ring) / ring.report.rounds, sent(all), sent(generals));
  assert.ok(lessonText('which-payment').includes(`{answer="${7 * sent(generals)}"}`));
});

test('the neighbours that decide too early would have to wait for three rounds', () => {
  const { plain } = splitNamedMoment(scenarioOf('neighbours', 5));
  const verdicts = [2, 3].map((stable) => ask('agreement', withParams(plain, { stable })).answer);
  assert.deepEqual(verdicts, ['violated', 'held']);
});

test('the lesson on Ben-Or states the longest run with local coins', () => {
  const ownCoins = withParams(scenarioOf('ben-or', 7), { coin: 'local', seed: 26 });
  assertStates('ben-or', Number(ask('greatest rounds in 500 runs', ownCoins).answer));
});

test('the lesson on Raft’s election states the timeouts of the program', () => {
  const program = libraryAlgorithm('raft')?.program ?? '';
  const timeouts = [...program.matchAll(/^\w*TIMEOUT\w* = (\d+)$/gm)].map(([, ms]) => Number(ms));
  assert.equal(timeouts.length, 3);
  assertStates('raft-election', ...timeouts);
});

test('two of four nodes of Raft never elect a leader, and three of five do', () => {
  const { plain } = splitNamedMoment(scenarioOf('raft-election', 6));
  /** @param {number} n */
  function hasLeader(n) {
    const known = load(withParams(plain, { n }));
    const scene = sceneAt(known, { now: known.trace.header.ticks });
    return [...Array(n).keys()].some((node) => buildCard(scene, node).isLeader);
  }
  assert.deepEqual([4, 5].map(hasLeader), [false, true]);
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

test('100 tries miss the late order that breaks a program, and 1,000 find it', () => {
  const text = scenarioOf('own-rule', 3);
  assert.equal(ask('breaks in 100 tries', text).answer, 'no');
  const found = ask('breaks in 1000 tries', text).scenario ?? '';
  assert.equal(ask('agreement', found).answer, 'violated');
  const withoutLateOrder = found.replace(/inject-0-to-\d-round-2-[^,]*,/, '');
  assert.equal(ask('agreement', withoutLateOrder).answer, 'held');
  assertStates('own-rule', 100, 1000);
});
