// The algorithms of the library: core and page find the same folders, and the page has what it
// needs to show each of them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { settingHelp } from '../../../www/i18n/core-texts.js';
import { t } from '../../../www/i18n/index.js';
import { withSettings } from '../../../www/lessons/settings.js';
import { LIBRARY } from '../../../www/programs/library.js';
import { scenarioOf } from '../support/library.js';
import { howItWorks } from '../../../www/programs/editor/tools.js';
import { describe, run, sample } from '../support/core.js';
import { storeAt } from '../support/store.js';
import { markupOf } from '../support/template.js';

test('core and page have the same library, and no two algorithms share a name', () => {
  const { algorithms, library } = describe();
  assert.deepEqual(
    Object.keys(library),
    LIBRARY.map(({ name }) => name),
  );
  assert.equal(new Set(algorithms.map(({ name }) => name)).size, algorithms.length);
});

for (const algorithm of LIBRARY) {
  const { name, scenarios, sources } = algorithm;
  test(`${name} runs as it does natively, and the page explains it`, () => {
    for (const [key, { digest }] of Object.entries(scenarios)) {
      assert.equal(run(scenarioOf(algorithm, key)).report.digest, digest, key);
    }
    const store = storeAt(scenarioOf(algorithm));
    const page = markupOf(howItWorks(store, /** @type {any} */ ({})));
    for (const text of [t(`about-${name}.summary`).split('[')[0], sources[0]]) {
      assert.ok(page.includes(text), text);
    }
    assert.match(settingHelp(name, 'f'), /me\.f/);
  });
}

test('a lesson can ask for the missing line of an algorithm that it names', () => {
  const exercise = 'v=2&alg=missing-line&n=4&faulty=0&strategy=equivocate';
  const solved = withSettings(exercise, { line: 'me.broadcast(message.value)' });
  assert.ok(sample(exercise, 'agreement', 50).values.includes('violated'));
  assert.ok(!sample(solved, 'agreement', 50).values.includes('violated'));
});
