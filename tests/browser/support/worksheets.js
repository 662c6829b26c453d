// Fills in worksheets with typed answers. The answers are readable, but need not be right.

import { expect } from '@playwright/test';

/** @import { FrameLocator, Page } from '@playwright/test' */

/** Without a seed in its link, Practice would draw other exercises in each run of a test. */
export const SEED = 7;

/**
 * Returns an answer that the current blank accepts: as many A's as its hint asks for, or a number.
 * @param {Page | FrameLocator} lesson
 */
async function readableAnswer(lesson) {
  const hint = String(await lesson.locator('#answer-hint').textContent());
  const hasLetters = (await lesson.locator('.letter-keys').count()) > 0;
  return hasLetters ? 'A'.repeat(Number(/\d+/.exec(hint) ?? 1)) : '1';
}

/**
 * Answers each blank of the current step.
 * @param {Page | FrameLocator} lesson
 * @param {(answer: string) => Promise<void>} [submit] enters an answer and sends it
 */
export async function fillWorksheet(lesson, submit = (answer) => submitAnswer(lesson, answer)) {
  const form = lesson.locator('.typed-answer');
  const solutions = lesson.locator('.solutions > li');
  await form.waitFor();
  for (let count = await solutions.count(); await form.isVisible(); count++) {
    await submit(await readableAnswer(lesson));
    await expect(solutions).toHaveCount(count + 1);
    await lesson.locator('.typed-answer, [data-done]').waitFor();
  }
}

/**
 * Types an answer and presses Enter.
 * @param {Page | FrameLocator} lesson
 * @param {string} answer
 */
export async function submitAnswer(lesson, answer) {
  await lesson.locator('.typed-answer input').fill(answer);
  await lesson.locator('.typed-answer input').press('Enter');
}
