// What can differ between browsers, in WebKit: digests, workers, frames, storage and input.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { pack } from '../../www/platform/packed-text.js';
import { run } from '../page/support/core.js';
import { longestProgram } from '../page/support/longest-program.js';
import { sabotaged, serve } from './support/site.js';
import { goldenLinks, otherDigests, programGroups, steps, walk } from './support/hostile-links.js';
import { launch } from './support/webkit.js';
import { embedTests } from './support/webkit-embed.js';

/** @type {Awaited<ReturnType<typeof serve>>} */
let site;
/** @type {import('./support/webkit.js').Browser} */
let browser;

before(async () => {
  site = await serve();
  browser = await launch();
});
after(async () => {
  await browser?.close();
  await site?.close();
});

const DIGEST = 'return document.querySelector("[data-digest]")?.dataset.digest ?? ""';

/**
 * Opens links one after the other in a page that is never reloaded.
 * @param {import('./support/hostile-links.js').Step[]} links
 */
async function walkAll(links) {
  await browser.open('about:blank');
  await browser.open(`${site.url}#v=2&alg=om&n=4`);
  await browser.until(DIGEST);
  // This driver ends a script that takes too long, so the links are opened in groups.
  for (let at = 0; at < links.length; at += 3) {
    const portion = JSON.stringify(links.slice(at, at + 3));
    assert.deepEqual(await browser.evaluate(`return (${walk})(${portion})`), []);
  }
}

test('every shipped scenario has the same digest as natively', () => walkAll(goldenLinks()));

test('programs have the same digests as natively in random scenarios', async () => {
  await browser.open(`${site.url}hosts/empty.html`);
  for (const runs of programGroups()) {
    const script = `return (${otherDigests})(${JSON.stringify(runs)})`;
    assert.deepEqual(await browser.evaluate(script), []);
  }
});

test('every hostile link is explained, and the next valid one runs', () => walkAll(steps()));

test('the longest program stays in the address, and opens from there and in a frame', async () => {
  const text = `v=2&alg=program&n=4&py=${encodeURIComponent(longestProgram())}`;
  const { digest } = run(text).report;
  await browser.open('about:blank');
  await browser.open(`${site.url}#v=2&z=${pack(text.replace('v=2&', ''))}`);
  const hash = await browser.until('return location.hash.includes("&py=") && location.hash');
  for (const file of ['', 'embed.html']) {
    await browser.open('about:blank');
    await browser.open(`${site.url}${file}${hash}`);
    assert.equal(await browser.until(DIGEST), digest);
  }
});

embedTests(
  () => browser,
  () => site.url,
);

test('a program and a typed line are there at the next visit', async () => {
  const find = (/** @type {string} */ selector) => `document.querySelector('${selector}')`;
  const places = [
    [
      '?view=code#v=2&alg=program&n=4',
      `${find('.program-editor')}?.shadowRoot?.querySelector('.cm-content')`,
    ],
    ['#lesson=own-rule.3', find('.missing-line input')],
  ];
  // Another port has another storage, so other tests do not find these drafts.
  const own = await serve();
  try {
    for (const [address, field] of places) {
      const visit = async () => {
        await browser.open('about:blank');
        await browser.open(own.url + address);
        await browser.until(DIGEST);
        await browser.until(`return Boolean(${field})`);
      };
      await visit();
      await browser.evaluate(`${field}.focus(); document.execCommand('insertText', false, 'mine')`);
      await visit();
      assert.match(
        String(await browser.evaluate(`return ${field}.value ?? ${field}.textContent`)),
        /mine/,
      );
    }
  } finally {
    await own.close();
  }
});

test('a core that fails is replaced, with the scenario kept and a report to copy', async () => {
  const broken = await serve({ core: sabotaged() });
  const sound = 'v=2&alg=om&n=4&m=1&faulty=3';
  try {
    for (const way of ['panic', 'overflow', 'memory']) {
      await browser.open('about:blank');
      await browser.open(`${broken.url}#${sound}&x_sabotage=${way}`);
      const report = String(
        await browser.until(
          'return document.querySelector(".notice:not([data-code=QUIET])")?.textContent ?? ""',
        ),
      );
      assert.ok(report.includes(way === 'memory' ? '256 MB' : `x_sabotage=${way}`), report);
      await browser.evaluate(`window.location.hash = "${sound}"`);
      assert.equal(await browser.until(DIGEST), run(sound).report.digest);
    }
  } finally {
    await broken.close();
  }
});
