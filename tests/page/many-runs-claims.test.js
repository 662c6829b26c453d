// What the charts of Many runs claim, for random scenarios of the generals, the neighbours and the
// lottery. The settings of each cell come from the core's parser, and its numbers from single runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { t } from '../../www/i18n/index.js';
import { paramKeysWithRole, parseParams, withParams } from '../../www/scenario/text.js';
import { settingLabel } from '../../www/store/setting-labels.js';
import { variedKeys } from '../../www/store/chart.js';
import { axisScale } from '../../www/views/many-runs/chart.js';
import { settingsText } from '../../www/views/many-runs/caption.js';
import { statisticValue } from '../../www/views/many-runs/texts.js';
import { isInArea } from './support/area.js';
import { axesOf, cellsOf, planOf } from './support/charts.js';
import { parse, run } from './support/core.js';
import { byLevel } from './support/level.js';
import { chooser } from './support/random.js';
import { slowTest } from './support/slow-test.js';
import { load } from './support/store.js';

/** @import { RunSet } from '../../www/pkg/types.js' */
/** @import { Changes } from '../../www/scenario/text.js' */
/** @import { Pick } from './support/random.js' */
/** @import { Plan } from '../../www/views/many-runs/plan.js' */

/** @type {Record<string, number>} */
const SCENARIOS = { om: 24, neighbours: 16, lottery: 40 };
const RUNS = 2;

/** @type {(pick: Pick) => Changes} */
const faultsOf = (pick) => ({
  ...pick({}, { t: 1 }, { t: 1 }, { faulty: 0 }, { faulty: '1,3' }, { t: 2, faulty: 'random' }),
  schedule: pick(null, null, 'crash-1-at-5ms', 'drop-0-to-1-msg-1'),
  delay: pick(null, null, '3ms', '70ms'),
  until: pick(null, null, null, '15ms', '3s'),
});

/** @type {Record<string, (pick: Pick) => Changes>} */
const GENERATORS = {
  om: (pick) => ({
    n: pick(4, 5, 7, 13, 24),
    m: pick(null, null, 0, 1, 2),
    rule: pick(null, 'flat'),
    strategy: pick(null, 'split', 'silent'),
    loss: pick(null, null, 0.07),
  }),
  neighbours: (pick) => ({
    ...pick(
      { n: pick(9, 25, 50) },
      { n: 12, graph: 'random', p: 0.5 },
      { n: 4, edges: '0-1,1-2,2-3', inputs: 'a,b,b,a' },
      { n: 16, graph: 'ring', shares: '1,3' },
      { n: 16, graph: pick('torus', 'scale_free', 'small_world'), counts: 9 },
      { n: 9, noise: 0.1 },
    ),
    strategy: pick(null, 'split', 'crash'),
    rounds: pick(null, null, 2, 150),
    stable: pick(null, null, 2, 12),
    stop: pick(null, null, null, 'decided'),
    tie: pick(null, 'random'),
    sample: pick(null, null, 1, 3),
  }),
  lottery: (pick) => ({
    n: pick(4, 5),
    strategy: pick('private', 'private', 'selfish', 'withhold'),
    power: pick(null, 0.45, 0.6),
    confirmations: pick(null, 2, 24, 101, 150),
    blocks: pick(null, 3, 30),
    client: pick(null, 'conflicting'),
    draw: pick(null, null, 'normal'),
    head_start: pick(null, 0, 2),
  }),
};

/**
 * Every setting in which a cell differs from the page's run is an axis, or the page names it.
 * Default values are compared too, except those of the graph and of the time limit. `assertNumbers`
 * checks that a time limit is named if it decides a result.
 * @param {Plan} plan
 * @param {any} page
 * @param {any} cell
 */
function assertNamesOverrides(plan, page, cell) {
  const text = settingsText(plan);
  assert.equal(text.includes('Every run includes'), Boolean(cell.values.schedule), text);
  const axes = variedKeys(plan.chart);
  const ignored = [...axes, ...paramKeysWithRole('seed', 'label', 'text')];
  const unnamed = ['until', ...paramKeysWithRole('graph')];
  const defaults = Object.keys(cell.values).filter((key) => !unnamed.includes(key));
  for (const key of new Set([...page.given, ...cell.given, ...defaults])) {
    if (ignored.includes(key) || page.values[key] === cell.values[key]) continue;
    const isPlacement = key === 'faulty' && text.includes(t('runs-placement.random'));
    assert.ok(
      isPlacement || text.includes(settingLabel(page, key)),
      `${key} is not named in: ${text}`,
    );
  }
}

/**
 * What a single run says about the fact of a chart.
 * @param {string} fact
 * @param {any} report
 * @returns {string}
 */
function valueIn(fact, { verdict, measures, rounds, limit }) {
  const verdicts = Object.values(verdict);
  if (fact === 'all')
    return ['violated', 'open', 'held'].find((one) => verdicts.includes(one)) ?? 'vacuous';
  if (fact === 'winner') return measures.winner ?? (limit ? 'open' : 'vacuous');
  if (fact === 'rounds') return verdict.convergence === 'held' ? `${rounds}` : 'open';
  if (fact === 'shipped_lost' && verdict.no_double_spend === 'open' && !measures[fact])
    return 'open';
  return `${verdict[fact] ?? measures[fact] ?? 'vacuous'}`;
}

/**
 * The numbers of a cell are those of single runs, and no limit decides them silently.
 * @param {Plan} plan
 * @param {any} page
 * @param {RunSet} cell
 */
function assertNumbers(plan, page, cell) {
  const { fact, marked } = plan.sweep;
  const texts = cell.seeds.map((seed) => withParams(cell.scenario, { seed }));
  const reports = texts.map((text) => run(text).report);
  const values = reports.map((report) => valueIn(fact, report));
  assert.deepEqual(cell.values, values);
  const uncounted = fact === 'winner' ? ['vacuous', 'open'] : ['vacuous'];
  const numbers = marked
    ? values.filter((one) => !uncounted.includes(one)).map((one) => Number(one === marked))
    : values.map(Number).filter(Number.isFinite);
  const mean = numbers.reduce((sum, one) => sum + one, 0) / numbers.length;
  assert.equal(statisticValue(cell) ?? NaN, mean);

  const named = settingsText(plan);
  for (const [i, { limit, measures }] of reports.entries()) {
    const isAxis = variedKeys(plan.chart).includes(limit?.code);
    const isNamed = isAxis || (limit && named.includes(`${settingLabel(page, limit.code)}:`));
    assert.ok(!limit || values[i] === 'open' || isNamed || limit.code === 'race', limit?.code);
    if (fact !== 'shipped_lost' || values[i] !== '0' || measures.shipped > 0) continue;
    // A run without an honest miner has no height.
    const longer = withParams(texts[i], { blocks: 2 * (measures.height ?? 0) + 1, until: null });
    assert.equal(run(longer).report.measures.shipped, 0, 'the merchant had no time to ship');
  }
  const { values: settings, faulty } = parse(cell.scenario).parsed;
  if (/must\s+still hold/.test(plan.question) && faulty.length > 0)
    assert.ok(Number(settings.stable) >= 10);
}

/**
 * Distances are proportional to differences, or to ratios if the label says so.
 */
function assertTrueScale(axis) {
  const { label, transform } = axisScale(axis);
  const amounts = (axis.amounts ?? []).map(label.includes('logarithmic') ? Math.log : Number);
  const slopes = amounts
    .slice(1)
    .map((amount, i) => (transform(i + 1) - transform(i)) / (amount - amounts[i]));
  assert.ok(
    slopes.every((slope) => slope > 0 && Math.abs(slope / slopes[0] - 1) < 1e-6),
    `${label}: ${axis.values}`,
  );
}

for (const [alg, generate] of Object.entries(GENERATORS)) {
  if (!isInArea(alg)) continue;
  test(`the charts of ${alg} name their settings, and have true numbers and scales`, async () => {
    const scenarios = SCENARIOS[alg] * byLevel(1 / 8, 1 / 2, 10);
    let checked = 0;
    for (let seed = 1; seed <= scenarios; seed++) {
      const pick = chooser(seed);
      const text = withParams('v=2', { alg, ...generate(pick), ...faultsOf(pick) });
      const { parsed: page, errors } = parse(text);
      if (errors.length > 0) continue;
      const { offer } = planOf(text);
      const keys = pick(
        offer.keys,
        [pick(...Object.keys(offer.axes))],
        [pick(...axesOf(text).keys())],
      );
      const plan = planOf(text, { keys });
      const cells = await cellsOf(plan.sweep, RUNS);
      try {
        plan.axes.forEach(assertTrueScale);
        for (const [i, position] of plan.positions.entries()) {
          const { parsed, errors: wrong } = parse(cells[i].scenario);
          if (wrong.length > 0 || parsed.cost.band !== 'draw') continue;
          for (const [axis, { key, values, amounts }] of plan.axes.entries()) {
            if (!amounts || /s$/.test(values[0])) continue;
            const value = amounts[position[axis]];
            const [first, ...rest] = String(parsed.values[key]).split(',').map(Number);
            const given = key === 'shares' ? first / rest.reduce((a, b) => a + b, first) : first;
            assert.ok(Math.abs(given - value) < 1e-6, key);
          }
          assertNamesOverrides(plan, page, parsed);
          assertNumbers(plan, page, cells[i]);
          checked += 1;
        }
      } catch (cause) {
        throw new Error(`${text} against ${keys}`, { cause });
      }
    }
    assert.ok(checked > 2 * scenarios, `${checked} cells`);
  });
}

/**
 * The chance of a double spend as a random walk, without the closed form of the core. The attacker
 * starts one block ahead, and must get ahead again once the merchant has its confirmations.
 * @param {number} q its share of the hash power, below a half
 * @param {number} confirmations
 */
function risk(q, confirmations) {
  /** The chance that it has mined so many blocks when the others have mined those so far. */
  let mined = Array.from({ length: 2000 }, (_, blocks) => Number(blocks === 0));
  for (let honest = 0; honest < confirmations; honest++) {
    let passing = 0;
    mined = mined.map((chance) => (1 - q) * (passing = chance + q * passing));
  }
  const catchesUp = (/** @type {number} */ blocks) =>
    (q / (1 - q)) ** Math.max(0, confirmations - blocks);
  return mined.reduce((sum, chance, blocks) => sum + chance * catchesUp(blocks), 0);
}

slowTest(
  'the confirmations double until the risk is below 1 %, and the chart says where that is',
  () => {
    for (let percent = 1; percent <= 70; percent++) {
      const q = percent / 100;
      const text = `v=2&alg=lottery&n=5&t=1&strategy=private&power=${q}`;
      const { question: note, axes } = planOf(text, { keys: ['confirmations'] });
      const counts = Array.from({ length: 96 }, (_, i) => i + 1);
      const safe = q < 0.5 ? counts.find((count) => risk(q, count) < 0.01) : undefined;
      const said = safe ? `takes ${safe} conf.* below 1 %` : q < 0.5 ? 'even 96 conf' : 'no number';
      assert.match(note.replace(/\s+/g, ' '), new RegExp(`attacker has ${percent} ?% .*${said}`));
      const most = [6, 12, 24, 48].find((count) => count >= (safe ?? 96)) ?? 96;
      assert.equal(axes[0].amounts.at(-1), most, `${percent} %`);
    }
  },
);

test('along the share of A, the nodes start with A as often as the axis says', async () => {
  for (const values of [2, 3, 8]) {
    const plan = planOf(`v=2&alg=neighbours&n=2500&values=${values}&rounds=1`, {
      keys: ['shares'],
    });
    const cells = await cellsOf(plan.sweep, 1);
    for (const [i, share] of plan.axes[0].amounts.entries()) {
      const { inputs } = load(cells[i].scenario).trace.header;
      // Four standard errors of 2,500 draws are at most 0.04.
      const drawn = inputs.filter((value) => value === 0).length / inputs.length;
      assert.ok(Math.abs(drawn - share) < 0.04, `${cells[i].scenario}: ${drawn}`);
    }
  }
});

/**
 * @param {string} keys
 * @returns {Plan} the chart with which the tab opens
 */
const firstPlan = (keys) => planOf(`v=2&alg=${keys}`);

/**
 * Returns the charts of a scenario: the initial one, and one along each axis.
 * @param {string} text
 */
function chartsOf(text) {
  const first = planOf(text);
  return [first, ...Object.keys(first.offer.axes).map((key) => planOf(text, { keys: [key] }))];
}

/**
 * Returns the scenario of a chart's framed point, which it presents as the one on the stage.
 * @param {Plan} plan
 * @returns {string | never[]} an empty list if no point is framed
 */
const presentedScenario = ({ points, stageCell }) => points[stageCell]?.text ?? [];

/** A chart may watch the runs for a different time than the stage does. It names these settings. */
const DURATIONS = ['until', 'rounds', 'blocks', 'early_end', 'stable', 'deadline'];

/**
 * Asserts that all charts present the same runs as the scenario on the stage, and that these differ
 * from the stage's runs only in their duration.
 * @param {string} text
 */
function assertPresentsStage(text) {
  /** @param {string} scenario */
  const resultsOf = (scenario) =>
    [1, 2].map((seed) => {
      const { verdict, measures, messages, nodes } = run(withParams(scenario, { seed })).report;
      return { verdict, measures, messages, nodes };
    });
  for (const scenario of new Set(chartsOf(text).flatMap(presentedScenario))) {
    const durations = DURATIONS.map((key) => [key, parseParams(scenario)[key]]);
    const expected = resultsOf(withParams(text, Object.fromEntries(durations)));
    assert.deepEqual(resultsOf(scenario), expected, `${scenario} is presented as ${text}`);
  }
}

/** @type {typeof GENERATORS} */
const HAND_MADE = {
  om: (pick) => ({ ...GENERATORS.om(pick), n: pick(3, 4, 7) }),
  sm: (pick) => ({ n: pick(4, 7), m: pick(null, 0, 1, 2), order: pick(null, 'retreat') }),
  'two-generals': (pick) => ({ n: 2, t: null, faulty: null, loss: pick(null, 0.25) }),
  neighbours: (pick) => ({
    ...GENERATORS.neighbours(pick),
    ...pick({}, { values: 3, shares: pick('1,2,3', '2,1,1'), inputs: null }),
    n: 4,
  }),
  majority: (pick) => ({ n: 4, inputs: pick(null, 'a,b,b,a'), rounds: pick(null, 3) }),
  'ben-or': (pick) => ({ n: 6, f: pick(null, 0, 1), inputs: pick(null, 'a,a,a,a,a,b') }),
  gossip: (pick) => ({ n: 4, ...pick({}, { edges: '0-1,1-2,2-3' }, { graph: 'ring' }) }),
  lottery: (pick) => ({
    ...GENERATORS.lottery(pick),
    n: 4,
    confirmations: pick(null, 2, 24),
    power: pick(null, '0.45', '40,30,20,10', '30,30,30,10'),
  }),
  floodset: (pick) => ({ n: 4, f: pick(null, 2), inputs: pick(null, '4,3,2,1') }),
  raft: (pick) => ({ n: 4, requests: pick(null, 'on'), strategy: pick(null, 'silent') }),
};

for (const [alg, generate] of Object.entries(HAND_MADE)) {
  if (!isInArea(alg)) continue;
  test(`a chart of ${alg} frames only the scenario on the stage`, () => {
    const texts = range(byLevel(4, 16, 160))
      .map((seed) => chooser(seed + 1))
      .map((pick) => withParams('v=2', { alg, ...faultsOf(pick), ...generate(pick) }))
      .filter((text) => parse(text).errors.length === 0);
    assert.ok(texts.length > 0);
    texts.forEach(assertPresentsStage);
  });
}

test('the first chart frames an ordinary scenario, and no chart frames one that it changes', () => {
  for (const keys of [
    'om&n=4&t=1',
    'om&n=7&m=2&faulty=5,6',
    'om&n=7&t=2&m=1',
    'neighbours&n=12',
    'neighbours&n=12&t=2&faulty=random',
    'neighbours&n=25&sample=1',
    'ben-or&n=6&t=1',
    'gossip&n=8',
    'lottery&n=5',
    'lottery&n=3&t=1&strategy=private',
    'lottery&n=3&faulty=2&strategy=selfish&power=35,35,30',
    'floodset&n=4',
  ]) {
    const { stageCell, question } = firstPlan(keys);
    assert.ok(stageCell >= 0 && question !== '', keys);
  }
  for (const [keys, framed] of [
    ['om&n=4&faulty=0', 'n loss'],
    ['neighbours&n=4&inputs=a,a,a,b', 't t noise'],
    ['lottery&n=4&t=1&strategy=private&power=40,20,20,20', 'confirmations delay'],
  ]) {
    const charts = chartsOf(`v=2&alg=${keys}`).filter(({ stageCell }) => stageCell >= 0);
    assert.equal(charts.map(({ axes }) => axes.map(({ key }) => key)).join(' '), framed, keys);
  }
});

test('the first chart of a voter model keeps the listed values', async () => {
  const keys = 'neighbours&n=6&graph=star&inputs=a,a,a,a,a,b&update=random&sample=1';
  const plan = firstPlan(keys);
  const sweep = { ...plan.sweep, text: presentedScenario(plan), axes: [], runs: 400 };
  const [runs] = await cellsOf(sweep);
  // The chance to win is the share of the degrees, 9 of 10 (Hassin and Peleg). Four standard errors
  // of 400 runs are 0.06.
  assert.deepEqual([plan.stageCell, runs.fact, runs.marked], [0, 'winner', 'a']);
  assert.ok(Math.abs(Number(statisticValue(runs)) - 0.9) < 0.06, `${statisticValue(runs)}`);
});

/**
 * What the label of each dashed line means, for the scenario of a point.
 * @type {Record<string, (scenario: string) => number>}
 */
const BASELINES = {
  'its share of the hash power'(scenario) {
    const { power, blocks } = parse(scenario).parsed.values;
    return power * blocks;
  },
  'the voter model predicts probability = initial share, if all runs finish'(scenario) {
    const [a, b] = parse(scenario).parsed.values.shares.split(',').map(Number);
    return a / (a + b);
  },
};

test('a dashed line is what its label says, and claims nothing about other runs', async () => {
  for (const keys of ['lottery&n=4&t=1&strategy=selfish&delay=250ms', 'neighbours&n=9&sample=1']) {
    const { baseline, axes, sweep, question } = firstPlan(keys);
    const meaning = BASELINES[String(baseline?.label)] ?? assert.fail(baseline?.label);
    const cells = await cellsOf(sweep, 1);
    for (const [i, value] of axes[0].amounts.entries())
      assert.ok(Math.abs(Number(baseline?.at(value)) - meaning(cells[i].scenario)) < 1e-9, keys);
    // On a slow network, a large honest miner gets more than its share too.
    assert.doesNotMatch(question, /pay|honest/);
  }
});
