// The settings panel: a control for each parameter, the cost and the conditions of the theorem, and
// the scenario as text.

import { html, nothing } from 'lit';
import { changeSettings, forAlgorithm, settingsOf } from '../store/algorithms.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { costCard } from './cost.js';
import { inputValue, defineView } from './view.js';
import { fieldFor, errorLine, options } from './fields.js';
import { nodeNamesOf } from './names.js';
import { LINK_MAX } from '../store/link.js';
import { isEditable, paramsOf, withParams } from '../trace/scenario.js';
import { algorithmTitle } from '../i18n/core.js';
import { faultyIn, toggledFromStart } from '../store/fault-schedule.js';
import { t } from '../i18n/index.js';
import { fileInput } from './open-file.js';
import * as icons from './icons.js';
import { groupBy } from '../trace/binary-search.js';

/** @import { Store } from '../store/store.js' */
/** @import { State } from '../store/state.js' */
/** @import { Algorithm, Description, Param, Preview } from '../pkg/types.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { SettingsForm } from './fields.js' */
/** @import { Mount } from './view.js' */
/** @import { Changes } from '../trace/scenario.js' */

/** The field that holds the whole text; no parameter has such a key. */
const TEXT = '';
/** Up to so many nodes, each has a checkbox. */
const BOXES_MAX = 30;
/** The longest name that fits into a box. */
const SHORT = 3;

/** @param {State} state @returns {Preview | null} the core's reading of the text in the panel */
const previewOf = (state) =>
  state.draft === null ? state.preview : (state.draftPreview ?? state.preview);

/** The text that the panel shows. If the opened text is wrong, it is this text, so that each error
 * is shown next to its field.
 * @param {State} state */
function textOf({ draft, scenario, opened, preview }) {
  if (draft !== null) return draft;
  const asked = withParams(opened?.text ?? '', { c: null, at: null });
  const readable = preview?.ok || !isEditable(asked);
  return readable && scenario ? scenario : asked;
}

/** The text that the fields change. One that is packed or old is changed as the core writes it.
 * @param {State} state */
function editableText(state) {
  const text = textOf(state);
  return isEditable(text) ? text : (previewOf(state)?.valid?.scenario ?? text);
}

/** The values in the text, even if they are wrong, or else the core's. @param {State} state */
const valuesOf = (state) => ({
  ...previewOf(state)?.valid?.values,
  ...paramsOf(editableText(state)),
});

/** @param {State} state @param {Store} store @param {Commands} commands @returns {SettingsForm} */
export function formFor(state, store, commands) {
  const [text, preview] = [editableText(state), previewOf(state)];
  const algorithm = paramsOf(text).alg ?? preview?.valid?.algorithm ?? '';
  const { algorithms } = /** @type {Description} */ (state.description);
  const { family } = algorithms.find(({ name }) => name === algorithm) ?? algorithms[0];
  /** @param {string} base @param {Changes} changes @param {State['editedField']} editedField */
  function update(base, changes, editedField) {
    const text = changeSettings(store.state(), base, changes);
    commands.editDraft({ text, autoRun: true, editedField });
  }
  return {
    text,
    values: valuesOf(state),
    preview,
    algorithm,
    family,
    editedField: state.editedField,
    change: (changes) => update(editableText(store.state()), changes, null),
    // While a number is typed, it can be too small for a moment. So every change starts from the
    // text before the first one.
    edit(key, value) {
      const { editedField } = store.state();
      const base = editedField?.key === key ? editedField.base : editableText(store.state());
      update(base, { [key]: value || null }, { key, value, base });
    },
    leave: () => store.dispatch({ type: 'leaveField' }),
    async rollSeed() {
      const seed = await commands.randomSeed();
      // A seed that the reader typed in the meantime stays.
      if (valuesOf(store.state()).seed === this.values.seed) this.change({ seed });
    },
  };
}

/** @param {SettingsForm} form @param {Algorithm[]} algorithms @param {Commands} commands */
function algorithmSelect({ text, algorithm }, algorithms, { editDraft }) {
  const choose = (/** @type {Event} */ event) =>
    editDraft({ text: forAlgorithm(text, inputValue(event)), autoRun: true, editedField: null });
  const names = algorithms.map(({ name }) => name);
  return html`<div class="setting" data-key="alg">
    <label class="setting-label" for="field-alg">${t('settings-algorithm')}</label>
    <select id="field-alg" class="field" aria-describedby="note-alg" @change=${choose}>
      ${options(names, algorithm, algorithmTitle)}
    </select><p id="note-alg" class="setting-note">${t('settings-algorithm.help')}</p></div>`;
}

/** A checkbox for each node. @param {SettingsForm} form */
function faultyBoxes({ text, preview, change, family }) {
  const valid = preview?.valid;
  if (!valid) return nothing;
  const faulty = faultyIn(text, valid);
  const { name, commander } = nodeNamesOf({
    ...valid,
    clients: 0,
    commander: family === 'generals' ? 0 : null,
  });
  const role = family === 'generals' ? 'traitors' : 'faulty';
  const boxes = Array.from({ length: valid.n }, (_, id) => {
    const given = valid.names[id];
    return html`<label class="box">
      <input type="checkbox" aria-label=${t(`settings-${role}.box`, { node: name(id) })}
        .checked=${live(faulty.includes(id))}
        @change=${() => change(toggledFromStart(text, valid, id))}>
      <span>${id === commander ? icons.crown : nothing}${
        given && given.length <= SHORT ? given : id
      }</span></label>`;
  });
  return html`<fieldset class="setting traitors">
    <legend class="setting-label">${t(`settings-${role}`)}</legend>
    <div class="boxes">${boxes}</div></fieldset>`;
}

/** `repeat` keeps the element of each field, and so the focus, when other fields appear.
 * @param {SettingsForm} form @param {Param[]} params */
const fields = (form, params) =>
  repeat(
    params,
    ({ key }) => key,
    (param) => fieldFor(form, param),
  );

/** @param {SettingsForm} form @param {Param[]} params */
function groups(form, params) {
  return repeat(
    groupBy(params, ({ role }) => role),
    ([role]) => role,
    ([role, own]) => html`<fieldset class="setting-group">
      <legend>${t(`settings-group.${role}`)}</legend>
      <div class="settings">${fields(form, own)}</div></fieldset>`,
  );
}

/** @param {Preview | null} preview @param {string[]} keys whose errors are shown next to their
 * fields */
function otherErrors(preview, keys) {
  const rest = preview?.errors.filter(({ key, code }) => code !== 'E_COST' && !keys.includes(key));
  return rest?.map((error) => html`<p class="setting-note" role="alert">${errorLine(error)}</p>`);
}

/** The scenario as text. A change here runs only when the reader clicks “Run”.
 * @param {State} state @param {Store} store @param {Commands} commands */
function draftText(state, store, { editDraft }) {
  const { editedField } = state;
  const text = textOf(state);
  const edit = (/** @type {Event} */ event) => {
    const value = inputValue(event);
    const editedField = { key: TEXT, value, base: text };
    editDraft({ text: value.trim(), autoRun: false, editedField });
  };
  return html`<textarea id="draft-text" class="field draft" rows="3" spellcheck="false"
    maxlength=${LINK_MAX} @input=${edit} @blur=${() => store.dispatch({ type: 'leaveField' })}
    .value=${live(editedField?.key === TEXT ? editedField.value : text)}></textarea>`;
}

/** @param {State} state @param {Store} store @param {Commands} commands */
function settingsPanel(state, store, commands) {
  if (!state.settingsOpen || !state.description) return nothing;
  const form = formFor(state, store, commands);
  const { description } = state;
  const { algorithm, values, preview } = form;
  const { main, rest } = settingsOf(description, algorithm, (key) => values[key]);
  const valid = preview?.valid;
  const hasBoxes = (valid?.n ?? 0) <= BOXES_MAX;
  const count = description.params.filter(({ key }) => key === 't');
  const sizes = main.filter(({ role }) => role === 'size');
  const confirmed = valid?.cost.band === 'ask';
  const run = (/** @type {Event} */ event) => {
    event.preventDefault();
    commands.openRun(textOf(store.state()), { from: 'settings', confirmed, play: true });
  };
  return html`<form class="settings-form" aria-label=${t('settings-title')} @submit=${run}>
    <header class="settings-head"><h2>${t('settings-title')}</h2>
      <button type="button" class="plain icon-only" aria-label=${t('settings-close')}
        @click=${() => store.dispatch({ type: 'settings', open: false })}>${icons.close}</button>
    </header>
    <div class="settings">
      ${algorithmSelect(form, description.algorithms, commands)}
      ${fields(form, sizes)}
      ${hasBoxes ? faultyBoxes(form) : fields(form, count)}
      ${fields(form, main.slice(sizes.length))}
      <details class="more"><summary>${t('settings-more')}</summary>
        ${groups(form, hasBoxes ? rest : rest.filter(({ key }) => key !== 't'))}</details>
      <div class="setting">
        <label class="setting-label" for="draft-text">${t('settings-text')}</label>
        ${draftText(state, store, commands)}${fileInput(store, commands)}
        ${otherErrors(
          preview,
          [...main, ...rest.filter(({ role }) => role !== 'faulty')].map(({ key }) => key),
        )}
      </div>
    </div>
    <footer class="settings-foot">${valid ? costCard(valid, form.change) : nothing}
      <button class="primary run" data-action="run" ?disabled=${!preview?.ok}>
        ${icons.play} ${t(confirmed ? 'settings-run-anyway' : 'settings-run')}</button></footer>
  </form>`;
}

/** Moves the focus into the panel when it opens, and back when it closes.
 * @param {HTMLElement} el */
function focusMover(el) {
  const { ownerDocument: page } = el;
  /** @type {Element | null} */
  let cameFrom = null;
  return (/** @type {boolean} */ open) => {
    if (open) {
      cameFrom = page.activeElement;
      el.scrollIntoView({ block: 'nearest' });
      el.querySelector('button')?.focus({ preventScroll: true });
    } else if (page.activeElement === page.body && cameFrom instanceof HTMLElement) {
      cameFrom.focus();
    }
  };
}

/** @type {Mount<Commands>} */
export const mount = defineView(({ el, store }, commands) => {
  const moveFocus = focusMover(el);
  let wasOpen = false;
  return {
    reads: [
      'settingsOpen',
      'draft',
      'draftPreview',
      'editedField',
      'description',
      'preview',
      'scenario',
    ],
    render: (state) => settingsPanel(state, store, commands),
    updated: (state) => {
      const open = state.settingsOpen && state.description !== null;
      el.classList.toggle('settings-open', open);
      if (open !== wasOpen && state.phase === 'ready') moveFocus(open);
      wasOpen = open;
    },
  };
});
