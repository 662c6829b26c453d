// embed.html is the whole page in one file. It works from a disk, in a sandbox, in a srcdoc and on a
// slide.

import { readFileSync } from 'node:fs';
import { expect, test } from './support/test.js';
import { openShare } from './support/header.js';
import { deckPage } from '../../www/build/decks.js';
import { pack } from '../../www/platform/packed-text.js';
import { deckOfRuns } from '../page/support/decks.js';
import { goal, lessonText, question } from '../page/support/lesson-texts.js';
import { ATTACK, STOPPED, tour, TOURED, WATCH } from './support/attacks.js';
import { fileOf, FOUR, FOUR_DIGEST, sandbox, srcdoc } from './support/embeds.js';

/** @import { FrameLocator, Page } from '@playwright/test' */

/** It violates agreement: each node decides its own input. */
const SELFISH = `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus
def start(me): me.decide(me.input)`;

/**
 * @param {Page} page
 * @returns {string[]} what goes wrong from now on
 */
function troubles(page) {
  /** @type {string[]} */
  const found = [];
  page.on('pageerror', (error) => found.push(error.message));
  page.on('console', (line) => {
    if (line.type() === 'error') found.push(line.text());
  });
  return found;
}

/** @param {Page | FrameLocator} host */
const shown = (host) => host.locator('[data-digest]').first();
/** @param {Page | FrameLocator} host */
const time = (host) => host.getByRole('slider', { name: 'Time' });

/**
 * Opens a page beside embed.html that has only this HTML.
 * @param {Page} page
 * @param {string} html
 */
async function host(page, html) {
  await page.route('**/host.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">${html}`,
    }),
  );
  await page.goto('./host.html');
  return page.frameLocator('iframe').first();
}

/** @type {Record<string, (page: Page) => Promise<Page | FrameLocator>>} */
const PLACES = {
  'from a disk': (page) => page.goto(`${fileOf('embed.html')}#${FOUR}`).then(() => page),
  'in a sandbox': (page) => host(page, sandbox(`embed.html#${FOUR}`)),
};

for (const [place, open] of Object.entries(PLACES)) {
  test(`${place}, embed.html plays a run and checks a program @firefox`, async ({ page }) => {
    const wrong = troubles(page);
    /** @type {string[]} */
    const requests = [];
    page.on('request', (request) => requests.push(request.url()));
    const embed = await open(page);
    await expect(shown(embed)).toHaveAttribute('data-digest', FOUR_DIGEST);
    await embed.locator('.tool-play').click();
    await expect(time(embed)).not.toHaveAttribute('aria-valuenow', '0');

    await embed.locator('[data-action=own-program]').click();
    await expect(embed.locator('.cm-content')).toContainText('One line is missing');
    await embed.locator('.cm-content').click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.press('Delete');
    await page.keyboard.insertText(SELFISH);
    await embed.locator('[data-action=check]').click();
    await expect(embed.locator('.workbench .check-result')).toContainText(
      'A violation of “agreement”',
    );
    expect(requests.filter((url) => !/^(blob|data):|\/(embed|host)\.html/.test(url))).toEqual([]);
    expect(wrong).toEqual([]);
  });
}

test('embed.html starts if its server names another encoding', async ({ page }) => {
  await page.route('**/embed.html*', async (route) =>
    route.fulfill({ response: await route.fetch(), contentType: 'text/html; charset=ISO-8859-1' }),
  );
  await page.goto(`./embed.html?lang=de#${FOUR}`);
  await expect(shown(page)).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(page.locator('#tab-many-runs')).toHaveText('Viele Läufe');
});

test('embed.html starts if its host strips indentation', async ({ page }) => {
  const body = readFileSync(new URL(fileOf('embed.html')), 'utf8').replace(/^\s+/gm, '');
  await page.route('**/embed.html', (route) => route.fulfill({ body, contentType: 'text/html' }));
  await page.goto(`./embed.html#${FOUR}`);
  await expect(shown(page)).toHaveAttribute('data-digest', FOUR_DIGEST);
});

test('embed.html says why it does not start if its host forbids its script', async ({ page }) => {
  const headers = { 'Content-Type': 'text/html', 'Content-Security-Policy': "script-src 'self'" };
  await page.route('**/embed.html', async (route) =>
    route.fulfill({ response: await route.fetch(), headers }),
  );
  await page.goto(`./embed.html#${FOUR}`);
  await expect(page.getByText('Its host forbids scripts')).toBeVisible();
});

test('index.html says why it does not start if scripts are served as text', async ({ page }) => {
  await page.route('**/*.js', (route) => route.fulfill({ contentType: 'text/plain' }));
  await page.goto('./');
  const text = page.getByText('does not send scripts as text/javascript');
  await text.evaluate((el) => el.getAnimations().forEach((delay) => delay.finish()));
  await expect(text).toBeVisible();
  await expect(text).toHaveCSS('opacity', '1');
});

test('from a disk, index.html points to embed.html @firefox', async ({ page }) => {
  await page.goto(fileOf('index.html'));
  await page.getByRole('link', { name: 'embed.html' }).click();
  await expect(page.locator('#lesson h2')).toBeVisible();
  await expect(page.getByRole('link', { name: 'embed.html' })).toBeHidden();
});

test('a srcdoc shows the run that the name of its frame asks for @main @firefox', async ({
  page,
}) => {
  const wrong = troubles(page);
  const frame = await host(page, srcdoc(`?controls=basic#${FOUR}`));
  await expect(shown(frame)).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(frame.locator('#panel')).toBeHidden();
  expect(wrong).toEqual([]);
});

test('a srcdoc has no address, so Share offers no link', async ({ page }) => {
  const wrong = troubles(page);
  const frame = await host(page, srcdoc(`#${FOUR}`));
  await openShare(frame, 'export');
  await expect(frame.locator('#dialog summary')).toHaveText([
    'Save as a file',
    'Digest of the run',
  ]);
  await expect(frame.locator('#share-link')).toHaveCount(0);
  expect(wrong).toEqual([]);
});

test('in a sandbox, Enter submits a form, and the page adds nothing to the history @firefox', async ({
  page,
}) => {
  const frame = await host(page, sandbox('embed.html#lesson=own-rule.3'));
  const entries = () => page.evaluate(() => history.length);
  const before = await entries();
  const line = frame.getByRole('textbox', { name: 'The missing line' });
  await line.fill('me.send(1, message.value)');
  await line.press('Enter');
  await expect(frame.getByText('does not work yet').first()).toBeVisible();
  await frame.locator('[data-algorithm=om]').click();
  await expect(frame.locator('.run-title')).toContainText('Four generals');
  expect(await entries()).toBe(before);
});

test('Share writes a strict frame with the chosen options, which links to the whole page @main', async ({
  page,
}) => {
  await page.goto(`./#${FOUR}&title=%22%3E%3Cb%3E`);
  await shown(page).waitFor();
  await openShare(page, 'embed');
  await page.locator('[name=autoplay]').selectOption('on');
  await page.locator('[name=kind]').selectOption('strict');
  const code = page.locator('#embed-code');
  await expect(code).toHaveValue(/embed.html#controls=basic&amp;autoplay=on&amp;v=2/);
  await expect(code).not.toHaveValue(/allow-same-origin/);
  const frame = await host(page, await code.inputValue());
  await expect(shown(frame)).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(frame.locator('#controls')).toBeHidden();
  await expect(page.locator('iframe')).toHaveAttribute('title', /"><b>/);
  await expect(frame.getByRole('link', { name: 'Open full page' })).toHaveAttribute(
    'href',
    /embed\.html#v=2&alg=om/,
  );
});

test('the frames of the guides work, and fit a phone', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const guide = readFileSync(new URL('../../docs/embedding.md', import.meta.url), 'utf8');
  const examples = [...guide.matchAll(/```html(.*?)```/gs)];
  expect(examples).toHaveLength(2);
  for (const [, html] of examples) {
    const frame = await host(page, html.replaceAll('https://HOST/', './'));
    await expect(frame.locator('.stage-canvas')).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  }
});

test('with few controls the page fits its frame, and says what it cannot show', async ({
  page,
}) => {
  const beyond = () => {
    const { scrollWidth, scrollHeight, clientWidth, clientHeight } = document.documentElement;
    return [scrollWidth - clientWidth, scrollHeight - clientHeight];
  };
  for (const query of [
    'controls=none',
    'controls=basic&view=diagram',
    'controls=basic&theme=red',
  ]) {
    await page.goto(`./embed.html?${query}#${FOUR}`);
    await page.locator('.stage-canvas:visible, #panel .graph svg').waitFor();
    await page.keyboard.press('e');
    await expect(
      page.locator('[data-action=share], #dialog').filter({ visible: true }),
    ).toHaveCount(0);
    for (const [width, height] of [
      [320, 240],
      [720, 480],
      [390, 700],
    ]) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => page.evaluate(beyond), `${query}, ${width} px`).toEqual([0, 0]);
    }
  }
  await expect(page.locator('.notice')).toContainText('theme cannot be “red”');
});

test('on slides, a run plays while it is shown, and Page Down leads through a lesson @firefox', async ({
  page,
}) => {
  const wrong = troubles(page);
  const next = () => page.keyboard.press('PageDown');
  const fragments = ['v=2&alg=om&n=7&t=2', `lesson-text=${pack(lessonText(question(), goal()))}.1`];
  // The first run is in a plain frame, as on a user's own slide, so it plays by itself.
  const plain = `<iframe src="../embed.html#controls=basic&${fragments[0]}" width="1120" height="590"></iframe>`;
  const body = deckPage(deckOfRuns(fragments).replace(/\[A run].*/, plain));
  await page.route('**/slides.html', (route) => route.fulfill({ body, contentType: 'text/html' }));
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('./decks/slides.html');
  await page.locator('.reveal.ready').waitFor();

  await next();
  const run = page.frameLocator('iframe').first();
  await expect(time(run)).not.toHaveAttribute('aria-valuenow', '0');
  // Slides are enlarged, so the picture has about twice the pixels.
  const pixels = (/** @type {HTMLCanvasElement} */ { width, clientWidth }) =>
    Math.round(width / clientWidth);
  await expect.poll(() => run.locator('.stage-canvas').evaluate(pixels)).toBe(2);
  // A click in the frame does not take the keys from the slides.
  await page.locator('iframe').first().click();
  await next();
  await expect(page.locator('section.present iframe[data-address]')).toBeVisible();
  await expect(run.locator('.tool-play')).toHaveAttribute('aria-label', 'Play');

  const frame = page.frameLocator('section.present iframe');
  const lesson = frame.locator('#lesson');
  for (const [heading, outcome] of [
    ['Question', 'Answer:'],
    ['Goal', 'Solution'],
  ]) {
    await expect(lesson.locator('h2')).toHaveText(heading);
    await expect(shown(frame)).toBeAttached();
    await next();
    // Only the question, which is a prediction, waits for the end of its run.
    if (heading === 'Question') {
      await expect(lesson.locator('[data-action=to-end]')).toBeVisible();
      await expect(frame.locator('.tool-play')).toHaveAttribute('aria-label', 'Pause');
      await next();
    }
    await expect(lesson.locator('.outcome')).toContainText(outcome);
    await next();
  }
  await expect(page.locator('section.present p')).toHaveText('The end');
  expect(wrong).toEqual([]);
});

test('a frame far down a page plays only while it is seen, and not with less motion', async ({
  page,
}) => {
  const above = '<canvas height="2800"></canvas>';
  await page.route('**/far.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `${above}<iframe src="./embed.html?autoplay=on#${FOUR}" height="480"></iframe>`,
    }),
  );
  await page.goto('./far.html');
  const frame = page.frameLocator('iframe');
  const play = frame.locator('.tool-play');
  await expect(shown(frame)).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(frame.getByRole('slider', { name: 'Time' })).toHaveAttribute('aria-valuenow', '0');
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(play).toHaveAttribute('aria-label', 'Pause');
  await page.evaluate(() => window.scrollTo(0, 0));
  await expect(play).toHaveAttribute('aria-label', 'Play');

  // With less motion it waits.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./embed.html?autoplay=on#${FOUR}`);
  await expect(shown(page)).toHaveAttribute('data-digest', FOUR_DIGEST);
  await expect(page.locator('.tool-play')).toHaveAttribute('aria-label', 'Play');
  await expect(time(page)).toHaveAttribute('aria-valuenow', '0');
});

for (const [target, tag] of [
  ['index.html', ''],
  ['embed.html', ' @firefox'],
]) {
  test(`the policy stops six attacks on ${target}, and nothing else${tag}`, async ({ page }) => {
    await page.addInitScript(WATCH);
    await page.goto(`./${target}#${FOUR}`);
    await expect(shown(page)).toBeVisible();
    const stopped = () => page.evaluate(() => Reflect.get(window, 'attacks').stopped);
    const been = await page.evaluate(tour);
    expect(been.length).toBeGreaterThanOrEqual(TOURED);
    expect(await stopped()).toEqual([]);
    await page.evaluate((hash) => {
      window.location.hash = hash;
    }, `${FOUR}&names=javascript%3Aalert%281%29&view=details`);
    await page.evaluate(ATTACK);
    await page.waitForFunction(() => Reflect.get(window, 'attacks').over);
    expect(await page.evaluate(() => Reflect.get(window, 'attacks').came)).toEqual([]);
    const said = (await stopped()).join('\n');
    for (const directive of STOPPED) expect(said).toMatch(directive);
    await expect(page.locator('.node-choice')).toContainText('javascript:alert(1)');
  });
}

test('from a disk, no link leads to a missing guide, and Share says whom its link serves', async ({
  page,
}) => {
  await page.goto(`${fileOf('embed.html')}?view=code#v=2&alg=floodset&n=3`);
  await page.locator('.program-help').first().waitFor();
  const guides = page.locator('a[href*="docs/"]');
  for (const dialog of ['lessons', 'share']) {
    await page.locator(`#header [data-action=${dialog}]`).click();
    await page.locator(`.dialog-${dialog}`).waitFor();
    await expect(guides).toHaveCount(0);
    if (dialog === 'lessons') await page.keyboard.press('Escape');
  }
  await expect(page.getByText('This link works only on this computer')).toBeVisible();
});

test('a view fills most of a frame that has no tabs', async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 480 });
  for (const view of ['diagram', 'spacetime', 'details']) {
    await page.goto(`./?controls=basic&view=${view}#${FOUR}`);
    await shown(page).waitFor({ state: 'attached' });
    const height = async () => (await page.locator('#panel-body').boundingBox())?.height;
    await expect.poll(height, view).toBeGreaterThan(240);
  }
});
