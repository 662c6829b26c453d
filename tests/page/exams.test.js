// Every figure without answers is refused, or is a fair question: a student who sees only the
// figure (support/student.js) arrives at the result of the run, and finds it in the solution.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { group, range } from 'd3-array';
import { t } from '../../www/i18n/index.js';
import { examObstacle, availableFigures } from '../../www/views/figures.js';
import { marksOf } from './claims/observe.js';
import * as benOr from './claims/oracles/ben_or/index.js';
import * as oral from './claims/oracles/generals/index.js';
import * as observing from './claims/oracles/generals/observing.js';
import * as signed from './claims/oracles/generals/signed.js';
import * as gossip from './claims/oracles/gossip/index.js';
import * as lottery from './claims/oracles/lottery/index.js';
import * as neighbours from './claims/oracles/neighbours/index.js';
import { call, parse } from './support/core.js';
import { byLevel } from './support/level.js';
import { chooser, FIRST_SEED } from './support/random.js';
import { slowTest } from './support/slow-test.js';
import { storeAt } from './support/store.js';
import {
  count,
  solveArmy,
  solveForks,
  solveTree,
  solveVote,
  treeAnswer,
  voteTable,
} from './support/student.js';

/** @import { Run } from '../../www/trace/run.js' */
/** @import { Mark } from './claims/observe.js' */
/** @import { Pick } from './support/random.js' */

/** @typedef {{ name: string, run: Run, question: Mark[], solution: Mark[] }} Sheet */

/** @type {any} */
const commands = { queryOnce: async (/** @type {any} */ request) => call(request) };

/**
 * The figures of a run that can be saved without answers.
 * @param {string} scenario
 * @param {number} share of the run that is over
 * @returns {Promise<Sheet[]>}
 */
async function sheetsOf(scenario, share = 1) {
  const store = storeAt(scenario, share);
  const run = /** @type {Run} */ (store.run());
  const sheets = [];
  for (const [name, figure] of Object.entries(availableFigures(run, store.state(), commands))) {
    if (examObstacle(run, store.state(), name)) continue;
    const [question, solution] = [await figure(false), await figure(true)];
    sheets.push({ name, run, question: marksOf(question.draw), solution: marksOf(solution.draw) });
  }
  return sheets;
}

/** @type {(run: Run, value: number | null) => string | undefined} */
const letterOf = (run, value) => run.trace.header.values[value ?? -1]?.toUpperCase();

/** @param {Sheet} sheet */
function gradeGenerals({ name, run, question, solution }) {
  const tree = name === 'tree' && solveTree(question);
  const lieutenants = run.index.votes.correctNodes.filter((id) =>
    tree ? id === tree.node : id > 0,
  );
  assert.notEqual(lieutenants.length, 0, 'nobody has a decision');
  if (tree) assert.deepEqual([question, solution].map(treeAnswer), ['blank', tree.order]);
  const orders = tree ? { [tree.node]: tree.order } : solveArmy(question);
  for (const id of lieutenants)
    assert.equal(orders[id], letterOf(run, run.index.decision(Infinity, id)), `general ${id}`);
}

/**
 * Takes the majority of each column of the table, and then of the vector.
 * @param {Sheet} sheet
 */
function gradeObservers({ run, question, solution }) {
  const textsOf = (marks, key) => marks.filter(({ data, text }) => text && key in data);
  const fallback = run.trace.header.settings.default === 'unknown' ? '?' : 'R';
  const majority = (votes) => votes.find((one) => 2 * count(votes, one) > votes.length) ?? fallback;
  const columns = group(textsOf(question, 'cell'), ({ data }) => Number(data.cell.split('-')[1]));
  const isMissing = ({ style }) => style.includes('lost');
  const vector = range(run.trace.header.n).map((id) =>
    majority(columns.get(id).map((cell) => (isMissing(cell) ? fallback : cell.text))),
  );
  assert.deepEqual(
    textsOf(solution, 'vote').map(({ text }) => text),
    vector,
  );
  for (const key of ['vote', 'vector']) assert.deepEqual(textsOf(question, key), [], key);
  assert.ok(
    question.every(({ style }) => !/^(lie-corner|flag|plate)/.test(style)),
    'an answer is marked',
  );
  const blanks = textsOf(question, 'result').map(({ text }) => text);
  assert.deepEqual(blanks, fallback === '?' ? [] : [t('observing-exam.plan')]);
}

/** @param {Sheet} sheet */
function gradeVote({ run, question, solution }) {
  const { correctNodes, roundCount, heldValue, roundEndTick } = run.index.votes;
  const rows = solveVote(question);
  assert.equal(rows.length, 6, 'the number of rows is no hint');
  for (const [round, row] of rows.slice(0, roundCount + 1).entries())
    for (const id of correctNodes)
      assert.equal(
        row[id],
        letterOf(run, heldValue(roundEndTick(round), id)),
        `node ${id}, round ${round}`,
      );
  // If every node is stubborn, no value can change, so there is nothing to compare.
  if (correctNodes.length === 0) return;
  const worked = rows.map((row) => correctNodes.map((id) => row[id]).join(''));
  const printed = voteTable(solution).map((row) => correctNodes.map((id) => row[id]).join(''));
  const mayStop = (/** @type {string} */ row, /** @type {number} */ round) =>
    new Set(row).size <= 1 || worked.indexOf(row) < round || round === worked.length - 1;
  const rowCount = Math.max(1, worked.findIndex(mayStop)) + 1;
  assert.deepEqual(printed.slice(0, rowCount), worked.slice(0, rowCount), 'the solution');
}

/** @param {Sheet} sheet */
function gradeForks({ question, solution }) {
  assert.ok(
    question.some(({ text }) => /^1[a-z]?$/.test(text ?? '')),
    'there is no block',
  );
  const stale = solution.filter(
    ({ style, text = '' }) => style === 'title-stale' && /^\d/.test(text),
  );
  assert.deepEqual(
    solveForks(question),
    stale.map(({ text }) => text),
  );
}

/**
 * Most random scenarios have faults, and are refused. So half of them lose their faults here.
 * @param {(pick: Pick) => string} randomScenario
 * @param {number} count
 */
function* scenariosOf(randomScenario, count) {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + count * byLevel(1, 1, 10); seed++) {
    const pick = chooser(seed);
    const full = `${randomScenario(pick)}&seed=${seed}`;
    const calm = full.replace(/&(schedule|loss|churn|until)=[^&]*/g, '');
    const scenario = pick(
      full,
      calm + pick('', '', '&network=p2psimpy', '&latency=2ms,90ms,90ms,2ms'),
    );
    const { errors, parsed } = parse(scenario);
    if (errors.length === 0 && parsed?.cost.band === 'draw' && parsed.n < 100)
      yield { scenario, share: pick(1, 1, 1, 1, 0.4, 0) };
  }
}

for (const [algorithm, { randomScenario }, grade, names] of /** @type {const} */ ([
  ['OM(m)', oral, gradeGenerals, ['diagram', 'stage', 'tree']],
  ['generals who all observe', observing, gradeObservers, ['stage']],
  ['SM(m)', signed, gradeGenerals, ['diagram', 'stage']],
  ['a vote', neighbours, gradeVote, ['diagram']],
  ['a lottery', lottery, gradeForks, ['tree']],
])) {
  slowTest(`each question on ${algorithm} can be solved from its figure`, async () => {
    const solved = new Set();
    for (const { scenario, share } of scenariosOf(randomScenario, 100)) {
      for (const sheet of await sheetsOf(scenario, share)) {
        assert.doesNotThrow(() => grade(sheet), `${sheet.name} of ${scenario} at ${share}`);
        solved.add(sheet.name);
      }
    }
    assert.deepEqual([...solved].sort(), names);
  });
}

test('the largest armies that a figure accepts can be solved, and larger ones are refused', async () => {
  for (const [name, n, m] of /** @type {const} */ ([
    ['stage', 4, 1],
    ['diagram', 25, 1],
    ['tree', 80, 1],
    ['tree', 10, 2],
    ['tree', 6, 3],
  ])) {
    const army = `v=2&alg=om&m=${m}&faulty=0,2&strategy=equivocate`;
    const sheetOf = async (/** @type {number} */ size) =>
      (await sheetsOf(`${army}&n=${size}`)).find((sheet) => sheet.name === name);
    gradeGenerals((await sheetOf(n)) ?? assert.fail(`${name} with ${n} generals is refused`));
    assert.ok(!(await sheetOf(n + 1)), name);
  }
});

test('the table of up to ten generals who all observe is a question', async () => {
  for (const n of [3, 4, 7, 10]) {
    const [sheet] = await sheetsOf(`v=2&alg=om-all&n=${n}&t=1&strategy=equivocate`);
    gradeObservers(sheet ?? assert.fail(`${n} generals are refused`));
  }
});

test('generals who all observe are no question if their table does not fit', async () => {
  const names = 'Ann,Bob,Cyd,Dov,Eve,Fay';
  const scenario = `v=2&alg=om-all&n=6&m=1&values=WWW,mmm&default=unknown&names=${names}`;
  assert.deepEqual(await sheetsOf(scenario), []);
});

test('a tree without majorities has a blank for the decision, which its solution fills in', async () => {
  for (const rule of ['m=2&rule=flat&tie=first', 'm=1&rule=flat', 'm=0']) {
    const sheets = await sheetsOf(`v=2&alg=om&n=6&faulty=0,5&strategy=equivocate&seed=4&${rule}`);
    gradeGenerals(sheets.find(({ name }) => name === 'tree') ?? assert.fail(rule));
  }
});

test('a figure makes no question if its solution would lack the answer', async () => {
  const path = 'alg=neighbours&n=8&edges=0-1,1-2,2-3,3-4,4-5,5-6,6-7&update=sync&tie=own';
  for (const [keys, share] of /** @type {const} */ ([
    [`${path}&inputs=a,b,a,b,a,b,a,b`, 0],
    [`${path}&inputs=a,b,a,b,a,b,a,b&rounds=1`, 1],
    [`${path}&inputs=a,b,a,b,a,b,a,b&stop=decided&stable=50&rounds=60`, 1],
    ['alg=om&n=4&faulty=1,2,3', 1],
    ['alg=lottery&n=4', 0],
  ]))
    assert.equal((await sheetsOf(`v=2&${keys}`, share)).length, 0, `${keys} at ${share}`);
});

test('the question of a vote is the same, however and whenever the vote ends', async () => {
  const vote = 'v=2&alg=neighbours&n=9&seed=2';
  const [{ question }] = await sheetsOf(vote);
  for (const ending of ['&rounds=5', '&rounds=9'])
    assert.deepEqual((await sheetsOf(vote + ending))[0].question, question, vote + ending);
});

test('coins, samples, gossip and programs make no questions', async () => {
  const others = [
    'neighbours&tie=random',
    'neighbours&sample=1',
    'floodset',
    'consistency',
    'signed-messages',
  ];
  const scenarios = [
    ...[benOr, gossip].flatMap(({ randomScenario }) =>
      Array.from(scenariosOf(randomScenario, 5), ({ scenario }) => scenario),
    ),
    ...others.map((name) => `v=2&n=4&alg=${name}`),
    'v=2&alg=two-generals&n=2',
  ];
  for (const scenario of scenarios) assert.equal((await sheetsOf(scenario)).length, 0, scenario);
});
