// The lesson editor: the text on the left, the lesson on the right. The page never changes the text
// that somebody writes.

import { html, nothing, render } from 'lit';
import { t } from '../i18n/index.js';
import { problemList } from '../markdown/draw.js';
import { addressOf, lessonAddress } from '../store/link.js';
import { pack } from '../platform/packed-text.js';
import { latest } from '../store/commands/task.js';
import { snippet } from '../ui/embed-snippet.js';
import { draftsButton } from '../ui/drafts.js';
import { fileName, copyText, download } from '../platform/browser.js';
import { problemsOfAnswers, tryLesson } from './check.js';
import { readHomework } from './homework.js';
import { drawHomework, homeworkTable } from './homework-table.js';
import { pictureAddress } from './pictures.js';
import { lessonPackage } from './scorm.js';
import { withoutNotes } from './notes.js';
import { tasksOf } from './tasks.js';
import { atTick } from '../trace/scenario.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Draft, DraftEditor } from '../platform/documents.js' */
/** @import { LessonControl } from './control.js' */
/** @import { HomeworkTable } from './homework-table.js' */
/** @import { Problem } from '../store/lesson-state.js' */
/** @import { Lesson } from './parse.js' */

/** @typedef {Pick<Lesson, 'title' | 'steps'>} Outline */
/** @typedef {'file' | 'link' | 'frame' | 'scorm'} ExportForm */
/** @typedef {{ control: LessonControl, commands: Commands, drafts: DraftEditor,
 *   href: () => string }} Services */

const TYPING_MS = 500;
const RUN = 'v=1&alg=om&n=4&t=1&messengers=each';
/** The frame for a lesson: it has space for a run with a step beside it, and a clicker controls
 * it. */
const FRAME = /** @type {const} */ ({
  form: 'iframe',
  controls: 'basic',
  view: 'stage',
  width: 960,
  height: 600,
  links: 'off',
  slide: 'hold',
});

/** The Markdown that the buttons above the text insert. */
const PARTS = {
  step: (/** @type {string} */ run, heading = t('lesson-template-step.next')) =>
    `## ${heading}\n\n::run{scenario="${run}"}\n\n${t('lesson-template-step.text')}`,
  question: () => `:::question{ask="agreement"}
${t('lesson-template-question.text')}

- \`held\` ${t('lesson-template-question.yes')}

  ${t('lesson-template-question.why')}

- \`violated\` ${t('lesson-template-question.no')}

  ${t('lesson-template-question.why')}
:::`,
  quiz: () => `:::question
${t('lesson-template-quiz.text')}

- [x] ${t('lesson-template-quiz.right')}
- [ ] ${t('lesson-template-quiz.wrong')}

---

${t('lesson-template-quiz.why')}
:::`,
  goal: () => `:::goal{want="unbreakable" solution="n=7"}
${t('lesson-template-goal.text')}

- \`n=3..9\` ${t('lesson-template-goal.setting')}

---

${t('lesson-template-goal.why')}
:::`,
  notes: () => `:::notes\n${t('lesson-template-notes.text')}\n:::`,
};

/** The text of a new lesson. @param {string} run */
const firstText = (run) =>
  `# ${t('lesson-template.title')}\n\n${t('lesson-template.hook')}\n\n` +
  `${PARTS.step(run, t('lesson-template-step.first'))}\n`;

/** The draft that a lesson on the page comes from. A link has no notes, so it may come from a draft
 * that has some. Other texts, such as a file with other notes, are new documents.
 * @param {DraftEditor} drafts @param {string} text @param {string} packed
 * @param {boolean} isPreview whether the editor opened the lesson */
function draftOf(drafts, text, packed, isPreview) {
  const mayDiffer = isPreview || text === withoutNotes(text);
  return drafts.find((draft) => draft.text === text || (mayDiffer && draft.base === packed));
}

/** @param {Lesson | null} lesson @param {string} codes @param {Commands} commands */
async function checkHomework(lesson, codes, commands) {
  if (!lesson) return null;
  const tasks = tasksOf(lesson).map(({ step }) => lesson.steps[step].heading);
  return homeworkTable(lesson.title, tasks, await readHomework(codes, lesson, commands));
}

/**
 * Shows the step that is being written, and asks the core whether its answers are right.
 * @param {Store} store @param {Services} services @param {() => HTMLTextAreaElement} field
 * @param {(problems: readonly Problem[]) => void} report
 */
function createPreview(store, { control, commands, drafts }, field, report) {
  /** The text and the step that were checked last, and the text of the lesson on the right. */
  let [seen, opened] = ['', ''];
  const show = latest(async () => {
    const [text, step] = [field().value, stepOf(field())];
    if (seen === `${step} ${text}` || !store.state().lesson?.editing) return;
    // Another document replaces the lesson on the right even if it has mistakes.
    const isSameDocument = seen !== '';
    seen = `${step} ${text}`;
    const found = await control.openText(text, step, isSameDocument);
    const { editing, packed = '' } = store.state().lesson ?? {};
    if (!editing) return;
    opened = control.text();
    drafts.rebase(packed);
    const lesson = control.lesson();
    report(found.length === 0 && lesson ? await problemsOfAnswers(lesson, commands) : found);
  });
  return {
    show,
    isShown: () => control.text() === opened,
    reset() {
      seen = '';
    },
  };
}

/** The step in which the writer is. @param {HTMLTextAreaElement} field @returns {number} */
function stepOf({ value, selectionStart }) {
  const end = value.indexOf('\n', selectionStart);
  const before = value.slice(0, end < 0 ? undefined : end);
  const outsideCode = before.replace(/^(```|~~~)[^]*?(?:^\1|(?![^]))/gm, '');
  return Math.max([...outsideCode.matchAll(/^##\s/gm)].length - 1, 0);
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

/** Puts a picture where the cursor is. Its data goes to the end of the text, out of the way.
 * @param {HTMLTextAreaElement} field @param {string} address */
function insertPicture(field, address) {
  const { value, selectionEnd: cursor, scrollTop } = field;
  let number = 1;
  while (value.includes(`[picture-${number}]`)) number += 1;
  field.setSelectionRange(value.length, value.length);
  insert(field, `[picture-${number}]: ${address}`);
  field.setSelectionRange(cursor, cursor);
  const description = t('lesson-template-picture.text');
  insert(field, `![${description}][picture-${number}]`);
  const start = field.value.indexOf(description, cursor);
  field.setSelectionRange(start, start + description.length);
  field.scrollTop = scrollTop;
}

/** Takes the pictures that are dropped onto the page or pasted into the text.
 * @param {HTMLElement} el @param {Store} store @param {(file: File) => void} add */
function takePictures(el, store, add) {
  /** @param {Event} event @param {DataTransfer | null} data */
  function take(event, data) {
    const pictures = [...(data?.files ?? [])].filter(({ type }) => type.startsWith('image/'));
    if (pictures.length === 0 || !store.state().lesson?.editing) return;
    event.preventDefault();
    event.stopPropagation();
    for (const picture of pictures) add(picture);
  }
  el.ownerDocument.addEventListener('drop', (event) => take(event, event.dataTransfer), true);
  el.addEventListener('paste', (event) => {
    // Office programs add a picture of the text that is copied.
    if (!event.clipboardData?.types.includes('text/plain')) take(event, event.clipboardData);
  });
}

/**
 * What the buttons below the text do. The result is a message for the writer, or the mistakes.
 * @param {Store} store @param {() => string} href
 */
function createExports(store, href) {
  /** @param {string | null} text @returns {Promise<string>} */
  const copy = async (text) =>
    text === null
      ? t('lesson-editor-too-long')
      : (await copyText(text))
        ? t('lesson-editor-copied')
        : t('lesson-editor-not-copied');
  const addressFor = async (/** @type {string} */ text) =>
    lessonAddress({ name: '', packed: pack(withoutNotes(text)), step: 0 });

  const forms = {
    /** @param {string} text @param {Outline} lesson */
    async file(text, { title }) {
      download(`${fileName(title)}.md`, new Blob([text], { type: 'text/markdown' }));
      return '';
    },
    /** @param {string} text */
    link: async (text) => copy(addressOf(href(), await addressFor(text))),
    /** @param {string} text @param {Outline} lesson */
    async scorm(text, { title, steps }) {
      if (!steps.some(({ question, goal }) => question ?? goal)) return t('lesson-editor-no-tasks');
      const address = await addressFor(text);
      if (addressOf(href(), address) === null) return t('lesson-editor-too-long');
      const zip = await lessonPackage(new URL('bivouac-scorm.zip', href()), address, title);
      if (!zip) return t('lesson-editor-no-package');
      download(`${fileName(title)}-scorm.zip`, zip);
      return '';
    },
    /** @param {string} text @param {Outline} lesson */
    frame: async (text, { title }) =>
      copy(snippet({ ...store.state().embed, ...FRAME }, href(), await addressFor(text), title)),
  };

  /** Reads the text again, because the preview may still show an older one. A file is saved even if
   * the text has mistakes. Its name then comes from the title in the preview.
   * @param {ExportForm} form @param {string} text @param {string} title */
  return async (form, text, title) => {
    const { lesson, problems } = tryLesson(text);
    if (!lesson && form !== 'file') return { problems };
    return { status: await forms[form](text, lesson ?? { title, steps: [] }) };
  };
}

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {Services} services
 * @returns {{ open: (draft?: Draft) => void }}
 */
export function createEditor(el, store, services) {
  const { control, commands, drafts, href } = services;
  const scope = /** @type {Window} */ (el.ownerDocument.defaultView);
  const exports = createExports(store, href);
  const view = {
    problems: /** @type {readonly Problem[]} */ ([]),
    status: '',
    run: RUN,
    homework: /** @type {HomeworkTable | null} */ (null),
  };
  let timer = 0;

  const field = () => /** @type {HTMLTextAreaElement} */ (el.querySelector('textarea'));
  const draw = () =>
    render(
      template(view, store, {
        onInput,
        schedulePreview,
        begin: () => load(null),
        exportAs,
        field,
        addPicture,
        check,
      }),
      el,
    );
  const preview = createPreview(store, services, field, (problems) => {
    view.problems = problems;
    draw();
  });

  function schedulePreview() {
    scope.clearTimeout(timer);
    timer = scope.setTimeout(preview.show, TYPING_MS);
  }

  function onInput() {
    view.status = '';
    drafts.save(field().value, store.state().lesson?.packed ?? '');
    schedulePreview();
  }

  /** @param {ExportForm} form */
  async function exportAs(form) {
    Object.assign(view, await exports(form, field().value, control.lesson()?.title ?? ''));
    draw();
  }

  /** @param {File} file */
  async function addPicture(file) {
    const into = field();
    const address = await pictureAddress(file);
    if (into !== field()) return;
    if (address) insertPicture(into, address);
    else view.status = t('lesson-editor-no-picture', { name: file.name });
    draw();
  }
  takePictures(el, store, addPicture);

  const check = latest(async (_, /** @type {string} */ codes) => {
    view.homework = await checkHomework(control.lesson(), codes, commands);
    draw();
  });

  /** @param {Draft | null} draft @param {string} [text] */
  function load(draft, text = draft?.text ?? firstText(view.run)) {
    drafts.select(draft);
    Object.assign(view, { problems: [], status: '', homework: null });
    // In a new field, undo cannot write the document before into this one.
    render(null, el);
    draw();
    field().value = text;
    field().setSelectionRange(field().value.length, field().value.length);
    // The field can have the focus only when it is visible.
    const stop = store.subscribe(() => {
      stop();
      field().focus();
    });
    store.dispatch({ type: 'lesson', change: { editing: true } });
    preview.reset();
    preview.show();
  }

  /** Opens this draft, else the text of the lesson on the page, else the newest draft.
   * @param {Draft} [draft] */
  function open(draft) {
    const { lesson, scenario, t: tick } = store.state();
    if (!lesson && scenario) view.run = atTick(scenario, tick);
    if (!draft && lesson?.editing) return field().focus();
    if (draft || !lesson?.packed) return load(draft ?? drafts.find(() => true));
    const own = draftOf(drafts, control.text(), lesson.packed, preview.isShown());
    return load(own, own?.text ?? control.text());
  }
  return { open };
}

/**
 * The template does not set the text, so drawing it again does not change what was typed.
 * @param {{ problems: readonly Problem[], status: string, run: string,
 *   homework: HomeworkTable | null }} view
 * @param {Store} store
 * @param {{ onInput: () => void, schedulePreview: () => void, begin: () => void,
 *   field: () => HTMLTextAreaElement, exportAs: (form: ExportForm) => void,
 *   addPicture: (file: File) => void, check: (codes: string) => void }} actions
 */
function template({ problems, status, run, homework }, store, actions) {
  const { onInput, schedulePreview, begin, field, exportAs, addPicture, check } = actions;
  const choose = (/** @type {Event} */ { target }) => {
    const input = /** @type {HTMLInputElement} */ (target);
    for (const file of input.files ?? []) addPicture(file);
    input.value = '';
  };
  const close = () => store.dispatch({ type: 'lesson', change: { editing: false } });
  const part = (/** @type {keyof typeof PARTS} */ name) => html`<button class="ghost"
    data-part=${name} @click=${() => insert(field(), PARTS[name](run))}>
    ${t(`lesson-template-${name}`)}</button>`;
  /** @param {ExportForm} form @param {string} action @param {string} label */
  const exportButton = (form, action, label) => html`<button data-action=${action}
    ?disabled=${form !== 'file' && problems.length > 0} @click=${() => exportAs(form)}>${label}
    </button>`;
  return html`<header class="editor-head"><h2>${t('lesson-editor-title')}</h2>
      <button class="ghost" data-action="new-lesson" @click=${begin}>${t('lesson-editor-new')}
      </button>${draftsButton(store)}
      <button class="ghost" data-action="close-editor" @click=${close}>${t('lesson-editor-close')}
      </button></header>
    <div class="editor-row" role="group" aria-label=${t('lesson-editor-add')}>
      ${t('lesson-editor-add')}
      ${part('step')}${part('question')}${part('quiz')}${part('goal')}${part('notes')}
      <label class="file-choice"><span>${t('lesson-template-picture')}</span>
        <input type="file" accept="image/*" @change=${choose}></label></div>
    <textarea class="field" spellcheck="true" aria-label=${t('lesson-editor-text')}
      @input=${onInput} @keyup=${schedulePreview} @click=${schedulePreview}></textarea>
    <div role="status">${problems.length > 0 ? problemList(problems) : nothing}</div>
    <footer class="editor-row">
      ${exportButton('file', 'save-lesson', t('lesson-editor-save-file'))}
      ${exportButton('link', 'copy-lesson', t('lesson-editor-copy-link'))}
      ${exportButton('frame', 'copy-lesson-frame', t('lesson-editor-copy-frame'))}
      ${exportButton('scorm', 'save-scorm', t('lesson-editor-save-scorm'))}
      <span role="status">${status}</span></footer>
    <details class="homework-check"><summary>${t('homework-check')}</summary>
      <p class="quiet small">${t('homework-check-note')}</p>
      <textarea class="field" rows="3" aria-label=${t('homework-codes')}
        @input=${(/** @type {Event} */ { target }) =>
          check(/** @type {HTMLTextAreaElement} */ (target).value)}></textarea>
      ${homework ? drawHomework(homework) : nothing}</details>`;
}
