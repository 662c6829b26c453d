// A run whose program fails has no verdict on the page. The program here decides before it fails,
// so that the run would look like a success.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runState } from '../../www/store/map.js';
import { encodeValue } from '../../www/trace/scenario.js';
import { narrationOf } from '../../www/views/narration/view.js';
import { itemResults } from '../../www/views/table/item-results.js';
import { verdicts } from '../../www/views/verdicts.js';
import { run, sample } from './support/core.js';
import { load, storeAt } from './support/store.js';
import { markupOf } from './support/template.js';

const PROGRAM = encodeValue("def start(me):\n    me.decide('a')\n    1//0\n");
const ALONE = `v=1&alg=program&n=1&py=${PROGRAM}`;
const AFTER_GOSSIP = `v=1&alg=gossip&n=7&produce_count=1&then=program&py=${PROGRAM}`;

test('the error takes the place of the verdicts and of the last sentence', () => {
  for (const text of [ALONE, AFTER_GOSSIP]) {
    const store = storeAt(text, 1);
    const shown = markupOf(verdicts(store.state(), store.run()));
    assert.deepEqual(shown.match(/data-verdict-name=\w+/g), ['data-verdict-name=error']);
    assert.match(narrationOf(store.state(), store.run(), null).sentence, /^Node 0.*line 3/);
  }
  assert.deepEqual(itemResults(load(AFTER_GOSSIP), Infinity), []);
});

test('many runs count their errors, and a cell of the map opens the first', () => {
  const outcome = sample(ALONE, 5);
  assert.equal(outcome.errors, 5);
  assert.ok(!('agreed' in outcome.verdicts));
  const { kind, shows } = runState({ outcome }, 'agreed');
  assert.equal(kind, 'error');
  assert.equal(run(shows ?? '').report.verdict, null);
});
