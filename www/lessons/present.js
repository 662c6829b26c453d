// Presents a lesson: the keys that a presenter's clicker sends, and a second window with the notes.

import { html, nothing, render } from 'lit';
import { hasPart } from '../store/state.js';
import { strings } from '../i18n/strings.js';
import { openWindow } from '../ui/second-window.js';
import { drawText } from './markdown.js';

/** @import { Store } from '../store/store.js' */
/** @import { LessonControl } from './control.js' */

const words = strings.teaching;
const CLOCK_MS = 1000;

const FIELDS = 'input, textarea, select, dialog[open]';

/** In a text field, the keys write text. @param {KeyboardEvent} event */
const isTyping = ({ target, ctrlKey, metaKey, altKey }) =>
  ctrlKey || metaKey || altKey || Boolean(/** @type {Element} */ (target)?.closest?.(FIELDS));

/** What a presenter's clicker asks for. Forward shows the answer of a question and the solution of
 * a goal before it goes to the next step.
 * @param {Store} store @param {LessonControl} control @param {1 | -1} by
 * @returns {boolean} false at either end of the lesson */
export function turn(store, { lesson, answer, showSolution, go }, by) {
  const { lesson: now, ticks } = store.state();
  const steps = lesson()?.steps ?? [];
  if (!now || !steps[now.step] || !hasPart(store.state(), 'practice')) return false;
  const next = now.step + by;
  if (by === 1 && now.phase === 'asking') answer(null);
  else if (by === 1 && now.phase === 'playing') store.dispatch({ type: 'seek', t: ticks });
  else if (by === 1 && now.phase === 'trying') showSolution();
  else if (by === 1 && now.phase === 'accusing') {
    store.dispatch({ type: 'lesson', change: { phase: 'done' } });
  } else if (!steps[next]) return false;
  else go(next);
  return true;
}

/** Goes to the next moment that the timeline marks. If the traitors are hidden, it does nothing,
 * because the marks show who lies.
 * @param {Store} store */
function nextMark(store) {
  const { t, hideTraitors } = store.state();
  const next = store
    .run()
    ?.index.milestones()
    .find((one) => one.t > t);
  if (next && !hideTraitors) store.dispatch({ type: 'seek', t: next.t });
}

/**
 * What each key does while a lesson is open. PageDown and PageUp are those of a clicker.
 * @param {Document} page @param {Store} store @param {LessonControl} control
 * @returns {Record<string, () => unknown>}
 */
const keysFor = (page, store, control) => ({
  PageDown: () => turn(store, control, 1),
  PageUp: () => turn(store, control, -1),
  m: () => nextMark(store),
  b: () => {
    page.body.classList.toggle('blank');
  },
  f: () =>
    page.fullscreenElement
      ? page.exitFullscreen()
      : page.documentElement.requestFullscreen().catch(() => {}),
  c: () => store.dispatch({ type: 'hideTraitors', on: !store.state().hideTraitors }),
});

/** @param {Window} from @param {Document} page @param {Store} store
 * @param {LessonControl} control */
function listen(from, page, store, control) {
  const keys = keysFor(page, store, control);
  from.document.addEventListener('keydown', (event) => {
    const act = store.state().lesson && !isTyping(event) ? keys[event.key] : null;
    if (!act) return;
    if (event.key !== 'b') page.body.classList.remove('blank');
    // At the end of a lesson, slides that contain the page may use the key.
    if (act() !== false) event.preventDefault();
  });
}

/** @param {Store} store @param {LessonControl} control @param {Date} begun */
function notes(store, control, begun) {
  const { lesson } = store.state();
  const { steps = [], title = '' } = control.lesson() ?? {};
  const step = lesson && steps[lesson.step];
  if (!lesson || !step) return html`<p>${words.noLesson}</p>`;
  const minutes = Math.floor((Date.now() - begun.getTime()) / 60_000);
  const next = steps[lesson.step + 1];
  return html`<p class="kicker">${title} · ${strings.lessons.place(
    lesson.step + 1,
    steps.length,
  )}</p>
    <h1>${step.heading}</h1>
    ${step.notes.length > 0 ? drawText(step.notes) : html`<p class="quiet">${words.noNotes}</p>`}
    <p>${next ? words.nextStep(next.heading) : words.lastStep}</p>
    <p class="quiet">${words.minutes(minutes)}</p>
    <p class="quiet small">${words.presenterKeys}</p>`;
}

/**
 * @param {Document} page @param {Store} store @param {LessonControl} control
 * @returns {{ openNotes: () => void }}
 */
export function createPresenter(page, store, control) {
  const scope = /** @type {Window} */ (page.defaultView);
  listen(scope, page, store, control);

  function openNotes() {
    const other = openWindow(page, 'notes', words.notesTitle);
    if (!other) {
      const notice = { code: 'E_WINDOW', key: null, message: words.noWindow };
      return store.dispatch({ type: 'notice', notice });
    }
    const { document: sheet } = other;
    const begun = new Date();
    const draw = () => render(notes(store, control, begun) ?? nothing, sheet.body);
    const stop = store.subscribe(draw);
    const clock = scope.setInterval(draw, CLOCK_MS);
    draw();
    listen(other, page, store, control);
    other.addEventListener('pagehide', () => {
      stop();
      scope.clearInterval(clock);
    });
  }
  return { openNotes };
}
