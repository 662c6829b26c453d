// When the run of a step plays. A late answer of the engine does not change a lesson that the reader
// has left.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reduce } from '../../../www/store/reducer.js';
import { FREE_PLAY } from '../../../www/store/rules.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { createStore } from '../../../www/store/store.js';
import { createLessonController } from '../../../www/lessons/controller.js';
import { fillBlank } from '../../../www/lessons/tasks/tree.js';
import { parseParams } from '../../../www/scenario/text.js';
import { parseLesson } from '../../../www/lessons/parse.js';
import { openPractice, PRACTISED_BLANKS } from '../../../www/lessons/practice.js';
import { createProgress } from '../../../www/lessons/progress.js';
import { lessonPage, withButtons } from '../support/lesson-page.js';
import { lessonNames, lessonOf, lessonText } from '../support/lessons.js';
import { sampleOf } from '../support/level.js';
import { createDocuments } from '../../../www/platform/documents.js';
import { slowTest } from '../support/slow-test.js';

/**
 * An open lesson, whose engine answers when the test says so.
 * @param {(notify: () => void) => void} [schedule]
 */
async function openLesson(schedule = () => {}) {
  const store = createStore(reduce, INITIAL_STATE, schedule);
  /** @type {(found: { answer: string, scenario: string | null }) => void} */
  let reply = () => {};
  const answered = new Promise((resolve) => {
    reply = resolve;
  });
  /** @type {string[]} */
  const opened = [];
  const lesson = lessonOf('three-generals');
  const control = withButtons(
    createLessonController(store, {
      commands: /** @type {any} */ ({
        ask: async () => ({ runs: [], ...(await answered) }),
        openRun: async (/** @type {string} */ text) => opened.push(text) > 0,
        closeRun() {},
      }),
      progress: createProgress(createDocuments(null)),
      loadLesson: async () => lesson,
      mayAutoplay: () => false,
      names: ['a'],
      firstRun: '',
    }),
  );
  await control.open('a', 0);
  opened.length = 0;
  return { store, control, opened, reply };
}

test('a lesson that was closed before the answer came stays closed', async () => {
  const { store, control, opened, reply } = await openLesson();
  store.dispatch({ type: 'ready', ticks: 9, n: 3, at: 0 });
  const guessed = control.answer('attack');
  control.close();
  reply({ answer: 'retreat', scenario: 'v=2&alg=om&n=4' });
  await guessed;
  assert.equal(store.state().lesson, null);
  assert.deepEqual(opened, []);
});

test('a late answer is not shown in the next step', async () => {
  const { store, commands, control } = lessonPage();
  let reply = () => {};
  const late = { answer: 'retreat', scenario: null, runs: [] };
  commands.ask = () => new Promise((resolve) => (reply = () => resolve(late)));
  await control.open('three-generals', 0);
  const guessed = control.answer('attack');
  await control.go(1);
  reply();
  await guessed;
  assert.deepEqual([store.state().lesson?.step, store.state().lesson?.answer], [1, null]);
});

test('a lesson that another run has closed stays closed, even before the next frame', async () => {
  const { store, control, opened, reply } = await openLesson();
  store.dispatch({ type: 'ready', ticks: 9, n: 3, at: 0 });
  const guessed = control.answer('attack');
  store.dispatch({ type: 'open', text: 'v=2&alg=om&n=7', from: 'example' });
  reply({ answer: 'retreat', scenario: 'v=2&alg=om&n=4' });
  await guessed;
  assert.deepEqual([store.state().lesson, store.state().rules, opened], [null, FREE_PLAY, []]);
});

slowTest('a lesson leads to the exercise of "Practice" on its topic', async () => {
  const headings = {};
  for (const [name, blank] of Object.entries(PRACTISED_BLANKS)) {
    const { control } = lessonPage();
    await control.open(name, 0);
    await openPractice(control, blank);
    headings[name] = control.step().heading;
  }
  assert.deepEqual(headings, {
    'three-generals': 'The votes in OM(1)',
    'oral-messages': 'The branches of OM(2)',
    neighbours: 'A round among neighbours',
    attacks: 'A double spend',
    lottery: 'Forks',
  });
});

test('a run that arrives after the reader’s answer is still played', async () => {
  const { control, opened, reply } = await openLesson();
  const guessed = control.answer('attack');
  const scenario = control.lesson()?.steps[0].scenario ?? '';
  reply({ answer: 'retreat', scenario });
  await guessed;
  assert.deepEqual(opened, [scenario]);
});

for (const [task, phaseAfterwards] of Object.entries({
  ':::question{ask="agreement"}\nAgreed?\n\n- `held` Yes\n- `violated` No': 'playing',
  ':::question\nWhy?\n\n- [x] So\n- [ ] Not so': 'done',
  ':::question{ask="mean messages in 3 runs" tolerance="1"}\nHow many?': 'done',
  ':::question{ask="breaks in 100 tries"}\nBreaks?\n\n- `yes` Yes\n- `no` No': 'done',
  ':::goal{want="validity is held" solution="n=4"}\nAdd one.\n\n- `n=3..5` Generals': 'done',
}))
  test(`only a prediction of the run waits for its end: ${task.split('\n')[0]}`, async () => {
    for (const view of ['stage', 'none']) {
      const text = `# T\n\n## S\n\n::run{scenario="v=2&alg=om&n=3&t=1"}\n::show{view="${view}"}\n\n${task}\n\n---\n\nBecause.\n:::`;
      const { store, control, settle, phase } = lessonPage({ load: () => parseLesson(text) });
      await control.open('own', 0);
      await control.reveal();
      await settle();
      // A step without a picture has nothing to play or to wait for.
      const expected = view === 'none' ? ['done', false] : [phaseAfterwards, true];
      assert.deepEqual([phase(), store.state().playing], expected, text);
    }
  });

test('a late solution changes nothing after the lesson was closed', async () => {
  const { store, control, opened, reply } = await openLesson();
  await control.go(3);
  opened.length = 0;
  store.dispatch({ type: 'ready', ticks: 9, n: 3, at: 0 });
  const shown = control.reveal();
  control.close();
  reply({ answer: 'yes', scenario: null });
  await shown;
  assert.deepEqual(opened, []);
});

test('a reader who goes to the end before the answer came stays there', async () => {
  const { store, control, reply } = await openLesson((notify) => notify());
  store.dispatch({ type: 'ready', ticks: 9, n: 3, at: 0 });
  const guessed = control.answer('attack');
  store.dispatch({ type: 'seek', now: 9 });
  reply({ answer: 'retreat', scenario: control.lesson()?.steps[0].scenario ?? '' });
  await guessed;
  assert.deepEqual([store.state().now, store.state().lesson?.phase], [9, 'done']);
});

for (const name of sampleOf(lessonNames(), { quick: 4 })) {
  test(`${name}: each answer starts the run, although the core has not replied`, async () => {
    const { store, commands, control, settle } = lessonPage();
    commands.ask = () => new Promise(() => {});
    for (const [index, { task }] of lessonOf(name).steps.entries()) {
      if (task?.kind.directive !== 'question') continue;
      await control.open(name, index);
      const start = store.state().now;
      control.answer(null);
      await settle();
      const { playing, now, ticks } = store.state();
      // Some steps hide the run. At the end of the run, the panel shows a progress bar.
      const isAtEnd = store.state().rules.isStill || start === ticks;
      assert.ok(isAtEnd ? now === ticks : playing, `step ${index + 1}`);
    }
  });
}

test('a question about the end of a run stays at the end when it is answered', async () => {
  const { store, control, settle, phase } = lessonPage();
  await control.open('lottery', 5);
  await control.answer('1');
  await settle();
  assert.deepEqual([store.state().now, phase()], [store.state().ticks, 'done']);
});

test('an answer that comes with another run replaces the run that has started', async () => {
  const { store, control, opened, reply } = await openLesson();
  store.dispatch({ type: 'ready', ticks: 9, n: 3, at: 0 });
  const guessed = control.answer('attack');
  reply({ answer: 'retreat', scenario: 'v=2&alg=om&n=4' });
  await guessed;
  assert.deepEqual(opened, ['v=2&alg=om&n=4']);
});

test('only a step without a task plays by itself, and not if the reader wants less motion', async () => {
  const text = lessonText('lottery');
  /**
   * @param {number} step
   * @param {boolean} prefersReducedMotion
   */
  async function plays(step, prefersReducedMotion) {
    let isPlaying = false;
    const openRun = (/** @type {string} */ _, { play = false }) => (isPlaying = play);
    await createLessonController(
      createStore(reduce, INITIAL_STATE, () => {}),
      {
        commands: /** @type {any} */ ({ openRun, closeRun() {}, queryOnce: async () => ({}) }),
        progress: createProgress(createDocuments(null)),
        loadLesson: async () => parseLesson(text),
        mayAutoplay: () => !prefersReducedMotion,
        names: [],
        firstRun: '',
      },
    ).open('lottery', step);
    return isPlaying;
  }
  assert.deepEqual(
    [await plays(0, false), await plays(0, true), await plays(4, false)],
    [true, false, false],
  );
});

test('a step never has the run of the step before', async () => {
  const { store, control } = lessonPage({ prefersReducedMotion: true });
  await control.open('oral-messages', 0);
  const going = control.go(1);
  assert.deepEqual([store.state().lesson?.step, store.run()], [1, null]);
  await going;
  assert.ok(store.run());
});

test('a goal is neither missed nor reached while the core searches', async () => {
  const { control, phase } = lessonPage({ prefersReducedMotion: true });
  await control.open('three-generals', 3);
  const changing = control.change({ n: '4' });
  assert.equal(phase(), 'checking');
  await changing;
  assert.equal(phase(), 'done');
});

test('the worlds of a trial do not play before the first choice', async () => {
  const { store, control } = lessonPage({ prefersReducedMotion: true });
  await control.open('three-generals', 2);
  store.dispatch({ type: 'play', on: true });
  assert.equal(store.state().playing, false);
  await control.reveal();
  assert.equal(store.state().playing, true);
});

for (const { name, step, wrong, right } of [
  {
    name: 'neighbours',
    step: 1,
    wrong: { inputs: 'a,b,a,a,b,a,a,a,a,a' },
    right: { inputs: 'a,b,a,a,b,b,a,a,b,a' },
  },
  {
    name: 'raft-election',
    step: 2,
    wrong: { schedule: 'crash-0-at-300ms' },
    right: { schedule: 'crash-2-at-300ms' },
  },
]) {
  test(`in ${name}, the right action at a node finishes the task`, async () => {
    const { store, control, act, settle, phase } = lessonPage({ prefersReducedMotion: true });
    await control.open(name, step);
    /** @param {import('../../../www/scenario/text.js').Changes} changes */
    async function phaseAfter(changes) {
      store.dispatch({ type: 'seek', now: 0 });
      await act(changes);
      store.dispatch({ type: 'seek', now: Infinity });
      await settle();
      return phase();
    }
    assert.deepEqual([await phaseAfter(wrong), await phaseAfter(right)], ['trying', 'done']);
  });
}

for (const name of ['three-generals', 'oral-messages', 'lottery'])
  slowTest(
    `each task of ${name} keeps its answer and its run during a visit to another step, unless it was revealed`,
    async () => {
      const { store, control, settle, act, phase } = lessonPage({ prefersReducedMotion: true });
      function seen() {
        const { lesson, scenario, now, opened } = store.state();
        return { ...lesson, runs: lesson?.runs.length, scenario, now, from: opened?.from };
      }
      for (const [step, { task, show }] of lessonOf(name).steps.entries()) {
        await control.open(name, step);
        await settle();
        const unanswered = seen();
        if (task?.answers) await control.answer(task.answers[0]?.value ?? '1');
        if (task?.tries) await control.change({ schedule: '' });
        if (task?.solution && show.parts.includes('actions')) await act(parseParams(task.solution));
        if (task?.node) for (const guess of 'ra'.repeat(12)) fillBlank(task, control, guess);
        for (let tries = 0; tries < 20 && phase() !== 'done'; tries++) {
          if (phase() !== 'playing') await control.reveal();
          store.dispatch({ type: 'seek', now: Infinity });
          await settle();
        }
        await settle();
        const answered = seen();
        assert.equal(answered.phase, 'done');
        const resumed = answered.isRevealed ? unanswered : answered;
        for (const [next, expected] of [[step ? 0 : 1], [step, resumed], [step, unanswered]]) {
          await control.go(Number(next));
          for (let frame = 0; frame < 3; frame++) await settle();
          if (expected) assert.deepEqual(seen(), expected, `#lesson=${name}.${step + 1}`);
        }
      }
    },
  );
