// The puzzles of the lesson on neighbours: their solutions, their limits, and their pictures on a phone.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { range } from 'd3-array';
import { NODE_MOVES, toggleEdges } from '../../../www/algorithms/neighbours/actions.js';
import { readLesson } from '../../../www/lessons/check.js';
import { parseLesson } from '../../../www/lessons/parse.js';
import { movesLeft } from '../../../www/store/move-limit.js';
import { parseParams, splitList, withParams } from '../../../www/scenario/text.js';
import { drawFrame } from '../../../www/views/stage/frame.js';
import { allowedGestures, targetsOf } from '../../../www/views/stage/targets.js';
import { displayedStory } from '../../../www/views/story/displayed.js';
import { marksOf } from '../claims/observe.js';
import { ask } from '../support/core.js';
import { lessonPage } from '../support/lesson-page.js';
import { LESSON_CORE, lessonOf, lessonText } from '../support/lessons.js';
import { AT_REST, troublesOf } from '../support/placed.js';
import { draw, sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';
import { inLesson } from '../support/lesson-state.js';
import { slowTest } from '../support/slow-test.js';

/** @import { Edit } from '../../../www/scenario/edit.js' */

const { steps } = lessonOf('neighbours');
const [MINORITY, GROUPS, LIAR] = [1, 3, 4];
const PHONE = { width: 390, height: 226 };

/** @type {<T>(items: T[], most: number) => T[][]} */
const subsetsOf = (items, most) => [
  [],
  ...(most > 0 ? items : []).flatMap((item, i) =>
    subsetsOf(items.slice(i + 1), most - 1).map((rest) => [item, ...rest]),
  ),
];

/** @type {(step: number, changes: Record<string, any>) => boolean} */
const solves = (step, changes) =>
  ask(String(steps[step].task.want), withParams(steps[step].scenario, changes)).answer === 'yes';

const PAIRS = subsetsOf(range(6), 2).flatMap((ends) => (ends.length === 2 ? ends.join('-') : []));

/** @param {string[]} moves */
function edgesAfter(moves) {
  const { edges } = parseParams(steps[GROUPS].scenario);
  return PAIRS.filter((edge) => edges.includes(edge) !== moves.includes(edge));
}

test('five choices let the minority win, all with both hubs, and no three nodes can', () => {
  /** @param {(node: number) => boolean} hasB */
  const wins = (hasB) =>
    solves(MINORITY, { inputs: range(10).map((id) => (hasB(id) ? 'b' : 'a')) });
  const choices = subsetsOf(range(10), 3);
  const solutions = choices.filter((moves) => wins((id) => moves.includes(id) !== (id === 4)));
  assert.deepEqual(solutions.map(String), ['0,5,8', '1,5,7', '1,5,8', '1,5,9', '2,5,8']);
  assert.deepEqual(
    choices.filter((nodes) => wins((id) => nodes.includes(id))),
    [],
  );
});

test('a majority for B does not solve the first puzzle unless all end with B', () => {
  const stuck = {
    n: 7,
    edges: '0-1,1-2,2-3,3-4,4-5,5-6',
    positions: null,
    inputs: 'a,a,a,b,b,b,b',
  };
  assert.equal(ask('winner', withParams(steps[MINORITY].scenario, stuck)).answer, 'b');
  assert.equal(solves(MINORITY, stuck), false);
});

test('a puzzle hides only the notice about its unused strategy', async () => {
  const { store, commands, control, settle } = lessonPage();
  await control.open('neighbours', LIAR);
  assert.deepEqual(store.state().notices, []);
  await control.go(GROUPS);
  await commands.editRun((/** @type {any} */ moment) => toggleEdges(moment, [2, 3]));
  await settle();
  assert.deepEqual(
    store.state().notices.map(({ code }) => code),
    ['GROUPS'],
  );
});

test('54 of 455 changes of three edges join the groups, and none of fewer', () => {
  const choices = subsetsOf(PAIRS, 3);
  const solutions = choices.filter((moves) => solves(GROUPS, { edges: edgesAfter(moves) }));
  assert.equal(choices.filter(({ length }) => length === 3).length, 455);
  assert.deepEqual(
    solutions.map(({ length }) => length),
    Array(54).fill(3),
  );
});

test('only node 4 prevents agreement, and keeps nodes 3 and 7 at B', () => {
  assert.deepEqual(
    subsetsOf(range(10), 1).filter((faulty) => solves(LIAR, { faulty })),
    [[4]],
  );
  const { nodes } = load(withParams(steps[LIAR].scenario, { faulty: 4 })).report;
  assert.deepEqual(
    range(10).filter((id) => id !== 4 && nodes[id].holds === 'b'),
    [3, 7],
  );
});

/** @type {[number, number[], (node: number) => Edit][]} each puzzle, with a solution */
const PUZZLES = [
  [MINORITY, [1, 5, 8], (node) => (moment) => NODE_MOVES.inputs(moment, node)],
  [GROUPS, [3, 4, 5], (node) => (moment) => toggleEdges(moment, [node, 0])],
  [LIAR, [4], (node) => (moment) => NODE_MOVES.faulty(moment, node)],
];

for (const [index, [last, ...others], editOf] of PUZZLES) {
  const { heading, task: goal } = steps[index];
  test(`${heading}: a failed try, a move too many, a move back, and the solution`, async (context) => {
    const { store, commands, control, settle, watch, phase } = lessonPage();
    await control.open('neighbours', index);
    /**
     * Makes a move, and returns how many are left.
     * @param {number} node
     */
    async function move(node) {
      await commands.editRun(editOf(node));
      await settle();
      const { rules, scenario, now, playing, notices } = store.state();
      assert.deepEqual([now, playing, notices], [15_000, false, []], scenario);
      return rules.limit && movesLeft(rules.limit, scenario);
    }
    for (const node of others) await move(node);
    assert.equal(await move(index === MINORITY ? 3 : 2), 0);

    context.mock.timers.enable({ apis: ['setTimeout'] });
    control.play();
    await watch();
    assert.deepEqual([phase(), store.state().now], ['trying', store.state().ticks]);
    context.mock.timers.runAll();
    context.mock.timers.reset();
    assert.equal(store.state().now, 15_000);

    // In a puzzle with one move, a second move replaces the first. That has a test of its own.
    if (others.length > 0) {
      const arrangement = store.state().scenario;
      await move(last);
      assert.equal(store.state().scenario, arrangement);
      assert.match(String(store.state().lesson?.problem), /take back a move/);
    }
    assert.equal(await move(index === MINORITY ? 3 : 2), 1);
    assert.equal(await move(last), 0);
    assert.notEqual(phase(), 'done', 'before the arrangement has played');
    control.play();
    await watch();
    assert.equal(phase(), 'done');
    assert.ok(displayedStory(store.state(), store.run()).every(({ failure }) => !failure));
  });

  test(`${heading}: a jump to the end is judged too, and no press changes what is hidden`, async (context) => {
    const { store, commands, control, settle, phase } = lessonPage();
    await control.open('neighbours', index);
    /** @param {number} node */
    const press = (node) => commands.editRun(editOf(node)).then(settle);
    async function jumpToEnd() {
      store.dispatch({ type: 'seek', now: Infinity });
      await settle();
    }
    const wrongMove = index === MINORITY ? 3 : 2;
    await press(wrongMove);
    const arrangement = store.state().scenario;
    for (const waits of [true, false]) {
      context.mock.timers.enable({ apis: ['setTimeout'] });
      await jumpToEnd();
      assert.deepEqual([phase(), store.state().lesson?.problem], ['trying', 'Not solved yet.']);
      if (waits) context.mock.timers.runAll();
      context.mock.timers.reset();
      if (!waits) await press(last);
      await settle();
      // Masks and edges stay in view while the run plays, but the initial values do not.
      const hasMoved = !waits && index !== MINORITY;
      assert.deepEqual(
        [store.state().now, store.state().scenario !== arrangement],
        [15_000, hasMoved],
      );
      if (hasMoved) await commands.undo().then(settle);
    }

    for (const node of [wrongMove, last, ...others]) await press(node);
    await jumpToEnd();
    const solved = store.state().scenario;
    assert.deepEqual([phase(), allowedGestures(store.state())], ['done', []]);
    store.dispatch({ type: 'seek', now: 15_000 });
    await press(last);
    await commands.undo();
    assert.deepEqual([phase(), store.state().scenario], ['done', solved]);
  });

  test(`${heading}: the stage has only one kind of move`, async () => {
    const { store, control } = lessonPage();
    await control.open('neighbours', index);
    const scene = sceneAt(load(steps[index].scenario), { selection: { kind: 'node', id: 0 } });
    const targets = targetsOf(draw({ ...scene, gestures: allowedGestures(store.state()) }));
    assert.deepEqual([...new Set(targets.flatMap(({ gesture }) => gesture ?? []))], [goal?.key]);
  });
}

for (const [index, [node], editOf] of PUZZLES) {
  const key = String(steps[index].task.key);
  test(`in a puzzle with one move that changes ${key}, each guess replaces the last`, async () => {
    const lesson = parseLesson(lessonText('neighbours').replaceAll('moves="3"', 'moves="1"'));
    /** @param {number[]} guesses */
    async function settingAfter(...guesses) {
      const { store, commands, control, settle } = lessonPage({ load: () => lesson });
      await control.open('neighbours', index);
      for (const guess of guesses) await commands.editRun(editOf(guess)).then(settle);
      assert.equal(store.state().lesson?.problem, '');
      return splitList(parseParams(store.state().scenario)[key]);
    }
    // Among these, node 4 has the other value, and node 2 has the edge that the others lack.
    for (const guesses of [
      [2, node],
      [node, 2],
      [4, 5, 2],
      [2, 5, 4],
    ])
      assert.deepEqual(await settingAfter(...guesses), await settingAfter(...guesses.slice(-1)));
  });
}

test('after a failed try, one press on another node moves the mask there', async (context) => {
  const { store, commands, control, settle, watch, phase } = lessonPage();
  await control.open('neighbours', LIAR);
  for (const [node, outcome] of /** @type {const} */ ([
    [2, 'trying'],
    [4, 'done'],
  ])) {
    await commands.editRun((/** @type {any} */ moment) => NODE_MOVES.faulty(moment, node));
    await settle();
    assert.deepEqual([store.state().preview?.parsed?.faulty, store.state().now], [[node], 15_000]);
    context.mock.timers.enable({ apis: ['setTimeout'] });
    control.play();
    await watch();
    context.mock.timers.reset();
    assert.equal(phase(), outcome);
  }
});

test('faces show no expression while a question or a puzzle is open', async () => {
  /** @param {import('../../../www/store/state.js').State['lesson']} lesson */
  const hasExpressions = (lesson) =>
    sceneAt(load(steps[0].scenario), inLesson(lesson)).hasExpressions;
  for (const step of [0, MINORITY]) {
    const { store, control } = lessonPage();
    await control.open('neighbours', step);
    const { lesson } = store.state();
    assert.ok(lesson);
    for (const phase of /** @type {const} */ ([lesson.phase, 'checking', 'playing', 'trying']))
      assert.equal(hasExpressions({ ...lesson, phase }), false, phase);
    assert.ok(hasExpressions({ ...lesson, phase: 'playing', answer: '1' }));
    assert.ok(hasExpressions({ ...lesson, phase: 'done' }));
  }
});

slowTest(
  'on a phone, the first five steps show every vote and number, whichever edges are added',
  () => {
    const edited = subsetsOf(PAIRS, 3).map((moves) =>
      withParams(steps[GROUPS].scenario, { edges: edgesAfter(moves) }),
    );
    for (const scenario of [...steps.slice(0, 5).map((step) => step.scenario), ...edited]) {
      const frame = draw(sceneAt(load(scenario), { now: 15_000 }), PHONE);
      /** @type {import('../../../www/ui/picture.js').Picture} */
      const picture = { size: PHONE, draw: (pen) => drawFrame(pen, frame) };
      const marks = marksOf(picture.draw);
      const { n, edges } = frame.trace.header;
      assert.equal(
        marks.filter(({ data, text }) => data.vote && text).length,
        2 * edges.length,
        scenario,
      );
      assert.equal(marks.filter(({ style }) => style.startsWith('disc-name')).length, n, scenario);
      assert.deepEqual(troublesOf(picture, AT_REST), [], scenario);
    }
  },
);

for (const [right, wrong, problem] of /** @type {const} */ ([
  ['"inputs" moves="3"', '"inputs" moves="2"', /allowed by moves="2"/],
  ['"edges" moves="3"', '"edges" moves="2"', /allowed by moves="2"/],
  ['"faulty=4"', '"faulty=4,5"', /allowed by moves="1"/],
  ['"faulty=4"', '"faulty=4&tie=first"', /only faulty/],
  ['change="faulty"', 'change="liars"', /"inputs", "edges" or "faulty"/],
  ['change="faulty" moves', ' moves', /requires change=/],
]))
  test(`an author who writes ${wrong} for ${right} gets an error with the line`, async () => {
    const text = lessonText('neighbours');
    const { problems } = await readLesson(text.replace(right, wrong), LESSON_CORE);
    const line = text.split('\n').findIndex((one) => one.includes(right)) + 1;
    assert.deepEqual(
      problems.map((one) => one.line),
      [line],
    );
    assert.match(problems[0].problem, problem);
  });
