// After random moves of a user, every route by which a link can travel shows the same picture and
// text in a fresh browser, and the CLI runs the same run. A failure lists the moves.

import { execFileSync } from 'node:child_process';
import { deckPage } from '../../www/build/decks.js';
import { TABS } from '../../www/views/index.js';
import { IS_LONG } from '../page/support/level.js';
import { chooser, FIRST_SEED } from '../page/support/random.js';
import { saved } from './support/downloads.js';
import { MOVES } from './support/moves.js';
import { built } from './support/site.js';
import { expect, test } from './support/test.js';

const RUNS = {
  generals: 'v=2&alg=om&n=7&faulty=0,3&messengers=lockstep',
  neighbours: 'v=2&alg=neighbours&n=9&graph=random&t=1',
  lottery: 'v=2&alg=lottery&n=3&t=1&strategy=private&blocks=8',
  program: "v=2&alg=raft&n=3&schedule=request-2-at-50ms('x')",
  observers: 'v=2&alg=om-all&n=4&t=1&values=x,y,z',
};
const BROWSER = { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' };
/** The smoothing of edges may change a colour channel of the thumbnail by this much, out of 255. */
const SMOOTHING_MAX = 24;
const OWN_MOVES = ['control', 'action', 'node', 'target', 'dragSlider', 'history'];

test.use({ viewport: BROWSER.viewport, contextOptions: { reducedMotion: 'reduce' } });
test.describe.configure({ mode: 'parallel' });

/** Runs in the page. A link holds a chart, but not the progress of its runs. */
function readScreen() {
  const one = (selector) => document.querySelector(selector);
  const tab = one('[role=tab][aria-selected=true]')?.id;
  const thumbnail = (canvas) => {
    const context = new OffscreenCanvas(120, 80).getContext('2d');
    context.imageSmoothingQuality = 'high';
    if (canvas.checkVisibility()) context.drawImage(canvas, 0, 0, 120, 80);
    const { data } = context.getImageData(0, 0, 120, 80);
    return Array.from(data, (value, i) => (value * data[i | 3]) / 255);
  };
  return {
    digest: one('[data-fonts] [data-digest]')?.getAttribute('data-digest'),
    playhead: one('.track')?.ariaValueNow,
    headline: one('.narration-text')?.textContent,
    tab,
    panel:
      tab === 'tab-many-runs'
        ? Array.from(document.querySelectorAll('.many-runs .field'), ({ value }) => value)
        : one('#panel-body')?.innerText,
    picture: [...document.querySelectorAll('.run-column canvas')]
      .flatMap(thumbnail)
      .map(Math.round)
      .join(),
  };
}

/** A frame has another size and no tabs, so its ↗ button has to show the rest. */
const inAnySize = ({ digest, playhead, headline }) => ({ digest, playhead, headline });

/** Waits until `copy` shows what `original` does. Either may still be drawing. */
const expectSame = (original, copy, route, part = (screen) => screen) =>
  expect(async () => {
    const { picture = '', ...expected } = part(await original.evaluate(readScreen));
    const { picture: copied = '', ...shown } = part(await copy.evaluate(readScreen));
    expect(expected.digest).toBeTruthy();
    expect(shown, route).toEqual(expected);
    const [one, other] = [picture, copied].map((text) => text.split(','));
    const differences = one.filter((value, i) => !(Math.abs(value - other[i]) <= SMOOTHING_MAX));
    expect(differences.length, `the picture of ${route}`).toBe(0);
  }).toPass({ intervals: [200], timeout: 60_000 });

/** Takes the link by every route from the dialog "Share". */
async function takeLinks(page) {
  await page.locator('[data-action=share]').click();
  const shared = await page.locator('#share-link').inputValue();
  for (const opens of await page.locator('[name=opens]').all())
    await opens.selectOption('start', { force: true });
  const html = await page.locator('#embed-code').inputValue();
  const button = page.locator('[data-take=bivouac]');
  if (!(await button.isVisible())) await page.locator('[data-action=export]').click();
  const file = String((await saved(page, () => button.click())).bytes);
  await page.keyboard.press('Escape');
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  return { shared, html, file };
}

const drop = (page, text) =>
  page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'link.txt'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, text);

async function expectRoundTrips(page, browser) {
  const { shared, html, file } = await takeLinks(page);
  const context = await browser.newContext(BROWSER);
  const copy = await context.newPage();
  const visit = async (link) => {
    await copy.goto('about:blank');
    await copy.goto(link);
  };
  const links = [shared];

  await visit(shared);
  await expectSame(page, copy, `Share: ${shared}`);

  for (const text of [shared, file]) {
    await copy.goto(`${process.env.SITE}#v=2&alg=om&n=4&view=events&node=1`);
    await copy.locator('.panel-events').waitFor();
    await drop(copy, text);
    await expectSame(page, copy, `a dropped file: ${text}`);
  }

  const host = new URL('host.html', process.env.SITE).href;
  await copy.route(host, (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await visit(host);
  const frame = copy.frames()[1];
  await expectSame(page, frame, `the frame: ${html}`, inAnySize);
  links.push(frame.url(), await copy.locator('a').getAttribute('href'));
  links.push(await frame.locator('.frame-link a').getAttribute('href'));
  for (const link of new Set(links.slice(2))) {
    await visit(link);
    await expectSame(page, copy, `out of the frame: ${link}`);
  }

  const deck = new URL('decks/own.html', process.env.SITE).href;
  const body = deckPage(`# A run\n\n[The run](${shared})\n`);
  await copy.route(deck, (route) => route.fulfill({ contentType: 'text/html', body }));
  await visit(deck);
  const slide = await (await copy.waitForSelector('iframe[src]')).contentFrame();
  await expectSame(page, slide, `a slide: ${shared}`, inAnySize);
  const outOfSlide = await slide.locator('.frame-link a').getAttribute('href');
  links.push(slide.url(), outOfSlide);
  await visit(outOfSlide);
  await expectSame(page, copy, `out of the slide: ${outOfSlide}`);

  // The copy now stands in for the original, which is reloaded.
  links.push(page.url());
  await page.reload();
  await expectSame(copy, page, `a reload: ${page.url()}`);
  await visit(links.at(-1));
  await expectSame(page, copy, `the address bar: ${links.at(-1)}`);

  const { digest } = await page.evaluate(readScreen);
  const input = links.join('\n');
  const reports = execFileSync(built('debug/bivouac'), ['run', '-', '--format=json'], { input });
  const digests = String(reports)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line).digest);
  expect(digests, input).toEqual(links.map(() => digest));
  await context.close();
}

const CASES = Object.keys(RUNS).flatMap((name) => TABS.map((tab) => [name, tab]));
for (const [index, [name, tab]] of CASES.entries()) {
  if (!IS_LONG && index !== 7) continue;
  const seed = FIRST_SEED + index;
  test(`every link keeps what the user sees: ${name}, ${tab}, seed ${seed}`, async ({
    page,
    browser,
  }) => {
    const pick = chooser(seed);
    const moves = [];
    const user = { page, pick, verb: 'click', links: ['Escape'], log: (move) => moves.push(move) };
    await page.goto(`./#${RUNS[name]}`);
    for (const move of [...Array.from({ length: 5 }, () => pick(...OWN_MOVES)), 'node']) {
      await page.locator('[data-fonts] [data-digest]').first().waitFor({ state: 'attached' });
      await expect(page.locator('.control-row').first()).not.toHaveAttribute('aria-busy', 'true');
      await MOVES[move](user);
    }
    // A click on an edge only offers to remove it, and a link does not keep an unfinished edit.
    if (await page.locator('[data-action=remove-edge]').isVisible())
      await page.keyboard.press('Escape');
    // The unfolded controls take room from the stage, and a link does not keep an open menu.
    const unfolded = page.locator('.more-controls[aria-expanded=true]');
    if (await unfolded.isVisible()) await unfolded.click();
    // At the moment of an edit, the headline confirms that edit, which only its author needs.
    await expect(page.locator('.control-row').first()).not.toHaveAttribute('aria-busy', 'true');
    const track = page.locator('.track[aria-disabled=false]');
    const { width, height } = await track.boundingBox();
    await track.click({ position: { x: pick(0.25, 0.45, 0.65, 0.85) * width, y: height / 2 } });
    await page.locator(`#tab-${tab}`).click();
    await test.step(moves.join('; '), () => expectRoundTrips(page, browser));
  });
}

test('every link keeps the steps of a program’s counterexample', async ({ page, browser }) => {
  const program = `# bivouac: n=3 f=1 faults=crash timing=sync problem=consensus
def start(me):
    me.broadcast(me.value)
def receive(me, message):
    me.value = min(me.value, message.value)
def end_round(me, round):
    me.decide(me.value)
`;
  await page.goto(`./#v=2&alg=program&n=3&py=${encodeURIComponent(program)}`);
  await page.locator('[data-action=find-failure]').click();
  await expect(page).toHaveURL(/counterexample=on/);
  await page.locator('#tab-diagram').click();
  await page.locator('.check-heading').waitFor();
  await expectRoundTrips(page, browser);
});

test('an edit survives a reload that follows at once', async ({ page }) => {
  await page.goto('./#v=2&alg=neighbours&n=9');
  const run = page.locator('[data-digest]').first();
  let digest = await run.getAttribute('data-digest');
  // The second edit shares the history entry of the first.
  for (let edits = 0; edits < 2; edits++) {
    await page.locator('[data-action=another-run]').click();
    await expect(run).not.toHaveAttribute('data-digest', digest);
    digest = await run.getAttribute('data-digest');
  }
  await page.reload();
  await expect(run).toHaveAttribute('data-digest', digest);
});
