// The page reads each number of tests/data/typed-numbers.json as a user of its language means it, or
// says why it cannot. tests/browser/typed-numbers.spec.js tries the same table on the fields.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { setLanguage } from '../../www/i18n/index.js';
import { readNumber } from '../../www/i18n/numbers.js';
import { readNumbers } from '../../www/lessons/tasks/typed-answer.js';
import TABLE from '../data/typed-numbers.json' with { type: 'json' };

after(() => setLanguage('en'));

for (const language of ['en', 'de'])
  test(`a number is read as its writer means it, or gets a message (${language})`, async () => {
    await setLanguage(language);
    for (const { text, ...meanings } of TABLE) {
      const meant = meanings[language];
      const [whole, decimal] = ['whole', 'decimal'].map((kind) => readNumber(text, kind));
      if (typeof decimal === 'string') assert.ok(decimal.includes(text), decimal);
      else assert.equal(decimal, meant, text);
      // Nobody gives a whole number three decimal places.
      const count = Math.max(meanings.en ?? NaN, meanings.de ?? NaN);
      if (typeof whole === 'string') assert.ok(whole.includes(text), whole);
      else assert.equal(whole, count, text);
      if (meant === null || text.endsWith('k')) continue;
      assert.equal(typeof whole === 'number', Number.isInteger(count), text);
      assert.ok(typeof decimal === 'number' || meanings.en !== meanings.de, text);
      assert.ok(readNumbers(text, 'number').includes(meant), text);
    }
  });
