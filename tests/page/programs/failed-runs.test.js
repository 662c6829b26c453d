// Errors in a program or in a property. The program here decides before it fails,
// so that the run would look like a success.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cellText } from '../../../www/views/many-runs/texts.js';
import { encodeValue } from '../../../www/scenario/text.js';
import { badges } from '../../../www/views/verdicts.js';
import { run, sample } from '../support/core.js';
import { sentenceIn, storeAt } from '../support/store.js';

const PROGRAM = encodeValue("def start(me):\n    me.decide('a')\n    1//0\n");
const ALONE = `v=2&alg=program&n=1&py=${PROGRAM}`;

test('the error has a badge and is the last sentence, and no property holds', () => {
  for (const text of [ALONE, ALONE.replace('n=1', 'n=3')]) {
    const store = storeAt(text, 1);
    const shown = badges(store.run() ?? assert.fail(), store.state().now);
    assert.equal(shown.at(-1)?.name, 'error');
    assert.equal(shown.find(({ name }) => name === 'termination')?.verdict, 'open');
    assert.match(sentenceIn(store), /Node 0 stopped.*line 3/);
  }
});

test('many runs count their errors, and each of them opens', () => {
  const runs = sample(ALONE, 'agreement', 5);
  assert.match(cellText('', runs), /5 of 5 runs: an error in the program/);
  assert.ok(run(`${runs.scenario}&seed=${runs.seeds[0]}`).report.output?.error);
});

test('an error in a property is not called an error of the program', () => {
  const py = "def start(me):\n    me.decide('a')\ndef invariant_odd(nodes):\n    return 1 // 0\n";
  const store = storeAt(`v=2&alg=program&n=1&inputs=a&py=${encodeValue(py)}`, 1);
  const shown = badges(store.run() ?? assert.fail(), store.state().now);
  assert.deepEqual(shown.map(({ name, verdict }) => `${name} ${verdict}`).slice(2), [
    'termination held',
    'invariant_odd open',
    'property_error violated',
  ]);
  const sentence = sentenceIn(store);
  assert.match(sentence, /^At 0 ms, the property “odd” raises an error\. .*line 4/);
});

test('no integer is too large for the page, wherever a program puts it', () => {
  for (const number of ['2**53 - 1', '2**53', '-2**53', '2**63 - 1', '2**64']) {
    const py = `N = ${number}
def start(me):
    me.kept = N
    me.send(0, N)
    me.decide(N)
def receive(me, message):
    print(N)
def measure_n(nodes):
    return N
`;
    const { report } = run(`v=2&alg=program&n=1&py=${encodeValue(py)}`);
    assert.ok(!report.output.error, number);
    assert.equal(Boolean(report.property_error), number !== '2**53 - 1', number);
  }
});
