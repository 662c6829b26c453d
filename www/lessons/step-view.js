// Shows the view that a lesson step asks for instead of the stage. Side-by-side runs are drawn by
// worlds.js.

import { nothing } from 'lit';
import { t } from '../i18n/index.js';
import { choiceButtons } from '../ui/setting-fields.js';
import { defineView, switchView } from '../ui/view.js';
import { lazyView, VIEWS, viewTitle } from '../views/index.js';
import { firstViolatedProperty } from './worlds.js';

/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */

const chart = lazyView(() => import('./chart.js'));

/** The views that the stage draws itself, so that no separate view is mounted. */
const STAGE_VIEWS = ['stage', 'spacetime'];

/**
 * Returns the name of the view that the lesson step shows instead of the stage, or an empty string.
 * While a question is unanswered, no view replaces the stage, because a diagram would reveal the answer.
 * Only a chart or the task's own picture does, because the question is about it.
 * @param {State} state
 */
function chosenView(state) {
  const { lesson, rules } = state;
  const { view, worlds, parts, isFrozen, isStill } = rules;
  if (!lesson || worlds.length > 0 || view === 'none') return '';
  if (parts.includes('chart')) return 'many-runs';
  return !STAGE_VIEWS.includes(view) && (!isFrozen || isStill) ? view : '';
}

/**
 * @param {State} state
 * @returns {string[]} the names of a step's pictures, if it has several
 */
function pictureNames({ rules }) {
  // On a narrow screen, two side-by-side runs still fit above each other. Only three runs need
  // buttons to switch between them.
  const { worlds } = rules;
  return worlds.length > 2 ? worlds.map((_, i) => t('worlds-number', { world: i + 1 })) : [];
}

/**
 * A narrow screen shows only one of a lesson step's pictures. Returns the default: the first
 * side-by-side run that has violated a property.
 * @param {Store} store
 * @returns {number} an index into `pictureNames`
 */
function defaultPicture(store) {
  const { rules, now } = store.state();
  if (rules.isFrozen || rules.gestures.includes('lies')) return 0;
  return Math.max(
    0,
    rules.runs.findIndex((run) => firstViolatedProperty(run, now) !== null),
  );
}

/**
 * The buttons that switch between a step's pictures when the stage is too narrow for all of them.
 * style/step-view.css hides the pictures that are not selected.
 */
export const pictureSwitch = defineView(({ el, store, update }) => {
  /**
   * The picture that the user chose. The choice is reset when the lesson step or its default
   * picture changes.
   */
  let chosenPicture = { key: '', picture: '' };
  return {
    reads: ['lesson', () => defaultPicture(store)],
    // Fire `change`, so that a side-by-side run that was hidden gets painted.
    updated: () => void el.dispatchEvent(new Event('change', { bubbles: true })),
    render(state) {
      const main = String(defaultPicture(store));
      const key = `${state.lesson?.name} ${state.lesson?.step} ${main}`;
      if (key !== chosenPicture.key) chosenPicture = { key, picture: main };
      const names = pictureNames(state);
      if (names.length === 0) return nothing;
      return choiceButtons(
        t('lesson-picture'),
        Object.keys(names),
        chosenPicture.picture,
        (i) => names[+i],
        (picture) => {
          chosenPicture.picture = picture;
          update();
        },
      );
    },
  };
});

/**
 * Mounts the step's view in an element.
 * @param {HTMLElement} el
 * @param {Store} store
 * @param {import('./controller.js').LessonController} control
 */
export function mount(el, store, control) {
  const body = Object.assign(document.createElement('div'), { tabIndex: 0, role: 'group' });
  el.append(body);
  // Stop pointer events here, or the surrounding stage would treat them as hovering over its own
  // canvas.
  el.addEventListener('pointermove', (event) => event.stopPropagation());
  function updateLabel() {
    const name = chosenView(store.state());
    if (name === el.dataset.shows) return;
    el.dataset.shows = name;
    body.className = VIEWS[name] ? `step-body panel-body panel-${name}` : 'step-body';
    body.ariaLabel = VIEWS[name] ? viewTitle(store.state(), name) : name && t(`lesson-${name}`);
  }
  updateLabel();
  store.subscribe(updateLabel);
  /** @type {(state: State) => import('../ui/view.js').Mount<any> | null | undefined} */
  function contentOf(state) {
    const name = chosenView(state);
    return control.step()?.task?.kind.view ?? (name === 'many-runs' ? chart : VIEWS[name]?.mount);
  }
  switchView(contentOf)(body, store, control);
}
