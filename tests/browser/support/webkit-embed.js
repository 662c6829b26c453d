// embed.html in WebKit: from a server, from a disk, in frames, and attacked from inside.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ATTACK, STOPPED, tour, TOURED, WATCH } from './attacks.js';
import { fileOf, FOUR, FOUR_DIGEST, sandbox, srcdoc } from './embeds.js';

const DIGEST = 'return document.querySelector("[data-digest]")?.dataset.digest ?? ""';

/**
 * @param {() => import('./webkit.js').Browser} browser
 * @param {() => string} site
 */
export function embedTests(browser, site) {
  /** @param {string} url */
  async function digestAt(url) {
    await browser().open('about:blank');
    await browser().open(url);
    return browser().until(DIGEST);
  }

  test('from a server and from a disk the embed’s run has its digest', async () => {
    for (const from of [`${site()}embed.html`, fileOf('embed.html')]) {
      assert.equal(await digestAt(`${from}#${FOUR}`), FOUR_DIGEST, from);
    }
  });

  test('in a sandbox and in a srcdoc it is the same run', async () => {
    for (const html of [
      sandbox(`${site()}embed.html#${FOUR}`),
      srcdoc(`?controls=basic#${FOUR}`),
    ]) {
      await browser().open(`${site()}hosts/empty.html`);
      await browser().evaluate(`document.body.innerHTML = ${JSON.stringify(html)}`);
      await browser().enter(0);
      assert.equal(await browser().until(DIGEST), FOUR_DIGEST);
    }
  });

  for (const target of ['index.html', 'embed.html']) {
    test(`the policy stops six attacks on ${target}, and nothing else`, async () => {
      await digestAt(`${site()}${target}#${FOUR}`);
      await browser().evaluate(WATCH);
      const been = /** @type {string[]} */ (await browser().evaluate(`return (${tour})()`));
      assert.ok(been.length >= TOURED, been.join(', '));
      assert.deepEqual(await browser().evaluate('return window.attacks.stopped'), []);
      await browser().evaluate(ATTACK);
      assert.equal(await browser().until('return window.attacks.over'), true);
      const { came, stopped } = /** @type {any} */ (
        await browser().evaluate('return window.attacks')
      );
      assert.deepEqual(came, []);
      for (const directive of STOPPED) assert.match(stopped.join('\n'), directive);
    });
  }
}
