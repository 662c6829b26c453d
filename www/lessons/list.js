// The list of lessons with the reader's progress, for the dialog that "Learn" opens.

import { html } from 'lit';
import * as icons from '../ui/icons.js';
import { strings } from '../i18n/strings.js';
import { accuseText, anyNumber, liesText, textOfDay } from './game.js';
import { LESSONS, loadLesson } from './texts.js';

/** @import { Progress } from './progress.js' */

/** @param {string} language @param {Progress} progress
 * @param {{ open: (name: string, step: number) => void, openText: (text: string) => void }} acts */
export async function lessonList(language, progress, { open, openText }) {
  const {
    lessons,
    teaching: { accuse, lies, today },
  } = strings;
  const all = await Promise.all(LESSONS.map((name) => loadLesson(language, name)));
  return html`<p class="dialog-intro">${lessons.intro}</p>
    <ol class="lesson-list">${all.map(({ title, hook, steps }, place) => {
      const name = LESSONS[place];
      const { step, finished } = progress.of(name);
      const state = finished
        ? lessons.finished
        : step > 0
          ? lessons.place(step + 1, steps.length)
          : '';
      return html`<li><button class="lesson-card" data-lesson=${name}
        @click=${() => open(name, finished ? 0 : step)}>
        <span class="lesson-number">${finished ? icons.verdict.held : place + 1}</span>
        <span class="gallery-text"><span class="gallery-title">${title}</span>
          <span class="gallery-sentence">${hook}</span>
          ${state ? html`<span class="lesson-state">${state}</span>` : null}</span></button></li>`;
    })}</ol>
    <p class="lesson-games"><button data-action="find-traitor"
        @click=${() => openText(accuseText(anyNumber(crypto)))}>${accuse.any}</button>
      <button data-action="be-traitor"
        @click=${() => openText(liesText(anyNumber(crypto)))}>${lies.any}</button>
      <button data-action="puzzle-of-the-day"
        @click=${() => openText(textOfDay(new Date()))}>${today}</button></p>`;
}
