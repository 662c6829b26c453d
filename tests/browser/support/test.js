// Playwright's `test`, which also fails if a page or frame asks for an unknown translation, or
// leaves out one of its arguments. The page itself only logs that.

import { test as base, expect } from '@playwright/test';
import { t } from '../../../www/i18n/index.js';

export { expect };

const TRANSLATION_ERROR = /^Translation /;
// In Node, `t` throws the message that it logs in a browser. If that message is reworded, this fails
// instead of letting the check below match nothing.
expect(() => t('no-such-key')).toThrow(TRANSLATION_ERROR);

export const test = base.extend({
  context: async ({ context }, use) => {
    const mistakes = new Set();
    context.on('console', (message) => {
      if (TRANSLATION_ERROR.test(message.text())) mistakes.add(message.text());
    });
    await use(context);
    expect([...mistakes]).toEqual([]);
  },
});
