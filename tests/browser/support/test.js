// Playwright's `test`, which also fails if a page or frame asks for an unknown sentence, or leaves
// out one of its arguments. The page itself only logs that.

import { test as base, expect } from '@playwright/test';

export { expect };

export const test = base.extend({
  context: async ({ context }, use) => {
    const mistakes = new Set();
    context.on('console', (message) => {
      if (message.text().startsWith('Sentence ')) mistakes.add(message.text());
    });
    await use(context);
    expect([...mistakes]).toEqual([]);
  },
});
