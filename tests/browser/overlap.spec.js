// No text of the page covers another one, and none is cut off: on six screens, at the start, after
// a step and at the end. The button that plays the run is in view. tests/page/overlap.test.js
// checks the texts in the animation. LONG_TESTS=1 checks every example.

import { expect, test } from './support/test.js';
import { scenarios } from '../page/support/scenarios.js';
import { LONG } from '../page/support/long.js';
import { UNSENT } from '../page/support/pictures.js';

/** @typedef {import('@playwright/test').Page} Page */

const SCREENS = [
  [1440, 900],
  [1024, 768],
  [390, 844],
  [390, 664],
  [720, 600],
  [740, 330],
];
const SAMPLE = ['seven-two', 'crash-gossip'];
const names = [...scenarios().keys()].filter(
  (name) => !UNSENT.includes(name) && (LONG || SAMPLE.includes(name)),
);

/** Runs in the page. @returns {string[]} what lies on what, and what is cut off */
function troubles() {
  /** @typedef {{ text: string, node: Text, box: DOMRect }} Line */
  /** @type {Line[]} */
  const lines = [];
  /** @type {string[]} */
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const area = (/** @type {DOMRect} */ { width, height }) => width * height;
  /** @param {DOMRect} a @param {DOMRect} b */
  function shared(a, b) {
    const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
    return new DOMRect(
      x,
      y,
      Math.max(0, Math.min(a.right, b.right) - x),
      Math.max(0, Math.min(a.bottom, b.bottom) - y),
    );
  }
  while (walker.nextNode()) {
    const node = /** @type {Text} */ (walker.currentNode);
    const parent = /** @type {Element} */ (node.parentElement);
    const isSeen =
      node.data.trim() &&
      !parent.closest('.unseen, canvas, option, script, noscript') &&
      parent.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true });
    if (!isSeen) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const whole of range.getClientRects()) {
      let box = whole;
      let mayBeCut = false;
      for (let el = /** @type {Element | null} */ (parent); el; el = el.parentElement) {
        const style = getComputedStyle(el);
        if (style.overflowX === 'visible' && style.overflowY === 'visible') continue;
        if (el === document.body || el === document.documentElement) break;
        box = shared(box, el.getBoundingClientRect());
        mayBeCut ||=
          style.textOverflow === 'ellipsis' ||
          /auto|scroll/.test(style.overflow) ||
          style.clipPath !== 'none';
      }
      const text = node.data.trim().slice(0, 40);
      if (!mayBeCut && (area(box) < 0.9 * area(whole) || whole.right > innerWidth + 1)) {
        found.push(`“${text}” is cut off`);
      }
      if (area(box) > 0) lines.push({ text, node, box });
    }
  }
  lines.forEach((one, position) =>
    lines.slice(position + 1).forEach((other) => {
      const { width, height } = shared(one.box, other.box);
      // The boxes of lines are higher than their letters.
      if (one.node !== other.node && width > 2 && height > 6) {
        found.push(`“${one.text}” lies on “${other.text}”`);
      }
    }),
  );
  const [status, timeline] = ['.status', '.timeline'].map((one) =>
    /** @type {Element} */ (document.querySelector(one)).getBoundingClientRect(),
  );
  if (shared(status, timeline).height > 1) found.push('the timeline covers the verdicts');
  return found;
}

for (const name of names) {
  test(`no text covers another one around ${name}`, async ({ page }) => {
    await page.goto(`./#${scenarios().get(name)}`);
    await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
    for (const [width, height] of SCREENS) {
      await page.setViewportSize({ width, height });
      await page.evaluate(() => window.scrollTo(0, 0));
      await expect(page.locator('.tool-play')).toBeInViewport({ ratio: 1 });
      for (const key of ['Home', 'ArrowRight', 'End']) {
        await page.keyboard.press(key);
        await expect
          .poll(() => page.evaluate(troubles), `${key} at ${width} x ${height}`)
          .toEqual([]);
      }
    }
  });
}
