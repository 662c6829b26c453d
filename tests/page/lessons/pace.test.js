// No step of a lesson takes long to reach its point. The steps play at 1x on a simulated clock.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../www/lessons/parse.js';
import { splitList, parseParams } from '../../../www/scenario/text.js';
import { LANGUAGES } from '../../../www/i18n/catalogs.js';
import { currentHeadline } from '../../../www/views/story/headline.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonNames, lessonOf, lessonText } from '../support/lessons.js';
import { sampleOf } from '../support/level.js';
import { FRAME_MS } from '../support/player.js';

const SECONDS_MAX = 30;
/** The longest time between an answer and the first movement of its run. */
const START_MS_MAX = 100;
/** A quick reader manages 25 characters in a second. */
const READING_MS_PER_CHARACTER = 40;

/**
 * Does what a step asks for in the shortest way, and watches each run until it stops.
 * @param {ReturnType<typeof lessonPage>} page
 * @param {import('../support/lessons.js').Step} step
 * @returns {Promise<number>} the seconds of watching
 */
async function secondsOf({ store, control, act, watch }, { task, scenario }) {
  const kind = task?.kind.directive;
  /** @type {(() => unknown)[]} */
  const moves = [];
  if (kind === 'question') moves.push(() => control.answer(null));
  else if (kind === 'try') for (const one of task.choices) moves.push(() => control.attempt(one));
  else if (task?.tries) moves.push(() => control.change({}), control.reveal);
  else if (kind === 'lies' || task?.settings.length > 0) moves.push(control.reveal);
  else if (kind === 'goal') {
    // The run waits for each action at a node.
    const { schedule, ...others } = parseParams(task.solution);
    const entries = splitList(schedule);
    for (let done = splitList(parseParams(scenario).schedule).length; done < entries.length; done++)
      moves.push(() => act({ schedule: entries.slice(0, done + 1) }));
    if (!schedule) moves.push(() => act(others));
    if (task.moves) moves.push(control.play);
  }
  let seconds = await watch();
  for (const move of moves) {
    await move();
    const { lesson, now, ticks } = store.state();
    if (kind === 'question' && Number(lesson?.remarks.length) > 1)
      assert.ok(now < ticks, `the answer skips the remarks on ${scenario}`);
    seconds += await watch();
  }
  const { lesson, rules, now, ticks } = store.state();
  assert.equal(lesson?.phase, 'done');
  assert.ok(rules.isStill || now === ticks, scenario);
  return seconds;
}

for (const language of Object.keys(LANGUAGES)) {
  for (const name of sampleOf(lessonNames(language), { quick: 15 })) {
    test(`${language}/${name}: each step is over within ${SECONDS_MAX} seconds`, async (context) => {
      const lesson = lessonOf(name, language);
      const page = lessonPage({ load: () => lesson });
      const seconds = [];
      for (const [index, step] of lesson.steps.entries()) {
        // A worksheet plays nothing.
        if (step.task?.kind.directive === 'worksheet') continue;
        await page.control.open(name, index);
        seconds.push(await secondsOf(page, step));
      }
      context.diagnostic(`seconds: ${seconds.join(', ')}`);
      assert.ok(Math.max(...seconds) <= SECONDS_MAX, seconds.join(', '));
    });
  }
}

/**
 * Answers the question of a step, and checks when the run starts and how long its remarks stay.
 * @param {ReturnType<typeof lessonPage>} page
 * @param {string} name
 * @param {number} index
 */
async function checkAnswer({ store, control, watch }, name, index) {
  await control.open(name, index);
  await watch();
  await control.answer(null);
  const start = store.state().now;
  /** @type {{ now: number, text: string }[]} */
  const frames = [];
  await watch(() => {
    const state = store.state();
    frames.push({ now: state.now, text: currentHeadline(state, store.run()).text });
  });
  const step = `#lesson=${name}&step=${index + 1}`;
  const remarks = store.state().lesson?.remarks ?? [];
  // A remark in the middle of a run describes a still picture.
  const startsAtRemark = remarks.some(({ from }) => from && from <= start);
  const waitMs = frames.findIndex(({ now }) => now !== start) * FRAME_MS;
  assert.ok(startsAtRemark || waitMs <= START_MS_MAX, `${step} waits for ${waitMs} ms`);
  // The last headline stays after the run has stopped.
  const last = currentHeadline(store.state(), store.run()).text;
  for (const { text } of remarks.filter(({ text }) => text !== last)) {
    const shownMs = frames.filter((frame) => frame.text === text).length * FRAME_MS;
    const readingMs = text.length * READING_MS_PER_CHARACTER;
    assert.ok(shownMs >= readingMs, `${step} shows "${text}" for ${shownMs} ms`);
  }
}

for (const name of sampleOf(lessonNames(), { quick: 15 })) {
  test(`${name}: an answer starts its run at once, and each remark stays until it is read`, async () => {
    const page = lessonPage();
    for (const [index, { task, show }] of lessonOf(name).steps.entries())
      if (task?.kind.directive === 'question' && show.view !== 'none')
        await checkAnswer(page, name, index);
  });
}

test('a run starts at once, and waits for a long opening remark before the next one', async () => {
  const text = lessonText('three-generals').replace('::remark[', `$&${'Read on. '.repeat(16)}`);
  const lesson = parseLesson(text);
  await checkAnswer(lessonPage({ load: () => lesson }), 'three-generals', 0);
});
