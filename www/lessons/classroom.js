// Teaching in a room: the keys of a presenter's clicker, a second window with the notes, and cards
// to print.

import { html, render } from 'lit';
import { t } from '../i18n/index.js';
import { drawText } from '../markdown/draw.js';
import { hasPart } from '../store/state.js';
import { fullName } from '../ui/names.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { LessonControl } from './control.js' */

/**
 * Opens a second window with the style of the page.
 * @param {Document} page @param {Store} store @param {string} name @param {string} title
 * @returns {Window | null} null if the browser does not allow it
 */
function openWindow(page, store, name, title) {
  const other = page.defaultView?.open('', `bivouac-${name}`, 'width=760,height=720') ?? null;
  if (!other) {
    const notice = { code: 'E_WINDOW', key: null, message: t('presenter-no-window') };
    store.dispatch({ type: 'notice', notice });
    return null;
  }
  const { document: sheet } = other;
  sheet.documentElement.lang = page.documentElement.lang;
  sheet.body.className = `${name}-window`;
  const styles = [...page.querySelectorAll('link[rel=stylesheet]')];
  sheet.head.replaceChildren(...styles.map((link) => sheet.importNode(link, true)));
  sheet.title = title;
  return other;
}

const CLOCK_MS = 1000;

const FIELDS = 'input, textarea, select, dialog[open]';

/** In a text field, the keys write text. @param {KeyboardEvent} event */
const isTyping = ({ target, ctrlKey, metaKey, altKey }) =>
  ctrlKey || metaKey || altKey || Boolean(/** @type {Element} */ (target)?.closest?.(FIELDS));

/** What a presenter's clicker asks for. Forward shows the answer of a question and the solution of
 * a goal before it goes to the next step.
 * @param {Store} store @param {LessonControl} control @param {1 | -1} by
 * @returns {boolean} false at either end of the lesson */
function advance(store, { lesson, answer, showSolution, go }, by) {
  const { lesson: now, ticks } = store.state();
  const steps = lesson()?.steps ?? [];
  if (!now || !steps[now.step] || !hasPart(store.state(), 'practice')) return false;
  const next = now.step + by;
  if (by === 1 && now.phase === 'asking') answer(null);
  else if (by === 1 && now.phase === 'playing') store.dispatch({ type: 'seek', t: ticks });
  else if (by === 1 && now.phase === 'trying') showSolution();
  else if (!steps[next]) return false;
  else go(next);
  return true;
}

/** Goes to the next moment that the timeline marks. @param {Store} store */
function nextMark(store) {
  const { t } = store.state();
  const next = store
    .run()
    ?.index.milestones()
    .find((one) => one.t > t);
  if (next) store.dispatch({ type: 'seek', t: next.t });
}

/**
 * What each key does while a lesson is open. PageDown and PageUp are those of a clicker.
 * @param {Document} page @param {Store} store @param {LessonControl} control
 * @returns {Record<string, () => unknown>}
 */
const keysFor = (page, store, control) => ({
  PageDown: () => advance(store, control, 1),
  PageUp: () => advance(store, control, -1),
  m: () => nextMark(store),
  b: () => {
    page.body.classList.toggle('blank');
  },
  f: () =>
    page.fullscreenElement
      ? page.exitFullscreen()
      : page.documentElement.requestFullscreen().catch(() => {}),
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

/** @param {Store} store @param {LessonControl} control @param {Date} openedAt */
function notes(store, control, openedAt) {
  const { lesson } = store.state();
  const { steps = [], title = '' } = control.lesson() ?? {};
  const step = lesson && steps[lesson.step];
  if (!lesson || !step) return html`<p>${t('lesson-no-lesson')}</p>`;
  const minutes = Math.floor((Date.now() - openedAt.getTime()) / 60_000);
  const next = steps[lesson.step + 1];
  const noNotes = html`<p class="quiet">${t('presenter-no-notes')}</p>`;
  return html`<p class="kicker">${title} ·
      ${t('lesson-step', { step: lesson.step + 1, steps: steps.length })}</p>
    <h1>${step.heading}</h1>
    ${step.notes.length > 0 ? html`<div class="lesson-text">${drawText(step.notes)}</div>` : noNotes}
    <p>${next ? t('presenter-next-step', { heading: next.heading }) : t('presenter-last-step')}</p>
    <p class="quiet">${t('presenter-minutes', { minutes })}</p>
    <p class="quiet small">${t('presenter-keys')}</p>`;
}

/**
 * @param {Document} page @param {Store} store @param {LessonControl} control
 * @returns {{ openNotes: () => void }}
 */
export function createPresenter(page, store, control) {
  const scope = /** @type {Window} */ (page.defaultView);
  listen(scope, page, store, control);

  function openNotes() {
    const other = openWindow(page, store, 'notes', t('presenter-notes-title'));
    if (!other) return;
    const { document: sheet } = other;
    const openedAt = new Date();
    const draw = () => render(notes(store, control, openedAt), sheet.body);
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

// Role cards, message slips and an answer sheet, to play a run in a classroom on paper.

/** @param {State} state @param {number} node */
function roleCard(state, node) {
  const { bad = [], values = {} } = state.preview?.valid ?? {};
  const isTraitor = bad.includes(node);
  const order = t(values.order === 'r' ? 'value-r' : 'value-a');
  const task = node === 0 ? t('paper-commander', { order }) : t('paper-general');
  return html`<section class="paper-card"><h2>${fullName(state, node)}</h2>
    <p><b>${isTraitor ? t('paper-traitor') : t('paper-loyal')}</b></p>
    <p>${isTraitor ? t(node === 0 ? 'paper-lying-commander' : 'paper-lying-general') : task}</p>
    <p>${node === 0 ? t('paper-commander-end') : t('paper-count')}</p></section>`;
}

/** @param {State} state @param {number} from @param {number} to */
const slip = (state, from, to) => html`<section class="paper-card paper-slip">
  <p>${t('paper-from', { name: fullName(state, from) })}<br>
    ${t('paper-to', { name: fullName(state, to) })}</p>
  <p>${from === 0 ? t('paper-order') : t('paper-heard')}</p>
  <p>☐ ${t('value-a')} &nbsp; ☐ ${t('value-r')}</p></section>`;

/** @param {State} state */
function sheets(state) {
  const n = state.preview?.valid?.n ?? 0;
  const all = Array.from({ length: n }, (_, node) => node);
  const others = all.slice(1);
  const pairs = all.flatMap((from) =>
    others.filter((to) => to !== from).map((to) => ({ from, to })),
  );
  return html`<div class="paper-cards">${all.map((node) => roleCard(state, node))}</div>
    <div class="paper-cards">${pairs.map(({ from, to }) => slip(state, from, to))}</div>
    <section class="paper-sheet"><h2>${t('paper-answers')}</h2><p>${t('paper-win')}</p><table>
      <tr><th></th><th>${t('value-a')}</th><th>${t('value-r')}</th>
        <th>${t('paper-decision')}</th></tr>
      ${others.map(
        (node) => html`<tr><th scope="row">${fullName(state, node)}</th>
        <td></td><td></td><td></td></tr>`,
      )}</table></section>`;
}

/** @param {Document} page @param {Store} store */
export function printCards(page, store) {
  const other = openWindow(page, store, 'paper', t('paper-title'));
  if (!other) return;
  render(
    html`<p class="paper-tools"><button class="primary" @click=${() => other.print()}>${t(
      'paper-print',
    )}</button> ${t('paper-how')}</p>${sheets(store.state())}`,
    other.document.body,
  );
}
