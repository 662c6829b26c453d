// Checks a page with axe, by the rules of WCAG 2.2 AA.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect } from '@playwright/test';

/** @import { Page } from '@playwright/test' */

const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core'), 'utf8');
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/**
 * @param {Page} page
 * @param {string[]} rules by tag or name
 * @returns {Promise<string[]>} each rule with what breaks it
 */
async function complaints(page, rules) {
  // Transitions of colours must have ended.
  await page.evaluate(async () => {
    await new Promise((go) => {
      requestAnimationFrame(() => requestAnimationFrame(go));
    });
    const changes = document.getAnimations().filter((one) => one instanceof CSSTransition);
    await Promise.allSettled(changes.map(({ finished }) => finished));
  });
  const { violations } = await page.evaluate(
    (runOnly) => Reflect.get(window, 'axe').run({ runOnly }),
    rules,
  );
  return violations.flatMap((/** @type {any} */ { id, nodes }) =>
    nodes.map(
      (/** @type {any} */ { target, failureSummary }) =>
        `${id}: ${target.join(' ')}: ${failureSummary}`,
    ),
  );
}

/**
 * Checks the page in light colours, and then in dark ones, where only the contrast can differ.
 * @param {Page} page
 */
export async function expectAccessible(page) {
  await page.evaluate(SOURCE);
  await page.emulateMedia({ colorScheme: 'light' });
  expect(await complaints(page, TAGS)).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await complaints(page, ['color-contrast'])).toEqual([]);
}
