// Lists and loads the built-in lessons, and renders the list that the "Learn" button opens. Each
// lesson is a Markdown file in content/<language>/.

import { html } from 'lit';
import ASSIGNMENT_TITLES from '../pkg/assignments.json' with { type: 'json' };
import { language, t } from '../i18n/index.js';
import { withRetry } from '../platform/loading.js';
import { inUserLanguage } from '../programs/assignments/address.js';
import { guideLink } from '../ui/guide-link.js';
import * as icons from '../ui/icons.js';
import { parseLesson } from './parse.js';
import { PRACTICE } from './practice.js';
import { withPrograms } from './programs.js';

/** @import { Lesson } from './parse.js' */
/** @import { Progress } from './progress.js' */

const LESSON_FILES = /** @type {Record<string, () => Promise<string>>} */ (
  import.meta.glob('./content/*/*.md', { query: '?raw', import: 'default' })
);

const PROGRAM_FILES = /** @type {Record<string, string>} */ (
  import.meta.glob('./content/programs/*.py', {
    query: '?raw',
    import: 'default',
    eager: true,
  })
);

/**
 * The function that loads a lesson's file in a language; undefined if there is no such file.
 * @param {string} tag
 * @param {string} name
 */
const lessonLoader = (tag, name) => LESSON_FILES[`./content/${tag}/${name}.md`];

/** The lessons' file names by course, in the recommended order. */
const COURSES = {
  generals: ['three-generals', 'oral-messages', 'every-general', 'signed-messages', 'two-generals'],
  votes: ['neighbours', 'ben-or'],
  payments: ['gossip', 'lottery', 'attacks', 'selfish-mining', 'which-payment'],
  replication: ['raft-election', 'raft-log', 'paxos', 'pbft'],
  programs: ['own-rule'],
};

/** The names of all built-in lessons, in the recommended order. */
export const LESSONS = Object.values(COURSES).flat();

/**
 * Loads a lesson in the user's language, or else in English.
 * @param {string} name
 * @returns {Promise<Lesson>}
 */
export async function loadLesson(name) {
  const text = await withRetry(lessonLoader(language, name) ?? lessonLoader('en', name));
  return parseLesson(withPrograms(text, (file) => PROGRAM_FILES[`./content/programs/${file}`]));
}

/**
 * Renders the list of lessons: first "Practice", then the other built-in lessons grouped by course,
 * and then the built-in assignments. Each lesson shows the user's progress.
 * @param {Progress} progress
 * @param {(name: string) => void} open
 * @param {(name: string) => void} openAssignment
 */
export async function lessonList(progress, open, openAssignment) {
  const names = [PRACTICE, ...LESSONS];
  const all = await Promise.all(names.map(loadLesson));
  /** @param {string} name */
  const card = (name) => {
    const index = names.indexOf(name);
    const { title, summary, steps } = all[index];
    const { step, finished } = progress.read({ name });
    const state = finished
      ? t('lesson-finished')
      : step > 0
        ? t('lesson-step', { step: step + 1, steps: steps.length })
        : '';
    return html`<li><button class="lesson-card" data-lesson=${name}
      @click=${() => open(name)}>
      <span class="lesson-number">${finished ? icons.verdict.held : index || icons.pencil}</span>
      <span class="lesson-about"><b>${title}</b>
        <span class="quiet small">${summary}</span>
        ${state ? html`<span class="quiet small">${state}</span>` : null}</span></button></li>`;
  };
  return html`<ul class="lesson-list">${card(PRACTICE)}</ul>${Object.entries(COURSES).map(
    ([course, lessons]) => html`<h3>${t(`lesson-course.${course}`)}</h3>
      <ol class="lesson-list">${lessons.map(card)}</ol>`,
  )}
    <p>${guideLink('tutorial', t('lesson-tutorial'))}</p>
    <h3>${t('lesson-assignments')}</h3>
    <p class="quiet">${t('lesson-assignments.intro')}</p>
    <p class="buttons">${Object.entries(ASSIGNMENT_TITLES).map(
      ([name, title]) => html`<button data-assignment=${name}
        @click=${() => openAssignment(name)}>${inUserLanguage(title)}</button>`,
    )}</p>`;
}
