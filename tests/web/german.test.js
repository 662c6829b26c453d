// The events in German. As on the page, the language is set before the modules with sentences load.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadLanguage } from '../../www/i18n/load.js';
import { strings } from '../../www/i18n/strings.js';

await loadLanguage('de');
const { tellEverything } = await import('./sentences.js');
const { coloredText, plainText } = await import('../../www/ui/colored-text.js');

/** @type {import('../../www/i18n/en/index.js').NodeNames} */
const nodeNames = {
  commander: 0,
  name: (node) => (node === 0 ? 'der Befehlshaber' : `General ${node}`),
};
/** @type {any} */
const facts = { kind: 'depart', node: 2, peer: 3, value: 0, held: 1, lie: true, path: [0, 2] };

test('every event of every shipped run is a German sentence', () => {
  const { kinds, count } = tellEverything();
  assert.ok(kinds.size > 25 && count > 10_000, `${kinds.size} kinds, ${count} events`);
});

test('the commander has an article in every case, a general has none', () => {
  const tell = (/** @type {object} */ change) =>
    plainText(strings.narration({ ...facts, ...change }, nodeNames));
  assert.equal(
    tell({}),
    'General 2 hat vom Befehlshaber Angriff gehört, sagt General 3 aber Rückzug.',
  );
  assert.equal(
    tell({ path: [0, 1, 2] }),
    'General 2 hat von General 1 Angriff gehört, sagt General 3 aber Rückzug.',
  );
  assert.equal(
    tell({ lie: false, node: 0, path: [0] }),
    'Ein Bote reitet vom Befehlshaber zu General 3 mit Rückzug.',
  );
  assert.equal(
    tell({ kind: 'arrive', node: 3, peer: 0, lie: false, path: [0] }),
    'General 3 hört vom Befehlshaber Rückzug.',
  );
});

test('a value without its own wording has its German name', () => {
  assert.equal(plainText('{a} oder {r}'), 'Angriff oder Rückzug');
  assert.equal(coloredText('{a:den Angriff}').length, 1);
});
