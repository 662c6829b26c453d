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
import { parseParams, scenarioWith } from '../../www/trace/scenario.js';
import { sweepCommand, tableCsv } from '../../www/views/many-runs/form.js';
import { runSweep } from '../../www/worker/sweep.js';
import { built } from '../browser/support/site.js';
import { axesOf, chartState, planOfState, pool } from './support/charts.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';

const PROGRAM = `# bivouac: problem=consensus
def start(me):
    me.broadcast(me.value)  # it's "all" & $HOME
def receive(me, message):
    me.value = min(me.value, message.value)
def end_round(me, round):
    me.decide(me.value)
def measure_lowest(nodes):
    return 1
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
  'jitter=0,20%,2',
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

/** The state after a link has been opened. */
function opened(link) {
  const { text, options } = readLink(link);
  const { preview, ui } = chartState(text);
  const opening = reduce(INITIAL_STATE, {
    type: 'open',
    text,
    from: 'link',
    look: readLook(options),
  });
  return reduce(opening, {
    type: 'parsed',
    preview,
    ui,
    scenario: preview.parsed.scenario,
    notices: [],
  });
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
      const { sweep, points } = planOfState(state);
      assert.deepEqual(sweepIn(opened(link)), sweepIn(state), link);
      if (points.every(({ error }) => error)) continue;

      const csv = tableCsv(await (await runSweep(pool, sweep)).table());
      assert.equal(csv.split('\n').length, points.length + 2, link);
      const typed = spawnSync('sh', ['-c', sweepCommand(sweep)], { env, encoding: 'utf8' });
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
    const command = sweepCommand({ text: given[0], axes: [given[1]], runs: 3 });
    const [, ...words] =
      /^bivouac sweep "(.*)" --vary "(.*)" --seeds 3 --format csv$/.exec(command) ?? [];
    assert.ok(!words.some((word) => special.test(word)), command);
    assert.deepEqual(words.map(character === '%' ? String : decodeURIComponent), given, command);
  }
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
