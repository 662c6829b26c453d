// All settings: a field for each parameter in the core's table, the scenario as text, and what its
// run would cost. The fields and the text show the same draft, exactly as the user typed it.

import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { errorText, helpOf, noticeText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { newestScenario, withoutStaleLabels } from '../../store/history.js';
import { LINK_MAX } from '../../store/address.js';
import { groupBy } from '../../trace/binary-search.js';
import { decodeValue, isEditable, paramsOf, sameRun, withParams } from '../../trace/scenario.js';
import { costCard } from '../../ui/cost.js';
import { labelOf, optionName, options } from '../../ui/fields.js';
import { withKeyAsCode } from '../../ui/values.js';
import { inputValue } from '../../ui/view.js';

/** @import { Description, InputError, Param, Preview, Valid } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Changes } from '../../trace/scenario.js' */

/**
 * @typedef {{ given: Record<string, string>, valid: Valid, errors: InputError[], change: (changes:
 *   Changes) => void }} Form `given` is what the draft itself says
 */

/**
 * Whether All settings has a field for it. The algorithm, the program and the fault model of a
 * check have places of their own.
 * @param {Param} param
 * @param {boolean} isProgram
 */
function isOffered({ key, role, kind, prominent, algorithms, default: usual }, isProgram) {
  if (role === 'model')
    return prominent || (!isProgram && algorithms.length > 0 && usual.type === 'value');
  if (role === 'label') return key !== 'at' && key !== 'd';
  if (kind.type === 'choice' && kind.values.length < 2) return false;
  return key !== 'alg' && role !== 'text' && role !== 'code';
}

/**
 * The settings of a scenario: those that have an effect with its other values, and those that it
 * gives.
 * @param {Description} description
 * @param {Valid} valid
 * @param {Record<string, string>} given
 * @returns {Param[]}
 */
export function settingsOf({ params }, { algorithm, values, has_program }, given) {
  const own = params.filter(
    ({ algorithms }) => algorithms.length === 0 || algorithms.includes(algorithm),
  );
  const has = (/** @type {string} */ key) => own.some((param) => param.key === key);
  /** @param {Param} param */
  const matters = ({ key, needs }) =>
    key in given ||
    needs.every(([other, choices]) => !has(other) || choices.includes(values[other]));
  return own.filter((param) => isOffered(param, has_program) && matters(param));
}

/**
 * The text to begin with. If the opened text is wrong, it is that one, so that each error stands
 * at its field.
 * @param {State} state
 */
function textOf({ scenario, opened, preview }) {
  const asked = withParams(opened?.text ?? '', { c: null, at: null });
  return scenario && (preview?.ok || !isEditable(asked)) ? scenario : asked;
}

/** @param {InputError} error */
const errorLine = (error) => html`<b>${withKeyAsCode(errorText(error), error.key)}</b>`;

/**
 * An empty field shows the default.
 * @param {Form} form
 * @param {Param} param
 */
function field({ given, valid, errors, change }, { key, kind }) {
  const error = errors.find((one) => one.key === key);
  const usual = decodeValue(valid.values[key] ?? '');
  const edit = (/** @type {Event} */ event) => change({ [key]: inputValue(event) || null });
  const value = given[key] ?? usual;
  const input =
    kind.type === 'choice'
      ? html`<select id="field-${key}" class="field" aria-describedby="note-${key}" @change=${edit}>
          ${options([...new Set([...kind.values, value])], value, (option) =>
            option ? optionName(valid, key, option) : '',
          )}</select>`
      : html`<input id="field-${key}" class="field" autocomplete="off" spellcheck="false"
          aria-describedby="note-${key}" aria-invalid=${error !== undefined} placeholder=${usual}
          .value=${live(given[key] ?? '')} @input=${edit}>`;
  return html`<div class="setting">
    <label for="field-${key}">${labelOf(valid, key)} <code>${key}</code></label>${input}
    <p id="note-${key}" class="setting-note">${
      error ? errorLine(error) : helpOf(valid.algorithm, key)
    }</p></div>`;
}

/**
 * `repeat` keeps the element of each field, and so the focus, when other fields appear.
 * @param {Form} form
 * @param {Param[]} params
 */
const groups = (form, params) =>
  repeat(
    groupBy(params, ({ role }) => role),
    ([role]) => role,
    ([role, own]) => html`<fieldset><legend><h3>${t(`settings-group.${role}`)}</h3></legend>
      ${repeat(
        own,
        ({ key }) => key,
        (param) => field(form, param),
      )}</fieldset>`,
  );

/**
 * What keeps the draft from running, or will surprise its user.
 * @param {Preview} preview
 */
const objections = ({ errors, notices }) => [
  ...errors.filter(({ code }) => code !== 'E_COST').map(errorLine),
  ...notices.map(noticeText),
];

/**
 * @param {Store} store
 * @param {{ commands: Commands }} services
 * @param {() => void} redraw
 */
export function settingsDialog(store, { commands }, redraw) {
  /** The draft, and the text that it began with. It outlives the dialog until that one changes. */
  let text = '';
  let original = '';
  /**
   * The core's reading of the draft, which may be a moment late.
   * @type {Preview | null}
   */
  let preview = null;
  /**
   * The last reading that knew the algorithm.
   * @type {Valid | null}
   */
  let valid = null;

  /** @param {string} typed */
  async function edit(typed) {
    text = typed;
    redraw();
    // If the worker is broken, the run says so.
    const answer = await commands.preview(typed.trim(), true).catch(() => null);
    if (text !== typed) return;
    // The text may have needed the whole core, which has more parameters.
    commands.describe();
    [preview, valid] = [answer, answer?.valid ?? valid];
    redraw();
  }

  /** A packed or old text is changed as the core writes it. */
  const editable = () => (isEditable(text) ? text : (valid?.scenario ?? text));
  /** @param {Changes} changes */
  const change = (changes) => edit(withParams(editable(), changes));

  /** @param {Event} event */
  async function run(event) {
    event.preventDefault();
    const wasAsked = preview?.valid?.cost.band === 'ask';
    const submitted = text;
    await edit(submitted);
    if (text !== submitted || preview?.ok === false) return;
    original = '';
    store.dispatch({ type: 'dialog', dialog: null });
    commands.afterEdits((open) => {
      const state = store.state();
      const isSame = sameRun(submitted, newestScenario(state));
      const next = isSame ? submitted : withoutStaleLabels(state.history, submitted);
      return open(next.trim(), { from: 'settings', confirmed: wasAsked });
    });
  }

  /** Starts a new draft if the scenario on the page has changed since the last one. */
  function followScenario() {
    const state = store.state();
    if (textOf(state) === original) return;
    original = text = textOf(state);
    [preview, valid] = [state.preview, state.preview?.valid ?? null];
  }

  // An edit may arrive after the dialog has opened. What the user has typed by then stays.
  store.subscribe((state, before) => {
    if (state.dialog === 'settings' && state.preview !== before.preview && text === original)
      followScenario();
  });

  async function drawSeed() {
    const before = text;
    const seed = await commands.randomSeed();
    // What the user typed in the meantime stays.
    if (text === before) change({ seed });
  }

  function fields() {
    const { description } = store.state();
    if (!description || !valid) return nothing;
    const given = paramsOf(editable());
    const params = settingsOf(description, valid, given);
    return groups({ given, valid, errors: preview?.errors ?? [], change }, params);
  }

  return {
    open() {
      commands.describe();
      followScenario();
    },
    body: () => html`<form class="settings-form" @submit=${run}>${fields()}
      <div class="setting"><label for="draft-text">${t('settings-text')}</label>
        <textarea id="draft-text" class="field code" rows="3" spellcheck="false"
          maxlength=${LINK_MAX} .value=${live(text)}
          @input=${(/** @type {Event} */ event) => edit(inputValue(event))}></textarea></div>
      <footer><div class="cost" aria-live="polite">
          ${preview && objections(preview).map((line) => html`<p class="setting-note">${line}</p>`)}
          ${preview?.valid && costCard(preview.valid, change)}</div>
        <button type="button" @click=${drawSeed}>${t('settings-new-seed')}</button>
        <button class="primary" data-action="run" aria-disabled=${preview?.ok === false}
          >${t(preview?.valid?.cost.band === 'ask' ? 'settings-run-anyway' : 'settings-run')}</button>
      </footer></form>`,
  };
}
