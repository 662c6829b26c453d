// A list of cases that the reader wrote becomes scenarios, or is refused.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NO_SWEEP } from '../../www/store/state.js';
import {
  casesOf,
  caseText,
  readCases,
  sharedBy,
  sweepText,
} from '../../www/store/commands/sweep.js';
import { runState } from '../../www/store/map.js';
import { reduce } from '../../www/store/reducer.js';
import { sweepView } from '../../www/views/sweep.js';
import { describe, parse, sample } from './support/core.js';
import { storeAt } from './support/store.js';
import { markupOf } from './support/template.js';

/** The view after some cases ran with a scenario. @param {string} text @param {string} now the
 * scenario on the page @param {string | null} [strategy] what the reader chose */
function viewAfter(text, now, strategy = null) {
  const shared = sweepText({ sweep: { ...NO_SWEEP, strategy }, scenario: text });
  const rows = [
    ['4', '2'],
    ['4', '3'],
  ].map(([n, t]) => {
    const scenario = caseText(shared, { n, t });
    return { cell: { n, t }, scenario, preview: null, outcome: sample(scenario, 40) };
  });
  const store = storeAt(now, 0, {
    description: describe(),
    sweep: { ...NO_SWEEP, strategy, rows, text: shared },
  });
  return markupOf(sweepView(store, /** @type {any} */ ({})));
}

const PROGRAM = 'v=2&alg=program&n=4&faulty=3&strategy=equivocate';

test('pairs of n and t are read in several notations, and other text is refused', () => {
  const notebook = [
    { n: '9', t: '3' },
    { n: '4', t: '2' },
  ];
  for (const text of ['9,3; 4,2', '(9, 3),\n(4, 2)', '9,3;4,2;']) {
    assert.deepEqual(readCases(text), notebook, text);
  }
  for (const text of ['', '9', '9,3,4', 'nine, three', '-1,2', '9,3 4,2', '1,2;'.repeat(101)]) {
    assert.equal(readCases(text), null, text);
  }
});

test('a case keeps the shared parameters and drops those that fit only one run', () => {
  const scenario = 'v=2&alg=om&n=7&faulty=1,2&m=2&rule=flat&title=Seven&at=0.017ms&seed=5';
  assert.equal(sharedBy(scenario), 'v=2&alg=om&rule=flat&seed=5');
  assert.equal(caseText(scenario, { n: '9', t: '3' }), 'v=2&alg=om&rule=flat&seed=5&n=9&t=3');
});

test('many runs do not keep the lies and faults that were made for one run', () => {
  const found =
    'v=2&alg=program&n=4&faulty=3&strategy=honest' +
    '&schedule=alter-3-to-0-round-1-phase-1-says-b,crash-1-at-0.009ms';
  assert.equal(caseText(found, { n: '4', t: '1' }), 'v=2&alg=program&n=4&t=1');
  const chosen =
    'v=2&alg=program&n=4&faulty=3&strategy=equivocate&schedule=alter-3-to-0-round-1-phase-1-says-b';
  assert.equal(caseText(chosen, { n: '4', t: '1' }), 'v=2&alg=program&strategy=equivocate&n=4&t=1');
});

test('results are shown only beside the scenario and the behaviour that they are about', () => {
  const shown = (/** @type {string} */ now, /** @type {string | null} */ strategy = null) =>
    viewAfter(PROGRAM, now, strategy).includes('data-case');
  assert.ok(shown(PROGRAM) && shown(`${PROGRAM}&seed=9&t=2`.replace('faulty=3&', '')));
  assert.ok(
    !shown(`${PROGRAM}&problem=broadcast`) && !shown(PROGRAM.replace('equivocate', 'flip')),
  );
  const chosen = storeAt(PROGRAM, 0, { sweep: { ...NO_SWEEP, strategy: 'same' } }).state();
  const reopened = reduce(chosen, {
    type: 'parsed',
    preview: parse(PROGRAM),
    scenario: PROGRAM,
    notices: [],
    matchesLink: true,
  });
  assert.equal(reopened.sweep.strategy, null);
});

test('results name the behaviour, what a percentage is of, and where too few are honest', () => {
  const results = viewAfter(PROGRAM, PROGRAM);
  assert.match(results, /Faulty nodes: tell every node something else\./);
  assert.equal(results.match(/only one is honest/g)?.length, 1);
  assert.match(results, /data-label=Validity><div>.*? of \d+ runs?</);
  const listed =
    'v=2&alg=program&n=4&faulty=3&strategy=honest&schedule=alter-3-to-0-round-1-phase-1-says-b';
  assert.match(viewAfter(listed, listed), /Faulty nodes: tell all the same random value\./);
});

test('the results have a column for each property, and no share where it is vacuous', () => {
  const columns = (/** @type {string} */ text) =>
    viewAfter(text, text)
      .match(/(?<=data-label=)[^>]+/g)
      ?.slice(1, 3);
  assert.deepEqual(columns('v=2&alg=majority&n=4'), ['Convergence', 'Validity']);
  // A commander who is a traitor need not be obeyed.
  const outcome = sample('v=2&alg=om&n=4&faulty=0', 5);
  assert.equal(runState({ outcome }, 'validity').kind, 'vacuous');
  assert.equal(runState({ outcome }, 'agreement').share?.share, 1);
});

test('the list begins with the scenario on the page, and keeps what the reader wrote', () => {
  const cases = (/** @type {string} */ text, sweep = NO_SWEEP) =>
    casesOf({ sweep, preview: parse(text) });
  assert.equal(cases('v=2&alg=om&n=7&t=2'), '7,2; 9,3; 4,2');
  assert.equal(cases('v=2&alg=om&n=9&t=3&rule=flat'), '9,3; 4,2');
  assert.equal(cases('v=2&alg=ben-or&n=11&t=2'), '11,2; 11,0; 11,3');
  assert.equal(cases('v=2&alg=majority&n=3&t=3'), '3,3; 3,0');
  assert.equal(cases('v=2&alg=om&n=7&t=2', { ...NO_SWEEP, cases: 'nine' }), 'nine');
  assert.ok(readCases(cases('v=2&alg=gossip&n=25')));
});
