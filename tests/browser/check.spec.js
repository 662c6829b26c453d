// Check finds the bug in a wrong Paxos, shows it step by step, and finds none after the repair.
// It does the same for a built-in algorithm.

import { readFileSync } from 'node:fs';
import { openView } from './support/panel.js';
import { expect, test } from './support/test.js';
import { scenarioWith } from '../../www/trace/scenario.js';

const py = readFileSync(
  new URL('../data/corpus/wrong-paxos-own-value.py', import.meta.url),
  'utf8',
);
const MODEL = 'up to 1 of 3 nodes may crash and restart, timing is asynchronous';

test('a wrong Paxos is checked, stepped through, repaired and checked again', async ({ page }) => {
  // The first line wins over the settings of the run.
  await page.goto(`./?view=code#${scenarioWith({ alg: 'program', n: 4, inputs: 'a.a.a.a', py })}`);
  await page.locator('[data-digest]').first().waitFor();
  const button = page.locator('[data-action=check]');
  const status = page.locator('.program-check [role=status]');
  await button.press('Enter');
  await expect(status).toContainText('Violated: agreement.');
  await expect(status).toContainText(MODEL);

  const steps = page.getByRole('list', { name: 'Counterexample' }).getByRole('button');
  await page.locator('[data-action=open-counterexample]').click();
  await expect(page.locator('[data-violation=agreement]')).toContainText(
    /has decided .*, and node/,
  );
  await expect(page.locator('[data-verdict-name=agreement]')).toHaveAttribute(
    'data-verdict',
    'violated',
  );
  await expect(steps.last()).toHaveAttribute('aria-current', 'step');
  for (const step of await steps.all()) {
    await step.press('Enter');
    await expect(step).toHaveAttribute('aria-current', 'step');
  }
  const done = page.locator('.program-variables tr', { hasText: 'me.done' });
  await expect(done).toContainText('True');
  await steps.first().click();
  await expect(done).toContainText('False');

  await openView(page, 'spacetime');
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect(page.locator('.check-caption')).toContainText(/^\s*2\.\s+At /);
  await openView(page, 'code');

  await page.getByRole('textbox', { name: 'Program in Python' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(py.replace('(me.input,', '(max(old)[1] if old else me.input,'));
  await expect(status).toContainText('changed since the last check');
  await page.locator('[name=check-runs]').selectOption('200000');
  await button.click();
  await expect(page.locator('.program-check progress')).toHaveAttribute('value', /^[1-9]/);
  await button.click();
  await expect(status).toContainText('Stopped');

  await page.locator('[name=check-runs]').selectOption('500');
  await button.click();
  await expect(status).toContainText('No violation was found. Runs: 500. That is no proof.');
  await expect(status).toContainText(MODEL);
  await expect(status).toContainText('does not apply to faults=restart');
  await expect(status).toBeInViewport();
  // The stage shows the repaired program.
  await expect(page).toHaveURL(/max/);
  await expect(steps).toHaveCount(0);
});

test('OM(1) fails among three, and a check that takes long is stopped', async ({ page }) => {
  await page.goto('./?view=check#v=2&alg=om&n=3&t=1&strategy=honest');
  await page.locator('[data-digest]').first().waitFor();
  const button = page.locator('[data-action=check]');
  const status = page.locator('.program-check [role=status]');
  await button.click();
  await expect(status).toContainText('Violated: validity.');
  await page.locator('[data-action=open-counterexample]').click();
  await expect(page.locator('[data-violation=validity]')).toBeVisible();
  await expect(status).toContainText('up to 1 of 3 nodes may be Byzantine');

  await page.locator('[name=check-t_max]').fill('0');
  await page.locator('[name=check-t_max]').blur();
  await expect(status).toContainText('changed since the last check');
  await page.locator('[name=check-runs]').selectOption('200000');
  await button.click();
  await expect(page.locator('.program-check progress')).toHaveAttribute('value', /^[1-9]/);
  await button.click();
  await expect(status).toContainText('Stopped');
});

test('Check goes on to try every run of a program, and that can be stopped', async ({ page }) => {
  const button = page.locator('[data-action=check]');
  const status = page.locator('.program-check [role=status]');
  /** @param {string} algorithm */
  async function check(algorithm) {
    await page.goto('about:blank');
    await page.goto(`./?view=code#v=2&alg=${algorithm}&n=4`);
    await page.locator('[data-digest]').first().waitFor();
    await page.locator('[name=check-runs]').selectOption('500');
    await button.click();
  }
  await check('floodset');
  await expect(status).toContainText('Holds in every run within the bounds below.');
  await expect(status).toContainText('Judged: agreement, validity');

  await check('eig');
  await expect(page.locator('[data-states]')).toHaveAttribute('data-states', /^[1-9]/);
  await button.click();
  await expect(status).toContainText('The exhaustive search was stopped.');
  await expect(status).toContainText('No violation was found. Runs: 500. That is no proof.');
});

test('an error in a property is marked only in the text that has it', async ({ page }) => {
  const program = "def start(me):\n    me.decide('a')\n";
  const property = 'def invariant_odd(nodes):\n    return 1 // 0\n';
  const error = page.locator('[data-property-error=invariant_odd]');
  /** @param {Record<string, string>} texts */
  async function open(texts) {
    await page.goto('about:blank');
    await page.goto(`./?view=code#${scenarioWith({ alg: 'program', n: 2, ...texts })}`);
    await expect(error).toContainText('the property “odd” has an error');
    await expect(page.locator('.program-error')).toHaveCount(0);
  }
  await open({ py: program + property });
  await expect(page.locator('.line-fault')).toContainText('1 // 0');
  await open({ py: program, properties: property });
  await expect(error).toContainText('Properties, line 2');
  await expect(page.locator('.line-fault')).toHaveCount(0);
});
