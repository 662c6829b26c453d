// A step shows worlds or another view. They follow the playhead, and work by keyboard.

import { goToEnd } from '../support/panel.js';
import { recordPaintedTexts } from '../support/stage.js';
import { expect, test } from '../support/test.js';
import { pack } from '../../../www/platform/packed-text.js';

// Otherwise a step without a task would play.
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('the reader tries all four rules by keyboard, and each fails in some world', async ({
  page,
}) => {
  await page.goto('./#lesson=three-generals.3');
  await expect(page.locator('.world')).toHaveCount(3);
  await expect(page.locator('.same-inboxes li')).toHaveCount(0);
  const failures = {
    'Always retreat': 'fails in world 1',
    'Always attack': 'fails in world 3',
    'Believe the other general': 'fails in worlds 1, 2, 3',
    'Obey the commander': 'fails in world 2',
  };
  for (const [name, results] of Object.entries(failures)) {
    await expect(page.getByText('You have tried all the options')).toBeHidden();
    await page.getByRole('button', { name }).press('Enter');
    // On a slow machine the run may have played to its end already, and then the button is gone.
    const note = page.getByRole('button', { name }).locator('small > span');
    await expect(page.locator('[data-action=to-end]').or(note).first()).toBeVisible();
    await page.locator('#timeline [role=slider]').press('End');
    await expect(note).toHaveText(results);
  }
  await expect(page.getByText('You have tried all the options')).toBeVisible();
  await expect(page.locator('.world[data-broken]')).toContainText('The commander lies');
  await expect(page.locator('.same-inboxes li')).toContainText([
    'General 1 cannot tell worlds 1 and 2 apart',
    'General 2 cannot tell worlds 2 and 3 apart',
  ]);
  await page.locator('#timeline [role=slider]').press('Home');
  await expect(page.locator('.world[data-broken], .same-inboxes li')).toHaveCount(0);
});

test('a step that follows a lieutenant turns to the one that the reader selects', async ({
  page,
}) => {
  const scenario = 'v=2&alg=om&n=7&t=1&at=last-decision';
  const text = `# T\n\n## S\n\n::run{scenario="${scenario}"}\n\n::show{follow="1"}`;
  await page.goto(`./#lesson-text=${pack(text)}.1`);
  const inbox = page.locator('.stage-description');
  await expect(inbox).toContainText(/Inbox of General 1.*so it attacks/s);
  for (let i = 0; i < 3; i++) await page.locator('.stage-canvas').press('ArrowRight');
  await expect(inbox).toContainText('Inbox of General 2');
});

test('the remark appears after the answer, and follows the playhead', async ({ page }) => {
  await page.goto('./#lesson=ben-or.8');
  await page.getByRole('button', { name: '5', exact: true }).click();
  await expect(page.locator('#narration')).toContainText('the longest of the 500 runs');
  await page.locator('#timeline [role=slider]').press('Home');
  await expect(page.locator('#narration')).not.toContainText('the longest of the 500 runs');
});

test('the picture shows one of the 100 runs only after the reader has picked it', async ({
  page,
}) => {
  await page.goto('./#lesson=ben-or.5');
  await page.getByRole('button', { name: 'In all' }).click();
  await expect(page.locator('.lesson-runs')).toContainText('100 of 100');
  await expect(page.locator('.run-set')).toContainText('Choose one to watch it');
  await page.getByRole('radio', { name: 'Run 2:' }).click();
  await expect(page.locator('.run-set')).toContainText('one of these 100 runs');
});

test('a step shows its view in place of the animation, and hides the program', async ({ page }) => {
  const text = `# T\n\n## Log\n\n::run{scenario="v=2&alg=missing-line&n=4"}\n\n::show{view="events"}
\n## Stage\n\n::show{parts="program"}`;
  await page.goto(`./#lesson-text=${pack(text)}.1`);
  await expect(page.locator('#step-view .panel-events > *').first()).toBeVisible();
  await expect(page.locator('.stage-canvas')).toBeHidden();
  await expect(page.locator('.lesson-program')).toHaveCount(0);
  await page.locator('[data-action=lesson-next]').click();
  await expect(page.locator('.stage-canvas')).toBeVisible();
  await expect(page.locator('.lesson-program')).toBeVisible();
});

test('in a frame and on a phone, the worlds and the stage need no scrolling', async ({ page }) => {
  for (const [address, width, height] of /** @type {const} */ ([
    ['embed.html?controls=basic', 720, 600],
    ['?lang=de', 390, 664],
  ])) {
    await page.setViewportSize({ width, height });
    for (const [step, part] of [
      ['three-generals.3', '.world > canvas'],
      ['three-generals.4', '.stage-canvas'],
      ['oral-messages.2', '.stage-canvas'],
    ]) {
      await page.goto(`./${address}#lesson=${step}`);
      await page.locator(part).last().waitFor({ state: 'attached' });
      // A narrow stage shows one world at a time.
      if (step === 'three-generals.3') await page.locator('.pictures button').last().click();
      await expect(page.locator(part).last()).toBeInViewport({ ratio: 0.99 });
    }
  }
});

test('where a step invites it, the reader crashes a node, and the lesson stays', async ({
  page,
}) => {
  const stage = page.locator('.stage-canvas');
  const [node, sentence] = [stage.locator('[aria-selected=true]'), page.locator('.narration-text')];
  await page.goto('./#lesson=raft-election.1');
  await expect(stage.locator('[role=option]')).toHaveCount(5);
  await stage.press('ArrowRight');
  await expect(node).toContainText('follower');
  await expect(page.locator('.action-row')).toHaveCount(0);

  await page.goto('./?again#lesson=raft-election.3');
  await expect(sentence).toContainText('as long as its heartbeats arrive');
  // The run waits for the crash, even if the reader presses Play.
  await page.locator('.tool-play').click();
  await expect(page.locator('.tool-play')).toHaveAttribute('aria-label', 'Play');
  await expect(page.locator('[data-waiting]')).toBeVisible();
  for (let i = 0; i < 3; i++) await stage.press('ArrowRight');
  await page.getByRole('button', { name: 'Crash' }).click();
  await expect(node).toContainText('crashed');
  await expect(sentence).not.toContainText('as long as its heartbeats arrive');
  await expect(page).toHaveURL(/#lesson=raft-election\.3$/);
  await page.locator('#timeline [role=slider]').press('End');
  await page.locator('[data-action=lesson-again]').click();
  await expect(page.locator('.action-row')).toHaveCount(0);
  await expect(stage.locator('[role=option]')).toHaveCount(5);
  for (let i = 0; i < 3; i++) await stage.press('ArrowRight');
  await expect(node).toContainText('Node 2, leader');
});

test('a branch of the tree is selected by a click or from its list, at every depth', async ({
  page,
}) => {
  await page.goto('./?view=details&node=2#v=2&alg=om&n=6&m=3&t=1&at=100s');
  const list = page.getByRole('combobox', { name: 'Branch' });
  const circle = (/** @type {string} */ name) =>
    page.locator(`[data-branch="${name}"] path`).last();
  for (const [clicked, selected] of [
    ['0-1', '0-1'],
    ['0-1-5', '0-1-5'],
    ['0-1-5', '0-1'],
  ]) {
    await circle(clicked).click();
    await expect(list).toHaveValue(selected);
  }
  await list.press('ArrowDown');
  await list.press('ArrowDown');
  await expect(list.locator(':checked')).toHaveText('C › 1 › 3 › 4: OM(0)');
  await page.locator('.stage-canvas').press('Escape');
  await expect(list).toHaveValue('0');
});

test('the curve of selfish mining is in view while its question is open', async ({ page }) => {
  await page.goto('./#lesson=selfish-mining.6');
  await expect(page.locator('#step-view [data-line=baseline]')).toBeInViewport();
  await page.getByRole('button', { name: 'Over a third' }).click();
  await expect(page.locator('.outcome')).toContainText('Remember');
});

test('a phone shows each of the 26 votes of the simpler rule', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./#lesson=oral-messages.6');
  const painted = await page.evaluateHandle(recordPaintedTexts);
  await page.locator('.answer').first().click();
  await expect(page.locator('[data-action=to-end]')).toBeInViewport();
  await goToEnd(page);
  await expect(page.locator('#stage').getByRole('cell', { name: /^attack/ })).toHaveCount(10);
  await expect(page.locator('#stage').getByRole('cell', { name: /^retreat/ })).toHaveCount(16);
  // Only the whole table has this heading. A stage without room for it would show just the totals.
  expect(await painted.jsonValue()).toContainEqual(expect.stringMatching(/order claimed by/));
});
