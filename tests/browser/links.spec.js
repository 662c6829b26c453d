// What a link shows when it opens: the error about an old format, the notice about an edit, and the
// moment at which a diagram starts. Also tests which view Share puts into a frame.

import { expect, test } from './support/test.js';
import { FOUR, sandbox } from './support/embeds.js';
import { openShare } from './support/header.js';

/** @import { FrameLocator, Page } from '@playwright/test' */

const LOTTERY = 'v=2&alg=lottery&n=4&blocks=3';

/**
 * Waits until the run is shown with the playhead at one of its ends.
 * @param {Page | FrameLocator} host
 * @param {'start' | 'end'} position
 */
async function expectPlayhead(host, position) {
  const track = host.locator('.track[aria-disabled=false]');
  const tick = position === 'end' ? await track.getAttribute('aria-valuemax') : '0';
  await expect(track).toHaveAttribute('aria-valuenow', `${tick}`);
}

test('a link of version 1 gets one error, also in a frame and in German', async ({
  page,
  baseURL,
}) => {
  const old = 'v=1&alg=benor&n=7&bad=0.3&then=om';
  await page.goto(`./#${old}`);
  await expect(page.locator('.notice')).toHaveText([/old format \(v=1\)/]);
  await page.goto('./hosts/empty.html');
  await page.setContent(sandbox(`${baseURL}embed.html#controls=none&lang=de&${old}`));
  const notices = page.frameLocator('iframe').locator('.notice:visible');
  await expect(notices).toHaveText([/altes Format \(v=1\)/]);
});

test('another seed in a shared link gives one notice, without the colour of an error', async ({
  page,
}) => {
  const notices = page.locator('.notice');
  const colour = () => notices.evaluate((notice) => getComputedStyle(notice).borderLeftColor);
  await page.goto(`./#${FOUR}&seed=x`);
  const errorColour = await colour();
  for (const [ending, text] of /** @type {const} */ ([
    ['seed=2&c=0000&d=00000000', /edited or cut off/],
    ['seed=3&d=00000000', /differs from the one that was shared/],
  ])) {
    await page.goto(`./#${FOUR}&${ending}`);
    await expect(notices).toHaveText([text]);
    expect(await colour()).not.toBe(errorColour);
  }
});

for (const [address, position] of /** @type {const} */ ([
  [`?view=diagram#${FOUR}`, 'end'],
  [`#view=blocks&${LOTTERY}`, 'end'],
  [`embed.html#controls=basic&view=spacetime&${FOUR}`, 'end'],
  [`?view=diagram#${FOUR}&at=0ms`, 'start'],
  [`?view=details#${FOUR}`, 'start'],
])) {
  test(`${address} opens at the ${position} of its run`, async ({ page }) => {
    await page.goto(`./${address}`);
    await expectPlayhead(page, position);
  });
}

test('Share at the start of a run keeps that moment in its link and in the frame of a diagram', async ({
  page,
}) => {
  await page.goto(`./#${FOUR}`);
  await expectPlayhead(page, 'start');
  await page.getByRole('tab', { name: 'Diagram' }).click();
  await openShare(page, 'embed');
  const link = await page.locator('#share-link').inputValue();
  await page.locator('[name=opens]').selectOption('start');
  const code = await page.locator('#embed-code').inputValue();
  await page.goto(link);
  await expectPlayhead(page, 'start');
  await page.goto('./hosts/empty.html');
  await page.setContent(code);
  await expect(page.frameLocator('iframe').locator('.graph')).toBeVisible();
  await expectPlayhead(page.frameLocator('iframe'), 'start');
});

for (const [scenario, diagrams] of /** @type {const} */ ([
  [FOUR, ['diagram', 'spacetime']],
  [LOTTERY, ['blocks', 'spacetime']],
  ['v=2&alg=floodset&n=4', ['spacetime']],
])) {
  test(`Embed starts with the open tab, and offers only the views of ${scenario}`, async ({
    page,
  }) => {
    await page.goto(`./#${scenario}`);
    await expectPlayhead(page, 'start');
    const menu = page.locator('#dialog [name=view]');
    for (const [tab, view] of [
      ['Diagram', diagrams[0]],
      ['Details', 'details'],
      ['Story', 'stage'],
    ]) {
      await page.getByRole('tab', { name: tab }).click();
      await openShare(page, 'embed');
      await expect(menu).toHaveValue(view);
      const offered = await menu
        .locator('option')
        .evaluateAll((options) => options.map((option) => option.getAttribute('value')));
      const others = ['stage', 'story', 'details', 'events', 'many-runs', 'code'];
      expect(offered.toSorted()).toEqual([...others, ...diagrams].sort());
      // This choice must not outlast the dialog.
      await menu.selectOption('events');
      await page.keyboard.press('Escape');
    }
  });
}
