// The generals' Story says each thing once, and a run in lockstep is measured in rounds.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultText } from '../../../www/ui/fault-menus.js';
import { storyList } from '../../../www/views/story/list.js';
import { inspect, load, storeAt, storyTexts } from '../support/store.js';
import { markupOf } from '../support/template.js';

const LIES = 'n=4&faulty=3&strategy=honest&schedule=alter-3-to-1-says-r,alter-3-to-2-says-r';

test('Story, Details and the schedule have milliseconds only where the time matters', () => {
  for (const [settings, hasTimes] of [
    [`om&messengers=lockstep&${LIES}`, false],
    [`sm&${LIES}`, false],
    [`om&messengers=each&${LIES}`, true],
    [`sm&${LIES},crash-1-at-20ms`, true],
    [`sm&${LIES},delay-1-to-2-by-1ms`, true],
    [`sm&${LIES}&until=24ms`, true],
  ]) {
    const scenario = `v=2&alg=${settings}`;
    const store = storeAt(scenario, 1);
    const run = store.run() ?? assert.fail();
    const texts = {
      story: markupOf(storyList(store, run.ui.story(run))),
      details: inspect(store, { kind: 'message', id: 4 }),
      schedule: String(run.report.schedule?.map((entry) => faultText(run, entry))),
    };
    for (const [view, text] of Object.entries(texts))
      assert.equal(/\d\sms/.test(text), hasTimes, `${view} of ${scenario}`);
  }
});

test('no two entries differ only in their numbers', () => {
  for (const settings of [`om&${LIES}`, 'om&n=5&m=3', 'sm&n=5&faulty=0,4&strategy=split']) {
    const scenario = `v=2&alg=${settings}&messengers=lockstep`;
    const patterns = storyTexts(load(scenario)).map((text) => text.replace(/\d+/g, '#'));
    assert.deepEqual(patterns, [...new Set(patterns)], scenario);
  }
});
