// Each goal of each lesson accepts only runs in which its task is fulfilled, and of which its
// explanation is true. The predicates are in goals/, and read only the record of the run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { html } from 'lit';
import { toString } from 'mdast-util-to-string';
import { hasUserResponded } from '../../../www/lessons/steps.js';
import { recordOf } from '../claims/record.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonNames, lessonOf } from '../support/lessons.js';
import { byLevel, sampleOf } from '../support/level.js';
import { chooser, FIRST_SEED } from '../support/random.js';
import { markupOf } from '../support/template.js';
import { randomPlayer } from './goals/moves.js';
import { PREDICATES } from './goals/predicates.js';
import { momentOf } from './remarks/moment.js';

/** @import { RootContent } from 'mdast' */

const MOVES_PER_GAME = 8;

const GOALS = lessonNames().flatMap((name) =>
  lessonOf(name).steps.flatMap(({ task }, index) =>
    task?.want ? { id: `${name}.${index + 1}`, name, index, task } : [],
  ),
);

/**
 * The sentences of a task that can be about its run. The summary and the bold statements are general,
 * and general-statements.test.js checks them.
 * @param {RootContent[]} nodes
 */
const sentencesOf = (nodes) =>
  nodes
    .flatMap((node) => (node.type === 'paragraph' ? [node.children] : []))
    .map((parts) =>
      toString(parts.filter((it) => it.type !== 'strong' || !toString(it).endsWith('.'))),
    )
    .filter((text) => !text.startsWith('Further reading'))
    .join(' ')
    .replace(/\s+/g, ' ')
    .trim();

/**
 * Plays a goal, and collects the runs beside which its explanation is shown.
 * @param {typeof GOALS[number]} goal
 * @param {number} seed 0 shows the solution instead
 * @returns {Promise<string[]>} their scenarios
 */
async function acceptedRuns({ name, index }, seed) {
  const page = lessonPage({ prefersReducedMotion: true });
  const { store, control, settle, phase } = page;
  await control.open(name, index);
  const move = seed === 0 ? control.reveal : randomPlayer(page, chooser(seed));
  const accepted = [];
  for (let moves = seed === 0 ? 1 : MOVES_PER_GAME; moves > 0; moves--) {
    await move();
    const { now, scenario, notices } = store.state();
    const errors = notices.filter(({ code }) => /^E_|OUTDATED/.test(code));
    assert.deepEqual(errors, [], `seed ${seed}: ${scenario}`);
    control.jumpToEnd();
    await settle();
    if (phase() === 'done') accepted.push(scenario);
    store.dispatch({ type: 'seek', now });
    await settle();
  }
  return accepted;
}

test('the task and the explanation of each goal have predicates', () => {
  assert.deepEqual(Object.keys(PREDICATES).sort(), GOALS.map(({ id }) => id).sort());
  for (const { id, task } of GOALS)
    assert.equal(
      Object.keys(PREDICATES[id]).join(' '),
      sentencesOf([...task.text, ...task.explanation]),
    );
});

// In these steps, any first move reaches the goal.
const FAILABLE_GOALS = GOALS.filter(
  ({ id }) => !['signed-messages.1', 'every-general.2'].includes(id),
);

for (const { id, name, index, task } of sampleOf(FAILABLE_GOALS, { quick: 7 }))
  test(`${id}: a student who is stuck is offered the solution, and finishes with it`, async () => {
    const page = lessonPage({ prefersReducedMotion: true });
    const { control, settle, phase } = page;
    const isStuck = () => phase() === 'trying' && hasUserResponded(page.store.state());
    await control.open(name, index);
    for (let seed = FIRST_SEED; !isStuck(); seed++) {
      assert.ok(seed < FIRST_SEED + 20, 'every attempt succeeds');
      await control.go(index);
      await randomPlayer(page, chooser(seed))();
      control.jumpToEnd();
      await settle();
    }
    const shown = [task.kind.render(task, control, ''), task.kind.status?.(task, control)];
    assert.match(markupOf(html`${shown}`), /data-action=solution/);
    await control.reveal();
    control.jumpToEnd();
    await settle();
    assert.deepEqual([phase(), control.state().isRevealed], ['done', false]);
  });

for (const goal of sampleOf(GOALS, { quick: 7 })) {
  test(`${goal.id}: the explanation is true of every run that the goal accepts`, async (context) => {
    // A list of settings allows only a few runs, but each of them takes a search.
    const games = goal.task.settings.length > 0 ? byLevel(0, 0, 4) : byLevel(1, 2, 60);
    const runs = new Set(await acceptedRuns(goal, 0));
    assert.equal(runs.size, 1, 'the solution is not accepted');
    for (let seed = FIRST_SEED; seed < FIRST_SEED + games; seed++)
      for (const scenario of await acceptedRuns(goal, seed + 1)) runs.add(scenario);
    context.diagnostic(`${runs.size} runs were accepted`);
    for (const scenario of runs) {
      const end = momentOf(recordOf(scenario), Infinity);
      for (const [text, isTrue] of Object.entries(PREDICATES[goal.id]))
        assert.ok(isTrue(end), `"${text}" is false in ${scenario}`);
    }
  });
}
