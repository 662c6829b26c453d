// The branches of a run. Every edit starts a branch, which is a run of its own. The list
// opens a branch or compares it; two buttons undo and redo changes.

import { html, nothing } from 'lit';
import { branchesOf, current, redoStep, undoStep } from '../store/history.js';
import { linkText } from '../store/link.js';
import { branchName } from '../ui/fault-menus.js';
import * as icons from '../ui/icons.js';
import { defineView } from '../ui/view.js';
import { viewsOf } from './index.js';
import { t } from '../i18n/index.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { History, Step } from '../store/history.js' */
/** @import { State } from '../store/state.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Mount } from '../ui/view.js' */

/** @param {Store} store @param {Step} step @returns {string} */
function nameOf(store, step) {
  const run = store.run();
  return step.edit && run ? branchName(step.edit, run) : t('branches-trunk');
}

/** @param {Store} store @param {Commands} commands @param {Step} step */
function compare(store, commands, step) {
  const state = store.state();
  store.dispatch({ type: 'view', view: 'compare' });
  commands.compareWith(linkText({ ...state, scenario: step.text, t: 0 }));
}

/** @param {State} state @param {Store} store @param {Commands} commands
 * @param {{ step: Step, depth: number }} branch */
function branch(state, store, commands, { step, depth }) {
  const here = step.id === state.history.at;
  const name = nameOf(store, step);
  const others = !here && viewsOf(state).some((view) => view.name === 'compare');
  return html`<li class="branch" data-branch=${step.id} data-depth=${depth}>
    <button class="chip" aria-pressed=${here ? 'true' : 'false'} title=${
      step.edit ? t('branches-at', { name, tick: step.edit.t }) : name
    }
      @click=${() => commands.openStep(step.id)}>${name}</button>
    ${
      others
        ? html`<button class="chip-tool" data-compare=${step.id}
      aria-label=${t('branches-compare', { name })} title=${t('branches-compare', { name })}
      @click=${() => compare(store, commands, step)}>${icons.split}</button>`
        : nothing
    }</li>`;
}

/** @param {'undo' | 'redo'} action @param {boolean} enabled @param {() => void} onClick
 * @param {string} keys */
function button(action, enabled, onClick, keys) {
  const label = t(`branches-${action}`);
  return html`<button class="tool" data-action=${action} aria-label=${label} title=${label}
    aria-keyshortcuts=${keys} ?disabled=${!enabled} @click=${onClick}>${icons[action]}</button>`;
}

/** Shown once the reader has changed something. Scenarios that were only opened can be undone with
 * the keyboard.
 * @param {History} history */
function isShown(history) {
  return Boolean(current(history)?.madeHere || redoStep(history)) || branchesOf(history).length > 1;
}

/** @param {State} state @param {Store} store @param {Commands} commands */
function bar(state, store, commands) {
  const { history } = state;
  if (!isShown(history)) return nothing;
  const branches = branchesOf(history);
  return html`<div class="branch-tools">
      ${button('undo', undoStep(history) !== null, commands.undo, 'Control+Z')}
      ${button('redo', redoStep(history) !== null, commands.redo, 'Control+Shift+Z')}</div>
    ${
      branches.length < 2
        ? nothing
        : html`<ul class="branch-list" aria-label=${t('branches-list')}>${branches.map((one) =>
            branch(state, store, commands, one),
          )}</ul>`
    }`;
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ el, store }, { commands }) => ({
  reads: ['history', 'phase', 'preview'],
  render: (state) => bar(state, store, commands),
  updated: ({ history }) => {
    el.classList.toggle('branches-shown', isShown(history));
  },
}));
