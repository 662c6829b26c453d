// The runs behind the questions of lessons, the formulas beside them, and the numbers that the
// lessons about gossip and the lottery state in their sentences.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LANGUAGES } from '../../www/i18n/catalogs.js';
import { parseLesson } from '../../www/lessons/parse.js';
import { withSettings } from '../../www/lessons/tasks.js';
import { remarksOn } from '../../www/store/lesson-state.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { paramsOf, withParams } from '../../www/trace/scenario.js';
import { ask, run } from './support/core.js';
import { load } from './support/store.js';
import { readersOf } from '../../www/families/payments/readers.js';

/** @param {string} name */
const textOf = (name, language = 'en') =>
  readFileSync(
    new URL(`../../www/content/lessons/${language}/${name}.md`, import.meta.url),
    'utf8',
  );
/** @param {string} name @param {number} step from 0 */
const scenarioOf = (name, step) => parseLesson(textOf(name)).steps[step].scenario;
/** @param {string | null} text */
const measuresOf = (text) => run(text ?? '').report.measures;

/** @param {string} name of a lesson @param {number[]} numbers that it has in every language */
function assertStates(name, ...numbers) {
  for (const language of Object.keys(LANGUAGES)) {
    const prose = textOf(name, language).replace(/^::.*$|`.*?`/gm, '');
    const found = prose.replace(/(\d)[,.](\d{3})/g, '$1$2').match(/\d+/g) ?? [];
    for (const number of numbers)
      assert.ok(found.map(Number).includes(number), `${language}/${name} lacks ${number}`);
  }
}

const LOSSES = 'percent of 100 runs where shipped_lost=1';
const BLOCKS = 'mean faulty_blocks in 100 runs';
const MERCHANT = scenarioOf('longest-chain', 0);
const SELFISH = scenarioOf('selfish-miner', 0);

/** @param {string} question @param {string} text @param {Record<string, string>} changes */
const formulaOf = (question, text, changes) =>
  ask(question.replace('100 runs', '1 runs'), withParams(text, changes)).runs[0].formula?.mean_pm;

test('each square opens the run that it stands for', () => {
  const { answer, runs } = ask(LOSSES, MERCHANT);
  const [{ scenario, seeds, values }] = runs;
  const again = seeds.map((seed) => measuresOf(withParams(scenario, { seed })).shipped_lost);
  assert.deepEqual(again.map(String), values);
  assert.equal(again.filter(Boolean).length, Number(answer));
  assertStates('longest-chain', Number(answer));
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
  const { goal, scenario } = parseLesson(textOf('longest-chain')).steps[1];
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

test('the shares of selfish miners are as the lessons say, and near the formula', () => {
  for (const [name, step] of /** @type {const} */ ([
    ['selfish-miner', 0],
    ['selfish-miner', 2],
  ])) {
    const scenario = scenarioOf(name, step);
    const { answer, runs } = ask(BLOCKS, scenario);
    assertStates(name, Number(answer), Number(paramsOf(scenario).power.split(',')[2]));
    assert.ok(Math.abs(Number(answer) - (runs[0].formula?.mean_pm ?? NaN) / 1000) < 1.5);
  }
});

/** The run that a question shows, and the remarks that are only about it.
 * @param {string} name @param {number} step from 0 */
function shownAfter(name, step) {
  const { question, scenario, remarks } = parseLesson(textOf(name)).steps[step];
  const shown = ask(question?.ask ?? '', scenario).scenario ?? '';
  const own = remarks.filter(({ settings }) => settings.seed);
  assert.deepEqual([...new Set(own.map(({ settings }) => settings.seed))], [paramsOf(shown).seed]);
  return { ...load(shown), own };
}

test('the remarks on the merchant state the luck and the odds of the runs', () => {
  const { trace, own } = shownAfter('longest-chain', 0);
  const next = readersOf({ trace }).chain?.blocks.filter(
    ({ tick }) => tick > 0 && tick <= (own[0].from ?? 0),
  );
  const found = next?.filter(({ miner }) => miner === 3).length;
  assert.match(own[0].text, RegExp(`${found} of the next ${next?.length}.* 18 of 100`));
  const [, wait, last] = parseLesson(textOf('longest-chain')).steps;
  const odds = [1, 2, 3].map(
    (confirmations) => ask(LOSSES, withParams(wait.scenario, { confirmations })).answer,
  );
  for (const { text, settings } of [...wait.remarks.slice(1), ...last.remarks]) {
    const stated = [...text.matchAll(/(\d+) (?:if|of 100|against)/g)].map(([, count]) => count);
    assert.deepEqual(stated, odds.slice(0, Number(settings.confirmations ?? 3)));
  }
  const lost = [2, 3].map(
    (confirmations) => measuresOf(withParams(last.scenario, { confirmations })).shipped_lost,
  );
  assert.deepEqual(lost, [1, 0]);
});

test('the selfish miner loses the tie that the remark speaks of', () => {
  const { blocks = [] } = readersOf(shownAfter('selfish-miner', 0)).chain ?? {};
  const [own, honest] = blocks.filter(({ height }) => height === 9);
  assert.deepEqual([own.miner, honest.miner, blocks[10].parent], [2, 0, honest.position]);
});

test('the liars withhold and change the messages that the remarks name', () => {
  const [one, two] = [0, 2].map((step) => shownAfter('own-rule', step).report);
  assert.equal(paramsOf(one.scenario).schedule, 'drop-0-to-1-msg-1');
  assert.equal(
    paramsOf(two.scenario).schedule,
    'alter-0-to-1-msg-1-says-a,alter-0-to-2-msg-1-says-a,alter-6-to-3-msg-1-says-a',
  );
  assert.deepEqual(two.decisions.slice(1, 6), ['b', 'b', 'a', 'b', 'b']);
});

test('the run without the missing line and the run with it end with different remarks', () => {
  const { scenario, remarks, goal } = parseLesson(textOf('own-rule')).steps[1];
  const [before, after] = ['', goal?.solution ?? ''].map((settings) => {
    const shown = load(withSettings(scenario, paramsOf(settings)));
    const state = /** @type {any} */ ({
      ...INITIAL_STATE,
      lesson: { remarks },
      t: shown.trace.header.ticks,
    });
    return remarksOn(state, shown).at(-1)?.text ?? '';
  });
  assert.match(before, /Nobody passes/);
  assert.match(after, /each node passes/);
});

test('a selfish miner with a larger share of the blocks gets no more blocks per hour', () => {
  const rateOf = (/** @type {string} */ strategy) => {
    const text = withParams(SELFISH, { power: '0.4', strategy, blocks: '2000' });
    const { faulty_blocks: own, blocks } = measuresOf(text);
    // All miners together find blocks at a fixed rate.
    return own / blocks;
  };
  assert.ok(rateOf('selfish') < rateOf('honest'));
});

test('after gossip all nodes have all payments, and a vote costs what the lesson says', () => {
  const scenario = scenarioOf('gossip', 0);
  const { payments, none_pm: missing } = measuresOf(scenario);
  assert.equal(missing, 0);
  assert.equal(payments, 1);
  const vote = run(scenarioOf('gossip', 1)).report;
  const [{ decide }] = run(scenario).report.payments ?? [];
  assert.equal(paramsOf(vote.scenario).inputs, paramsOf(decide.majority).inputs);
  assertStates('gossip', vote.messages.sent);
});
