// No step of a lesson takes long to reach its point. The steps play at 1x on a simulated clock.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { splitList, parseParams } from '../../../www/trace/scenario.js';
import { LANGUAGES } from '../../../www/i18n/catalogs.js';
import { currentHeadline } from '../../../www/views/story/headline.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonNames, lessonOf } from '../support/lessons.js';
import { sampleOf } from '../support/level.js';

const SECONDS_MAX = 30;

/**
 * Does what a step asks for in the shortest way, and watches each run until it stops.
 * @param {ReturnType<typeof lessonPage>} page
 * @param {import('../../../www/lessons/parse.js').Step} step
 * @returns {Promise<number>} the seconds of watching
 */
async function secondsOf({ store, control, act, watch }, { question, goal, trial, scenario }) {
  /** @type {(() => unknown)[]} */
  const moves = [];
  if (question) moves.push(() => control.answer(null));
  else if (trial) moves.push(...trial.choices.map((choice) => () => control.attempt(choice)));
  else if (goal?.tries) moves.push(() => control.change({}), control.showSolution);
  else if (goal && (goal.against || goal.settings.length > 0)) moves.push(control.showSolution);
  else if (goal) {
    // The run waits for each action at a node.
    const { schedule, ...others } = parseParams(goal.solution);
    const entries = splitList(schedule);
    for (let done = splitList(parseParams(scenario).schedule).length; done < entries.length; done++)
      moves.push(() => act({ schedule: entries.slice(0, done + 1) }));
    if (!schedule) moves.push(() => act(others));
    if (goal.moves) moves.push(control.play);
  }
  let seconds = await watch();
  for (const move of moves) {
    await move();
    const { lesson, now, ticks } = store.state();
    if (question && Number(lesson?.remarks.length) > 1)
      assert.ok(now < ticks, `the answer skips the remarks on ${scenario}`);
    seconds += await watch();
  }
  assert.deepEqual([store.state().lesson?.phase, store.state().now], ['done', store.state().ticks]);
  return seconds;
}

for (const language of Object.keys(LANGUAGES)) {
  for (const name of sampleOf(lessonNames(language), { quick: 14 })) {
    test(`${language}/${name}: each step is over within ${SECONDS_MAX} seconds, and names no lieutenant`, async (context) => {
      const lesson = lessonOf(name, language);
      const page = lessonPage({ load: () => lesson });
      const headlines = new Set();
      page.store.subscribe((state) => {
        const { failure, text } = currentHeadline(state, page.store.run());
        headlines.add(failure || text);
      });
      const seconds = [];
      for (const [index, step] of lesson.steps.entries()) {
        await page.control.open(name, index);
        seconds.push(await secondsOf(page, step));
      }
      context.diagnostic(`seconds: ${seconds.join(', ')}`);
      assert.ok(Math.max(...seconds) <= SECONDS_MAX, seconds.join(', '));
      // No lesson explains this word.
      assert.deepEqual(
        [...headlines].filter((text) => /lieutenant/.test(text)),
        [],
      );
    });
  }
}
