// The lesson editor: the text on the left, the lesson on the right. The page never changes the text
// that somebody writes.

import { html, nothing, render } from 'lit';
import { addressOf } from '../address/link.js';
import { pack } from '../address/packed-text.js';
import { latest } from '../commands/latest.js';
import { snippet } from '../embed/snippet.js';
import { copier } from '../ui/clipboard.js';
import { fileName, saver } from '../ui/save-file.js';
import { strings } from '../language/strings.js';
import { lessonAddress } from './address.js';
import { problemsOfAnswers, tryLesson } from './check.js';
import { readHomework } from './homework.js';
import { problemList } from './panel.js';
import { lessonPackage } from './scorm.js';
import { withoutNotes } from './source.js';

/** @import { Store } from '../app/store.js' */
/** @import { Commands } from '../commands/index.js' */
/** @import { LessonControl } from './control.js' */
/** @import { Row } from './homework.js' */
/** @import { Lesson, Problem } from './parse.js' */

/** @typedef {Pick<Lesson, 'title' | 'steps'>} Outline */

const words = strings.teaching;
const KEY = 'bivouac-lesson-text';
const TYPING_MS = 500;
const RUN = 'v=1&alg=om&n=4&t=1&messengers=each';
/** The frame for a lesson: it has space for a run with a step beside it, and a clicker controls
 * it. */
const FRAME = /** @type {const} */ ({ form: 'iframe', controls: 'basic', view: 'stage', width: 960,
  height: 600, links: 'off', slide: 'hold' });

/** The text of the last visit, if the browser stores it. @param {() => Storage} storage */
function createDraft(storage) {
  let text = '';
  try {
    text = storage().getItem(KEY) ?? '';
  } catch {
    // In a sandbox the text is kept until the page is closed.
  }
  return {
    text: () => text,
    /** @param {string} next */
    write(next) {
      text = next;
      try {
        storage().setItem(KEY, next);
      } catch {
        // As above.
      }
    },
  };
}

/** The step in which the writer is. @param {HTMLTextAreaElement} field @returns {number} */
function stepOf({ value, selectionStart }) {
  const end = value.indexOf('\n', selectionStart);
  const before = value.slice(0, end < 0 ? undefined : end);
  return Math.max([...before.matchAll(/^#{2,6}\s/gm)].length - 1, 0);
}

/** @param {HTMLTextAreaElement} field @param {string} part */
function insert(field, part) {
  field.focus();
  const text = `\n\n${part}\n`;
  // With this command, the undo of the browser removes the text again.
  if (field.ownerDocument.execCommand('insertText', false, text)) return;
  field.setRangeText(text, field.selectionStart, field.selectionEnd, 'end');
  field.dispatchEvent(new Event('input'));
}

/**
 * What the buttons below the text do. The result is a message for the writer, or the mistakes.
 * @param {Store} store @param {() => string} href @param {Document} page
 */
function createExports(store, href, page) {
  const scope = /** @type {Window} */ (page.defaultView);
  const copyText = copier(scope.navigator);
  const save = saver(page, (task, ms) => scope.setTimeout(task, ms));

  /** @param {string | null} text @returns {Promise<string>} */
  const copy = async (text) => (text === null ? words.tooLong
    : await copyText(text) ? words.copied : words.notCopied);
  const addressFor = async (/** @type {string} */ text) =>
    lessonAddress({ name: '', packed: await pack(withoutNotes(text)), step: 0 });

  const forms = {
    /** @param {string} text @param {Outline} lesson */
    async file(text, { title }) {
      save(`${fileName(title)}.md`, new Blob([text], { type: 'text/markdown' }));
      return '';
    },
    /** @param {string} text */
    link: async (text) => copy(addressOf(href(), await addressFor(text))),
    /** @param {string} text @param {Outline} lesson */
    async scorm(text, { title, steps }) {
      if (!steps.some(({ question, goal }) => question ?? goal)) return words.noTasks;
      const address = await addressFor(text);
      if (addressOf(href(), address) === null) return words.tooLong;
      const made = await lessonPackage(new URL('bivouac-scorm.zip', href()), address, title);
      if (!made) return words.noPackage;
      save(`${fileName(title)}-scorm.zip`, made);
      return '';
    },
    /** @param {string} text @param {Outline} lesson */
    frame: async (text, { title }) => copy(
      snippet({ ...store.state().embed, ...FRAME }, href(), await addressFor(text), title)),
  };

  /** Reads the text again, because the preview may still show an older one. A file is saved even if
   * the text has mistakes. Its name then comes from the title in the preview.
   * @param {keyof typeof forms} form @param {string} text @param {string} title */
  return async (form, text, title) => {
    const { lesson, problems } = tryLesson(text);
    if (!lesson && form !== 'file') return { problems };
    return { said: await forms[form](text, lesson ?? { title, steps: [] }) };
  };
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {{ control: LessonControl, commands: Commands, href: () => string }} services
 * @returns {{ open: () => void }}
 */
export function createEditor(el, store, { control, commands, href }) {
  const scope = /** @type {Window} */ (el.ownerDocument.defaultView);
  const draft = createDraft(() => scope.localStorage);
  const exports = createExports(store, href, el.ownerDocument);
  const view = { problems: /** @type {readonly Problem[]} */ ([]), said: '', run: RUN,
    homework: /** @type {Row[] | null} */ (null), tasks: /** @type {string[]} */ ([]) };
  /** The text and the step that were checked last, and the text of the lesson on the right. */
  let [seen, opened] = ['', ''];
  let timer = 0;

  const field = () => /** @type {HTMLTextAreaElement} */ (el.querySelector('textarea'));
  const draw = () => render(template(view, { typed, close, give, field, check }), el);

  /** Shows the step that is being written, and asks the core whether its answers are right. */
  const show = latest(async () => {
    const text = field().value;
    const step = stepOf(field());
    if (seen === `${step} ${text}`) return;
    seen = `${step} ${text}`;
    const found = await control.openText(text, step, true);
    if (found.length === 0) opened = text;
    const lesson = control.lesson();
    const problems = found.length === 0 && lesson
      ? await problemsOfAnswers(lesson, commands) : found;
    view.problems = problems;
    draw();
  });

  function typed() {
    if (field().value !== draft.text()) view.said = '';
    draft.write(field().value);
    scope.clearTimeout(timer);
    timer = scope.setTimeout(show, TYPING_MS);
  }

  /** @param {Parameters<typeof exports>[0]} form */
  async function give(form) {
    Object.assign(view, await exports(form, field().value, control.lesson()?.title ?? ''));
    draw();
  }

  const check = latest(async (_, /** @type {string} */ codes) => {
    const lesson = control.lesson();
    view.homework = lesson && await readHomework(codes, lesson, commands);
    view.tasks = (lesson?.steps ?? []).filter(({ question, goal }) => question ?? goal)
      .map(({ heading }) => heading);
    draw();
  });

  function close() {
    scope.clearTimeout(timer);
    store.dispatch({ type: 'lesson', change: { editing: false } });
  }

  function open() {
    const { lesson, scenario, t } = store.state();
    if (!lesson && scenario) view.run = t > 0 ? `${scenario}&at=${t}` : scenario;
    const other = lesson?.packed && control.text() !== opened ? control.text() : '';
    draw();
    field().value = other || draft.text() || words.start(view.run);
    field().setSelectionRange(field().value.length, field().value.length);
    // The field can have the focus only when it is visible.
    const stop = store.subscribe(() => { stop(); field().focus(); });
    store.dispatch({ type: 'lesson', change: { editing: true } });
    seen = '';
    show();
  }
  return { open };
}

/** @param {Row[]} rows @param {string[]} tasks */
const homeworkTable = (rows, tasks) => (rows.length === 0 ? html`<p>${words.noCodes}</p>`
  : html`<table role="status"><tr><td></td>${tasks.map((one) =>
    html`<th scope="col">${one}</th>`)}</tr>${rows.map(({ who, problem, marks }) => html`<tr>
    <th scope="row">${who}</th>${problem ? html`<td colspan="9">${words.codeProblem[problem]}</td>`
      : marks.map((mark) => html`<td class="mark-${mark}">${words.mark[mark]}</td>`)}</tr>`)}
    </table>`);

/**
 * The template does not set the text, so drawing it again does not change what was typed.
 * @param {{ problems: readonly Problem[], said: string, run: string, homework: Row[] | null, tasks:
 * string[] }} view
 * @param {{ typed: () => void, close: () => void, field: () => HTMLTextAreaElement, give: (form:
 * 'file' | 'link' | 'frame' | 'scorm') => void, check: (codes: string) => void }} acts
 */
function template({ problems, said, run, homework, tasks }, { typed, close, field, give, check }) {
  const part = (/** @type {keyof typeof words.parts} */ name) => html`<button class="ghost"
    data-part=${name} @click=${() => insert(field(), words.parts[name].text(run))}>
    ${words.parts[name].label}</button>`;
  return html`<header class="editor-head"><h2>${words.editor}</h2>
      <button class="ghost" data-action="close-editor" @click=${close}>${words.closeEditor}
      </button></header>
    <div class="editor-row" role="group" aria-label=${words.add}>${words.add}
      ${part('step')}${part('question')}${part('goal')}${part('notes')}</div>
    <textarea class="field" spellcheck="true" aria-label=${words.text} @input=${typed}
      @keyup=${typed} @click=${typed}></textarea>
    <div role="status">${problems.length > 0 ? problemList(problems) : nothing}</div>
    <footer class="editor-row">
      <button data-action="save-lesson" @click=${() => give('file')}>${words.saveFile}</button>
      <button data-action="copy-lesson" ?disabled=${problems.length > 0}
        @click=${() => give('link')}>${words.copyLink}</button>
      <button data-action="copy-lesson-frame" ?disabled=${problems.length > 0}
        @click=${() => give('frame')}>${words.copyFrame}</button>
      <button data-action="save-scorm" ?disabled=${problems.length > 0}
        @click=${() => give('scorm')}>${words.saveScorm}</button>
      <span role="status">${said}</span></footer>
    <details class="homework-check"><summary>${words.checkHomework}</summary>
      <p class="quiet small">${words.checkNote}</p>
      <textarea class="field" rows="3" aria-label=${words.codes}
        @input=${(/** @type {Event} */ { target }) =>
          check(/** @type {HTMLTextAreaElement} */ (target).value)}></textarea>
      ${homework ? homeworkTable(homework, tasks) : nothing}</details>`;
}
