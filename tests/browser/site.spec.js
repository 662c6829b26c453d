// The site works under any path and without other servers, and it says its version and what it
// contains.

import { holdDownloads } from './support/slow-network.js';
import { expect, test } from './support/test.js';
import { REFUSED, goldens } from '../page/support/scenarios.js';

// The workflow Pages runs only this test before it publishes the site.
test('the page requests nothing from other servers and has no errors @main @smoke', async ({
  page,
  baseURL,
}) => {
  /** @type {string[]} */
  const strays = [];
  /** @type {string[]} */
  const complaints = [];
  page.on('request', (request) => {
    const own = request.url().startsWith(String(baseURL)) || /^(blob|data):/.test(request.url());
    if (!own) strays.push(request.url());
  });
  page.on('requestfailed', (request) => complaints.push(`failed: ${request.url()}`));
  page.on('response', (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
  });
  page.on('console', (line) => {
    if (line.type() === 'error') complaints.push(line.text());
  });
  page.on('pageerror', (error) => complaints.push(error.message));

  const sample = goldens().find(({ digest }) => digest !== REFUSED);
  await page.goto(`./#${sample?.scenario}`);
  await expect(page.locator('[data-digest]').first()).toHaveAttribute('data-digest', /^\w{16}$/);
  expect(strays).toEqual([]);
  expect(complaints).toEqual([]);
});

test('the stage is drawn before the fonts arrive, and again with them', async ({ page }) => {
  const release = await holdDownloads(page, '**/*.woff2');
  await Promise.all([page.waitForRequest('**/*.woff2'), page.goto('./#v=2&alg=om&n=4')]);
  const nodes = () => page.locator('#stage').evaluate((el) => Reflect.get(el, 'nodes'));
  const pixels = () =>
    page.locator('.stage-canvas').evaluate((el) => Reflect.get(el, 'toDataURL').call(el));
  const before = { nodes: await nodes(), pixels: await pixels() };
  expect(before.nodes).toHaveLength(4);
  release();
  await expect.poll(pixels).not.toBe(before.pixels);
  expect(await nodes()).toEqual(before.nodes);
});

test('embed.html has the fonts inside @firefox', async ({ page }) => {
  await page.goto('./embed.html#v=2&alg=om&n=4');
  await page.locator('[data-fonts]').waitFor();
  expect(await page.evaluate(() => document.fonts.size)).toBe(3);
});

test('the site says its version and the licences of what it contains', async ({ request }) => {
  const version = await (await request.get('./version.txt')).text();
  expect(version).toMatch(/^bivouac \d+\.\d+\.\d+/);
  const licences = await (await request.get('./LICENSES.txt')).text();
  for (const library of ['lit', '@fontsource-variable/inter', 'serde_json', 'highlight.js']) {
    expect(licences).toMatch(new RegExp(`^  ${library} \\d`, 'm'));
  }
});

const MISSING = {
  'web workers': () => {
    Reflect.deleteProperty(window, 'Worker');
  },
  WebAssembly: () => {
    Reflect.deleteProperty(window, 'WebAssembly');
  },
};

for (const [what, remove] of Object.entries(MISSING)) {
  test(`without ${what} the page says what it needs and shows a picture`, async ({ page }) => {
    await page.addInitScript(remove);
    await page.goto('./');
    await expect(page.getByText(/needs JavaScript, WebAssembly and web workers/)).toBeVisible();
    await expect(page.getByRole('img')).toBeVisible();
    await expect(page.getByRole('button')).toHaveCount(0);
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('the page says what it needs and shows a picture', async ({ page }) => {
    await page.goto('./');
    await expect(page.getByText(/needs JavaScript, WebAssembly/).first()).toBeVisible();
    await expect(page.getByRole('img')).toBeVisible();
  });
});

test('the page locks out Dark Reader, which would recolour only half of the stage', async ({
  request,
}) => {
  for (const file of ['index.html', 'embed.html']) {
    const html = await (await request.get(file)).text();
    expect(html.includes('<meta name="darkreader-lock">'), file).toBe(true);
  }
});
