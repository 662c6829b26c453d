// The "All settings" dialog shows a field for each setting that has an effect, the scenario as
// text, and the cost of running it. The fields and the text area edit the same working copy of the
// scenario, which is kept exactly as typed until the user runs it.

import { group } from 'd3-array';
import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { errorText, settingHelp, noticeText } from '../../i18n/core-texts.js';
import { t } from '../../i18n/index.js';
import { currentStepScenario, withoutStaleDigestAndTitle } from '../../store/history.js';
import { LINK_LENGTH_MAX } from '../../store/address.js';
import { relevantParams } from '../../store/relevant-settings.js';
import { isScenarioError } from '../../store/state.js';
import {
  decodeValue,
  isEditable,
  parseParams,
  isSameRunScenario,
  splitList,
  withParams,
} from '../../scenario/text.js';
import { costCard } from '../../ui/cost.js';
import { settingLabel, optionLabel } from '../../store/setting-labels.js';
import { selectOptions } from '../../ui/setting-fields.js';
import { withKeyAsCode } from '../../ui/values.js';
import { withInputValue } from '../../ui/view.js';

/** @import { InputError, Param, Preview, ParsedScenario } from '../../pkg/types.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Changes } from '../../scenario/text.js' */

/**
 * The data for rendering the dialog's fields.
 * @typedef {object} SettingsForm
 * @property {Record<string, string>} explicitValues the values that are written in the scenario
 *   being edited, without defaults
 * @property {ParsedScenario} parsed
 * @property {InputError[]} errors
 * @property {(param: Param, value: string) => void} setValue an empty value removes the setting
 */

/**
 * Returns the scenario text with which the dialog "All settings" starts. That is normally the
 * core's normalised text. If the text that the user opened has errors, that original is used
 * instead, so that each error appears next to its field.
 * @param {State} state
 */
function initialText({ scenario, opened, preview }) {
  const openedText = withParams(opened?.text ?? '', { c: null, at: null });
  return scenario && (preview?.ok || !isEditable(openedText)) ? scenario : openedText;
}

/** @param {InputError} error */
const errorLine = (error) => html`<b class="lie">${withKeyAsCode(errorText(error), error.key)}</b>`;

/**
 * Returns the options of a setting that has a drop-down list, or null if it has a text field.
 * @param {Param['kind']} kind
 * @param {ParsedScenario} parsed
 */
function choicesOf(kind, { values }) {
  if (kind.type === 'choice_or_value' && values.values)
    return [...splitList(values.values), 'random'];
  return kind.type === 'choice' || kind.type === 'choice_or_value' ? kind.values : null;
}

/**
 * Renders the field of one parameter. An empty field shows the default as its placeholder.
 * @param {SettingsForm} form
 * @param {Param} param
 */
function field({ explicitValues, parsed, errors, setValue }, param) {
  const { key, kind } = param;
  const error = errors.find((candidate) => candidate.key === key);
  const defaultValue =
    key === 't' ? String(parsed.faulty.length) : decodeValue(parsed.values[key] ?? '');
  const edit = withInputValue((text) => setValue(param, text));
  const value = explicitValues[key] ?? defaultValue;
  const label = settingLabel(parsed, key);
  const isKeyInLabel = label.toLowerCase().split(/[ ()]/).includes(key);
  const choices = choicesOf(kind, parsed);
  const input = choices
    ? html`<select id="field-${key}" class="field" aria-describedby="note-${key}" @change=${edit}>
          ${selectOptions([...new Set([...choices, value])], value, (option) =>
            option ? optionLabel(parsed, key, option) : '',
          )}</select>`
    : html`<input id="field-${key}" class="field" autocomplete="off" spellcheck="false"
          aria-describedby="note-${key}" aria-invalid=${error !== undefined} placeholder=${defaultValue}
          .value=${live(explicitValues[key] ?? '')} @input=${edit}>`;
  return html`<div class="setting">
    <label for="field-${key}">${label} ${isKeyInLabel ? null : html`<code>${key}</code>`}</label>${input}
    <p id="note-${key}" class="setting-note">${
      error ? errorLine(error) : settingHelp(parsed.algorithm, key)
    }</p></div>`;
}

/**
 * Renders fields in one group for each role that the core gives to settings, such as the network
 * graph. Lit's `repeat` keeps each field's element, and therefore the focus, when others appear.
 * @param {SettingsForm} form
 * @param {Param[]} params
 */
const fieldGroups = (form, params) =>
  repeat(
    group(params, ({ role }) => role),
    ([role]) => role,
    ([role, roleParams]) => html`<fieldset class="setting-list">
      <legend><h3>${t(`settings-group.${role}`)}</h3></legend>${repeat(
        roleParams,
        ({ key }) => key,
        (param) => field(form, param),
      )}</fieldset>`,
  );

/**
 * Returns the errors and warnings about the scenario that is being edited, for the dialog's footer.
 * @param {Preview} preview
 */
const problemLines = ({ errors, notices }) => [
  ...errors.filter(isScenarioError).map(errorLine),
  ...notices.map(noticeText),
];

/**
 * Creates the "All settings" dialog. The caller invokes `onOpen` when the dialog opens, and `body`
 * to render it.
 * @param {Store} store
 * @param {{ commands: Commands }} services
 * @param {() => void} redraw
 */
export function createSettingsDialog(store, { commands }, redraw) {
  /**
   * The scenario text as edited in the dialog, and the scenario that it started from. The edits
   * survive closing the dialog, until the displayed scenario changes.
   */
  let text = '';
  let originalText = '';
  /**
   * The core's result of parsing the edited text. Parsing is asynchronous, so this may lag behind
   * the text.
   * @type {Preview | null}
   */
  let preview = null;
  /**
   * The settings from the last parse in which the algorithm was recognized.
   * @type {ParsedScenario | null}
   */
  let parsed = null;
  /**
   * The keys of the fields that the user has edited since the dialog opened, each with an empty
   * value. Such a field does not vanish, because it would lose the focus.
   * @type {Record<string, string>}
   */
  let editedFields = {};

  /** @param {string} typedText */
  async function setText(typedText) {
    text = typedText;
    redraw();
    // Ignore a broken worker here: opening the run will report the failure.
    const newPreview = await commands.preview(typedText.trim(), true).catch(() => null);
    if (text !== typedText) return;
    // Reload the core's description of all settings. Parsing may have switched from the small
    // WebAssembly module to the full one, which knows more settings.
    commands.loadDescription();
    [preview, parsed] = [newPreview, newPreview?.parsed ?? parsed];
    redraw();
  }

  /**
   * Returns the dialog's scenario text in a form whose keys can be edited. A compressed text is
   * replaced with the core's normalised text.
   */
  const editableText = () => (isEditable(text) ? text : (parsed?.scenario ?? text));
  /** @param {Changes} changes */
  const change = (changes) => setText(withParams(editableText(), changes));

  /** @param {Event} event */
  async function submitAndRun(event) {
    event.preventDefault();
    const wasCostShown = preview?.parsed?.cost.band === 'ask';
    const submitted = text;
    await setText(submitted);
    if (text !== submitted || preview?.ok === false) return;
    originalText = '';
    store.dispatch({ type: 'dialog', dialog: null });
    commands.afterEdits((open) => {
      const state = store.state();
      const isSame = isSameRunScenario(submitted, currentStepScenario(state));
      const next = isSame ? submitted : withoutStaleDigestAndTitle(state.history, submitted);
      const edited = state.programs?.withSettingsInProgram(state.scenario, next.trim());
      return open(edited ?? next.trim(), { from: 'settings', confirmed: wasCostShown });
    });
  }

  /**
   * Resets the dialog's text to the displayed scenario, if that scenario has changed since editing
   * began.
   */
  function syncToDisplayedScenario() {
    const state = store.state();
    if (initialText(state) === originalText) return;
    originalText = text = initialText(state);
    [preview, parsed] = [state.preview, state.preview?.parsed ?? null];
  }

  // An earlier edit of the run may finish after the dialog has opened. Show the resulting scenario,
  // unless the user has already typed something.
  store.subscribe((state, before) => {
    if (state.dialog === 'settings' && state.preview !== before.preview && text === originalText)
      syncToDisplayedScenario();
  });

  async function setRandomSeed() {
    const before = text;
    const seed = await commands.randomSeed();
    // Do not overwrite what the user typed while the seed was being drawn.
    if (text === before) change({ seed });
  }

  function fields() {
    const { description } = store.state();
    if (!description || !parsed) return nothing;
    const explicitValues = parseParams(editableText());
    /** @type {SettingsForm} */
    const form = {
      explicitValues,
      parsed,
      errors: preview?.errors ?? [],
      setValue({ key }, value) {
        editedFields[key] = '';
        change({ [key]: value || null });
      },
    };
    const params = relevantParams(description, parsed, { ...editedFields, ...explicitValues });
    return fieldGroups(form, params);
  }

  return {
    onOpen() {
      editedFields = {};
      commands.loadDescription();
      syncToDisplayedScenario();
    },
    body: () => html`<form class="settings-form" @submit=${submitAndRun}>${fields()}
      <div class="setting"><label for="draft-text">${t('settings-text')}</label>
        <textarea id="draft-text" class="field code" rows="3" spellcheck="false"
          maxlength=${LINK_LENGTH_MAX} .value=${live(text)}
          @input=${withInputValue(setText)}></textarea></div>
      <footer><div class="cost" aria-live="polite">
          ${preview && problemLines(preview).map((line) => html`<p class="setting-note">${line}</p>`)}
          ${preview?.parsed && costCard(preview.parsed, change)}</div>
        <button type="button" @click=${setRandomSeed}>${t('settings-new-seed')}</button>
        <button class="primary" data-action="run" aria-disabled=${preview?.ok === false}
          >${t(preview?.parsed?.cost.band === 'ask' ? 'settings-run-anyway' : 'settings-run')}</button>
      </footer></form>`,
  };
}
