// The general statements of the lessons, the decks and the view "How it works": what is bold, what a
// summary says, and what an algorithm guarantees and assumes. statements/texts.js finds them, and each
// must be quoted in that folder. An entry says why its statements are true: a search finds no
// counterexample, a run is an example, or a paper proves them. Definitions and descriptions need no entry.
//
// Draw the scenarios of a search from the words of the statement, not from the run of its step. Only
// the model goes without saying: nothing fails that the lesson or deck has not introduced.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RANDOMISED } from './statements/ben-or.js';
import { GENERALS } from './statements/generals.js';
import { NEIGHBOURS } from './statements/neighbours.js';
import { PAYMENTS } from './statements/payments.js';
import { PROGRAMS } from './statements/programs.js';
import { readStatements } from './statements/texts.js';
import { answer, counterexample, TRIES } from './statements/trials.js';

const ENTRIES = [...GENERALS, ...NEIGHBOURS, ...RANDOMISED, ...PAYMENTS, ...PROGRAMS];
/** A search that must succeed ends at its first counterexample, so a high limit costs nothing. */
const TRIES_WITHOUT_CONDITION = 500;

test('each general statement is quoted in an entry, and each quotation is still in use', () => {
  const { required, all } = readStatements();
  const quoted = ENTRIES.flatMap(({ says }) => says);
  const withoutEntry = required.filter((sentence) => !quoted.includes(sentence));
  const unused = quoted.filter((sentence) => !all.includes(sentence));
  assert.deepEqual({ withoutEntry, unused }, { withoutEntry: [], unused: [] });
});

for (const { says, always, butNot, examples, source, tries = TRIES } of ENTRIES)
  test(says[0], () => {
    assert.ok(always || examples || source, 'the statement needs a search, an example or a source');
    if (always) assert.equal(counterexample(always, tries), undefined);
    if (butNot)
      assert.ok(
        counterexample(butNot, TRIES_WITHOUT_CONDITION),
        'nothing fails without the condition',
      );
    for (const [scenario, query] of examples ?? [])
      assert.equal(answer(query, `v=2&alg=${scenario}`), 'yes', scenario);
  });
