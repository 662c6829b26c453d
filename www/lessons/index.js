// The lessons of the page. Their texts, and what reads and draws them, are loaded when the first
// lesson opens.

import { t } from '../i18n/index.js';
import { pack, unpack } from '../platform/packed-text.js';
import { GALLERY } from '../scenarios/gallery.js';
import { createProgress } from './progress.js';
import { withoutNotes } from './notes.js';

/** @import { Store } from '../store/store.js' */
/** @import { Commands, OpenedFile } from '../store/commands/index.js' */
/** @import { Documents, Draft } from '../platform/documents.js' */
/** @import { LessonAddress } from '../store/link.js' */
/** @import { Results } from '../store/lesson-state.js' */
/** @import { State } from '../store/state.js' */
/** @import { LessonControl } from './control.js' */
/** @import { Progress } from './progress.js' */

/** @typedef {ReturnType<typeof createLessons>} Lessons */

/** Longer texts are damaged or hostile. The parser has its own, lower limit. */
const TEXT_BYTES_MAX = 1024 * 1024;

const loadModules = () =>
  Promise.all([
    import('./control.js'),
    import('./panel.js'),
    import('./classroom.js'),
    import('./list.js'),
    import('./step-view.js'),
  ]);

/** Shows the first run of the gallery, and why there is no lesson.
 * @param {Commands} commands @param {string} message */
async function refuse({ openRun }, message) {
  const notice = { code: 'E_LESSON', key: null, message };
  await openRun(GALLERY[0].text, { from: 'link', notice });
}

/** The editor has the text of one lesson, so it closes when another opens. @param {Store} store */
function closeEditor({ state, dispatch }) {
  if (state().lesson?.editing) dispatch({ type: 'lesson', change: { editing: false } });
}

/** @param {Store} store @param {Progress} progress @param {OpenedFile} file */
function openAnswers(store, progress, { name, text }) {
  const [code, message] = progress.addAnswers(text)
    ? ['COPIED', t('homework-file-read')]
    : ['E_FILE', t('homework-file-empty', { name })];
  store.dispatch({ type: 'notice', notice: { code, key: null, message } });
}

/**
 * An address has no notes, so they are stored in a draft. A text with notes becomes a draft, and a
 * text without them gets those of its draft.
 * @param {string} text @param {Documents['lesson']} drafts @returns {string}
 */
function withOwnNotes(text, drafts) {
  const shared = withoutNotes(text);
  const own = drafts.find(
    (draft) => (text === shared ? withoutNotes(draft.text) : draft.text) === text,
  );
  if (!own && text !== shared) {
    drafts.select(null);
    drafts.save(text, pack(shared));
    drafts.select(null);
  }
  return own?.text ?? text;
}

/** Tells the style sheets about the lesson, and the storage when its editor closes.
 * @param {Store} store @param {Document} page @param {Documents} documents */
function followLesson(store, { body }, documents) {
  store.subscribe(({ lesson }, before) => {
    if (before.lesson?.editing && !lesson?.editing) documents.lesson.select(null);
    body.classList.toggle('editing', Boolean(lesson?.editing));
    if (lesson) body.dataset.lesson = lesson.problems.length > 0 ? 'broken' : lesson.phase;
    else delete body.dataset.lesson;
  });
}

/**
 * @param {HTMLElement} el where the open lesson is shown
 * @param {Store} store
 * @param {{ commands: Commands, documents: Documents, href: () => string }} services
 */
export function createLessons(el, store, { commands, documents, href }) {
  const page = el.ownerDocument;
  const progress = createProgress(documents);
  /** @type {LessonControl & { openNotes: () => void } | null} */
  let loaded = null;
  /** @type {{ open: (draft?: Draft) => void } | null} */
  let editor = null;

  /** Imports each time, so that each failed download is reported. */
  async function load() {
    const [{ createControl, createOpener }, panel, { createPresenter }, list, stepView] =
      await loadModules();
    if (loaded) return loaded;
    const opener = createOpener(store, { commands, progress, loadLesson: list.loadLesson });
    const control = createControl(store, {
      commands,
      progress,
      opener,
      names: list.LESSONS,
      firstRun: GALLERY[0].text,
    });
    panel.mount(el, store, { ...control, edit: () => edit() });
    stepView.mount(/** @type {HTMLElement} */ (page.getElementById('step-view')), store, commands);
    loaded = { ...control, ...createPresenter(page, store, control) };
    return loaded;
  }

  /** Opens the text of a lesson beside it. @param {Draft} [draft] */
  async function edit(draft) {
    const [{ createEditor }, control] = await Promise.all([import('./editor.js'), load()]);
    if (!editor) {
      const section = page.createElement('section');
      section.className = 'lesson-editor';
      el.before(section);
      editor = createEditor(section, store, { control, commands, href, drafts: documents.lesson });
    }
    editor.open(draft);
  }

  /** @param {string} name @param {number} [step] */
  async function open(name, step = progress.of(name).finished ? 0 : progress.of(name).step) {
    const { LESSONS } = await import('./list.js');
    if (!LESSONS.includes(name)) return refuse(commands, t('lesson-unknown-lesson', { name }));
    closeEditor(store);
    await (await load()).open(name, step);
  }

  /** Opens a lesson that is not one of the page's. @param {string} text @param {number} [step] */
  async function openText(text, step) {
    closeEditor(store);
    await (await load()).openText(withOwnNotes(text, documents.lesson), step);
  }

  /** @param {LessonAddress} address */
  async function openAddress({ name, packed, step }) {
    if (name) return open(name, step);
    const text = await unpack(packed, TEXT_BYTES_MAX);
    return text === null
      ? refuse(commands, t('lesson-damaged'))
      : openText(withoutNotes(text), step);
  }

  followLesson(store, page, documents);
  return {
    open,
    openText,
    openAddress,
    edit,
    restore: async (/** @type {Results} */ results) => (await load()).restore(results),
    printCards: async () => (await import('./classroom.js')).printCards(page, store),
    openNotes: async () => loaded?.openNotes(),
    openAnswers: (/** @type {OpenedFile} */ file) => openAnswers(store, progress, file),
    unsavedAnswers: progress.unsavedAnswers,
    current: progress.current,
    list: async () => (await import('./list.js')).lessonList(progress, open),
  };
}

/** With more generals, a class would need too much time to write the slips. */
const GENERALS_MAX = 10;

/** Whether the run can be played on paper: generals who pass on what they heard once.
 * @param {Pick<State, 'preview'>} state */
export function canPrint({ preview }) {
  const valid = preview?.valid;
  return Boolean(
    valid?.capabilities.commander && valid.values.m === '1' && valid.n <= GENERALS_MAX,
  );
}
