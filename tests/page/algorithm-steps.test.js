// The pages about the built-in algorithms list their steps and their sources.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadUi } from '../../www/app/algorithms.js';
import { helpKeyPrefix } from '../../www/i18n/core-texts.js';
import { translationKeySuffixes } from '../../www/i18n/index.js';
import { describe } from './support/core.js';
import './support/store.js';

test('every built-in algorithm has steps, and names its sources', async () => {
  const builtIn = translationKeySuffixes('core-algorithms.');
  for (const { name, family } of describe().algorithms.filter(({ name }) =>
    builtIn.includes(name),
  )) {
    assert.ok((await loadUi({ algorithm: name, family })).sources.length > 1, name);
    assert.ok(translationKeySuffixes(`about-${helpKeyPrefix(name)}.step-`).length > 1, name);
  }
});
