// "Find the traitor": with hidden roles the page shows the same for two traitors who send the same
// messages, the number of choices that fit follows from the messages, and a game can be played.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reduce } from '../../www/store/reducer.js';
import { INITIAL_STATE } from '../../www/store/state.js';
import { accuseText, checkAccusation, liesText, textOfDay } from '../../www/lessons/games.js';
import { problemsOfAnswers, problemsOfRuns } from '../../www/lessons/check.js';
import { parseLesson } from '../../www/lessons/parse.js';
import { indexTrace } from '../../www/trace/trace-index.js';
import { decode } from '../../www/trace/decode.js';
import { plainText } from '../../www/ui/values.js';
import { narrationOf } from '../../www/views/narration/view.js';
import { ask, parse, run as compute } from './support/core.js';
import { describeNode } from '../../www/views/stage/frame.js';
import { draw, sceneAt } from './support/stage.js';

const SIZE = { width: 900, height: 600 };

/** @param {string} text */
function open(text) {
  const { buffer, report } = compute(text);
  const trace = decode(buffer);
  return { trace, index: indexTrace(trace), report };
}

/** Everything that a lesson shows of a run while the roles are hidden, at some moments.
 * @param {string} text @returns {string[]} */
function shown(text) {
  const run = open(text);
  const { n, bad, ticks } = run.trace.header;
  const state = {
    ...INITIAL_STATE,
    phase: /** @type {const} */ ('ready'),
    preview: parse(text),
    n,
    bad,
    ticks,
    scenario: text,
    hideTraitors: true,
  };
  return Array.from({ length: 9 }, (_, part) => {
    const t = Math.floor((ticks * part) / 8);
    const scene = sceneAt(run, { t, hideTraitors: true });
    const spoken = Array.from({ length: n }, (__, id) => describeNode(scene, id));
    const { kicker, sentence: told } = narrationOf({ ...state, t }, run, null);
    return [draw(scene, SIZE).text, ...spoken, kicker, plainText(told)].join('\n');
  });
}

test('with hidden roles, two traitors who send the same messages look the same', () => {
  const run = 'v=1&alg=om&n=5&m=1&adv=honest&messengers=each&bad=';
  assert.deepEqual(shown(`${run}2`), shown(`${run}4`));
  assert.notDeepEqual(shown(`${run}2`), shown(`${run.replace('honest', 'flip')}4`));
});

test('the possible choices contain every general who did not pass on what it heard', () => {
  const two = open('v=1&alg=om&n=6&m=1&bad=2.4&adv=flip');
  assert.deepEqual(checkAccusation(two, [2, 4]), { fits: true, fitting: 1, all: 15 });
  assert.equal(checkAccusation(two, [2, 3]).fits, false);
  const honest = open('v=1&alg=om&n=5&m=1&bad=2&adv=honest');
  assert.deepEqual(checkAccusation(honest, [3]), { fits: true, fitting: 5, all: 5 });
  const silent = open('v=1&alg=om&n=5&m=1&bad=2&adv=silent');
  assert.deepEqual(checkAccusation(silent, [3]), { fits: false, fitting: 1, all: 5 });
});

test('every game can be played, and the date chooses the puzzle of the day', async () => {
  assert.equal(textOfDay(new Date(2025, 0, 31)), liesText(20250131));
  assert.equal(textOfDay(new Date(2025, 1, 2)), accuseText(20250202));
  const core = { preview: parse, ask };
  for (const number of [0, 1, 20250131, 2 ** 32 - 1]) {
    const lesson = parseLesson(accuseText(number));
    assert.ok(lesson.steps[0].accusation);
    assert.deepEqual(await problemsOfRuns(lesson, core), []);
  }
  for (const text of new Set(Array.from({ length: 840 }, (_, number) => liesText(number)))) {
    const lesson = parseLesson(text);
    assert.deepEqual(await problemsOfRuns(lesson, core), []);
    assert.deepEqual(await problemsOfAnswers(lesson, core), [], text);
  }
});

test('the roles stay hidden until the reader has accused', () => {
  const accusing = reduce(INITIAL_STATE, { type: 'lesson', change: { phase: 'accusing' } });
  assert.equal(accusing.hideTraitors, true);
  assert.equal(reduce(accusing, { type: 'hideTraitors', on: false }).hideTraitors, true);
  const over = reduce(accusing, { type: 'lesson', change: { phase: 'done' } });
  assert.equal(over.hideTraitors, false);
});
