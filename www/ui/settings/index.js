// The settings panel: a control for each parameter, the cost and the conditions of the theorem, and
// the scenario as text.

import { html, nothing } from 'lit';
import { unusedWith } from '../../store/algorithms.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { costCard } from '../cost.js';
import { fieldFor, shownValue, wrongLine } from '../fields.js';
import { nodeNamesOf } from '../node-names.js';
import { LINK_MAX } from '../../store/link.js';
import { fileChoice } from '../open-file.js';
import { forAlgorithm, settingsOf } from './visible.js';
import { defineView } from '../view.js';
import * as icons from '../icons.js';
import { withoutLiesOf } from '../../store/fault-schedule.js';
import {
  LISTED,
  ofOneRun,
  withoutList,
  paramOf,
  sameRun,
  withParams,
} from '../../trace/scenario.js';
import { isOwnTitle } from '../../store/history.js';
import { algorithmTitle } from '../../i18n/core.js';
import { strings } from '../../i18n/strings.js';

/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Algorithm, Description, Param, Preview } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { SettingsForm } from '../fields.js' */
/** @import { Mount } from '../view.js' */

/** The field that holds the whole text; no parameter has such a key. */
const TEXT = '';
/** When one of these keys changes, the settings for its old value are removed. The core would
 * refuse them. */
const EXCLUSIVE = ['then', 'promise'];
const BOXES_MAX = 30;
/** The longest name that fits into a box. */
const SHORT = 3;

/** @param {State} state @returns {Preview | null} the core's reading of the text in the panel */
const reading = (state) =>
  state.draft === null ? state.preview : (state.draftPreview ?? state.preview);

/** The text that the panel shows. If the opened text is wrong, it is this text, so that each error
 * is shown next to its field.
 * @param {State} state */
function textOf({ draft, scenario, opened, preview }) {
  if (draft !== null) return draft;
  const asked = withParams(opened?.text ?? '', { c: null, at: null });
  // A compressed text cannot be edited before the core has read it.
  const readable = preview?.ok || paramOf(asked, 'z') !== null;
  return readable && scenario ? scenario : asked;
}

/** @param {string} text @returns {number[]} the faulty that a scenario names */
const badIn = (text) => (paramOf(text, 'bad') ?? '').split('.').filter(Boolean).map(Number);

/**
 * Adds changes that follow from others. The faulty nodes are either listed or counted. With fewer
 * generals, ids of traitors and the depth can be too large. A list of lies belongs to the behaviour
 * for which it was made.
 * @param {string} text
 * @param {Record<string, string | null>} changes
 */
function completed(text, changes) {
  const counts = ['bad', 't', 't_pm'].filter((key) => changes[key]);
  const lies = changes.bad ? {} : withoutList(text);
  if (counts.length > 0) return { bad: null, t: null, t_pm: null, ...lies, ...changes };
  if (changes.adv && changes.adv !== LISTED) return { say: null, ...changes };
  const n = Number(changes.n ?? NaN);
  if (!Number.isInteger(n) || changes.n === paramOf(text, 'n')) return changes;
  const depth = Number(paramOf(text, 'm') ?? 0);
  return {
    ...changes,
    // A run of another size has other messages, so lies and interventions do not fit. Only two
    // generals send receipts.
    ...ofOneRun(text),
    receipts: null,
    ...(paramOf(text, 'bad')
      ? {
          bad:
            badIn(text)
              .filter((id) => id < n)
              .join('.') || null,
        }
      : {}),
    ...(depth > Math.max(n - 2, 0) ? { m: null } : {}),
  };
}

/**
 * The text with some changes. A title belongs to one run, so it is removed, unless the reader wrote
 * it.
 * @param {State} state @param {string} text @param {Record<string, string | null>} changes
 */
function changedText({ history, description }, text, changes) {
  const key = EXCLUSIVE.find((one) => changes[one]);
  const unused = key && unusedWith(description, paramOf(text, 'alg') ?? '', key, `${changes[key]}`);
  const next = withParams(text, { ...unused, ...completed(text, changes), d: null });
  const fits = sameRun(text, next) || isOwnTitle(history, paramOf(next, 'title'));
  return fits ? next : withParams(next, { title: null });
}

/** @param {State} state @param {Store} store @param {Commands} commands @returns {SettingsForm} */
export function formFor(state, store, commands) {
  const [text, preview] = [textOf(state), reading(state)];
  const algorithm = paramOf(text, 'alg') ?? preview?.valid?.algorithm ?? '';
  const { algorithms } = /** @type {Description} */ (state.description);
  const { traits } = algorithms.find(({ name }) => name === algorithm) ?? algorithms[0];
  return {
    text,
    preview,
    algorithm,
    traits,
    editedField: state.editedField,
    change(changes) {
      const now = store.state();
      commands.editDraft({
        autoRun: true,
        editedField: null,
        text: changedText(now, textOf(now), changes),
      });
    },
    // While a number is typed, it can be too small for a moment. So every change starts from the
    // text before the first one.
    edit(key, value) {
      const now = store.state();
      const base = now.editedField?.key === key ? now.editedField.base : textOf(now);
      commands.editDraft({
        autoRun: true,
        editedField: { key, value, base },
        text: changedText(now, base, { [key]: value || null }),
      });
    },
    leave: () => store.dispatch({ type: 'leaveField' }),
    async rollSeed() {
      const seed = await commands.randomSeed();
      const now = store.state();
      const shown = shownValue({ text: textOf(now), preview: reading(now) }, 'seed');
      // A seed that the reader typed in the meantime stays.
      if (shown === shownValue(this, 'seed')) this.change({ seed });
    },
  };
}

/** @param {SettingsForm} form @param {Algorithm[]} algorithms @param {Commands} commands */
function algorithmChoice({ text, algorithm }, algorithms, { editDraft }) {
  const words = strings.votesSettings;
  const choose = (/** @type {Event} */ event) =>
    editDraft({
      autoRun: true,
      editedField: null,
      text: forAlgorithm(text, /** @type {HTMLSelectElement} */ (event.target).value),
    });
  return html`<div class="setting" data-key="alg">
    <label class="setting-label" for="field-alg">${words.algorithm}</label>
    <select id="field-alg" class="field" aria-describedby="note-alg" @change=${choose}>
      ${algorithms.map(
        ({ name }) => html`<option value=${name}
        .selected=${name === algorithm}>${algorithmTitle(name)}</option>`,
      )}
    </select><p id="note-alg" class="setting-note">${words.algorithmHelp}</p></div>`;
}

/** @param {SettingsForm} form */
function traitors({ text, preview, change, traits }) {
  const valid = preview?.valid;
  if (!valid || valid.n > BOXES_MAX) return nothing;
  const wrong = preview.errors.find(({ key }) => ['bad', 't', 't_pm'].includes(key));
  // The text can be newer than the reading of the engine.
  const counted = paramOf(text, 't') !== null || paramOf(text, 't_pm') !== null;
  const faulty = counted ? valid.bad : badIn(text);
  const toggle = (/** @type {number} */ id) => {
    const others = faulty.filter((one) => one !== id);
    const next = others.length < faulty.length ? others : [...others, id];
    const bad = next.sort((one, other) => one - other).join('.') || null;
    change({
      bad,
      t: null,
      t_pm: null,
      ...(next.includes(id) ? {} : withoutLiesOf(id, text, valid)),
    });
  };
  const peers = !traits.commander;
  const nodeNames = nodeNamesOf({
    commander: peers ? null : 0,
    n: valid.n,
    clients: 0,
    scenario: valid.scenario,
  });
  const words = strings.votesSettings;
  const isBad = peers ? words.isFaulty : strings.isTraitor;
  const short = (/** @type {number} */ id) => {
    const name = valid.names[id] ?? '';
    return name.length > 0 && name.length <= SHORT ? name : id;
  };
  return html`<fieldset class="setting traitors"><legend class="setting-label">${
    peers ? words.faultyAre : strings.traitorsAre
  }</legend>
    <div class="boxes">${Array.from(
      { length: valid.n },
      (_, id) => html`<label class="box">
      <input type="checkbox" aria-label=${isBad(nodeNames.name(id))}
        .checked=${live(faulty.includes(id))} @change=${() => toggle(id)}>
      <span>${id === nodeNames.commander ? icons.crown : nothing}${short(id)}</span></label>`,
    )}</div>
    ${wrong ? html`<p class="setting-note">${wrongLine(wrong)}</p>` : nothing}</fieldset>`;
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
  return Object.entries(strings.settingGroup).map(([group, name]) => {
    const own = params.filter((param) => param.group === group);
    return own.length === 0
      ? nothing
      : html`<fieldset class="setting-group">
      <legend>${name}</legend><div class="settings">${fields(form, own)}</div></fieldset>`;
  });
}

/** @param {State} state @param {Store} store @param {Commands} commands */
function decide(state, store, { openRun }) {
  const preview = reading(state);
  const band = preview?.valid?.cost.band;
  const confirmed = band === 'ask';
  const run = (/** @type {Event} */ event) => {
    event.preventDefault();
    openRun(textOf(store.state()), { from: 'settings', confirmed, play: true });
  };
  const button = html`<button class="primary run" data-action="run" ?disabled=${!preview?.ok}>
    ${icons.play} ${confirmed ? strings.runAnyway : strings.run}</button>`;
  return { run, button };
}

/** @param {Preview | null} preview @param {string[]} keys whose errors are shown next to their
 * fields */
function otherErrors(preview, keys) {
  const rest = preview?.errors.filter(({ key, code }) => code !== 'E_COST' && !keys.includes(key));
  return rest?.map((error) => html`<p class="setting-note" role="alert">${wrongLine(error)}</p>`);
}

/** The scenario as text. A change here runs only when the reader clicks “Run”.
 * @param {State} state @param {Store} store @param {Commands} commands */
function draftText(state, store, { editDraft }) {
  const { editedField } = state;
  const text = textOf(state);
  const edit = (/** @type {Event} */ { target }) => {
    const { value } = /** @type {HTMLTextAreaElement} */ (target);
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
  const { main, rest } = settingsOf(
    description,
    form.algorithm,
    (key) => shownValue(form, key),
    state.hideTraitors,
  );
  const count = description.params.filter(({ key }) => key === 't');
  const crowded = (form.preview?.valid?.n ?? 0) > BOXES_MAX;
  const { run, button } = decide(state, store, commands);
  const valid = form.preview?.valid;
  return html`<form class="settings-form" aria-label=${strings.settingsPanel} @submit=${run}>
    <header class="settings-head"><h2>${strings.settingsPanel}</h2>
      <button type="button" class="plain icon-only" aria-label=${strings.close}
        @click=${() => store.dispatch({ type: 'settings', open: false })}>${icons.close}</button>
    </header>
    <div class="settings">
      ${algorithmChoice(form, description.algorithms, commands)}
      ${fields(form, main.slice(0, 2))}${
        crowded
          ? fields(form, count)
          : state.hideTraitors
            ? html`<p class="setting-note">${strings.traitorsHidden}</p>`
            : traitors(form)
      }
      ${fields(form, main.slice(2))}
      <details class="more"><summary>${strings.more}</summary>
        ${groups(form, crowded ? rest.filter(({ key }) => key !== 't') : rest)}</details>
      <div class="setting">
        <label class="setting-label" for="draft-text">${strings.draftText}</label>
        ${
          state.hideTraitors
            ? html`<p class="setting-note">${strings.verdictHidden}</p>`
            : draftText(state, store, commands)
        }
        ${fileChoice(commands.openFile, (message) =>
          store.dispatch({ type: 'notice', notice: { code: 'E_FILE', key: null, message } }),
        )}
        ${otherErrors(form.preview, [
          ...[...main, ...rest].map(({ key }) => key),
          'bad',
          't',
          't_pm',
        ])}</div>
    </div>
    <footer class="settings-foot">${
      valid ? costCard(valid, form.change) : nothing
    }${button}</footer>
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
      'hideTraitors',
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
