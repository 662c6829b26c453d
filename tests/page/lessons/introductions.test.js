// A step of the main lessons shows no term or symbol that the student has not met. The lessons choose
// their runs, but the headline and the picture come from the algorithm's UI, which knows no lesson. So
// this test reads both, and looks for each term in the texts of that step and of the earlier ones.

import assert from 'node:assert/strict';
import { trial } from '../../../www/lessons/tasks/trial.js';
import { buildScene } from '../../../www/views/stage/scene.js';
import { displayedStory } from '../../../www/views/story/displayed.js';
import { lessonPage } from '../support/lesson-page.js';
import { lessonOf, lessonText, MAIN_LESSONS } from '../support/lessons.js';
import { IS_LONG } from '../support/level.js';
import { draw } from '../support/stage.js';
import { sentenceIn } from '../support/store.js';
import { slowTest } from '../support/slow-test.js';

/** @import { Run } from '../../../www/trace/run.js' */
/** @import { State } from '../../../www/store/state.js' */

/** Stands for the mask of a faulty node among the words that a step shows. */
const MASK = '(mask)';
/** A picture of more nodes is a field of squares, which has no words and is slow to draw. */
const DRAWN_NODES_MAX = 100;

/**
 * What a step may show, and the words that introduce it, if they differ.
 * @type {[RegExp, RegExp?][]}
 */
const TERMS = [
  [/\(mask\)/, /traitor|liar|cheat|attacker/],
  [/theorem/],
  [/assumption/],
  [/lieutenant/],
  [/validity/],
  [/\bom\(/],
  [/\bsm\(/],
  [/\bsign/],
  [/cycle/],
  [/fixed point/],
  [/genesis/],
  [/fork/],
  [/stale/],
  [/merchant/],
  [/\bship/],
  [/confirm/],
  [/version/],
  [/secret/],
];

/**
 * The headline and the words of the stage at a tick, as far as they are visible.
 * @param {State} state
 * @param {Run} run
 */
function wordsAt(state, run) {
  const { view, worlds } = state.rules;
  const { n, faulty } = run.trace.header;
  const isAsking = state.lesson.phase === 'asking';
  const isStage = view === 'stage' || (isAsking && view !== 'none');
  const hasStage = isStage && worlds.length === 0;
  const svg = hasStage && n <= DRAWN_NODES_MAX ? draw(buildScene(run, state)).text : '';
  return [
    isAsking ? '' : sentenceIn({ state: () => state, run: () => run }),
    svg.replace(/<[^>]*>/g, ' '),
    faulty.length > 0 ? MASK : '',
  ];
}

/**
 * What a step shows when it opens, while its run plays, and, in a long test, while its solution plays.
 * @param {string} name
 * @param {number} index
 */
async function shownWords(name, index) {
  const { store, control } = lessonPage({ prefersReducedMotion: true });
  await control.open(name, index);
  const start = store.state().now;
  const currentRun = () => store.run() ?? assert.fail('no run is shown');
  function whilePlaying() {
    const [state, run] = [store.state(), currentRun()];
    const ticks = [start, ...displayedStory(state, run).map(({ tick }) => tick), state.ticks];
    return ticks.filter((now) => now >= start).flatMap((now) => wordsAt({ ...state, now }, run));
  }
  const words = wordsAt(store.state(), currentRun());
  const { task } = lessonOf(name).steps[index];
  // The runs of a trial are not played before the student has chosen a rule.
  if (task?.kind !== trial) {
    control.finish();
    words.push(...whilePlaying());
  }
  if (task?.solution && IS_LONG) {
    await control.reveal();
    words.push(...whilePlaying());
  }
  return words.join(' ').toLowerCase();
}

/** @param {string} name */
const stepTexts = (name) =>
  lessonText(name)
    .replace(/\{.*\}$/gm, '')
    .toLowerCase()
    .split(/^## /m)
    .slice(1);

for (const course of [MAIN_LESSONS.slice(0, 3), MAIN_LESSONS.slice(3, 4), MAIN_LESSONS.slice(4)])
  slowTest(`${course.join(', ')}: nothing is shown before it is introduced`, async () => {
    const early = [];
    let read = '';
    for (const name of course) {
      for (const [index, text] of stepTexts(name).entries()) {
        read += text;
        const unknown = TERMS.filter(([term, introduction = term]) => !introduction.test(read));
        const shown = await shownWords(name, index);
        for (const [term] of unknown)
          if (term.test(shown)) early.push(`${name}.${index + 1}: ${term.source}`);
      }
    }
    assert.deepEqual(early, []);
  });
