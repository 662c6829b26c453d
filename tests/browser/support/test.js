// Playwright's `test`, which also fails if a page or frame asks for an unknown translation, or
// leaves out one of its arguments. The page itself only logs that.

import { test as base, expect } from '@playwright/test';
import { t } from '../../../www/i18n/index.js';

export { expect };

const TRANSLATION_ERROR = /^Translation /;
// In Node, `t` throws the message that it logs in a browser. If that message is reworded, this fails
// instead of letting the check below match nothing.
expect(() => t('no-such-key')).toThrow(TRANSLATION_ERROR);

/**
 * A test presses buttons faster than any user, so a lesson would take its presses for double clicks.
 * This makes each press seem to come after a long pause.
 */
function slowDownPresses() {
  Object.defineProperty(MouseEvent.prototype, 'timeStamp', { value: Infinity });
}

/** On a busy machine, any chart can reach the time after which it waits for the user. */
function continueCharts() {
  const press = () => document.querySelector('[data-sweep=stopped] button')?.click();
  new MutationObserver(press).observe(document, { subtree: true, attributeFilter: ['data-sweep'] });
}

/**
 * Adapts the pages of a context to the pace of a test.
 * @param {import('@playwright/test').BrowserContext} context
 * @returns {Promise<Set<string>>} collects the mistakes in translations that its pages log
 */
export async function prepare(context, { keepsTimeStamps, keepsChartsStopped } = {}) {
  if (!keepsChartsStopped) await context.addInitScript(continueCharts);
  if (!keepsTimeStamps) await context.addInitScript(slowDownPresses);
  const mistakes = new Set();
  context.on('console', (message) => {
    if (TRANSLATION_ERROR.test(message.text())) mistakes.add(message.text());
  });
  return mistakes;
}

export const test = base.extend({
  keepsTimeStamps: [false, { option: true }],
  keepsChartsStopped: [false, { option: true }],
  context: async ({ context, keepsTimeStamps, keepsChartsStopped }, use) => {
    const mistakes = await prepare(context, { keepsTimeStamps, keepsChartsStopped });
    await use(context);
    expect([...mistakes]).toEqual([]);
  },
});
