// The exercises of the lesson "Practice" can be solved from what the page shows, but not by guessing,
// and their worked solutions are right. The student is in support/practice-student.js.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { max, maxIndex, mean, range, rollup, sum } from 'd3-array';
import { describeGraph } from '../../../www/algorithms/neighbours/stage/description.js';
import { setLanguage } from '../../../www/i18n/index.js';
import { withExercise } from '../../../www/lessons/exercise.js';
import { isRight } from '../../../www/lessons/tasks/worksheet.js';
import { linkFragment } from '../../../www/store/address.js';
import { buildFrame, describeNode, layOut } from '../../../www/views/stage/frame.js';
import { buildScene, fromLayers, withoutAnswers } from '../../../www/views/stage/scene.js';
import { stageFigure } from '../../../www/views/stage/view.js';
import { marksOf } from '../claims/observe.js';
import { call } from '../support/core.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonOf } from '../support/lessons.js';
import { byLevel } from '../support/level.js';
import * as student from '../support/practice-student.js';
import { sceneAt } from '../support/stage.js';
import { load, sentenceIn } from '../support/store.js';
import { count, hearGraph, numbersIn, seeGraph } from '../support/student.js';
import { markupOf } from '../support/template.js';
import * as sheet from '../support/worksheet.js';
import { slowTest } from '../support/slow-test.js';

/** @import { Solution } from '../../../www/pkg/types.js' */
/** @import { Run } from '../../../www/trace/run.js' */
/** @import { Facts } from '../support/practice-student.js' */
/** @import { Page } from '../support/worksheet.js' */

const { steps: STEPS } = lessonOf('practice');
const DRAWS = byLevel(5, 25, 200);
const SIZES = [
  { width: 390, height: 340 },
  { width: 900, height: 640 },
];

/**
 * Opens several draws of an exercise. If the check of one fails, the error has its link.
 * @param {number} index of the step
 * @param {(page: Page, seed: number) => unknown} check
 */
async function forEachDraw(index, check, draws = DRAWS) {
  for (const seed of range(draws)) {
    const page = lessonPage();
    await page.control.open('practice', index, String(seed));
    try {
      await check(page, seed);
    } catch (cause) {
      throw new Error(linkFragment(page.store.state()), { cause });
    }
  }
}

/**
 * Returns the marks of the stage and its texts for screen readers, or null if the step has no picture.
 * The scene is chosen as in views/stage/view.js, which needs a document.
 * @param {Page} page
 */
function stageOf({ store, control }, size = SIZES[0]) {
  const { show } = control.step();
  if (show.view === 'none') return null;
  const whole = buildScene(/** @type {Run} */ (store.run()), store.state());
  const scene = store.state().rules.hidesAnswers ? withoutAnswers(whole) : whole;
  const frame = buildFrame(scene, layOut(scene, size));
  const described = fromLayers(frame, 'describe')[0];
  return {
    marks: marksOf(stageFigure(scene, size).draw),
    // The generals wrap their description in lit's `guard`.
    description: sheet.textIn(described?._$litDirective$ ? described.values[1]() : described),
    nodes: range(scene.trace.header.n).map((id) => describeNode(scene, id)),
  };
}

/**
 * Reads the facts from the text and the picture. A screen reader must describe the same graph, so a
 * student who uses one arrives at the same answers.
 * @param {Page} page
 * @param {number} seed
 */
function factsOn(page, seed) {
  const { marks = [], description = '' } = stageOf(page, SIZES[seed % 2]) ?? {};
  const text = sheet.stepText(page.control.step());
  const graph = description.startsWith('Node') ? seeGraph(marks) : [];
  assert.deepEqual(hearGraph(description), graph);
  const edges = graph.flatMap(({ neighbours }, a) =>
    neighbours.flatMap((b) => (a < b ? `${a}–${b}` : [])),
  );
  if (text.includes('has the edges')) assert.deepEqual(text.match(/\d+–\d+/g), edges);
  return student.readFacts(text, graph);
}

/** @type {(number: number, exact: number, share: number, message: string) => void} */
const assertNear = (number, exact, share, message) =>
  assert.ok(Math.abs(number - exact) <= share * exact, `${message}: ${number} instead of ${exact}`);

/**
 * Checks that each row of a calculation is true, and that the last one arrives at the answer.
 * @param {string[]} rows
 * @param {number} answer
 * @param {Facts} facts
 */
function checkCalculation(rows, answer, { graph }) {
  let result = NaN;
  for (const [i, row] of rows.entries()) {
    const [, label = '', statement] = /^(?:(.*): |⇒ )?(.*)$/.exec(row) ?? [];
    const [term, sign, value = term] = statement.split(/ ([=≈]) /);
    result = student.evaluate(value);
    // A rounded result has three significant digits, or five if the calculation goes on.
    const rounding = sign === '=' ? 1e-9 : i === rows.length - 1 ? 5e-3 : 1e-4;
    if (sign) assertNear(result, student.evaluate(term), rounding, row);
    else assert.ok(result, row);
    for (const percent of (sign && term.replace(/^100 %/, '').match(/[\d.]+ %/g)) || [])
      assert.ok(
        rows.slice(0, i).some((it) => it.endsWith(` ${percent}`)),
        `${percent} is new`,
      );
    if (!/[AB]/.test(label)) continue;
    const ids = numbersIn(label);
    for (const id of ids) assert.equal(graph[id].value, label[0] === 'A' ? 'A' : 'B', row);
    if (label.includes('→')) {
      assertNear(student.evaluate(term.split(/[>≤]/)[0]), student.chanceOfA(graph, ids), 1e-9, row);
      assert.deepEqual([ids.length, term.includes('>')], [i + 1, i + 1 === answer], row);
    } else
      assert.deepEqual(
        numbersIn(term),
        ids.map((id) => graph[id].neighbours.length),
        row,
      );
  }
  assertNear(result, answer, Number.isInteger(answer) ? 0 : 5e-3, rows.join('; '));
}

/** @param {string | number} answer */
const typed = (answer) =>
  typeof answer === 'string' || Number.isInteger(answer) ? `${answer}` : answer.toPrecision(3);

/** @type {(page: Page, seed: number) => void} */
function answerCorrectly(page, seed) {
  const facts = factsOn(page, seed);
  const { blanks } = /** @type {any} */ (page.control.step().task);
  for (const blank of blanks) {
    const { question, hint } = sheet.openBlank(page);
    const { answer, rows } = student.solve(facts, question);
    sheet.submit(page, typed(answer));
    const shown = sheet.lastSolution(page);
    assert.ok(shown.isRight, `${question} ${answer}: ${shown.verdict}`);
    if (typeof answer === 'number') {
      checkCalculation(shown.rows, answer, facts);
      checkCalculation([shown.verdict.replaceAll(',', '')], answer, facts);
      continue;
    }
    assert.match(hint, RegExp(`^Enter ${answer.length > 1 ? answer.length : 'one'} letter`));
    assert.deepEqual(shown.rows, rows);
    assert.equal(shown.verdict, `Correct: ${[...answer].join(' ')}`);
    if (!blank.value.startsWith('reports'))
      assert.equal(
        sheet.recordedLetters(/** @type {Run} */ (page.store.run()), blank.value),
        answer,
      );
  }
  assertScore(page, blanks.length);
}

/** @type {(page: Page, right: number) => void} */
function assertScore(page, right) {
  const { length } = /** @type {any} */ (page.control.step().task).blanks;
  const score = /\d+ of \d+ correct/.exec(sheet.textIn(sheet.panelOf(page)))?.[0];
  assert.equal(score, length > 1 ? `${right} of ${length} correct` : undefined);
}

/** @type {(page: Page, seed: number) => void} */
function answerSlightlyWrong(page, seed) {
  const facts = factsOn(page, seed);
  while (page.phase() === 'asking') {
    const { question, hint } = sheet.openBlank(page);
    const { answer, rows = [] } = student.solve(facts, question);
    if (typeof answer === 'number') {
      const sign = seed % 2 ? 1 : -1;
      sheet.submit(page, `${hint.includes('whole') ? answer + sign : answer * (1 + 0.011 * sign)}`);
    } else {
      const pair = hint.match(/\b[A-Z]\b/g) ?? assert.fail(hint);
      const isChanged = (/** @type {number} */ i) =>
        [seed, 3 * seed].some((it) => it % answer.length === i);
      const guess = [...answer].map((it, i) => (isChanged(i) ? pair[1 - pair.indexOf(it)] : it));
      sheet.submit(page, guess.join(''));
      const shown = sheet.lastSolution(page);
      assert.equal(shown.guess, guess.map((it, i) => (isChanged(i) ? `[${it}]` : it)).join(' '));
      assert.deepEqual(
        shown.rows,
        rows.map((row, i) => (isChanged(i) ? `${row} [${guess[i]}]` : row)),
      );
    }
    assert.match(sheet.lastSolution(page).verdict, /^Not quite/, question);
  }
  assertScore(page, 0);
}

/**
 * Checks that the panel's markup stays the same if the open blanks get other solutions.
 * @param {Page} page
 */
function checkPanelHidesAnswers({ control }) {
  const lesson = /** @type {any} */ (control.state());
  const entries = Object.entries(lesson.exercise.solutions).map(([name, solution], i) => {
    const answer = solution.kind === 'letters' ? solution.answer.replace(/./g, '?') : '-1';
    return [name, i < lesson.taskState.length ? solution : { ...solution, answer, working: [] }];
  });
  const exercise = { ...lesson.exercise, solutions: Object.fromEntries(entries) };
  const other = { ...control, state: () => ({ ...lesson, exercise }) };
  assert.equal(markupOf(sheet.panelOf({ control })), markupOf(sheet.panelOf({ control: other })));
}

/**
 * Checks that the stage shows only the initial values, even if the user selects a node and tries to
 * go to the end of the run.
 * @type {(page: Page, seed: number) => void}
 */
function checkStageHidesAnswers(page, seed) {
  const { n, family, inputs } = /** @type {Run} */ (page.store.run()).trace.header;
  const target = seed % 3 ? { kind: /** @type {const} */ ('node'), id: seed % n } : null;
  page.store.dispatch({ type: 'select', target, isOnStage: true });
  page.store.dispatch({ type: 'seek', now: Infinity });
  const stage = stageOf(page, SIZES[seed % 2]);
  if (!stage) return;
  if (family === 'generals') {
    // Only the legend has colours of values, and a loyal commander's flag, whose order the text states.
    const { order, traitors } = factsOn(page, seed);
    const flag = traitors.includes(0) ? [] : [`flag.${order.toLowerCase()}`];
    const coloured = stage.marks
      .map(({ style }) => style)
      .filter((style) => /[-.][ar]$/.test(style));
    const hasTable = !coloured.includes('legend-value.a');
    const legend = hasTable
      ? ['order-a', 'letter-a', 'order-r', 'letter-r']
      : ['dot.a', 'legend-value.a', 'dot.r', 'legend-value.r'];
    assert.deepEqual(coloured, [...flag, ...legend]);
    const texts = stage.marks.flatMap(({ style, text = '' }) =>
      /^legend/.test(style) ? [] : text,
    );
    const isLetter = (/** @type {string} */ text) => /^[AR]$/.test(text);
    assert.deepEqual(texts.filter(isLetter), [...flag.map(() => order), ...(hasTable ? 'AR' : '')]);
    for (const text of [
      ...texts.filter((it) => !isLetter(it)),
      sentenceIn(page.store),
      stage.description,
      ...stage.nodes.slice(1),
    ])
      assert.doesNotMatch(
        text.replace(/(R|retreat) in a tie|A traitor can do anything/, ''),
        /attack|retreat|\b[AR]\b/,
      );
    return;
  }
  const values = inputs.map((value) => 'AB'[value]);
  assert.deepEqual(
    seeGraph(stage.marks).map(({ value }) => value),
    values,
  );
  assert.equal(stage.marks.filter(({ text }) => text).length, 2 * n, 'only ids and values');
  assert.equal(stage.marks.filter(({ style }) => /^(voter-rim|dot)/.test(style)).length, n);
  for (const [id, text] of stage.nodes.entries())
    assert.match(text, RegExp(`kept its initial value, ${values[id]}$`));
}

for (const [index, { heading }] of STEPS.entries()) {
  test(`${heading}: the student’s answers are accepted, and the working leads to them`, () =>
    forEachDraw(index, answerCorrectly));

  test(`${heading}: a slightly wrong answer is rejected, and exactly its wrong letters are marked`, () =>
    forEachDraw(index, answerSlightlyWrong));

  test(`${heading}: nothing gives away the answer to an open blank`, () =>
    forEachDraw(index, async (page, seed) => {
      while (page.phase() === 'asking') {
        checkPanelHidesAnswers(page);
        checkStageHidesAnswers(page, seed);
        await page.control.reveal();
      }
    }));

  test(`${heading}: German has the same draw, and decimal commas in its working`, (t) => {
    t.after(() => setLanguage('en'));
    /** @type {(page: Page, seed: number) => Promise<void>} */
    async function compare(english, seed) {
      const facts = factsOn(english, seed);
      const german = lessonPage({ load: (name) => lessonOf(name, 'de') });
      await german.control.open('practice', index, String(seed));
      assert.equal(german.store.state().scenario, english.store.state().scenario);
      while (english.phase() === 'asking') {
        const answer = typed(student.solve(facts, sheet.openBlank(english).question).answer);
        sheet.submit(english, answer);
        const rows = sheet.lastSolution(english).rows.map((row) => row.replaceAll('.', ','));
        await setLanguage('de');
        sheet.submit(german, answer.replace('.', ','));
        assert.match(sheet.lastSolution(german).verdict, /^Richtig/);
        assert.deepEqual(sheet.lastSolution(german).rows, rows);
        await setLanguage('en');
      }
    }
    return forEachDraw(index, compare, 3);
  });
}

/** @type {(votes: string) => string[]} the votes, followed by their majority */
const withDecision = (votes) => [votes, 2 * count([...votes], 'A') > votes.length ? 'A' : 'R'];
/** @type {(facts: Facts, me: number, letter: (id: number) => string) => string} one for each other general */
const lettersFor = ({ n }, me, letter) =>
  range(n)
    .flatMap((id) => (id === me ? [] : letter(id)))
    .join('');
/** @type {(facts: Facts, me: number) => string} the true order, unless the sender lies to this receiver */
const fromTrueOrder = (it, me) => lettersFor(it, me, (id) => student.received(it, [id, me]));
/** @type {(facts: Facts, me: number) => string} what the commander has sent to each general */
const fromCommander = (it, me) => lettersFor(it, me, (id) => student.received(it, [0, id || me]));
/** @type {(facts: Facts, me: number) => string} the votes that OM(1) would give */
const fromOneRelay = (it, me) =>
  lettersFor(it, me, (id) => student.received(it, id ? [0, id, me] : [0, me]));
/** @type {(facts: Facts, me: number) => string} the true order, or its opposite for each traitor */
const alwaysLying = (it, me) =>
  lettersFor(it, me, (id) => (it.traitors.includes(id) ? student.opposite(it.order) : it.order));
/** @type {(facts: Facts) => string} what General 3 would tell each lieutenant about the true order */
const fromThree = (it) => lettersFor(it, 2, (id) => student.received(it, [3, id])).slice(1);
/** @type {(graph: Facts['graph']) => number} */
const nodesWithA = (graph) => graph.filter(({ value }) => value === 'A').length;
/** @type {(graph: Facts['graph'], value: (id: number) => string) => string[]} */
const valuesOf = (graph, value) => [range(graph.length).map(value).join('')];

/**
 * For each exercise, ways to answer all of its blanks without doing the work. A correct method is not
 * among them, even if it works only for one size.
 * @type {Record<string, (facts: Facts) => (string | number)[]>[]}
 */
const SHORTCUTS = [
  {
    'everyone has the true order': (it) => [
      fromTrueOrder(it, 1),
      ...withDecision(fromTrueOrder(it, 2)),
    ],
    'only the commander lies': (it) => [
      fromCommander(it, 1),
      ...withDecision(fromCommander(it, 2)),
    ],
    'traitors always lie': (it) => [alwaysLying(it, 1), ...withDecision(alwaysLying(it, 2))],
    'nobody lies': ({ n, order }) => [order.repeat(n - 1), ...withDecision(order.repeat(n - 1))],
    'both count the same votes': (it) => [
      fromOneRelay(it, 1),
      ...withDecision(fromOneRelay(it, 1)),
    ],
  },
  {
    'traitors always lie': (it) => [alwaysLying(it, 2).slice(1), alwaysLying(it, 2), it.order],
    'only General 3 lies': (it) => [fromThree(it), it.order.repeat(it.n - 1), it.order],
    'all traitors vote like General 3': (it) => [
      fromThree(it),
      lettersFor(it, 2, (id) =>
        it.traitors.includes(id) ? student.votesOf(it, 2)[2].letter : it.order,
      ),
      it.order,
    ],
    'General 3 passes on what it received': (it) => [
      lettersFor(it, 2, (id) =>
        student.received({ ...it, order: student.received(it, [0, 3]) }, [id, 2]),
      ).slice(1),
      ...withDecision(fromOneRelay(it, 2)),
    ],
    'only the commander lies': (it) => [
      student.received(it, [0, 3]).repeat(it.n - 2),
      ...withDecision(fromCommander(it, 2)),
    ],
    'everyone has the true order': (it) => [
      fromTrueOrder(it, 2).slice(1),
      ...withDecision(fromTrueOrder(it, 2)),
    ],
  },
  {
    'the numbers from the lesson': () => [120, 156, 7],
    'every order of the lieutenants occurs': ({ n, m }) => {
      const product = (/** @type {number} */ count) => range(n - count, n).reduce((a, b) => a * b);
      return [product(n - 1), product(m + 1) + n - 1, 3 * m + 1];
    },
    'there are two rounds': ({ n, m }) => [(n - 1) * (n - 2), (n - 1) ** 2, 3 * m + 1],
    'there are two rounds, and the army is large enough': ({ n }) => [
      (n - 1) * (n - 2),
      (n - 1) ** 2,
      n,
    ],
    'every round has n − 1 receivers': ({ n, m }) => [
      (n - 1) ** (m + 1),
      sum(range(m + 1), (i) => (n - 1) ** (i + 1)),
      3 * m + 1,
    ],
  },
  {
    'all take the overall majority': ({ graph }) =>
      valuesOf(graph, () => (nodesWithA(graph) >= 5 ? 'A' : 'B')),
    'all but the most exposed node take the overall majority': ({ graph }) => {
      const [most, fewest] = nodesWithA(graph) >= 5 ? 'AB' : 'BA';
      const exposed = maxIndex(graph, ({ value, neighbours }) =>
        value === most ? mean(neighbours, (id) => Number(graph[id].value === fewest)) : undefined,
      );
      return valuesOf(graph, (id) => (id === exposed ? fewest : most));
    },
    'only a node that is alone changes': ({ graph }) =>
      valuesOf(graph, (id) => {
        const heard = graph[id].neighbours.map((it) => graph[it].value);
        return heard.includes(graph[id].value) ? graph[id].value : heard[0];
      }),
    'each side copies the nearest inner node': ({ graph }) =>
      valuesOf(graph, (id) => graph[[4, 1, 5, 4, 4, 5, 5, 4, 8, 5][id]].value),
  },
  {
    'count nodes, and change two': ({ graph }) => [nodesWithA(graph) / graph.length, 2],
    'a node with A has three neighbours': ({ graph }) => [
      (3 * nodesWithA(graph)) / sum(graph, ({ neighbours }) => neighbours.length),
      Math.floor(graph.length / 2) + 1 - nodesWithA(graph),
    ],
    'count one node fewer, and change two': ({ graph }) => [
      (nodesWithA(graph) - 1) / graph.length,
      2,
    ],
    'count the edges that touch A, and change one': ({ graph }) => {
      const edges = graph.flatMap(({ value, neighbours }) =>
        neighbours.map((id) => value + graph[id].value),
      );
      return [1 - count(edges, 'BB') / edges.length, 1];
    },
    'count nodes, and change one': ({ graph }) => [nodesWithA(graph) / graph.length, 1],
  },
  {
    'the head start doubles the risk': ({ q, z }) => [(q / (1 - q)) ** z, 2 * (q / (1 - q)) ** z],
    'the head start doubles the hash power': ({ q, z }) => [(q / (1 - q)) ** z, (2 * q) ** z],
    'the risk is the race': ({ q, z }) => [(q / (1 - q)) ** z, (q / (1 - q)) ** z],
    'the head start saves one block': ({ q, z }) => [(q / (1 - q)) ** z, (q / (1 - q)) ** (z - 1)],
  },
  {
    'the chance is the rate times the delay': ({ shares, blockTime, delay }) => [
      blockTime / shares[0],
      (shares[1] * delay) / blockTime,
    ],
    'miner 0 is its own rival': ({ shares, blockTime, delay }) => [
      blockTime / shares[0],
      1 - Math.exp((-shares[0] * delay) / blockTime),
    ],
    'any block is a rival': ({ shares, blockTime, delay }) => [
      blockTime / shares[0],
      1 - Math.exp(-delay / blockTime),
    ],
  },
];

/**
 * Draws an exercise without a page.
 * @param {(typeof STEPS)[number]} step
 * @param {number} seed
 * @returns {{ facts: Facts, solutions: Solution[] }}
 */
function draw(step, seed) {
  const blanks = step.task.blanks.map((/** @type {any} */ { value }) => value);
  const exercise = { text: step.scenario, ranges: step.draw, seed: String(seed), blanks };
  const result = call({ exercise });
  const { scenario, solutions } = 'Ok' in result ? result.Ok : assert.fail(result.Err.code);
  // Only the settings are needed, so the run can stop at once.
  const run = load(`${scenario}&until=1ms`);
  const { header } = run.trace;
  const text = sheet.stepText(withExercise(step, { scenario, header, solutions: {} }));
  const description = header.family === 'votes' ? describeGraph(sceneAt(run)) : '';
  return { facts: student.readFacts(text, hearGraph(sheet.textIn(description))), solutions };
}

for (const [index, step] of STEPS.entries())
  slowTest(
    `${step.heading}: no fixed answer and no shortcut solves more than 15 % of the draws`,
    (t) => {
      const draws = range(400).map((seed) => draw(step, seed));
      /** @param {(facts: Facts) => (string | number)[]} guess */
      const shareSolvedBy = (guess) =>
        draws.filter(({ facts, solutions }) => {
          const answers = guess(facts);
          assert.equal(answers.length, solutions.length);
          return solutions.every((solution, i) => isRight(solution, String(answers[i])));
        }).length / draws.length;
      const answers = draws.map(({ solutions }) => solutions.map(({ answer }) => answer));
      const distinct = rollup(answers, ([first]) => first, String).values();
      const shares = [
        ['the commonest answer', max(distinct, (fixed) => shareSolvedBy(() => fixed))],
        ...Object.entries(SHORTCUTS[index]).map(([name, guess]) => [name, shareSolvedBy(guess)]),
      ];
      t.diagnostic(
        shares.map(([name, share]) => `${name}: ${(100 * Number(share)).toFixed(1)} %`).join('; '),
      );
      assert.deepEqual(
        shares.filter(([, share]) => Number(share) > 0.15),
        [],
      );
    },
  );
