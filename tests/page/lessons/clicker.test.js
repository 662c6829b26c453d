// Page Down in a lesson stops for each remark, and can be confined to one step.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { handleClickerPress } from '../../../www/lessons/clicker.js';
import { currentHeadline } from '../../../www/views/story/headline.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonOf } from '../support/lessons.js';

for (const address of [
  'three-generals.1',
  'oral-messages.5',
  'signed-messages.5',
  'neighbours.1',
  'neighbours.3',
  'lottery.7',
  'attacks.4',
]) {
  test(`Page Down rests on each remark of ${address}, and then leaves the slide`, async () => {
    const [name, number] = address.split('.');
    const index = Number(number) - 1;
    const { store, control, watch, settle, phase } = lessonPage({ prefersReducedMotion: true });
    await control.open(name, index);
    const headlines = [];
    do {
      await settle();
      await watch();
      await settle();
      if (phase() !== 'asking') headlines.push(currentHeadline(store.state(), store.run()).text);
      assert.ok(headlines.length < 10, 'too many presses');
    } while (handleClickerPress(store, control, 1, true));
    assert.deepEqual(
      headlines,
      lessonOf(name).steps[index].remarks.map(({ text }) => text),
    );
    assert.deepEqual([store.state().lesson?.step, phase()], [index, 'done']);
  });
}

test('Page Down shows how a rule ends before it tries the next one', async () => {
  const { store, control } = lessonPage();
  await control.open('three-generals', 2);
  await control.showSolution();
  const rule = () => store.state().lesson?.guess;
  const firstRule = rule();
  handleClickerPress(store, control, 1);
  assert.deepEqual([rule(), store.state().now], [firstRule, store.state().ticks]);
  handleClickerPress(store, control, 1);
  assert.notEqual(rule(), firstRule);
});
