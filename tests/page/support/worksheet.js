// Reads and operates the task of a lesson's step as a user does, but without a document.

import assert from 'node:assert/strict';
import { renderMarkdown } from '../../../www/markdown/render.js';
import { votesOf } from '../../../www/algorithms/generals/votes.js';
import { markupOf } from './template.js';

/** @import { Run } from '../../../www/trace/run.js' */
/** @typedef {ReturnType<typeof import('./lesson-page.js').lessonPage>} Page */

/** @param {unknown} template */
export const textIn = (template) =>
  markupOf(template)
    .replace(/<\/(li|p|td)>/g, ' ')
    .replace(/<[a-z/][^>]*>|\u2060/g, '')
    .replace(/\s+/g, ' ')
    .trim();

/** @param {import('../../../www/lessons/parse.js').Step} step */
export const stepText = ({ heading, text }) => `${heading}: ${textIn(renderMarkdown(text))}`;

/**
 * Returns the templates of the current task, in the order of the panel.
 * @param {Pick<Page, 'control'>} page
 */
export function panelOf({ control }) {
  const task = /** @type {any} */ (control.step().task);
  const feedback = control.state().phase === 'done' ? 'outcome' : 'status';
  return ['material', 'render', feedback].map((part) => task.kind[part]?.(task, control));
}

/**
 * Finds all listeners for an event in a template.
 * @param {any} template
 * @param {string} event
 * @returns {((event: object) => unknown)[]}
 */
export function listenersIn(template, event) {
  const parts = Array.isArray(template) ? template : (template?.values ?? []);
  return parts.flatMap((/** @type {any} */ part, /** @type {number} */ i) =>
    template.strings?.[i].endsWith(`@${event}=`) ? part : listenersIn(part, event),
  );
}

/** @type {(page: Page, value: string) => unknown} types into the field without submitting it */
export const type = (page, value) => listenersIn(panelOf(page), 'input')[0]({ target: { value } });

/**
 * Types an answer into the field, and submits it.
 * @param {Page} page
 * @param {string} text
 */
export function submit(page, text) {
  type(page, text);
  // Node's FormData cannot read a form, so a list of entries stands in for it.
  const { FormData } = globalThis;
  Object.assign(globalThis, { FormData: Map });
  listenersIn(panelOf(page), 'submit')[0]({ preventDefault() {}, target: [['answer', text]] });
  Object.assign(globalThis, { FormData });
}

/**
 * Reads the question and the hint of the open blank.
 * @param {Page} page
 */
export function openBlank(page) {
  const markup = markupOf(panelOf(page));
  const [question, hint] = ['lesson-question', 'answer-hint'].map((id) =>
    textIn(RegExp(`id="${id}"[^>]*>(.*?)</p>`, 's').exec(markup)?.[1] ?? assert.fail(markup)),
  );
  return { question, hint };
}

/**
 * Reads the verdict and the working of the blank that was answered last. In `guess`, each letter that
 * is marked as wrong is in brackets.
 * @param {Page} page
 */
export function lastSolution(page) {
  const item = markupOf(panelOf(page))
    .split('?data-newest=true')[1]
    .split('</li>')[0]
    .replace(/<s>(.)<\/s><span class="unseen">.*?<\/span>/g, '[$1]');
  return {
    isRight: item.includes('?data-right=true'),
    guess: textIn(/"lesson-guess"[^>]*>.*?:(.*?)<\/p>/s.exec(item)?.[1]),
    verdict: textIn(/"outcome-head">(.*?)<\/p>/s.exec(item)?.[1]),
    rows: (item.match(/<tr>.*?<\/tr>/gs) ?? []).map(textIn),
  };
}

/**
 * Looks up the letters of a blank in what the simulation has recorded.
 * @param {Run} run
 * @param {string} blank its name
 * @returns {string | undefined} undefined if a run does not record this kind of answer
 */
export function recordedLetters({ trace, index }, blank) {
  const { values, ticks, inputs } = trace.header;
  const node = Number(blank.split(' ').at(-1));
  const lookups = {
    votes: () =>
      votesOf(trace)
        .list(ticks, node)
        .map(({ value }) => value),
    decision: () => [index.decision(ticks, node)],
    values: () => inputs.map((_, id) => index.votes.heldValue(index.votes.roundEndTick(1), id)),
  };
  return lookups[/** @type {keyof typeof lookups} */ (blank.split(' ')[0])]?.()
    .map((value) => values[value ?? -1].toUpperCase())
    .join('');
}
