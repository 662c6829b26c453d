// The embed from a server, from a disk, in a sandbox, inside a srcdoc, and in a hostile page. The
// notebook's run has the same digest each time.

import { expect, test } from './support/test.js';
import { ATTACK, STOPPED, tour, TOURED, WATCH } from './support/attacks.js';
import { examples, fileOf, NOTEBOOK, notebookDigest, snippets } from './support/embeds.js';

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {import('@playwright/test').Frame} Frame */

const digest = notebookDigest();

/** @param {Page} page @returns {string[]} what goes wrong from now on */
function troubles(page) {
  /** @type {string[]} */
  const found = [];
  page.on('pageerror', (error) => found.push(error.message));
  page.on('console', (line) => {
    if (line.type() === 'error') found.push(line.text());
  });
  return found;
}

/** @param {Page | import('@playwright/test').FrameLocator} host */
const shown = (host) => host.locator('[data-digest]').first();

const HOSTS = {
  'a server': (/** @type {string} */ site) => `${site}embed.html#${NOTEBOOK}`,
  'a disk': () => `${fileOf('embed.html')}#${NOTEBOOK}`,
};

for (const [host, address] of Object.entries(HOSTS)) {
  test(`from ${host} the notebook’s run has its digest`, async ({ page, baseURL }) => {
    const wrong = troubles(page);
    /** @type {string[]} */
    const requests = [];
    await page.goto(address(String(baseURL)));
    page.on('request', (request) => requests.push(request.url()));
    await expect(shown(page)).toHaveAttribute('data-digest', digest);
    expect(requests.filter((url) => !url.startsWith('blob:'))).toEqual([]);
    expect(wrong).toEqual([]);
  });
}

for (const from of ['a server', 'a disk']) {
  test(`in a sandbox and a srcdoc, from ${from}, it is the same`, async ({ page, baseURL }) => {
    const wrong = troubles(page);
    for (const example of ['canvas.html', 'jupyter.html']) {
      await page.goto(
        from === 'a disk' ? fileOf(`examples/${example}`) : `${baseURL}examples/${example}`,
      );
      await expect(shown(page.frameLocator('iframe'))).toHaveAttribute('data-digest', digest);
    }
    expect(wrong).toEqual([]);
  });
}

test('in a sandbox, Enter submits a form', async ({ page }) => {
  await page.goto('./hosts/empty.html');
  await page.evaluate(() => {
    const frame = Object.assign(document.createElement('iframe'), { width: 1200, height: 700 });
    frame.setAttribute('sandbox', 'allow-scripts');
    frame.src = '../embed.html#lesson=own-rule.2';
    document.body.append(frame);
  });
  const frame = page.frameLocator('iframe');
  const line = frame.getByRole('textbox', { name: 'The missing line' });
  await line.fill('me.send(1, message.value)');
  await line.press('Enter');
  await expect(frame.getByText('Not yet').first()).toBeVisible();
});

test('every example shows its run', async ({ page }) => {
  const wrong = troubles(page);
  for (const { file, expected } of examples()) {
    await page.goto(`./examples/${file}`);
    await expect(shown(page.frameLocator('iframe').first()), file).toHaveAttribute(
      'data-digest',
      expected,
    );
  }
  expect(wrong).toEqual([]);
});

test('the code that the guides tell people to put into a page works', async ({ page }) => {
  const pages = snippets('html');
  expect(pages).toHaveLength(4);
  await page.setViewportSize({ width: 360, height: 740 });
  for (const html of pages) {
    await page.route('**/guide.html', (route) =>
      route.fulfill({
        contentType: 'text/html',
        body: `<!doctype html>${html.replaceAll('https://HOST/', './')}`,
      }),
    );
    await page.goto('./guide.html');
    const frames = page.locator('iframe');
    await frames.first().waitFor();
    for (let at = 0; at < (await frames.count()); at += 1) {
      await expect(frames.nth(at).contentFrame().locator('.stage-canvas')).toBeVisible();
    }
    expect(
      await page.evaluate(() => document.documentElement.scrollWidth),
      html,
    ).toBeLessThanOrEqual(360);
  }
  const [script] = snippets('js');
  const finished = page.waitForEvent('console');
  await page.evaluate(`(async () => { ${script} await scene.seek(1e9); })()`);
  await finished;
});

test('an embed plays while its slide is shown, and is sharp when slides are enlarged', async ({
  page,
}) => {
  const wrong = troubles(page);
  await page.goto('./examples/slides.html');
  const time = page.frameLocator('iframe').first().locator('[role=slider]');
  const tick = async () => Number(await time.getAttribute('aria-valuenow'));
  await page.keyboard.press('ArrowRight');
  await expect.poll(tick).toBeGreaterThan(0);
  const stage = page.frameLocator('iframe').first().locator('#stage canvas');
  await expect
    .poll(() =>
      stage.evaluate((/** @type {HTMLCanvasElement} */ canvas) =>
        Math.round(canvas.width / canvas.clientWidth),
      ),
    )
    .toBe(2);
  await page.keyboard.press('ArrowRight');
  await expect(page.frameLocator('iframe').first().locator('.tool-play')).toHaveAttribute(
    'aria-label',
    'Play',
  );
  expect(wrong).toEqual([]);
});

test('a frame far down a page plays only while it is seen', async ({ page }) => {
  const above = '<canvas height="2800"></canvas>';
  await page.route('**/far.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `${above}<iframe src="./embed.html?autoplay=on#${NOTEBOOK}" height="480"></iframe>`,
    }),
  );
  await page.goto('./far.html');
  const frame = page.frameLocator('iframe');
  const play = frame.locator('.tool-play');
  await expect(shown(frame)).toHaveAttribute('data-digest', digest);
  await expect(frame.getByRole('slider', { name: 'Time' })).toHaveAttribute('aria-valuenow', '0');
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(play).toHaveAttribute('aria-label', 'Pause');
  await page.evaluate(() => window.scrollTo(0, 0));
  await expect(play).toHaveAttribute('aria-label', 'Play');
});

test('a hostile page changes nothing', async ({ page }) => {
  const wrong = troubles(page);
  await page.goto('./hosts/hostile.html');
  await expect.poll(() => page.title()).toContain('digest');
  expect(JSON.parse(await page.title())).toEqual({
    digest,
    greeted: ['n'],
    second: 0,
    refused: 0,
    carriedOut: [11],
    flooded: true,
  });
  await expect(shown(page.frameLocator('iframe').first())).toHaveAttribute('data-digest', digest);
  expect(wrong).toEqual([]);
});

for (const [target, places] of Object.entries(TOURED)) {
  test(`the policy stops six attacks on ${target}, and nothing else`, async ({ page }) => {
    await page.addInitScript(WATCH);
    await page.goto(`./${target}#${NOTEBOOK}`);
    await expect(shown(page)).toBeVisible();
    const stopped = () => page.evaluate(() => Reflect.get(window, 'attacks').stopped);
    const been = await page.evaluate(tour);
    expect(been.length).toBeGreaterThanOrEqual(places);
    expect(await stopped()).toEqual([]);
    await page.evaluate((hash) => {
      window.location.hash = hash;
    }, `${NOTEBOOK}&names=javascript%3Aalert%281%29`);
    await page.keyboard.press('1');
    await page.evaluate(ATTACK);
    await page.waitForFunction(() => Reflect.get(window, 'attacks').over);
    expect(await page.evaluate(() => Reflect.get(window, 'attacks').came)).toEqual([]);
    const said = (await stopped()).join('\n');
    for (const directive of STOPPED) expect(said).toMatch(directive);
    await expect(page.getByText('javascript:alert(1)').first()).toBeVisible();
  });
}

test('embed.html as a whole page has the lessons and the views that it offers', async ({
  page,
}) => {
  await page.goto('./embed.html#v=1&alg=om&n=4');
  await page.locator('[data-action=more]').click();
  await page.locator('[data-action=algorithm]').click();
  await expect(page.locator('#panel .steps')).toBeVisible();
  await page.locator('[data-action=lessons]').click();
  await expect(page.locator('#dialog')).toContainText('Can two generals ever be sure?');
});

test('the element connects to a frame that says twice that it is ready', async ({ page }) => {
  await page.goto('./hosts/empty.html');
  await page.addScriptTag({ url: '../v1/embed.js' });
  const state = await page.evaluate(() => {
    window.addEventListener(
      'message',
      ({ data, source }) =>
        window.dispatchEvent(
          Object.defineProperty(new MessageEvent('message', { data }), 'source', { value: source }),
        ),
      { once: true },
    );
    const scene = /** @type {any} */ (document.createElement('bivouac-scene'));
    document.body.append(scene);
    return scene.seek(5);
  });
  expect(state.t).toBe(5);
});
