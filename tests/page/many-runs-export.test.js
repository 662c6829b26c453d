// A chart can be taken away: its CSV is the output of its command, and its link opens it again, on
// the page and in the CLI. The CLI is the second method. It needs `cargo build`.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { readLink, writeLink } from '../../www/platform/link.js';
import { linkFragment, readLook } from '../../www/store/address.js';
import { chartableFacts, shownChart, variedKeys } from '../../www/store/chart.js';
import { reduce } from '../../www/store/reducer.js';
import { sealScenario } from '../../www/store/share-link.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { parseParams, scenarioWith } from '../../www/scenario/text.js';
import { finishedCells } from '../../www/views/many-runs/chart.js';
import { sweepCommand, tableCsv } from '../../www/views/many-runs/form.js';
import { built } from '../browser/support/site.js';
import { axesOf, chartState, finishedSweep, planOfState } from './support/charts.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';

const PROGRAM = `# bivouac: problem=consensus
LOWEST = 1
def start(me):
    me.broadcast(me.value)  # it's "all" & $HOME
def receive(me, message):
    me.value = min(me.value, message.value)
def end_round(me, round):
    me.decide(me.value)
def measure_lowest(nodes):
    return LOWEST
`;

const SCENARIOS = {
  generals: (pick) => ({
    alg: 'om',
    n: pick(4, 5),
    ...pick({ t: 1 }, { faulty: 0 }),
    names: pick(null, 'Ann,Bo'),
  }),
  neighbours: (pick) => ({
    alg: 'neighbours',
    n: 9,
    ...pick(
      { counts: 5 },
      { inputs: 'a,b,a,b,a,b,a,b,a' },
      { noise: 0.1, rounds: 9 },
      { sample: 1 },
    ),
    graph: pick(null, 'torus', 'small_world'),
  }),
  lottery: (pick) => ({
    alg: 'lottery',
    n: 3,
    ...pick(
      {},
      { t: 1, strategy: 'selfish' },
      { t: 1, strategy: 'private', head_start: 0, power: 0.1 },
    ),
    schedule: pick(null, 'crash-1-at-2s'),
  }),
  program: (pick) => ({ alg: 'program', n: 3, t: pick(null, 1), py: PROGRAM }),
};
const TYPED_AXES = [
  'loss=0..0.1:0.05',
  'delay=5ms..15ms:5ms',
  'n=3..4',
  'jitter=0%,20%,2',
  'n-t=4-1,3-5',
];

function randomState(name, seed) {
  const pick = chooser(seed);
  const text = scenarioWith({
    ...SCENARIOS[name](pick),
    seed: pick(null, 7),
    title: pick(null, 'A & B', 'Ann’s "run" costs $1!'),
  });
  const { parsed, offer, chart } = shownChart(chartState(text));
  // Large values would only take time.
  const small = [...axesOf(text).values()].filter(
    (axis) => !/^(n|m-n-t|blocks|confirmations)=/.test(axis),
  );
  const axis = () => pick(pick(...small), pick(...TYPED_AXES));
  const own = {
    show: pick(...chartableFacts(parsed, offer)),
    against: axis(),
    and: pick('', axis()),
  };
  const keys = variedKeys(own);
  if (new Set(keys).size < keys.length) own.and = '';
  const chosen = { ...chart, ...own, runs: pick('1', '3', name === 'generals' ? '130' : '5') };
  return {
    ...INITIAL_STATE,
    ...chartState(text, chosen),
    scenario: parsed.scenario,
    view: 'many-runs',
  };
}

/** The state after a scenario has been opened and parsed. */
function afterOpening(state, text, from, look) {
  const { preview, ui } = chartState(text);
  return reduce(reduce(state, { type: 'open', text, from, look }), {
    type: 'parsed',
    preview,
    ui,
    scenario: preview.parsed.scenario,
    notices: [],
  });
}

/** The state after a link has been opened. */
function opened(link) {
  const { text, options } = readLink(link);
  return afterOpening(INITIAL_STATE, text, 'link', readLook(options));
}

const linkOf = (state) => writeLink('https://example.org/', linkFragment(state, sealScenario));
const sweepIn = (state) => {
  const { sweep } = planOfState(state);
  return { ...sweep, text: parseParams(sweep.text) };
};
const env = { ...process.env, PATH: `${dirname(built('debug/bivouac'))}:${process.env.PATH}` };

for (const name of Object.keys(SCENARIOS))
  test(`the CSV, the command and the link of a chart agree: ${name}`, async () => {
    for (let seed = FIRST_SEED; seed < FIRST_SEED + byLevel(1, 3, 60); seed++) {
      const state = randomState(name, seed);
      const link = linkOf(state);
      const { sweep, points, chart } = planOfState(state);
      assert.deepEqual(sweepIn(opened(link)), sweepIn(state), link);
      if (points.every(({ error }) => error)) continue;

      const csv = tableCsv(await (await finishedSweep(sweep)).table(chart.show));
      assert.equal(csv.split('\n').length, points.length + 2, link);
      const typed = spawnSync('sh', ['-c', sweepCommand(sweep, chart.show)], {
        env,
        encoding: 'utf8',
      });
      assert.equal(typed.stdout, csv, `${link}\n${typed.stderr}`);
      const linked = spawnSync('bivouac', ['sweep', link], { env, encoding: 'utf8' });
      assert.equal(linked.stdout, csv, `${link}\n${linked.stderr}`);
    }
  });

test('no text of a link can end the quotes of the command, or act between them', () => {
  // What POSIX shells, fish, PowerShell or cmd interpret between double quotes.
  const special = /["“”„$`\\!\p{Cc}]/u;
  const characters = Array.from({ length: 0x2100 }, (_, code) => String.fromCodePoint(code));
  for (const character of characters) {
    const value = `request-0-at-60ms('x${character}y')`;
    const given = [`v=2&alg=raft&schedule=${value}`, `schedule=[${value}]`];
    const command = sweepCommand({ text: given[0], axes: [given[1]], runs: 3 }, 'rounds');
    const [, ...words] =
      /^bivouac sweep "(.*)" --vary "(.*)" --seeds 3 --show "?rounds"? --format csv$/.exec(
        command,
      ) ?? [];
    assert.ok(!words.some((word) => special.test(word)), command);
    assert.deepEqual(words.map(character === '%' ? String : decodeURIComponent), given, command);
  }
});

test('the CSV begins with the points and intervals that the chart draws', async () => {
  for (const [keys, show, against] of [
    ['om&n=4&t=1&faulty=random', 'all=held', 't=1,2'],
    ['om&n=4&t=1', 'duration_ms', 'n=4,5'],
    ['lottery&n=3&t=1&strategy=private&confirmations=1', 'shipped_lost=1', 'power=0.2,0.4'],
    ['neighbours&n=9&sample=1&rounds=4', 'winner=a', 'counts=3,6'],
    ['neighbours&n=9', 'rounds', 'loss=0,0.2'],
  ]) {
    const plan = planOfState(chartState(`v=2&alg=${keys}`, { show, against, and: '', runs: '12' }));
    const { results, table } = await finishedSweep(plan.sweep);
    const [header, ...rows] = await table(show);
    assert.deepEqual(header.slice(1, 5), ['chart', 'chart_value', 'chart_low', 'chart_high']);
    for (const { x, value, runs } of finishedCells(plan, results.cells)) {
      const interval = runs.share ? [runs.share.low, runs.share.high] : runs.interval;
      const expected = [value, ...interval].map((number) => number.toFixed(6));
      assert.deepEqual(rows[x].slice(1, 5), [show, ...expected], keys);
    }
  }
});

test('a link keeps the selected point, but an edit forgets it', () => {
  for (const chart of ['', '&show=messages&against=n=4..6&and=t=0,1']) {
    const state = opened(`#v=2&alg=om&n=4&view=many-runs${chart}`);
    const selected = reduce(state, { type: 'stage', options: { point: '4' } });
    assert.equal(opened(linkOf(selected)).stage.point, '4');
    assert.equal(afterOpening(selected, 'v=2&alg=om&n=5', 'controls').stage.point, undefined);
  }
});

test('each parameter of a link’s chart applies, or is named as unfit', () => {
  const shown = (keys) => shownChart(opened(`#v=2&alg=lottery&n=3&view=many-runs&${keys}`));
  const usual = shown('').chart;
  for (const [keys, change] of [
    ['show=height', { show: 'height' }],
    ['runs=7', { runs: '7' }],
    ['and=n=3,4', { and: 'n=3,4' }],
  ])
    assert.deepEqual(shown(keys).chart, { ...usual, ...change }, keys);
  for (const [keys, unfit] of [
    ['show=tosses&against=n=3,4', 'tosses'],
    ['show=nothing', 'nothing'],
    ['show=stale&against=power=0.1,0.2', 'power'],
    ['show=stale&against=n=3,4', undefined],
  ])
    assert.equal(shown(keys).unfit, unfit, keys);
});

test('the link of an opening chart opens one that goes on following the scenario', () => {
  const state = opened('#v=2&alg=lottery&n=3&t=1&strategy=selfish&seed=4&view=many-runs');
  const { against, runs, with: changes } = Object.fromEntries(readLink(linkOf(state)).options);
  assert.match(against, /^power=0\.1,/);
  assert.deepEqual([runs, changes], ['100', 'blocks=100&seed=']);
  assert.equal(opened(linkOf(state)).chart, null);
});

test('a tab that is chosen while a link loads stays open', () => {
  const text = 'v=2&alg=om&n=4';
  const look = readLook(new URLSearchParams('view=events'));
  const parsed = { type: 'parsed', ...chartState(text), scenario: text, notices: [] };
  const opening = reduce(INITIAL_STATE, { type: 'open', text, from: 'link', look });
  assert.equal(reduce(opening, parsed).view, 'events');
  assert.equal(reduce(reduce(opening, { type: 'view', view: 'code' }), parsed).view, 'code');
});
