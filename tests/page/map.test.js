// The map: the scenarios of its cells, what a cell shows, and the places of the cells.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LIGHT } from '../../www/draw/palette.js';
import { serialize, svgPen } from '../../www/draw/svg.js';
import { has } from '../../www/i18n/index.js';
import {
  baseOf,
  cellsOf,
  cellText,
  EMPTY,
  planOf,
  readValues,
  requestFor,
  runState,
  samePlan,
  valuesFor,
  variable,
} from '../../www/store/map.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { programFault } from '../../www/ui/many-runs.js';
import { drawMap, layOutMap } from '../../www/views/map/diagram.js';
import { cellDescriptions, cellLabel, cellSentence, sceneOf } from '../../www/views/map/scene.js';
import { card, cellAfter, tools } from '../../www/views/map/view.js';
import { sampleAll } from '../../www/worker/sampler.js';
import { call, describe, parse, sample } from './support/core.js';
import { storeAt } from './support/store.js';
import { markupOf } from './support/template.js';

const description = describe();
const {
  algorithms: [FIRST],
} = description;
const OM = requestFor(null, FIRST);
const NOBODY = { n: 4, faulty: [3] };

test('values are ranges or lists, and what is neither is refused', () => {
  assert.deepEqual(readValues('4..7'), ['4', '5', '6', '7']);
  assert.deepEqual(readValues(' 4, 7; 10 '), ['4', '7', '10']);
  assert.deepEqual(readValues('sync, in_place'), ['sync', 'in_place']);
  for (const wrong of ['', '7..4', '1..41', '4, 4', 'a=b', '<i>', 'x'.repeat(25)]) {
    assert.equal(readValues(wrong), null, wrong);
  }
});

test('cells keep the shared parameters', () => {
  const scenario =
    'v=2&alg=om&n=7&faulty=0,3&m=2&rule=flat&strategy=flip' +
    '&schedule=alter-0-to-1-round-1-says-a&seed=5&title=Seven';
  const shared = 'v=2&alg=om&rule=flat&strategy=flip&seed=5';
  assert.equal(baseOf(scenario, OM, { n: 7, faulty: [0, 3] }), shared);
  const plan = planOf(OM, scenario, { n: 7, faulty: [0, 3] });
  assert.ok(plan);
  assert.equal(cellsOf(plan).length, 8 * 4);
  assert.deepEqual(cellsOf(plan)[6], { t: '2', n: '4' });
  assert.equal(cellText(plan, 6), `${shared}&n=4&t=2`);
  const depth = {
    ...OM,
    across: { key: 'm', values: '0..2' },
    down: { key: 'delay', values: '5ms, 9ms' },
  };
  assert.equal(
    baseOf(scenario, depth, { n: 7, faulty: [0, 3] }),
    'v=2&alg=om&n=7&faulty=0,3&rule=flat&strategy=flip&seed=5',
  );
});

test('no map keeps the lies and faults that were made for one run', () => {
  const found =
    'v=2&alg=ben-or&n=6&faulty=5&strategy=honest' +
    '&schedule=alter-5-to-0-round-1-phase-1-says-b,crash-1-at-0.009ms';
  const ofNetwork = {
    ...OM,
    across: { key: 'loss', values: '0, 0.1' },
    down: { key: 'delay', values: '5ms, 9ms' },
  };
  assert.equal(baseOf(found, OM, { n: 6, faulty: [5] }), 'v=2&alg=ben-or');
  assert.equal(baseOf(found, ofNetwork, { n: 6, faulty: [5] }), 'v=2&alg=ben-or&n=6&faulty=5');
  const values = (/** @type {string} */ key, /** @type {string} */ now) =>
    readValues(
      valuesFor(
        variable(description, 'ben-or').find((one) => one.key === key) ?? assert.fail(),
        now,
      ),
    );
  assert.deepEqual(values('delay', '10ms'), ['1ms', '11ms', '21ms', '31ms', '41ms', '51ms']);
  assert.deepEqual(values('loss', '0'), ['0', '0.1', '0.2', '0.3', '0.4', '0.5']);
});

test('the first map has the number of nodes on the page, unless it is too large', () => {
  const benor = description.algorithms.find(({ name }) => name === 'ben-or') ?? FIRST;
  const sizes = (/** @type {number} */ n) =>
    readValues(requestFor(null, benor, { n }).down.values)?.map(Number);
  assert.deepEqual(sizes(4), [4, 6, 8, 11, 13, 16]);
  assert.deepEqual([sizes(11), sizes(900)], [sizes(6), sizes(6)]);
});

test('an error with which a program ends is said, with the settings of its runs', async () => {
  const py = 'def start(me):\n    print([1][me.n - 4])\n';
  const text = `v=2&alg=program&t=0&py=${encodeURIComponent(py)}`;
  const pool = /** @type {any} */ ({
    /** @param {any[]} requests @param {any} options */
    async run(requests, { onAnswer = () => {} }) {
      const answers = requests.map((request) => call(request));
      answers.forEach((answer, index) => onAnswer(index, answer));
      return answers;
    },
  });
  /** @type {any[]} */
  const faults = [];
  await sampleAll(pool, [`${text}&n=4`, `${text}&n=5`], {
    seeds: 3,
    chunk: 3,
    onOutcome: (index, _, fault) => {
      faults[index] = fault;
    },
  });
  assert.deepEqual([faults[0], faults[1]?.allowed.line], [null, 2]);
  assert.match(
    markupOf(programFault({ n: '5', t: '0' }, faults[1])),
    /With n = 5, t = 0 the program or a property has an error\. .*line 2/i,
  );
});

test('opening a run of the map does not redraw it, another rule does', () => {
  const plan = (/** @type {string} */ text) => planOf(OM, text, NOBODY);
  const first = plan('v=2&alg=om&n=4&t=1&strategy=flip');
  assert.ok(first);
  const opened = plan('v=2&alg=om&n=6&t=2&strategy=flip&seed=17');
  assert.equal(opened && samePlan(opened, first), true);
  const other = plan('v=2&alg=om&n=4&t=1&rule=flat');
  assert.equal(other && samePlan(other, first), false);
  assert.equal(planOf({ ...OM, seeds: '0' }, 'v=2&alg=om&n=4', NOBODY), null);
  assert.equal(planOf({ ...OM, down: OM.across }, 'v=2&alg=om&n=4', NOBODY), null);
});

test('every algorithm begins with a map whose cells are scenarios', () => {
  for (const algorithm of description.algorithms) {
    const { name } = algorithm;
    const request = requestFor(OM, algorithm);
    assert.equal(request.algorithm, name);
    const { valid } = parse(`v=2&alg=${name}&n=9&t=2`);
    const plan = planOf(request, valid.scenario, valid);
    assert.ok(plan, name);
    const sound = cellsOf(plan).filter((_, index) =>
      parse(cellText(plan, index)).errors.every((/** @type {any} */ { code }) => code === 'E_COST'),
    );
    assert.ok(sound.length >= cellsOf(plan).length * 0.7, name);
    for (const param of variable(description, name)) {
      assert.ok(readValues(valuesFor(param, valid.values[param.key] ?? '')), param.key);
    }
  }
});

test('runs are shares with their interval, means with a run in the middle', () => {
  const text = 'v=2&alg=ben-or&n=6&t=1&strategy=split';
  const outcome = sample(text, 50);
  const cell = { outcome };
  const agreed = runState(cell, 'agreement');
  assert.equal(agreed.kind, 'share');
  assert.ok(agreed.share && agreed.share.low <= agreed.share.share);
  const rounds = runState(cell, 'rounds');
  assert.equal(rounds.kind, 'mean');
  assert.match(rounds.shows ?? '', /alg=ben-or.*seed=\d+$/);
  assert.equal(runState(cell, 'blocks').kind, 'vacuous');
});

test('a map of runs names what the faulty do, and cells in which too few are honest', () => {
  const text = 'v=2&alg=program&n=4&faulty=3&strategy=flip';
  const algorithm = description.algorithms.find(({ name }) => name === 'program') ?? FIRST;
  const request = { ...requestFor(null, algorithm), down: { key: 'n', values: '4' } };
  const plan = planOf(request, text, NOBODY);
  assert.ok(plan);
  const cells = cellsOf(plan).map((_, index) => ({
    outcome: sample(cellText(plan, index), 5),
  }));
  const shown = (/** @type {number} */ selectedCell) => {
    const store = storeAt(text, 0, {
      description,
      map: { ...INITIAL_STATE.map, plan, cells, selectedCell },
    });
    const commands = /** @type {any} */ ({});
    return markupOf([tools(store.state(), store, commands), card(store, commands)]);
  };
  assert.match(shown(3), /Faulty nodes: say another value\..*only one is honest/s);
  assert.doesNotMatch(shown(2), /is honest/);
});

test('the cells fill the available room, and are large enough to touch', () => {
  const columns = ['0', '1', '2', '3', '4', '5'];
  const rows = Array.from({ length: 13 }, (_, i) => String(i + 4));
  for (const width of [320, 390, 560, 900]) {
    const plain = layOutMap({ columns, rows, legend: ['held', 'violated'] }, width, false);
    assert.ok(plain.left + plain.cellWidth * 6 <= width, `${width}`);
    assert.ok(plain.cellWidth >= 32 && plain.cellHeight >= 32);
    assert.ok(layOutMap({ columns, rows, legend: [] }, width, true).cellHeight >= 44);
  }
});

test('arrow keys move from cell to cell and stop at the edges', () => {
  const layout = layOutMap({ columns: ['0', '1', '2'], rows: ['4', '5'], legend: [] }, 400, false);
  const walk = (/** @type {string[]} */ ...keys) =>
    keys.reduce((at, key) => cellAfter(key, at, layout) ?? at, 0);
  assert.equal(walk('ArrowRight', 'ArrowRight', 'ArrowRight'), 2);
  assert.equal(walk('ArrowDown', 'ArrowDown', 'ArrowLeft'), 3);
  assert.deepEqual([walk('End'), walk('PageDown'), walk('End', 'PageDown', 'PageUp')], [2, 3, 2]);
  assert.equal(cellAfter('a', 0, layout), null);
});

test('the picture of the map has its cells and bound', () => {
  const plan = planOf(
    { ...OM, across: { key: 't', values: '1, 2' }, down: { key: 'n', values: '4..6' } },
    'v=2&alg=om&n=4',
    NOBODY,
  );
  assert.ok(plan);
  const cells = cellsOf(plan).map((_, index) => ({ outcome: sample(cellText(plan, index), 20) }));

  const preview = parse('v=2&alg=om&n=4');
  const state = { ...INITIAL_STATE, preview, map: { ...INITIAL_STATE.map, plan, cells } };
  const made = sceneOf(state, 500, false);
  assert.ok(made);
  const { pen, tree } = svgPen(made.layout.size, LIGHT);
  drawMap(pen, made.scene, made.layout);
  const svg = serialize(tree);
  assert.equal(svg.match(/data-cell=/g)?.length, 6);
  assert.match(svg, /the bound n = 3m \+ 1/);
  assert.match(svg, new RegExp(`stroke="${LIGHT.accent}"`));
  assert.doesNotMatch(svg, /NaN|undefined|Infinity/);
  assert.match(cellDescriptions(state)[0], /^n = 4, t = 1\. Validity: in 20 of 20 runs/);
});

test('every state of a cell is a sentence, and every measure has a name', () => {
  const share = { count: 3, all: 7, share: 3 / 7, low: 0.16, high: 0.75 };
  const plain = { runs: 7, share, open: 1, mean: 2.5, shows: null, usual: null };
  const kinds = /** @type {const} */ (['pending', 'none', 'vacuous', 'share', 'mean']);
  for (const kind of kinds) {
    const said = cellSentence(
      { ...plain, kind, share: { count: 1, all: 2, share: 0.5, low: 0.1, high: 0.9 } },
      'Agreement',
    );
    assert.match(said, /^[A-Z].*\.$/);
    assert.doesNotMatch(said, /undefined|null|NaN/);
  }
  for (const { name } of description.measures) assert.ok(has(`map-measure.${name}`), name);
});

test('a cell never rounds a share to all or a mean to none', () => {
  const share = { count: 4999, all: 5000, share: 0.9998, low: 0.9998, high: 0.9998 };
  const cell = { ...runState(EMPTY, 'agreement'), share, mean: 0.001 };
  assert.equal(cellSentence({ ...cell, kind: 'share' }, '').match(/99\.98\s%/g)?.length, 3);
  assert.equal(cellLabel({ ...cell, kind: 'mean' }), '0.001');
});
