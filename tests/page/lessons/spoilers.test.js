// A step shows no result before its time: neither the answer while the task is open, nor an
// explanation of a table that is still empty.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toString } from 'mdast-util-to-string';
import { currentHeadline } from '../../../www/views/story/headline.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonNames, lessonOf } from '../support/lessons.js';

const STEPS = lessonNames().flatMap((name) =>
  lessonOf(name).steps.map((step, index) => ({ ...step, name, index })),
);

test('a question beside the table of a node is explained only when that table is complete', async () => {
  const { store, control, settle, phase } = lessonPage();
  for (const { name, index, task, show } of STEPS) {
    if (task?.kind.directive !== 'question' || show.follow === null) continue;
    await control.open(name, index);
    await control.answer(null);
    await settle();
    const { now, ticks } = store.state();
    assert.equal(phase() === 'done', now === ticks, `${name}.${index + 1}`);
    control.jumpToEnd();
    await settle();
    assert.equal(phase(), 'done', `${name}.${index + 1}`);
  }
});

test('a step that asks for harmful lies does not open with a verdict on the algorithm', async () => {
  const { store, control } = lessonPage({ prefersReducedMotion: true });
  for (const { name, index } of STEPS.filter(({ task }) => task?.kind.directive === 'lies')) {
    await control.open(name, index);
    const { text } = currentHeadline(store.state(), store.run());
    assert.doesNotMatch(text, /tolerate|needs more/, `${name}.${index + 1}`);
  }
});

test('the question on the Sybil attack is about the miners on the stage, and hides their sum', () => {
  const { text, task, scenario } = lessonOf('lottery').steps[2];
  assert.match(scenario, /n=5&.*faulty=2,3,4&/);
  assert.match(toString(task.text), /three of the five miners/);
  assert.doesNotMatch(toString([text, task.text].flat()), /30/);
});

test('the lesson on the lottery introduces the reward, the difficulty and pools', () => {
  const texts = lessonOf('lottery').steps.flatMap(({ text, task }) => [text, task?.explanation]);
  for (const term of [/reward/, /difficulty/, /pool/]) assert.match(toString(texts.flat()), term);
});
