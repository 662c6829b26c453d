// The package for learning platforms, unpacked and started by a small imitation of a platform: the
// files of the manifest exist, a run that was watched to its end is reported as completed, and the
// next visit continues where the last one stopped. A lesson is completed when its goals are
// reached.

import { readFileSync } from 'node:fs';
import { expect, test } from './support/test.js';
import { strFromU8, strToU8, unzipSync } from 'fflate';
import { pack } from '../../www/platform/packed-text.js';
import { goal, lessonText, prose, question, SEND } from '../page/support/homework.js';
import { notebookDigest } from './support/embeds.js';
import { onPlatform } from './support/platform.js';

const files = unzipSync(readFileSync(new URL('../../dist/bivouac-scorm.zip', import.meta.url)));

/** The file of a package that names its lesson. @param {string[]} steps */
const scenarioFile = (...steps) =>
  `globalThis.BIVOUAC_SCENARIO = 'lesson-text=${pack(lessonText(...steps))}.1';`;

test('the manifest names exactly the files of the package', () => {
  const manifest = strFromU8(files['imsmanifest.xml']);
  const named = [...manifest.matchAll(/<file href="([^"]+)"\/>/g)].map(([, name]) => name);
  expect([...named, 'imsmanifest.xml'].sort()).toEqual(Object.keys(files).sort());
  const [, start] = /adlcp:scormtype="sco" href="([^"]+)"/.exec(manifest) ?? [];
  expect(named).toContain(start);
  expect(manifest).toContain('<schemaversion>1.2</schemaversion>');
});

test('a run that was watched to its end is completed, and continues where it was left', async ({
  page,
}) => {
  await onPlatform(page, files, async ({ start, told, scene }) => {
    await expect(scene.locator('[data-digest]').first()).toHaveAttribute(
      'data-digest',
      notebookDigest(),
    );
    expect((await told()).data['cmi.core.lesson_status']).toBe('incomplete');

    await scene.getByRole('button', { name: 'To the end' }).click();
    const note = page.frameLocator('iframe').locator('#status');
    await expect(note).toHaveText('Watch the whole run to complete it.');
    expect((await told()).data['cmi.core.lesson_status']).toBe('incomplete');
    await page
      .frameLocator('iframe')
      .locator('bivouac-scene')
      .evaluate(async (element) => {
        const scene = /** @type {any} */ (element);
        for (let part = 0; part <= 20; part++) {
          const seen = new Promise((resolve) => {
            scene.addEventListener('bivouac-state', resolve, { once: true });
          });
          await scene.seek(Math.ceil((93383 * part) / 20));
          await seen;
        }
      });
    await expect.poll(async () => (await told()).data['cmi.core.lesson_status']).toBe('completed');
    await expect.poll(async () => (await told()).data['cmi.suspend_data']).toMatch(/93383/);

    await start();
    const slider = scene.getByRole('slider', { name: 'Time' });
    await expect.poll(() => slider.getAttribute('aria-valuenow')).toBe('93383');
    const { data, calls } = await told();
    expect(calls).toContain('cmi.core.exit = suspend');
    expect(calls.filter((call) => call === 'finish')).toHaveLength(1);
    expect(data['cmi.core.lesson_status']).toBe('completed');
  });
});

test('a lesson is completed over several visits, and the first click counts', async ({ page }) => {
  const scenario = strToU8(scenarioFile(question(), goal()));
  await onPlatform(page, { ...files, 'scenario.js': scenario }, async ({ start, told, scene }) => {
    // This key shows no solution here.
    await scene.locator('[data-answer=a]').press('PageDown');
    await scene.locator('[data-answer=a]').click();
    await expect.poll(async () => (await told()).data['cmi.suspend_data']).toContain('"a"');

    await start();
    await expect(scene.locator('[data-figure=earlier]')).toContainText('Attack');
    await scene.locator('[data-answer=r]').click();
    await scene.locator('[data-action=lesson-next]').click();
    await expect.poll(async () => (await told()).data['cmi.suspend_data']).toContain('"step":1');
    expect((await told()).data['cmi.core.lesson_status']).toBe('incomplete');

    await start();
    await expect(scene.locator('#lesson output')).toHaveText('3');
    await scene.locator('[data-step=n-more]').click();
    await expect
      .poll(async () => (await told()).data)
      .toMatchObject({
        'cmi.core.lesson_status': 'completed',
        'cmi.core.score.raw': '50',
        'cmi.interactions.0.result': 'wrong',
        'cmi.interactions.1.result': 'correct',
        'cmi.interactions._count': '2',
      });
  });
});

test('a lesson keeps its results when it is resumed, also with a new step', async ({ page }) => {
  const steps = [question(), goal(), SEND];
  const scenario = strToU8(scenarioFile(...steps));
  await onPlatform(page, { ...files, 'scenario.js': scenario }, async ({ start, told, scene }) => {
    for (const solution of ['[data-answer=r]', '[data-step=n-more]']) {
      await scene.locator(solution).click();
      await scene.locator('[data-action=to-end]').click();
      await scene.locator('.primary[data-action=lesson-next]').click();
    }
    await expect.poll(async () => (await told()).data['cmi.suspend_data']).toContain('"step":2');
    await start();
    await expect(scene.locator('.homework')).toContainText('2 of 2 tasks');
    await expect(scene.locator('[data-action=lesson-start-again]')).toHaveCount(0);

    await start({ 'scenario.js': strToU8(scenarioFile(prose(), ...steps)) });
    await scene.locator('[data-action=lesson-next]').click();
    await expect(scene.locator('.homework')).toContainText('2 of 2 tasks');
    await expect.poll(async () => (await told()).data['cmi.suspend_data']).toContain('"step":3');
    expect((await told()).data['cmi.core.score.raw']).toBe('100');

    // These results are longer than what a platform stores.
    await page
      .frameLocator('iframe')
      .locator('bivouac-scene')
      .evaluate((element) => {
        const tasks = Array.from({ length: 99 }, (_, step) => ({ id: `task-${step}`, step }));
        const results = tasks.map(({ id, step }) => ({
          task: id,
          given: 'x'.repeat(step),
          right: step < 33,
        }));
        element.dispatchEvent(
          new CustomEvent('bivouac-lesson', { detail: { step: 0, tasks, results } }),
        );
      });
    const { calls } = await told();
    expect(calls).toContain('cmi.core.score.raw = 33');
    await expect(page.frameLocator('iframe').locator('#status')).toBeEmpty();
  });
});
