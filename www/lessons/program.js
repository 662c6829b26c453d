// Shows the program of a step's run. If a line is missing, there is a field for it.

import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { strings } from '../i18n/strings.js';
import { programIn } from '../programs/index.js';
import { aroundGap, MISSING_LINE } from './settings.js';

/** @import { Step } from './parse.js' */
/** @import { LessonControl } from './control.js' */
/** @import { LessonState } from '../store/lesson-state.js' */

const words = strings.lessons;
/** A longer program is folded, so that the task stays in sight. */
const LINES_SHOWN = 25;

/** @param {string} text */
const code = (text) => (text.trim() ? html`<pre>${text.replace(/^\n|\n$/g, '')}</pre>` : nothing);

/** @param {Step} step @param {LessonState} lesson @param {LessonControl} control */
export function programPart({ scenario, goal }, { name, step, tasks, settings }, control) {
  const program = programIn(scenario);
  if (!program) return nothing;
  if (!goal?.settings.some(({ key }) => key === MISSING_LINE)) {
    const listing = html`<div class="lesson-program">${code(program)}</div>`;
    return program.split('\n').length <= LINES_SHOWN
      ? listing
      : html`<details><summary>${words.program}</summary>${listing}</details>`;
  }
  const [before, indent, after] = aroundGap(program);
  const task = tasks.find((one) => one.step === step)?.id ?? '';
  const line = settings[MISSING_LINE] ?? control.progress.of(name).lines?.[task] ?? '';
  const typed = (/** @type {Event} */ { target }) =>
    control.progress.saveLine(name, task, /** @type {HTMLInputElement} */ (target).value);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    control.change({ [MISSING_LINE]: String(form.get(MISSING_LINE)) });
  };
  return keyed(
    task,
    html`<form class="lesson-program" @submit=${submit}>${code(before)}
    <div class="missing-line"><pre>${indent}</pre><input class="field" name=${MISSING_LINE} required
      aria-label=${words.missingLine} placeholder=${words.missingLine} autocomplete="off"
      autocapitalize="off" spellcheck="false" .value=${line} @input=${typed}></div>
    ${code(after)}
    <button class="primary" data-action="try-line">${words.tryLine}</button></form>`,
  );
}
