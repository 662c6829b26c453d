// The runs behind the questions of lessons, the formulas beside them, and the numbers that the
// lessons about gossip and the lottery state in their sentences.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LANGUAGES } from '../../www/i18n/catalogs.js';
import { parseLesson } from '../../www/lessons/parse.js';
import { paramsOf, withParams } from '../../www/trace/scenario.js';
import { ask, run } from './core.js';

/** @param {string} name */
const textOf = (name, language = 'en') =>
  readFileSync(new URL(`../../www/lessons/${language}/${name}.md`, import.meta.url), 'utf8');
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
  assert.equal(formulaOf(LOSSES, MERCHANT, { power: '30.30.30.10', ship: '1' }), 200);
  assert.equal(formulaOf(LOSSES, MERCHANT, { power: '30.30.30.10', ship: '2' }), 56);
  // Eyal and Sirer, observation 1: at these thresholds the shares of blocks and power are equal.
  assert.equal(formulaOf(BLOCKS, SELFISH, { power: '1.1.1' }), 33_333);
  assert.equal(formulaOf(BLOCKS, SELFISH, { power: '3.3.2', follow_pm: '500' }), 25_000);
});

test('there is no formula for runs that do not meet its assumptions', () => {
  const others = { blocks: '12', power: '20.20.21.39', lead: '0', give_up: '2', delay: '100000' };
  const more = { until: '20000000', topo: 'ring', client: 'conflicting', mine: 'slot' };
  for (const [key, value] of Object.entries({ ...others, ...more }))
    assert.equal(formulaOf(LOSSES, MERCHANT, { [key]: value }), undefined, key);
  assert.equal(formulaOf(BLOCKS, SELFISH, { power: '1.1.2' }), undefined);
  assert.equal(formulaOf(LOSSES.replace('=1', '=0'), MERCHANT, {}), undefined);
});

test('the merchant needs three confirmations, by the runs and by the formula', () => {
  const { goal, scenario } = parseLesson(textOf('longest-chain')).steps[1];
  for (const ship of [2, 3]) {
    const found = ask(goal?.want ?? '', withParams(scenario, { ship }));
    assert.equal(found.answer, ship === 3 ? 'yes' : 'no');
    assert.equal((found.runs[0].formula?.mean_pm ?? NaN) <= 30, ship === 3);
    assert.equal(measuresOf(found.scenario).shipped_lost, ship === 3 ? 0 : 1, 'the run shown');
  }
});

test('the shares of selfish miners are as the lessons say, and near the formula', () => {
  for (const [name, step] of /** @type {const} */ ([
    ['selfish-miner', 0],
    ['selfish-miner', 2],
    ['incidents', 2],
  ])) {
    const scenario = scenarioOf(name, step);
    const { answer, runs } = ask(BLOCKS, scenario);
    assertStates(name, Number(answer), Number(paramsOf(scenario).power.split('.')[2]));
    assert.ok(Math.abs(Number(answer) - (runs[0].formula?.mean_pm ?? NaN) / 1000) < 1.5);
  }
});

test('a selfish miner with a larger share of the blocks gets no more blocks per hour', () => {
  const rateOf = (/** @type {string} */ adv) => {
    const text = withParams(SELFISH, { power: '30.30.40', adv, blocks: '2000', until: 1e10 });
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
  assertStates('gossip', measuresOf(`${scenario}&then=majority`).then_messages);
});
