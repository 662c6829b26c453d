// What the stage of the generals marks: each message of a traitor among four, the selected
// general, and the votes in a lesson.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cross, range } from 'd3-array';
import { setLanguage } from '../../../www/i18n/index.js';
import { DEFAULT_SHOW } from '../../../www/lessons/show.js';
import { buildFrame, drawFrame, layOut } from '../../../www/views/stage/frame.js';
import { fromLayers } from '../../../www/views/stage/scene.js';
import { marksOf } from '../claims/observe.js';
import { inLesson } from '../support/lesson-state.js';
import { sampleOf } from '../support/level.js';
import { AT_REST, measure, troublesOf } from '../support/placed.js';
import { sceneAt } from '../support/stage.js';
import { load } from '../support/store.js';
import { frameAt, SCREENS } from './screens.js';

/** The stage without its legend in windows of 1280 x 600 and 390 x 664 px, down to a lesson's. */
const SIZES = cross([820, 390], [220, 260, 290, 325, 365], (width, height) => ({ width, height }));
/** All strategies that send something. */
const STRATEGIES = [
  'retreat',
  'attack',
  'flip',
  'alternate',
  'alternate_even',
  'split',
  'equivocate',
  'random',
  'honest',
];
const TRAITORS = range(1, 15).map((bits) => range(4).filter((node) => bits & (1 << node)));

/**
 * The messages of some traitors that have no label, each as its sender and receiver.
 * @param {ReturnType<typeof frameAt>} frame
 * @param {number[]} traitors
 */
function unlabelledIn(frame, traitors) {
  const labels = fromLayers(frame, 'targets').map(({ name }) => name);
  return cross(traitors, [1, 2, 3]).filter(
    ([from, to]) => from !== to && !labels.some((name) => name?.startsWith(`lie-${from}-${to}`)),
  );
}

for (const language of ['de', 'en'])
  test(`among four generals, each message of a traitor has its label in ${language}`, async () => {
    await setLanguage(language);
    const runs = cross(TRAITORS, sampleOf(STRATEGIES, { quick: 2 }), (traitors, strategy) => {
      const scenario = `v=2&alg=om&n=4&m=1&faulty=${traitors}&strategy=${strategy}&messengers=lockstep`;
      return { scenario, traitors, run: load(scenario) };
    });
    for (const [size, { scenario, traitors, run }] of cross(SIZES, runs)) {
      const unlabelled = unlabelledIn(frameAt(run, size), traitors);
      assert.deepEqual(unlabelled, [], `${scenario} at ${size.width} x ${size.height}`);
    }
  });

for (const values of sampleOf(['sea,air,sky', 'x,y,z', '1,20,300&default=unknown'], { quick: 3 }))
  test(`among four generals with the values ${values}, each lie has a legible label`, () => {
    for (const traitors of [[0], [1], [2], [3], [0, 2], [1, 3]]) {
      const scenario = `v=2&alg=om&n=4&m=1&faulty=${traitors}&strategy=equivocate&values=${values}`;
      const run = load(`${scenario}&messengers=lockstep`);
      for (const [screen, size] of Object.entries(SCREENS)) {
        const frame = frameAt(run, size);
        const picture = { size, draw: (/** @type {any} */ pen) => drawFrame(pen, frame) };
        assert.deepEqual(
          [
            ...unlabelledIn(frame, traitors),
            ...troublesOf(picture, AT_REST),
            ...measure(picture).smallTexts,
          ],
          [],
          `${scenario} on ${screen}`,
        );
      }
    }
  });

test('a selected general has a disc instead of a ring, and a plus at its mask if it is loyal', () => {
  const run = load('v=2&alg=om&n=4&faulty=3');
  for (const id of range(4)) {
    const scene = sceneAt(run, { selection: { kind: 'node', id } });
    const frame = buildFrame({ ...scene, gestures: ['roles'] }, layOut(scene, SIZES[3]));
    const marks = marksOf((pen) => drawFrame(pen, frame));
    const highlights = marks
      .map(({ style }) => style)
      .filter((style) => ['selected', 'followed'].includes(style));
    assert.deepEqual(highlights, ['followed'], `general ${id}`);
    const pluses = marks.filter(({ text }) => text === '+').map(({ data }) => data.target);
    assert.deepEqual(pluses, id === 3 ? [] : [`mask-${id}`]);
  }
});

test('on a phone, a lesson’s small army has its people, their votes and the labels of its arrows', () => {
  for (const [n, votes] of /** @type {const} */ ([
    [3, '1 = 1'],
    [4, '2 > 1'],
  ])) {
    const run = load(`v=2&alg=om&n=${n}&t=1&messengers=lockstep`);
    const step = inLesson({ show: { ...DEFAULT_SHOW, follow: 1 } });
    const frame = frameAt(run, { width: 390, height: 240 }, step);
    const marks = marksOf((pen) => drawFrame(pen, frame));
    const people = new Set(marks.flatMap(({ data }) => (data.person ? data.node : [])));
    assert.equal(people.size, n, 'people');
    assert.ok(
      marks.some(({ data, text }) => data.tally === 1 && text === votes),
      votes,
    );
    assert.equal(
      marks.filter(({ data, text }) => text && data.arrow?.endsWith('-1')).length,
      n - 1,
    );
  }
});
