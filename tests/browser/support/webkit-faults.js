// Faults and the map in WebKit: a general becomes a traitor and loyal again, and a small map
// is computed and opens a run. The other browsers test the details.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { run } from '../../page/support/core.js';

/** @typedef {import('./webkit.js').Browser} Browser */

const SEVEN = 'v=1&alg=om&n=7&t=1&m=1&messengers=each&adv=flip';
const GENERALS = 'v=1&alg=om&n=4&bad=3&order=a';

const DIGEST = 'return document.querySelector("[data-digest]")?.dataset.digest ?? ""';
/** JavaScript that is true if the page shows this digest.
 * @param {string} digest */
const isRun = (digest) => `return document.querySelector("[data-digest]")?.dataset.digest ===
  "${digest}"`;
/** @param {string} selector */
const press = (selector) => `const found = document.querySelector('${selector}');
  if (found && !found.disabled) found.click();
  return found !== null;`;
const CHOOSE = `const canvas = document.querySelector("#stage canvas");
  canvas.focus();
  for (let i = 0; i < 2; i++) {
    canvas.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
  }`;
/** @param {string} selector @param {string} text */
const fill = (selector, text) => `const field = document.querySelector('${selector}');
  field.value = '${text}';
  field.dispatchEvent(new Event("input", { bubbles: true }));
  field.dispatchEvent(new Event("change", { bubbles: true }));`;

/** @param {() => Browser} browser @param {() => string} url of the site */
export function faultTests(browser, url) {
  /** @param {string} scenario */
  async function open(scenario) {
    await browser().open('about:blank');
    await browser().open(`${url()}#${scenario}`);
    await browser().until(DIGEST);
  }

  test('a general becomes a traitor, and undo makes it loyal again', async () => {
    await open(`${SEVEN}&at=4000`);
    const before = run(SEVEN).report.digest;
    assert.equal(await browser().until(isRun(before)), true);
    await browser().evaluate(CHOOSE);
    assert.equal(await browser().until(press('[data-fault=turn]')), true);
    const made = String(
      await browser().until('return /do=\\d+-turn-1/.exec(window.location.hash)?.[0] ?? ""'),
    );
    assert.match(made, /^do=\d+-turn-1$/);
    const after = run(`${SEVEN}&${made}`).report.digest;
    assert.notEqual(after, before);
    assert.equal(await browser().until(isRun(after)), true);
    await browser().evaluate(press('#undo button[aria-label=Undo]'));
    assert.equal(await browser().until(isRun(before)), true);
  });

  test('a small map is computed, and a broken cell opens its run', async () => {
    await open(GENERALS);
    await browser().evaluate(press('#tab-runs'));
    await browser().until('return document.querySelector("[data-map]") !== null');
    await browser().evaluate(fill('[data-seeds]', '20'));
    await browser().evaluate(fill('[data-values=across]', '1, 2'));
    await browser().evaluate(fill('[data-values=down]', '6, 7'));
    const kinds = `const cells = [...document.querySelectorAll("[role=gridcell]")];
      const kinds = cells.map(({ dataset }) => dataset.kind);
      const done = document.querySelector("[data-map=idle]") && !kinds.includes("pending");
      return done && kinds.length === 4 ? kinds : null`;
    const [, broken, ...held] = /** @type {string[]} */ (await browser().until(kinds));
    assert.match(broken, /some|most/, 'six generals cannot bear two traitors');
    assert.deepEqual(held, ['theorem', 'theorem']);
    await browser().evaluate('document.querySelectorAll("[role=gridcell]")[1].click()');
    assert.equal(
      await browser().until('return /n=6.*adv=scripted.*say=/.test(window.location.hash)'),
      true,
    );
  });
}
