// Many runs: which scenarios the cells have, and what the page says about their runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Line } from '@observablehq/plot';
import { cross, deviation } from 'd3-array';
import { controls } from '../../www/algorithms/lottery/controls.js';
import { loadUi } from '../../www/app/algorithms.js';
import { errorText } from '../../www/i18n/core-texts.js';
import { hasTranslation, t } from '../../www/i18n/index.js';
import { chartableFacts, shownChart, sweptScenario } from '../../www/store/chart.js';
import { parseParams, scenarioWith, withParams } from '../../www/scenario/text.js';
import { optionLabel, settingLabel } from '../../www/store/setting-labels.js';
import {
  cellSymbol,
  finishedCells,
  legendEntries,
  pointChartOptions,
  resultScale,
} from '../../www/views/many-runs/chart.js';
import { settingsText } from '../../www/views/many-runs/caption.js';
import { histogramBars, chooseRunDisplay } from '../../www/views/many-runs/runs.js';
import { cellName, cellText, expectedText } from '../../www/views/many-runs/texts.js';
import { axesOf, cellsOf, chartState, planOf, planOfState } from './support/charts.js';
import { call, describe, parse, resultsOf, run, sample } from './support/core.js';
import { byLevel, IS_LONG } from './support/level.js';
import { slowTest } from './support/slow-test.js';

/** The runs of each cell, by its name. */
async function cellsFor(text, chosen, runs) {
  const { axes, positions, sweep } = planOf(text, chosen ?? {});
  const cells = await cellsOf(sweep, runs);
  return Object.fromEntries(positions.map((at, i) => [cellName(axes, at), cells[i]]));
}

test('seven are the fewest generals that tolerate two traitors', async () => {
  const cells = await cellsFor('v=2&alg=om&n=4&t=1', null, 3);
  const says = (/** @type {number} */ n) => cellText('', cells[`Generals: ${n}, traitors: 2`]);
  for (const n of [4, 5, 6])
    assert.match(
      says(n),
      /0 of 3 runs: all properties hold\. Outside the theoretical bound \(more than three/,
    );
  assert.match(says(7), /3 of 3 runs: all properties hold\.$/);
});

test('the cases (9, 3) and (4, 2) have the counts that the notebook prints', async () => {
  const means = async (/** @type {string} */ show) => {
    const text = 'v=2&alg=om&n=4&t=2&rule=flat&tie=first';
    const cells = await cellsFor(text, { show, keys: ['n', 't'] }, 3);
    return [cells['Generals: 9, traitors: 3'].mean, cells['Generals: 4, traitors: 2'].mean];
  };
  assert.deepEqual(await means('heard_attack'), [463, 5]);
  assert.deepEqual(await means('heard_retreat'), [1617, 10]);
});

test('liars make lasting agreement among neighbours rare', async () => {
  const { sweep } = planOf('v=2&alg=neighbours&n=25');
  const cells = await cellsOf(sweep);
  const [none, ten] = [cells[0], cells[5]].map(({ share }) => Number(share?.share));
  assert.ok(none > 0.5 && ten < 0.25, `${none}, ${ten}`);
});

test('a vote among neighbours varies with values, neighbours and faulty nodes', async () => {
  for (const key of ['values', 'degree', 't']) {
    const chosen = { show: 'rounds', keys: [key] };
    const cells = Object.values(
      await cellsFor('v=2&alg=neighbours&n=25&graph=random&t=5', chosen, 20),
    );
    assert.ok(
      cells.every(({ seeds }) => seeds.length === 20),
      key,
    );
    assert.ok(new Set(cells.map(({ mean }) => mean)).size > 1, key);
  }
});

slowTest(
  'selfish mining pays from a third of the power, by the runs and by the formula',
  async () => {
    const cells = await cellsFor('v=2&alg=lottery&n=3&t=1&strategy=selfish&power=0.4', null, 100);
    const [, , , , less, more] = Object.values(cells);
    assert.deepEqual(
      [less, more].map(({ scenario }) => parseParams(scenario).power),
      ['0.3', '0.35'],
    );
    assert.ok(Number(less.mean) < 30 && Number(less.formula?.mean_pm) < 30_000);
    assert.ok(Number(more.mean) > 35 && Number(more.formula?.mean_pm) > 35_000);
  },
);

test('Raft needs a majority that is up', async () => {
  const cells = await cellsFor('v=2&alg=raft&n=5', null, 1);
  const verdict = (/** @type {number} */ n) => cells[`Nodes: ${n}, faulty nodes: 2`].values[0];
  assert.deepEqual([verdict(4), verdict(5)], ['violated', 'held']);
});

test('cells of other sizes leave out what fits one run, and say so', async () => {
  const text =
    'v=2&alg=om&n=7&faulty=0,3&m=2&rule=flat&strategy=honest' +
    '&schedule=alter-0-to-1-round-1-says-a&seed=5&title=Seven';
  const resized = planOf(text);
  const shared = { v: '2', alg: 'om', rule: 'flat', faulty: 'random' };
  assert.deepEqual(parseParams(resized.sweep.text), shared);
  assert.match(settingsText(resized), /ignore the following settings: Fault schedule\.$/);
  assert.match(settingsText(planOf('v=2&alg=raft&n=3')), /: 4s/);
  const same = planOf(text, { show: 'messages', keys: ['loss'] });
  const { faulty, schedule } = parseParams(same.sweep.text);
  assert.deepEqual([faulty, schedule], ['0,3', 'alter-0-to-1-round-1-says-a']);
  assert.doesNotMatch(settingsText(same), /ignore/);
});

test('the caption says so if the algorithm is adjusted to the faulty nodes of each cell', async () => {
  const depth = 'In each run, “Depth m” is adjusted to the number of traitors.';
  const faults = 'In each run, “Tolerated faults (f)” is adjusted to the number of faulty nodes.';
  for (const [settings, key, sentence] of [
    ['om&n=7&t=1', 'm', depth],
    ['om&n=7&t=1&m=1', 'm', depth],
    ['om&n=7&t=2&m=1', 'm', depth],
    ['sm&n=7&t=1', 'm', depth],
    ['ben-or&n=7&t=1', 'f', faults],
    ['ben-or&n=7&f=1', 'f', faults],
    ['floodset&n=7&t=1', 'f', faults],
    ['neighbours&n=9&t=1', 'f', faults],
  ])
    for (const axis of ['t', 'loss']) {
      const plan = planOf(`v=2&alg=${settings}`, { show: 'messages', keys: [axis] });
      const cells = await cellsOf(plan.sweep, 1);
      const isAdjusted =
        axis === 't' &&
        cells
          .map(({ scenario }) => parse(scenario).parsed)
          .every(({ values, faulty }) => Number(values[key]) === faulty.length);
      const caption = settingsText(plan);
      assert.equal(caption.includes(sentence), isAdjusted, `${settings}, ${axis}: ${caption}`);
    }
});

test('the chart begins at the cell of the scenario, and with a choice that it allows', async () => {
  const { axes, positions, stageCell } = planOf('v=2&alg=om&n=7&t=2', {
    show: 'stale',
    keys: ['power'],
  });
  const position = positions[stageCell];
  assert.equal(cellName(axes, position), 'Generals: 7, traitors: 2');
});

test('every algorithm has names for its measures, and scenarios along each axis', async () => {
  const texts = [
    ...describe().algorithms.map(({ name }) => `v=2&alg=${name}&n=11&t=1`),
    'v=2&alg=lottery&n=5',
    'v=2&alg=lottery&n=5&t=1&strategy=private',
    'v=2&alg=neighbours&n=12&graph=random&p=0.5&shares=1,2',
  ].map((text) => text.replace('two-generals&n=11&t=1', 'two-generals&n=2'));
  for (const text of texts) {
    const { offer } = planOf(text);
    for (const measure of offer.measures)
      assert.ok(hasTranslation(`runs-fact-${measure.split('=')[0]}`));
    for (const key of Object.keys(offer.axes))
      for (const point of planOf(text, { show: 'messages', keys: [key] }).points)
        assert.equal(point.error, null, point.text);
  }
});

test('the stale rate can be charted against the block time, and falls as theory says', async () => {
  const text = 'v=2&alg=lottery&n=20&gossip=direct&delay=20ms&jitter=0&blocks=100';
  const { axes, sweep, offer } = planOf(text, { show: 'stale_pm', keys: ['block_time'] });
  assert.ok(offer.measures.includes('stale_pm'));
  assert.deepEqual(axes[0].values.slice(0, 5), ['100ms', '250ms', '500ms', '1s', '2s']);
  const cells = await cellsOf(sweep, 5);
  for (const [i, blockTime] of [100, 250, 500, 1000, 2000].entries()) {
    const theory = (1000 * 20) / (20 + blockTime);
    assert.ok(Math.abs(cells[i].mean - theory) < 25, `${cells[i].scenario}: ${cells[i].mean}`);
  }
});

test('a cell says why it has no figure', () => {
  const says = (/** @type {string} */ text, fact = 'validity') =>
    cellText('A', sample(text, fact, 4));
  assert.equal(cellText('A', undefined), 'A. Not computed yet.');
  assert.match(says('v=2&alg=om&n=3&t=4'), /impossible/);
  assert.equal(says('v=2&alg=om&n=4&faulty=0'), 'A. “validity” does not apply.');
  const ring = 'v=2&alg=neighbours&n=4&graph=ring&inputs=a,b,a,b&update=sync';
  assert.equal(says(ring, 'rounds'), 'A. no end.');
});

test('a histogram has each run in one bar, and a last bar for runs without a number', () => {
  const bars = (/** @type {string[]} */ ...values) =>
    histogramBars(values.map((value, seed) => ({ value, count: 2, seed }))).map(
      ({ value, count, seeds }) => `${value}:${count}:${seeds}`,
    );
  assert.deepEqual(bars('3', 'open', '1'), ['1:2:2', '2:0:', '3:2:0', 'open:2:1']);
  assert.deepEqual(bars('open'), ['open:2:0']);
  const wide = bars('0', '9', '10', '99');
  assert.deepEqual(
    [wide.length, wide[0], wide[1], wide[9]],
    [10, '0–9:4:0,1', '10–19:2:2', '90–99:2:3'],
  );
});

test('the last bar of a histogram ends at the largest result, so no share exceeds the whole', () => {
  for (let max = 1; max <= 1000; max += 1) {
    const outcomes = [0, max].map((value) => ({ value: String(value), count: 1, seed: '1' }));
    const { tick } = histogramBars(outcomes).at(-1);
    assert.equal(Number(tick.split('–').at(-1).replace(',', '')), max, tick);
  }
});

test('an axis has the value of the scenario, and the chart begins there', async () => {
  const attack = 'alg=lottery&n=3&t=1&strategy=private';
  for (const [text, key, name] of [
    [`${attack}&confirmations=12`, 'confirmations', 'Confirmations: 12'],
    [attack, 'power', 'Attacker’s hash power: 33.3 %'],
    ['alg=om&n=13&t=1', 'n', 'Generals: 13'],
    ['alg=floodset&n=4&delay=2.5ms', 'delay', 'Network delay: 2.5 ms'],
  ]) {
    const {
      axes,
      stageCell: index,
      points,
    } = planOf(`v=2&${text}`, { show: 'messages', keys: [key] });
    assert.equal(cellName(axes, [index]).replace(/\s/g, ' '), name);
    assert.equal(points[index].error, null);
  }
});

test('the messages of OM(m) among 3m + 1 generals are those of the formula', async () => {
  const [text, chosen] = ['v=2&alg=om&n=5&t=2&m=1', { show: 'messages', keys: ['m-n-t'] }];
  const means = Object.values(await cellsFor(text, chosen, 1)).map(({ mean }) => Number(mean));
  /**
   * (n − 1) + (n − 1)(n − 2) + … + (n − 1)…(n − m − 1)
   * @param {number} n
   * @param {number} m
   * @returns {number}
   */
  const messages = (n, m) => (n - 1) * (m === 0 ? 1 : 1 + messages(n - 1, m - 1));
  assert.deepEqual(
    means,
    [1, 2, 3, 4].map((m) => messages(3 * m + 1, m)),
  );
});

test('the vertical scale has a label, and is logarithmic where values span decades', async () => {
  const plan = planOf('v=2&alg=om&n=4', { show: 'messages', keys: ['m-n-t'] });
  const scale = (/** @type {number[]} */ ...figures) => {
    const { type, label } = resultScale(plan, figures);
    return [type, label];
  };
  assert.deepEqual(scale(9, 156, 3609), ['log', 'messages (logarithmic scale)']);
  assert.deepEqual(scale(9, 156), [undefined, 'messages']);
  assert.deepEqual(scale(0, 9, 3609), [undefined, 'messages']);
});

test('a tiny risk is not shown as none', async () => {
  const text = 'v=2&alg=lottery&n=3&t=1&strategy=private&power=0.1&confirmations=12';
  const [runs] = Object.values(await cellsFor(text, null, 1));
  assert.match(expectedText(runs), /^< 0\.1\s%$/);
});

/** The signs in the cells of a chart, by their names. */
async function signsOf(plan, runs) {
  const cells = finishedCells(plan, await cellsOf(plan.sweep, runs));
  return new Map(cells.map((cell) => [cellName(plan.axes, [cell.x, cell.y]), cellSymbol(cell)]));
}

test('three generals with two traitors get no tick', async () => {
  const signs = await signsOf(planOf('v=2&alg=om&n=4&faulty=0'), 10);
  assert.equal(signs.get('Generals: 3, traitors: 2'), '?');
  assert.equal(signs.get('Generals: 7, traitors: 2'), '✓');
});

/** The first program of the tutorial, which a crash during its broadcast breaks. */
const MINIMUM = `def start(me):
    me.broadcast(me.value)
def receive(me, message):
    me.value = min(me.value, message.value)
def end_round(me, round):
    me.decide(me.value)
`;

test('a program gets no ticks, and its chart says which faults it does not search for', async () => {
  const plan = planOf(scenarioWith({ alg: 'program', n: 3, problem: 'consensus', py: MINIMUM }));
  const signs = new Set((await signsOf(plan, 2)).values());
  assert.deepEqual([signs.has('?'), signs.has('✓')], [true, false]);
  assert.ok(settingsText(plan).includes(t('runs-program.faults')));
});

test('no line passes through a point without a result or a formula', async () => {
  const votes = 'neighbours&n=9&graph=complete&update=sync&counts=3';
  const attack = 'lottery&n=3&t=1&strategy=selfish&blocks=100';
  // Three against three nodes never agree, and there is no formula above 40 %.
  for (const [settings, chosen, gap] of [
    [votes, { show: 'rounds', against: 'n=5..7', and: 'tie=own,lowest' }, 1],
    [attack, { show: 'faulty_pm', against: 'power=0.3,0.4,0.45', and: '' }, 2],
  ]) {
    const text = `v=2&alg=${settings}`;
    const plan = planOfState(chartState(text, { ...chosen, runs: '2', text }));
    const { marks } = pointChartOptions(plan, finishedCells(plan, await cellsOf(plan.sweep, 2)));
    const hasValue = ({ value }) => Number.isFinite(value);
    const [line] = marks.filter((mark) => mark instanceof Line && mark.data.some(hasValue));
    // Observable Plot breaks a line at a point without a value, but bridges one that is left out.
    const firstCurve = line.data.filter(({ y }) => y === 0).map(hasValue);
    assert.deepEqual(
      firstCurve,
      [0, 1, 2].map((x) => x !== gap),
      settings,
    );
  }
});

test('the legend says that Eyal and Sirer assume an endless chain', async () => {
  const plan = planOf('v=2&alg=lottery&n=3&t=1&strategy=selfish', { keys: ['power=0.4'] });
  const entries = legendEntries(plan, finishedCells(plan, await cellsOf(plan.sweep, 1)));
  assert.ok(entries.some(({ text }) => /endless chain/.test(text)));
});

test('the legend says so if and only if a percentage leaves out finished runs', async () => {
  const seen = new Set();
  for (const [keys, chosen] of [
    ['reliable-broadcast&n=4', {}],
    ['om&n=4&t=1', {}],
    ['om&n=4&t=1&faulty=random', { show: 'validity=held', keys: ['n=4,5'] }],
    ['neighbours&n=16', { show: 'winner=a', keys: ['counts=[6,10],[8,8]'] }],
    ['neighbours&n=9&graph=complete', { show: 'winner=a', keys: ['n=3,5'] }],
  ]) {
    const plan = planOf(`v=2&alg=${keys}`, chosen);
    const cells = finishedCells(plan, await cellsOf(plan.sweep, 20));
    const finished = (runs) => resultsOf(runs).filter((result) => result !== 'open').length;
    const omits = cells.some(({ runs, value }) => value !== null && runs.share.of < finished(runs));
    const says = legendEntries(plan, cells).some(({ kind }) => kind === 'partial');
    assert.equal(says, omits, keys);
    seen.add(omits);
  }
  assert.equal(seen.size, 2);
});

test('two generals always agree at the point at which no messenger is lost', async () => {
  const plan = planOf('v=2&alg=two-generals&n=2&rounds=5&schedule=drop-0-to-1-msg-3');
  const [withoutLoss] = await cellsOf(plan.sweep, 5);
  assert.equal(withoutLoss.share.share, 1);
});

test('a chart can show every measure that a run reports, and each has a name', async () => {
  for (const keys of [
    'om&n=4&t=1',
    'neighbours&n=4&graph=ring&inputs=a,b,a,b&update=sync',
    'majority&n=5&stop=decided',
    'ben-or&n=6&t=1',
    'gossip&n=4',
    'lottery&n=3&t=1&strategy=private&blocks=8',
  ]) {
    const text = `v=2&alg=${keys}`;
    const { parsed, offer } = planOf(text);
    const facts = chartableFacts(parsed, offer).map((show) => show.split('=')[0]);
    for (const name of [...Object.keys(run(text).report.measures), 'rounds', 'duration_ms'])
      assert.ok(facts.includes(name), `${keys}: ${name}`);
    assert.ok(sample(text, 'duration_ms', 1).mean > 0, keys);
  }
  for (const { name } of describe().measures) assert.ok(hasTranslation(`runs-fact-${name}`), name);
});

test('a program’s measures can be charted against its constants', async () => {
  const py = `STEP = 6\nSHARE = 0.5\n${MINIMUM}def measure_two_steps(nodes):\n    return 2 * STEP\n`;
  const text = scenarioWith({ alg: 'program', n: 3, constants: 'STEP:8', py });
  assert.equal(axesOf(text).get('SHARE'), 'SHARE=0.125,0.25,0.5,1,2');
  const plan = planOf(text, { show: 'measure_two_steps', keys: ['STEP'] });
  const cells = await cellsOf(plan.sweep, 1);
  assert.deepEqual(plan.axes[0].amounts, [2, 4, 8, 16, 32]);
  assert.deepEqual(
    cells.map(({ mean }) => mean),
    [4, 8, 16, 32, 64],
  );
  assert.equal(cellText('A', cells[0]), 'A. 4: two steps, on average.');
  assert.equal(plan.stageCell, 2);
  assert.doesNotMatch(settingsText(plan), /STEP/);
  assert.match(settingsText(planOf(text, { keys: ['SHARE'] })), /STEP=8/);
  // The run of a point belongs to that point.
  const ofPoint = { ...plan.chart, text: plan.sweep.text };
  assert.equal(planOfState(chartState(plan.points[4].text, ofPoint)).stageCell, 4);
});

test('a chart with too many points names that limit, and how many values would fit', () => {
  const refusal = (...axes) =>
    errorText(call({ chart_grid: { text: 'v=2&alg=om', axes } }).Err.error);
  assert.match(refusal('n=1..101', 't=0..100'), /11 values .* 101 on the other .* 1,?111 points/s);
  assert.match(refusal('n=1..102'), /at most 101 values/);
});

test('runs that all have the same number get no histogram', () => {
  assert.equal(chooseRunDisplay(sample('v=2&alg=om&n=4&t=1', 'messages', 5)), 'same');
  assert.equal(chooseRunDisplay(sample('v=2&alg=gossip&n=9', 'last_heard_ms', 5)), 'bars');
});

test('a share of runs is told in a sentence, with the words of the controls', async () => {
  const [text, chosen] = ['v=2&alg=neighbours&n=9', { show: 'convergence=held', keys: ['t'] }];
  const [runs] = Object.values(await cellsFor(text, chosen, 4));
  assert.match(cellText('A', runs), /^A\. \d of 4 runs: the property “convergence” holds\.$/);
  const { parsed, axes } = planOf(text, chosen);
  const control = (await loadUi(parsed)).controls(parsed).find(({ name }) => name === 't');
  for (const label of [control?.label, axes[0].label]) assert.match(label ?? '', /^liars/i);
});

test('a depth that the scenario has chosen stays, and the flat rule has no bound', async () => {
  const cells = await cellsFor('v=2&alg=om&n=4&m=0&faulty=0&strategy=split', null, 20);
  assert.ok(cells['Generals: 4, traitors: 1'].values.includes('violated'));
  for (const n of [3, 4])
    assert.equal(sample(`v=2&alg=om&n=${n}&t=1&rule=flat`, 'all', 1).beyond, 'rule=recursive');
});

test('the placement of liars stays, and is named', async () => {
  const planWith = (/** @type {string} */ keys, axis = 't') =>
    planOf(`v=2&alg=neighbours&n=25${keys}`, { show: 'rounds', keys: [axis] });
  assert.match(settingsText(planWith('&t=5')), /highest numbers/);
  assert.match(settingsText(planWith('&t=5&faulty=random')), /chosen at random/);
  assert.match(settingsText(planWith('')), /chosen at random/);
  assert.equal(parseParams(planWith('&faulty=1,2', 'n').sweep.text).faulty, '1,2');
});

test('a chart has the liars that the control would add, and names their strategy', async () => {
  const votes = ['neighbours&n=12', 'neighbours&n=12&graph=complete', 'majority&n=12'];
  const liars = ['', '&strategy=flip', '&t=1', '&t=1&faulty=random&strategy=silent'];
  for (const text of cross(votes, liars, (vote, keys) => `v=2&alg=${vote}${keys}`)) {
    const plan = planOf(text);
    const control = (await loadUi(plan.parsed))
      .controls(plan.parsed)
      .find(({ name }) => name === 't');
    const onStage = parse(withParams(text, control?.changesFor('3') ?? {})).parsed;
    const inChart = parse(withParams(plan.sweep.text, { t: 3 })).parsed;
    const { strategy } = onStage.values;
    assert.deepEqual([inChart.values.strategy, inChart.faulty], [strategy, onStage.faulty], text);
    assert.ok(settingsText(plan).includes(optionLabel(plan.parsed, 'strategy', strategy)), text);
  }
});

test('a race that was cut off is open, and a slow network is beyond no bound', async () => {
  const cells = await cellsFor('v=2&alg=lottery&n=2&t=1&strategy=private&power=0.51', null, 40);
  const majority = cells[Object.keys(cells).find((name) => name.includes('51')) ?? ''];
  assert.deepEqual(new Set(majority.values), new Set(['1', 'open']));
  assert.match(cellText('', majority), /the merchant loses money \(\d+ still open/);
  assert.doesNotMatch(cellText('', sample('v=2&alg=lottery&n=3&delay=1s', 'stale', 1)), /bound/);
});

test('two versions of a payment take more blocks to settle if blocks come quickly', async () => {
  const cells = await cellsFor('v=2&alg=lottery&n=4&client=conflicting&delay=100ms', null, 20);
  const means = Object.values(cells).map(({ mean }) => Number(mean));
  assert.equal(Object.values(cells)[0].fact, 'settled_blocks');
  assert.ok(means[0] > means[means.length - 1] + 1, `${means}`);
});

test('every formula agrees with the runs, over the whole range of the controls and beyond', async () => {
  const attack = 'v=2&alg=lottery&n=2&t=1';
  const { parsed } = parse(`${attack}&strategy=private`);
  const positions = (/** @type {string} */ name) =>
    controls(parsed).find((control) => control.name === name)?.choices ?? assert.fail(name);
  const depths = IS_LONG ? positions('confirmations') : ['1', '24'];
  const strategies = [
    ...parsed.strategies,
    ...depths.map((depth) => `private&confirmations=${depth}`),
    'selfish&gamma=1',
  ];
  const runs = byLevel(3, 10, 400);
  const compared = new Set();
  for (const [strategy, power] of cross(strategies, [...positions('power'), '0.7', '0.9'])) {
    const { offer, sweep } = planOf(`${attack}&strategy=${strategy}&power=${power}`);
    const text = `${sweep.text}&power=${power}`;
    const [fact] = offer.show.split('=');
    const { formula } = sample(text, fact, 0);
    if (!formula) continue;
    const measured = sample(text, fact, runs);
    const { mean } = measured;
    const expected = formula.mean_pm / 1000;
    const isChance = fact === 'shipped_lost';
    const spread = isChance
      ? Math.sqrt(expected * (1 - expected))
      : Number(deviation(resultsOf(measured), Number));
    // Four standard errors, plus one run, or the two blocks by which the end of a run can distort.
    const tolerance = (4 * spread) / Math.sqrt(runs) + (isChance ? 1 / runs : 2);
    assert.ok(Math.abs(Number(mean) - expected) <= tolerance, `${text}: ${mean}, not ${expected}`);
    compared.add(formula.name);
  }
  assert.deepEqual([...compared].sort(), ['eyal-sirer', 'power', 'rosenfeld']);
});

test('only the chart of the merchant’s losses ends its runs early, and says so', () => {
  const text = 'v=2&alg=lottery&n=8&t=1&strategy=private&power=0.4';
  const plan = planOf(text);
  assert.match(settingsText(plan), /Early end: once the double spend is decided/);
  const other = { ...plan.chart, show: 'faulty_pm' };
  assert.doesNotMatch(sweptScenario(plan.parsed, plan.offer, other), /early_end/);
});

test('an attacker with most of the power cheats for certain', async () => {
  const cells = await cellsFor('v=2&alg=lottery&n=4&t=1&strategy=private&power=0.7', null, 1);
  assert.match(expectedText(Object.values(cells).at(-1) ?? assert.fail()), /^100\s%$/);
});

test('the chart of signed messages does not speak of OM(m)', async () => {
  const cells = Object.values(await cellsFor('v=2&alg=sm&n=4&t=1&m=0', null, 1));
  const texts = cells.map((cell) => cellText('', cell)).join();
  assert.match(texts, /Outside the theoretical bound/);
  assert.doesNotMatch(texts, /OM/);
});

test('every number, time and choice that has an effect is an axis, and has points that run', () => {
  for (const keys of [
    'om&n=4&t=1',
    'neighbours&n=16&t=1',
    'lottery&n=4&t=1&strategy=private',
    'raft&n=3&t=1',
  ]) {
    const text = `v=2&alg=${keys}`;
    const axes = axesOf(text);
    for (const key of ['n', 't', 'loss', 'delay', 'jitter', 'strategy'])
      assert.ok(axes.has(key), key);
    for (const key of ['seed', 'alg', 'title', 'p']) assert.ok(!axes.has(key), key);
    for (const key of axes.keys()) {
      const { points } = planOf(text, { show: 'messages', keys: [key] });
      assert.ok(points.filter(({ error }) => !error).length > 0, `${text}: ${axes.get(key)}`);
    }
  }
});

test('an axis says which value is wrong, or that its setting has no effect', () => {
  const problems = (...keys) =>
    planOf('v=2&alg=neighbours&n=9', { keys }).axes.map(({ problem }) => problem);
  assert.match(problems('loss=0.1,2,0.5')[0], /^The value 2 cannot be used\. loss/);
  assert.match(problems('tie=own,coin')[0], /^The value coin .*first, own/);
  assert.match(problems('p=0.1..0.5:0.1')[0], /no effect without .*graph=random/);
  assert.match(problems('nosie=0,0.1')[0], /Did you mean noise/);
  // Eight liars are too many only among four nodes.
  assert.deepEqual(problems('n=4,9', 't=1,8'), ['', '']);
  assert.match(problems('n=4,9', 't=1,10')[1], /^The value 10 /);
});

test('a heat map shows a property against two counts, and other charts have curves', () => {
  const isHeatMap = (show, ...keys) => planOf('v=2&alg=om&n=4&t=1', { show, keys }).isHeatMap;
  assert.ok(isHeatMap('agreement=held', 'n', 't'));
  assert.ok(!isHeatMap('messages', 'n', 't'));
  assert.ok(!isHeatMap('all=held', 'loss', 'n'));
  assert.ok(!isHeatMap('all=held', 'n', 'strategy'));
});

test('the curves for γ have their formula, even if the run has a slow network', async () => {
  const text = 'v=2&alg=lottery&n=4&t=1&strategy=selfish&delay=250ms';
  const plan = planOf(text, { keys: ['power=0.25', 'gamma'] });
  const cells = await cellsOf(plan.sweep, 1);
  // By Eyal and Sirer's equation 8, a selfish miner with 25 % of the hash power breaks even at γ = ½.
  assert.deepEqual(
    cells.map((runs) => expectedText(runs)),
    ['19.5', '25', '30.5'],
  );
  assert.match(settingsText(plan), /delay: 10ms/i);
});

test('a wrong value is blamed on its own axis only', () => {
  for (const keys of cross(['n=4..6'], ['t=x', 'loss=2,3'])) {
    const { axes } = planOf('v=2&alg=om&n=4', { keys });
    assert.deepEqual(
      axes.map(({ problem }) => problem !== ''),
      [false, true],
      String(keys),
    );
  }
});

test('different shares on an axis have different labels', () => {
  const { axes } = planOf('v=2&alg=neighbours&n=9', { keys: ['loss=0.25%,0.3%,0.07'] });
  assert.deepEqual(axes[0].labels.map(parseFloat), [0.25, 0.3, 7]);
});

test('a constant is no axis of a program that does not have it', () => {
  const chart = { show: 'messages', against: 'PATIENCE=1,2', and: '', runs: '5' };
  assert.equal(shownChart(chartState('v=2&alg=floodset&n=4', chart)).unfit, 'PATIENCE');
});

test('a chart without its run beside it names the miners, the delay and the given settings', () => {
  const plan = planOf('v=2&alg=lottery&n=5&t=1&strategy=selfish&gamma=0.5&delay=20ms');
  const named = (standsAlone) =>
    ['v', 'alg', 'n', 'delay', 'gamma'].filter((key) =>
      settingsText(plan, standsAlone).includes(`${settingLabel(plan.parsed, key)}:`),
    );
  assert.deepEqual(named(true), ['n', 'delay', 'gamma']);
  assert.deepEqual(named(false), []);
});
