// Check finds the bug in the exercise and in a wrong Paxos, and shows it step by step. “Find a run
// that fails” does the same for a built-in algorithm.

import { readFileSync } from 'node:fs';
import { openView } from '../support/panel.js';
import { expect, test } from '../support/test.js';
import { programIn } from '../../../www/programs/library.js';
import { scenarioWith } from '../../../www/scenario/text.js';

const py = readFileSync(
  new URL('../../data/corpus/wrong-paxos-counts-duplicates.py', import.meta.url),
  'utf8',
);

/** @param {import('@playwright/test').Page} page */
const partsOf = (page) => ({
  button: page.locator('[data-action=check]'),
  result: page.locator('.workbench .check-result'),
  steps: page.locator('.spacetime').getByRole('list', { name: 'Story' }).getByRole('button'),
});

/**
 * Withholds the random runs from the workers, so that a check ends only if it is stopped.
 * @param {import('@playwright/test').Page} page
 */
async function stallSearch(page) {
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (!message.request?.check_series) postMessage.call(this, message);
    };
  });
}

test('a newcomer gets a counterexample for the exercise with two clicks', async ({ page }) => {
  const { button, result, steps } = partsOf(page);
  await page.goto('./#v=2&alg=om&n=4');
  await page.locator('[data-action=own-program]').click();
  await expect(page.locator('.task')).toContainText('with the missing line');
  await button.click();
  await expect(result).toContainText('A violation of “agreement”');
  await expect(steps.last()).toHaveText(/Agreement is violated/);
  await expect(steps.last()).toBeInViewport();
  await expect(page.locator('.line-ran').last()).toContainText('me.decide');

  // A menu changes the first line and the run. The result was about another model.
  await page.getByRole('combobox', { name: 'Nodes' }).selectOption({ label: '5 nodes' });
  await expect(page.locator('#stage [role=option]')).toHaveCount(5);
  await expect(page).toHaveURL(/py=%23%20bivouac%3A%20n%3D5/);
  await expect(steps).toHaveCount(0);
  await expect(result).not.toContainText('A violation');
  await expect(page.locator('.task')).toContainText('with the missing line');
});

test('the solved exercise says so, and leads to the first assignment', async ({ page }) => {
  const solution = programIn('alg=missing-line').replace(/pass$/m, 'me.broadcast(message.value)');
  await page.goto(`./?view=code#${scenarioWith({ alg: 'program', n: 4, py: solution })}`);
  await partsOf(page).button.click();
  await expect(page.getByText('You have solved the exercise.')).toBeVisible();
  await page.locator('[data-action=next-exercise]').click();
  await expect(page.locator('.assignment-cases')).toBeAttached();
  await expect(page.getByText('You have solved the exercise.')).toBeHidden();
});

test('a check that is stopped does not solve the exercise', async ({ page }) => {
  const { button, result } = partsOf(page);
  await page.goto('./?view=code#v=2&alg=missing-line&n=4');
  await stallSearch(page);
  await button.click();
  await expect(page.locator('.workbench .check-progress')).toBeVisible();
  await button.click();
  await expect(result).toContainText('This is not a proof of correctness.');
  await expect(page.getByText('You have solved the exercise.')).toBeHidden();
});

test('a wrong Paxos is checked, and stepped through with its variables', async ({ page }) => {
  const { button, result, steps } = partsOf(page);
  // The search keeps the number of nodes, but chooses the inputs.
  await page.goto(`./?view=code#${scenarioWith({ alg: 'program', n: 3, inputs: 'a,a,a', py })}`);
  await button.press('Enter');
  await result.getByText('What was searched').click();
  await expect(result).toContainText('up to 1 of 3 nodes may crash and restart');
  await expect(page.locator('.check-heading')).toContainText(/decided .*, but node/);
  await expect(page.locator('[data-verdict-name=agreement]')).toHaveAttribute(
    'data-verdict',
    'violated',
  );
  for (const step of await steps.all()) {
    await step.press('Enter');
    await expect(step).toHaveAttribute('aria-current', 'step');
  }
  const done = page.locator('.program-variables div', { hasText: 'me.done' });
  await expect(done).toContainText('True');
  await steps.first().click();
  await expect(done).toContainText('False');
});

test('OM(1) fails among three, and a search that takes long is stopped', async ({ page }) => {
  const button = page.locator('[data-action=find-failure]');
  const line = page.locator('#find-failure');
  await page.goto('./#v=2&alg=om&n=3&t=1&strategy=honest');
  await page.locator('[data-digest]').waitFor();
  await button.click();
  await expect(line).toContainText('A violation of “validity”');
  await expect(page.locator('[data-verdict-name=validity]')).toHaveAttribute(
    'data-verdict',
    'violated',
  );
  await openView(page, 'story');
  const story = page.getByRole('list', { name: 'Story' });
  await expect(story).toContainText(/General 1.*did not follow the loyal commander/s);
  await expect(story).not.toContainText(/Node \d|relay\(/);

  await stallSearch(page);
  await page.goto('./#v=2&alg=om&n=4&t=1');
  await expect(page.locator('#stage [role=option]')).toHaveCount(4);
  await expect(line).not.toContainText('A violation');
  await button.click();
  await expect(line.locator('progress')).toBeVisible();
  await button.click();
  await expect(line).toContainText('The search was stopped.');
});

test('an error in a property is marked only in the text that has it', async ({ page }) => {
  const program = "def start(me):\n    me.decide('a')\n";
  const property = 'def invariant_odd(nodes):\n    return 1 // 0\n';
  const error = page.locator('[data-property-error=invariant_odd]');
  /** @param {Record<string, string>} texts */
  async function open(texts) {
    await page.goto('about:blank');
    await page.goto(`./?view=code#${scenarioWith({ alg: 'program', n: 2, ...texts })}`);
    await expect(error).toContainText('the property “odd” raises an error');
    await expect(page.locator('.program-error')).toHaveCount(1);
  }
  await open({ py: program + property });
  await expect(page.locator('.line-failed')).toContainText('1 // 0');
  await open({ py: program, properties: property });
  await expect(error).toContainText('Properties, line 2');
  await expect(page.locator('.line-failed')).toHaveCount(0);
});
