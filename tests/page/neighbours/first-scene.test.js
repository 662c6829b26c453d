// The first scene of the neighbours must fit the lesson, and show what a liar does, whichever node
// the user picks.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstLiars } from '../../../www/algorithms/neighbours/controls.js';
import { EXAMPLES } from '../../../www/store/examples.js';
import { withParams } from '../../../www/scenario/text.js';
import { recordOf } from '../claims/record.js';
import { parse } from '../support/core.js';
import { lessonOf } from '../support/lessons.js';

const FIRST_SCENE = String(EXAMPLES.find(({ algorithm }) => algorithm === 'neighbours')?.text);

test('any liar of the first scene tells its neighbours different values', () => {
  const { parsed } = parse(FIRST_SCENE);
  for (let liar = 0; liar < parsed.n; liar++) {
    const scenario = withParams(FIRST_SCENE, { ...firstLiars(parsed), faulty: liar, rounds: 1 });
    const votes = recordOf(scenario).messages.filter(({ from }) => from === liar);
    assert.equal(new Set(votes.map(({ value }) => value)).size, 2, scenario);
  }
});

test('the first scene follows the rule that the lesson teaches', () => {
  const rule = (/** @type {string} */ text) => {
    const { update, tie, rule, own_vote, sample } = parse(text).parsed.values;
    return { update, tie, rule, own_vote, sample };
  };
  assert.deepEqual(rule(FIRST_SCENE), rule(lessonOf('neighbours').steps[0].scenario));
});
