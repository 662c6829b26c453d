// Shows what a step chooses: its view in place of the animation, or beside it what the family of the
// run shows there. views/worlds.js shows its worlds.

import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { t } from '../i18n/index.js';
import { defineView, switchView } from '../ui/view.js';
import { VIEWS, viewTitle } from '../views/index.js';
import { violationIn } from '../views/worlds.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { View } from '../store/algorithm-ui.js' */
/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */

/** The stage itself draws these views. */
const ON_STAGE = ['stage', 'spacetime'];

/**
 * A diagram of the whole run would answer an open question.
 * @param {State} state
 */
function chosenView(state) {
  const { lesson, ui } = state;
  if (!lesson) return '';
  const { view, worlds: all } = lesson.show;
  if (all.length > 0) return '';
  if (!ON_STAGE.includes(view) && lesson.phase !== 'asking') return view;
  return ui?.beside?.(state) ? 'beside' : '';
}

/** @type {View} */
const content = switchView((state) => {
  const name = chosenView(state);
  if (name === 'beside') return state.ui?.beside?.(state);
  return VIEWS[name]?.mount;
});

/**
 * @param {State} state
 * @returns {string[]} the names of a step's pictures, if it has several
 */
function pictureNames(state) {
  const { lesson, ui } = state;
  if (chosenView(state) === 'beside')
    return [t('lesson-picture.stage'), t(`lesson-picture-${ui?.name}`)];
  // Two worlds are stacked, so they need no choice.
  const worlds = lesson?.show.worlds ?? [];
  return worlds.length > 2 ? worlds.map((_, i) => t('worlds-number', { world: i + 1 })) : [];
}

/**
 * The picture that the sentence is about: the first world that has failed, or the followed node's
 * inbox once all its messages are there.
 * @param {Store} store
 * @returns {number} an index into `pictureNames`
 */
function mainPicture(store) {
  const { lesson, now } = store.state();
  if (!lesson || lesson.phase === 'asking') return 0;
  if (lesson.runs.length > 0)
    return Math.max(
      0,
      lesson.runs.findIndex((run) => violationIn(run, now) !== null),
    );
  const end = store.run()?.trace.header.ticks ?? Infinity;
  return lesson.show.follow !== null && now >= end ? 1 : 0;
}

/** The choice of one picture, for a narrow stage. style/step-view.css hides the others. */
export const choice = defineView(({ el, store }) => ({
  reads: ['lesson', chosenView, () => mainPicture(store)],
  // A world that was hidden must be painted.
  updated: () => void el.dispatchEvent(new Event('change', { bubbles: true })),
  render(state) {
    const main = mainPicture(store);
    const options = pictureNames(state).map(
      (name, i) =>
        html`<label><input type="radio" name="picture" value=${i} ?checked=${i === main}><span>${name}</span></label>`,
    );
    if (options.length === 0) return nothing;
    const group = html`<fieldset class="segmented">
      <legend class="unseen">${t('lesson-picture')}</legend>${options}</fieldset>`;
    // The user's own choice stays until the step or its main picture changes.
    return keyed(`${state.lesson?.name} ${state.lesson?.step} ${main}`, group);
  },
}));

/**
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {Commands} commands
 * @returns {() => void} removes it
 */
export function mount(el, store, commands) {
  const body = Object.assign(el.ownerDocument.createElement('div'), { tabIndex: 0, role: 'group' });
  el.append(body);
  // The stage around this element would take the pointer for its own.
  el.addEventListener('pointermove', (event) => event.stopPropagation());
  function label() {
    const name = chosenView(store.state());
    if (name === el.dataset.shows) return;
    el.dataset.shows = name;
    body.className = VIEWS[name] ? `step-body panel-body panel-${name}` : 'step-body';
    body.ariaLabel = VIEWS[name] ? viewTitle(store.state(), name) : name && t('lesson-beside');
  }
  label();
  const unsubscribe = store.subscribe(label);
  const unmount = content(body, store, { commands });
  return () => {
    unsubscribe();
    unmount();
    body.remove();
  };
}
