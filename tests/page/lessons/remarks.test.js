// Each remark of each lesson is true of the run that is on the stage while it is shown. The
// predicates are in remarks/, and read only the record of that run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseParams, isSameRunScenario, withParams } from '../../../www/scenario/text.js';
import { displayedStory } from '../../../www/views/story/displayed.js';
import { recordOf } from '../claims/record.js';
import { GENERALS } from './remarks/generals.js';
import { momentOf } from './remarks/moment.js';
import { PAYMENTS } from './remarks/payments.js';
import { PROGRAMS } from './remarks/programs.js';
import { VOTES } from './remarks/votes.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonNames, lessonOf } from '../support/lessons.js';
import { sampleOf } from '../support/level.js';

/** @import { Step } from '../support/lessons.js' */
/** @import { Store } from '../../../www/store/store.js' */

const PREDICATES = { ...GENERALS, ...VOTES, ...PAYMENTS, ...PROGRAMS };

/**
 * The remarks that the page shows for its run, each with the first and the last tick of its time.
 * @param {Store} store
 */
function shownRemarks(store) {
  const story = displayedStory(store.state(), store.run());
  return story.flatMap(({ text, tick, isRemark }, i) => {
    const last = story[i + 1] ? Math.max(tick, story[i + 1].tick - 1) : Infinity;
    return isRemark ? { text, first: tick, last } : [];
  });
}

/**
 * @param {Store} store
 * @param {import('./remarks/moment.js').Predicates} predicates
 * @returns {string[]} the shown remarks that are false at their first or their last tick
 */
function falseRemarks(store, predicates) {
  const record = recordOf(store.state().scenario);
  const end = momentOf(record, Infinity);
  const worlds = (store.state().lesson?.runs ?? []).map(({ report }) =>
    momentOf(recordOf(report.scenario), Infinity),
  );
  return shownRemarks(store).flatMap(({ text, first, last }) => {
    const then = momentOf(record, last);
    return [momentOf(record, first), then]
      .filter((now) => !predicates[text]({ now, then, end, worlds }))
      .map(({ tick }) => `at tick ${tick}: ${text}`);
  });
}

/**
 * Ways to put another run on the stage than the one that the step has opened.
 * @param {ReturnType<typeof lessonPage>} page
 * @param {Step} step
 * @returns {(() => unknown)[]}
 */
function otherRuns({ store, control, act }, { task, show, scenario }) {
  const samples = (store.state().lesson?.runSets ?? []).flatMap((runs) =>
    runs.seeds.map((seed) => withParams(runs.scenario, { seed })),
  );
  const sample = samples.find((text) => parseParams(text).seed !== parseParams(scenario).seed);
  const hasControls =
    task?.solution && (task.kind.directive === 'lies' || task.settings.length > 0);
  return [
    sample && (() => control.showRun(sample, true)),
    hasControls && control.reveal,
    show.parts.includes('actions') && (() => act({ schedule: 'crash-1-at-1s' })),
  ].filter((move) => typeof move === 'function');
}

test('each remark has a predicate, and each predicate has a remark', () => {
  assert.deepEqual([...Object.keys(PREDICATES), 'practice'].sort(), lessonNames());
  for (const name of lessonNames()) {
    const texts = lessonOf(name).steps.flatMap(({ remarks }) => remarks.map(({ text }) => text));
    assert.deepEqual(Object.keys(PREDICATES[name] ?? {}).sort(), [...new Set(texts)].sort(), name);
  }
});

for (const name of lessonNames()) {
  for (const [index, step] of sampleOf(lessonOf(name).steps.entries(), { quick: 8 })) {
    test(`${name}.${index + 1}: the remarks are true of the run on the stage`, async () => {
      const page = lessonPage({ prefersReducedMotion: true });
      const { store, control } = page;
      await control.open(name, index);
      if (step.task?.kind.directive === 'question') {
        assert.deepEqual(shownRemarks(store), [], 'before the answer');
        await control.answer(null);
      }
      if (store.state().lesson?.runSets.length)
        assert.ok(
          isSameRunScenario(store.state().opened?.text ?? '', step.scenario),
          'the run stays',
        );
      assert.deepEqual(
        shownRemarks(store).map(({ text }) => text),
        step.remarks.map(({ text }) => text),
      );
      if (step.remarks.length === 0) return;
      assert.deepEqual(falseRemarks(store, PREDICATES[name]), []);
      for (const move of otherRuns(page, step)) {
        await move();
        assert.deepEqual(shownRemarks(store), [], store.state().scenario);
      }
    });
  }
}
