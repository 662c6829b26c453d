// The events in German. As on the page, the language is set before the modules with sentences load.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatPercent, setLanguage, t } from '../../www/i18n/index.js';
import { programIn } from '../../www/programs/library.js';
import { eventText } from '../../www/ui/events.js';
import { slowTest } from './support/slow-test.js';
import { load } from './support/store.js';

await setLanguage('de');
const { tellEverything } = await import('./support/sentences.js');
const { coloredText, plainText } = await import('../../www/ui/values.js');

/** @param {string} scenario */
function eventsOf(scenario) {
  const run = load(scenario);
  return Array.from(run.trace.events.time, (_, event) => plainText(eventText(run, event)));
}

slowTest('every event of every shipped run is a German sentence', () => {
  const { kinds, count } = tellEverything();
  assert.ok(kinds.size > 25 && count > 10_000, `${kinds.size} kinds, ${count} events`);
});

test('the commander has an article in every case, a general has none', () => {
  const events = eventsOf('v=2&alg=om&n=4&m=2&faulty=2');
  for (const sentence of [
    'Ein Bote ritt mit der Nachricht „Angriff“ von General 1 zu General 3.',
    'Ein Bote ritt mit der Nachricht „Angriff“ vom Befehlshaber zu General 3.',
    'General 3 hörte vom Befehlshaber: Angriff.',
  ]) {
    assert.ok(events.includes(sentence), sentence);
  }
});

test('the signers of a message are named in their order', () => {
  const program = encodeURIComponent(programIn('alg=signed-messages'));
  assert.match(
    eventsOf(`v=2&alg=program&n=4&t=0&f=1&problem=broadcast&py=${program}`).join(),
    /ist signiert von Knoten 0, dann von Knoten 2\./,
  );
});

test('a value without its own wording has its German name', () => {
  assert.equal(plainText('{a} oder {r}'), 'Angriff oder Rückzug');
  assert.equal(coloredText('{a:den Angriff}').length, 1);
});

test('nouns agree with their numbers, which have points and commas', () => {
  assert.equal(t('details-all-messages', { all: 1 }), '1 Nachricht');
  assert.equal(t('details-all-messages', { all: 2080 }), '2.080 Nachrichten');
  assert.equal(formatPercent(1 / 3), '33,3\u00a0%');
});
