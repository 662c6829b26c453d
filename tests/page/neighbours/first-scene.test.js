// The first scene of the neighbours must show what a liar does, whichever node the user picks.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstLiars } from '../../../www/algorithms/neighbours/controls.js';
import { EXAMPLES } from '../../../www/store/examples.js';
import { withParams } from '../../../www/trace/scenario.js';
import { recordOf } from '../claims/record.js';
import { parse } from '../support/core.js';

test('any liar of the first scene tells its neighbours different values', () => {
  const text = String(EXAMPLES.find(({ algorithm }) => algorithm === 'neighbours')?.text);
  const { parsed } = parse(text);
  for (let liar = 0; liar < parsed.n; liar++) {
    const scenario = withParams(text, { ...firstLiars(parsed), faulty: liar, rounds: 1 });
    const votes = recordOf(scenario).messages.filter(({ from }) => from === liar);
    assert.equal(new Set(votes.map(({ value }) => value)).size, 2, scenario);
  }
});
