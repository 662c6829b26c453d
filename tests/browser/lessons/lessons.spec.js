// The first visit: the reader guesses, watches the run, reads the reason and reaches a goal. Before
// the guess, nothing shows the answer.

import { goToEnd } from '../support/panel.js';
import { expect, test } from '../support/test.js';

/** @typedef {import('@playwright/test').Page} Page */

const RUN = 'v=2&alg=om&n=4&faulty=3&order=attack';

/** @param {Page} page */
const lessonOf = (page) => page.locator('#lesson');
/**
 * The text about a guess or a goal.
 * @param {Page} page
 */
const outcomeOf = (page) => page.locator('#lesson div[role=status]');
/** @param {Page} page */
const playhead = async (page) =>
  Number(await page.locator('#timeline [role=slider]').getAttribute('aria-valuenow'));

test('on the first visit the reader guesses, and only then sees the run and its reason @main', async ({
  page,
}) => {
  await page.goto('./?first');
  const lesson = lessonOf(page);
  await expect(lesson.getByRole('heading')).toHaveText('One traitor among three');
  await expect(page.locator('.stage-canvas')).toBeVisible();
  // The run stays at its start, and the keys do not move it.
  await expect(page.locator('#live-region')).toContainText('Answer the question');
  for (const hidden of ['#timeline', '#verdicts', '#narration', '#panel']) {
    await expect(page.locator(hidden)).toBeHidden();
  }
  for (const key of ['End', 'ArrowRight', ' ', 'x']) await page.keyboard.press(key);
  expect(await playhead(page)).toBe(0);
  await expect(page.getByRole('dialog')).toBeHidden();

  await lesson.getByRole('button', { name: 'It attacks' }).click();
  await expect.poll(() => playhead(page)).toBeGreaterThan(0);
  await expect(lesson.getByText('enough to cause a tie')).toBeHidden();
  await goToEnd(page);
  await expect(outcomeOf(page)).toContainText('Not quite. The answer is: It retreats');
  await expect(lesson).toContainText('Your answer: It attacks');
  await expect(outcomeOf(page)).toContainText('One lie is enough to cause a tie');
});

test('a goal is reached with the keyboard, and the next visit continues after it', async ({
  page,
}) => {
  await page.goto('./#lesson=three-generals.4');
  const lesson = lessonOf(page);
  const more = lesson.locator('[data-step=n-more]');
  await expect(lesson.locator('output')).toHaveText('3');
  await more.focus();
  await page.keyboard.press('Enter');
  await expect(lesson.locator('output')).toHaveText('4');
  await goToEnd(page);
  await expect(outcomeOf(page)).toContainText('four generals tolerate one traitor');
  await lesson.locator('[data-step=n-less]').click();
  await expect(outcomeOf(page)).toContainText('does not work yet');

  await lesson.locator('[data-action=lesson-next]').click();
  await expect(lesson.getByRole('heading')).toBeFocused();
  await expect(page).toHaveURL(/#lesson=three-generals\.5$/);
  await page.goto('./?again');
  await expect(lesson.getByRole('heading')).toHaveText('The commander lies');
  await page.locator('[data-action=lessons]').click();
  await expect(page.locator('[data-lesson=three-generals]')).toContainText('Step 5 of 6');
  await page.locator('[data-lesson=oral-messages]').click();
  await expect(lesson.getByRole('heading')).toHaveText('Two traitors');
});

test('a step that tells plays by itself, and its sentences come with their events', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('./#lesson=lottery');
  await expect(page.locator('#narration')).toContainText('Miner 1 has thrown a star');
});

test('with less motion, a step waits at its start, and does not tell its end', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#lesson=raft-log.6');
  await expect(page.locator('#narration')).toContainText('entry reaches only node 1');
  await expect(page.getByRole('button', { name: 'Play' })).toHaveCount(1);
  await page.locator('#timeline [role=slider]').press('End');
  await expect(page.locator('#narration')).toContainText('Three nodes now have the entry');
  await expect(lessonOf(page)).not.toContainText('Three nodes now have the entry');
});

test('a presenter has the keys M, B, F and Page Up', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#lesson=raft-log.6');
  const narration = page.locator('#narration');
  await expect(narration).toContainText('entry reaches only node 1');
  await page.keyboard.press('m');
  await expect(narration).not.toContainText('entry reaches only node 1');
  await page.keyboard.press('f');
  await expect(page.locator(':fullscreen')).toHaveCount(1);
  // The event of entering full screen comes with the next frame, and would end the blanking.
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.keyboard.press('b');
  await expect(page.locator('body')).toContainClass('blank');
  await page.keyboard.press('PageUp');
  await expect(page).toHaveURL(/#lesson=raft-log\.5$/);
  await expect(page.locator('body')).not.toContainClass('blank');
  await page.keyboard.press('b');
  await page.keyboard.press('f');
  await expect(page.locator('body')).not.toContainClass('blank');
});

test('a link to a run shows that run, without a lesson', async ({ page }) => {
  await page.goto(`./#${RUN}`);
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  await expect(lessonOf(page)).toBeHidden();
});

test('when a lesson closes, its run stays on the page, and the lesson does not return', async ({
  page,
}) => {
  await page.goto('./?first');
  await lessonOf(page).locator('[data-action=close-lesson]').click();
  await expect(lessonOf(page)).toBeHidden();
  await expect(page.locator('#control-n')).toHaveValue('3');
  await page.goto('./?again');
  await expect(page.locator('[data-digest]').first()).toBeVisible();
  await expect(lessonOf(page)).toBeHidden();
});

for (const [width, height] of [
  [320, 640],
  [360, 560],
]) {
  test(`at ${width} px the question and the run are both visible`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./?first');
    const answer = lessonOf(page).getByRole('button', { name: 'It retreats' });
    await answer.scrollIntoViewIfNeeded();
    await expect(answer).toBeInViewport();
    await expect(page.locator('.stage-canvas')).toBeInViewport({ ratio: 0.9 });
    const beyond = await page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
    expect(beyond).toBeLessThanOrEqual(0);
  });
}

test('on a phone, the next step begins with its heading in sight', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./?first');
  await lessonOf(page).getByRole('button', { name: 'It retreats' }).click();
  await goToEnd(page);
  await expect(outcomeOf(page)).toContainText('enough to cause a tie');
  await page.locator('[data-action=lesson-next]').click();
  const heading = lessonOf(page).getByRole('heading', { name: 'Who lies?' });
  await expect(page.locator('#worlds').getByText('The commander lies').first()).toBeVisible();
  await expect(heading).toBeInViewport({ ratio: 1 });
  const isOnTop = (/** @type {Element} */ el) => {
    const { x, y } = el.getBoundingClientRect();
    return document.elementFromPoint(x + 2, y + 2) === el;
  };
  await expect.poll(() => heading.evaluate(isOnTop)).toBe(true);
});

for (const [step, steps, text] of /** @type {const} */ ([
  ['three-generals.3', 0, 'Node 0 sends an order'],
  ['three-generals.3', 1, 'Node 0 sends an order'],
  ['own-rule.1', 0, 'me.heard = {}'],
])) {
  test(`${steps} steps after ${step}, “Write your own” has “${text}”`, async ({ page }) => {
    await page.goto(`./#lesson=${step}`);
    await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
    if (steps) await page.locator('[data-action=lesson-next]').click();
    if (steps) await expect(lessonOf(page).locator('output')).toHaveText('3');
    await page.locator('[data-action=own-program]').click();
    await expect(page.getByRole('textbox', { name: 'Python program' })).toContainText(text);
  });
}

test('on a small screen, the run of a goal can be played and paused', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#lesson=three-generals.4');
  await page.locator('[data-digest]').first().waitFor({ state: 'attached' });
  const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
  await button('Play').click();
  await button('Pause').click();
  await expect(button('Play')).toBeVisible();
});

test('a reader adds the missing line, and then no run breaks the program @main', async ({
  page,
}) => {
  await page.goto('./#lesson=own-rule.3');
  const line = page.getByRole('textbox', { name: 'The missing line' });
  const tryLine = page.locator('[data-action=try-line]');
  await line.fill('me.broadcast(');
  await tryLine.click();
  await expect(outcomeOf(page)).toContainText(/line 1\d/);
  await line.fill('me.send(1, message.value)');
  await tryLine.click();
  await expect(outcomeOf(page)).toContainText('does not work yet');
  await line.fill('me.broadcast(message.value)');
  await line.press('Enter');
  await goToEnd(page);
  await expect(outcomeOf(page)).toContainText('Each node passes the order on');

  await page.goto('./#lesson=own-rule.4');
  await expect(page.getByRole('heading', { name: 'Is it correct?' })).toBeVisible();
  await page.locator('[data-answer=yes]').click();
  await goToEnd(page);
  await expect(outcomeOf(page)).toContainText('A check that finds nothing is not a proof');
});

/** What is wrong with the areas of the run and the text. This runs in the page. */
function layoutProblems() {
  const [run, text] = [
    document.querySelector(
      document.documentElement.dataset.view === 'stage' ? '.stage-canvas' : '#panel',
    ),
    document.querySelector('#lesson'),
  ].map((el) => el?.getBoundingClientRect() ?? new DOMRect());
  const { scrollWidth, scrollHeight } = document.documentElement;
  return Object.entries({
    overlap: run.right > text.left + 1 && run.bottom > text.top + 1,
    small: Math.min(run.height, run.width, text.height, text.width) < 120,
    wide: scrollWidth > innerWidth,
    // In a narrow frame, the picture and the text scroll as one page.
    high: innerWidth >= 640 && scrollHeight > innerHeight,
  })
    .filter(([, isWrong]) => isWrong)
    .map(([name]) => name);
}

test('in a frame of any size, the run and the text of a lesson do not overlap', async ({
  page,
}) => {
  for (const controls of ['basic', 'basic&view=events', 'none']) {
    await page.goto(`./embed.html?controls=${controls}#lesson=three-generals`);
    await page.locator('[data-answer=a]').waitFor();
    for (const [width, height] of [
      [720, 600],
      [320, 480],
      [374, 600],
      [640, 300],
      [1280, 600],
    ]) {
      await page.setViewportSize({ width, height });
      await expect
        .poll(() => page.evaluate(layoutProblems), `${controls}, ${width} px`)
        .toEqual([]);
    }
  }
  await page.locator('[data-answer=a]').click();
  await expect(page.locator('.tool-play')).toBeVisible();
});

test('the reader lets two proposers of Paxos outbid each other', async ({ page }) => {
  await page.goto('./#lesson=paxos.8');
  const position = page.locator('#timeline [aria-valuetext]');
  await expect(position).toHaveAttribute('aria-valuetext', /^8 ms/);
  await page.locator('[data-timeout="2"]').click();
  await expect(position).toHaveAttribute('aria-valuetext', /^23 ms/);
  await expect(page.locator('[data-waiting]')).toBeVisible();
  await expect(page.locator('.tool-play')).toHaveAttribute('aria-label', 'Play');
  await page.locator('[data-timeout="0"]').click();
  await goToEnd(page);
  await expect(page.locator('.outcome')).toContainText('Goal reached');
  await expect(page.locator('[data-timeout="0"]:disabled')).toContainText('run is over');
});

test('with room for one picture, a step turns to the world that fails', async ({ page }) => {
  await page.setViewportSize({ width: 740, height: 330 });
  await page.goto('./#lesson=three-generals.3');
  await page.getByRole('button', { name: 'Obey the commander' }).click();
  await goToEnd(page);
  await expect(page.locator('.world-title:visible')).toContainText('The commander lies');
  await expect(page.locator('.world canvas:visible')).toHaveAttribute('width');
});

test('the lying primary of PBFT gives up after three tries', async ({ page }) => {
  await page.goto('./#lesson=pbft.9');
  const lies = page.locator('.lies .answer');
  await expect(lies).toHaveCount(6);
  await lies.nth(1).click();
  await expect(lies.nth(1)).toContainText('B');
  await expect(page.locator('.outcome')).toContainText('Try 2 more');
  await lies.nth(2).click();
  await expect(page.locator('.outcome')).toContainText('Try one more');
  await lies.nth(5).click();
  await goToEnd(page);
  await expect(page.locator('.outcome')).toContainText('It cannot be done');
});
