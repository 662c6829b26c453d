// Page Down in a lesson stops for each remark, and can be confined to one step. On a slide, Page Up
// undoes it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { handleClickerPress } from '../../../www/lessons/clicker.js';
import { currentHeadline } from '../../../www/views/story/headline.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonOf, MAIN_LESSONS } from '../support/lessons.js';
import { IS_LONG } from '../support/level.js';

for (const address of [
  'three-generals.1',
  'oral-messages.7',
  'signed-messages.5',
  'neighbours.1',
  'neighbours.3',
  'lottery.7',
  'selfish-mining.1',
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
    } while (handleClickerPress(store, control, 1, 'step'));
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
  await control.reveal();
  const rule = () => store.state().lesson?.guess;
  const firstRule = rule();
  handleClickerPress(store, control, 1);
  assert.deepEqual([rule(), store.state().now], [firstRule, store.state().ticks]);
  handleClickerPress(store, control, 1);
  assert.notEqual(rule(), firstRule);
});

test('a further press does not restart the rule that is being computed', async () => {
  const { store, control } = lessonPage();
  await control.open('three-generals', 2);
  await control.reveal();
  handleClickerPress(store, control, 1);
  const tried = () => Object.keys(control.state().taskState).length;
  const [triedAfterFirstPress] = await Promise.all([
    control.reveal().then(tried),
    control.reveal(),
  ]);
  assert.equal(triedAfterFirstPress, 2);
});

test('a reveal has the same effect before and after the run has arrived, as a speaker view needs', async () => {
  const sheets = [];
  for (const isEarly of [false, true]) {
    const { control } = lessonPage();
    await control.open('oral-messages', 0);
    const opening = control.go(4);
    if (!isEarly) await opening;
    await Promise.all([opening, control.reveal()]);
    sheets.push(control.state().taskState);
  }
  assert.deepEqual(sheets[1], sheets[0]);
});

/** A question, a trial, lies to choose, a worksheet, a puzzle, and steps without a task that start at 0 or later. */
const KINDS_OF_STEP =
  /three-generals\.[136]|oral-messages\.5|neighbours\.2|which-payment\.1|lottery\.2/;

for (const name of MAIN_LESSONS) {
  lessonOf(name).steps.forEach((_, index) => {
    const address = `${name}.${index + 1}`;
    if (!IS_LONG && !KINDS_OF_STEP.test(address)) return;
    test(`on a slide, Page Up undoes Page Down in ${address}, and then leaves`, async (t) => {
      const { store, control, watch, settle, phase } = lessonPage({ prefersReducedMotion: true });
      const commands = /** @type {const} */ (['go', 'reveal']);
      const spies = commands.map((command) => t.mock.method(control, command).mock);
      const results = () => spies.flatMap(({ calls }) => calls.map(({ result }) => result));
      /** @param {1 | -1} direction */
      async function press(direction) {
        const isHandled = handleClickerPress(store, control, direction, 'step');
        await Promise.all(results());
        await watch();
        await settle();
        return isHandled;
      }
      const shown = () => [phase(), store.state().scenario, store.state().now];
      await control.open(name, index);
      const start = shown();
      for (const presses of [1, 30]) {
        let count = 0;
        while (count < presses && (await press(1))) count++;
        // The second press comes before the run has opened again.
        const areHandled = await Promise.all([press(-1), press(-1)]);
        assert.deepEqual(areHandled, [count > 0, false]);
        assert.deepEqual(shown(), start);
        assert.equal(await press(-1), false);
      }
    });
  });
}

test('on a slide with a whole lesson, the second Page Up goes to the previous step', async () => {
  const { store, control, settle, phase } = lessonPage({ prefersReducedMotion: true });
  await control.open('oral-messages', 1);
  await control.answer('0');
  for (const step of [1, 0]) {
    handleClickerPress(store, control, -1, 'hold');
    await settle();
    assert.deepEqual([store.state().lesson?.step, phase()], [step, 'asking']);
  }
});
