// One control for each parameter of the scenario. The core's table of parameters says which values
// are allowed, and this decides which control it gets.

import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { t } from '../i18n/index.js';
import * as icons from './icons.js';
import { paramOf } from '../trace/scenario.js';
import { keyed } from './colored-text.js';
import { errorText, helpOf } from '../i18n/core.js';
import { strings } from '../i18n/strings.js';

/** @import { InputError, Param, Preview, RunTraits } from '../pkg/types.js' */
/** @import { EditedField } from '../store/state.js' */

/**
 * @typedef {object} SettingsForm what the controls read and how they write
 * @property {string} text the scenario's text as drafted
 * @property {Preview | null} preview the core's reading of it
 * @property {string} algorithm
 * @property {RunTraits} traits of the algorithm
 * @property {EditedField | null} editedField
 * @property {(changes: Record<string, string | null>) => void} change
 * @property {(key: string, value: string) => void} edit  the reader types or moves a slider
 * @property {() => void} leave  the reader leaves the field
 * @property {() => Promise<void>} rollSeed chooses a random seed
 */

/** Larger numbers are hard to choose with a slider. */
const SLIDER_MAX = 24;
const PEERS_MAX = 60;
const SEGMENTS_MAX = 2;

/** @type {Record<string, string>} */
const LABELS = strings.label;
/** @type {Record<string, string>} */
const OPTIONS = strings.option;
/** @type {Record<string, string>} */
const LIES = strings.advOption;

/** @param {{ traits: RunTraits }} form @param {string} key */
export function labelOf({ traits }, key) {
  const own = traits.commander
    ? undefined
    : (strings.votesSettings.label[key] ?? strings.networkSettings.label[key]);
  return own ?? LABELS[key] ?? key;
}

/** @param {Event} event */
const valueIn = (event) => /** @type {HTMLInputElement} */ (event.target).value;

/** @param {{ traits: RunTraits }} form @param {string} key @param {string} option */
export function optionName({ traits }, key, option) {
  if (!traits.commander) {
    // The options of `then_adv` have the same names as those of `adv`.
    const of = key === 'then_adv' ? 'adv' : key;
    return (
      strings.votesSettings.option[of]?.[option] ??
      strings.networkSettings.option[of]?.[option] ??
      option
    );
  }
  return (key === 'adv' ? LIES[option] : undefined) ?? OPTIONS[option] ?? option;
}

/** The value in the text, even if it is wrong, or else the default of the core.
 * @param {Pick<SettingsForm, 'text' | 'preview'>} form @param {string} key */
export function shownValue({ text, preview }, key) {
  const given = paramOf(text, key);
  if (given === null) return preview?.valid?.values[key] ?? '';
  try {
    return decodeURIComponent(given);
  } catch {
    return given;
  }
}

/** @param {SettingsForm} form @param {Param} param @param {string[]} values */
function choice(form, { key }, values) {
  const now = shownValue(form, key);
  if (values.length <= SEGMENTS_MAX) {
    return html`<span class="segments">${values.map(
      (option) => html`<label>
      <input type="radio" name=${key} .checked=${live(option === now)}
        @change=${() => form.change({ [key]: option })}>
      <span>${optionName(form, key, option)}</span></label>`,
    )}</span>`;
  }
  return html`<select id="field-${key}" class="field"
    @change=${(/** @type {Event} */ event) => form.change({ [key]: valueIn(event) })}>
    ${values.map(
      (option) =>
        html`<option value=${option} .selected=${option === now}>${optionName(
          form,
          key,
          option,
        )}</option>`,
    )}</select>`;
}

/** The text of the reader does not change until the reader leaves the field, even if it is empty.
 * @param {SettingsForm} form @param {string} key @param {string} mode @param {string} [hint] */
function textField(form, key, mode, hint = form.preview?.valid?.values[key] ?? '') {
  const { editedField } = form;
  const value = editedField?.key === key ? editedField.value : shownValue(form, key);
  return html`<input id="field-${key}" class="field" inputmode=${mode} autocomplete="off"
    spellcheck="false" placeholder=${hint} aria-describedby="note-${key}" .value=${live(value)}
    @input=${(/** @type {Event} */ event) => form.edit(key, valueIn(event))}
    @blur=${form.leave}>`;
}

/** @param {SettingsForm} form @param {Param} param @param {number} min @param {number} max */
function slider(form, { key }, min, max) {
  return html`<span class="slider"><input type="range" min=${min} max=${max}
      aria-label=${labelOf(form, key)} .value=${live(shownValue(form, key))}
      @input=${(/** @type {Event} */ event) => form.edit(key, valueIn(event))} @blur=${form.leave}>
    ${textField(form, key, 'numeric')}</span>`;
}

/** @param {SettingsForm} form @param {Param} param */
function control(form, param) {
  const { key, kind } = param;
  if (kind.type === 'choice') return choice(form, param, kind.values);
  const most = form.traits.commander ? SLIDER_MAX : PEERS_MAX;
  if (key === 'n') return slider(form, param, 1, most);
  if (key === 'values' && kind.type === 'int') return slider(form, param, 2, Number(kind.max));
  if (key === 'm') return slider(form, param, 0, Math.max((form.preview?.valid?.n ?? 2) - 2, 0));
  if (key === 'seed') {
    return html`<span class="slider">${textField(form, key, 'numeric')}
      <button class="tool" type="button" aria-label=${strings.roll} title=${strings.roll}
        @click=${() => form.rollSeed()}>${icons.dice}</button></span>`;
  }
  const hint =
    param.default.type === 'derived' ? param.default.text : strings.votesSettings.hint[kind.type];
  return textField(form, key, kind.type === 'int' ? 'numeric' : 'text', hint);
}

/** @param {SettingsForm} form @param {string} key @returns {InputError | undefined} */
const errorOf = ({ preview }, key) => preview?.errors.find((error) => error.key === key);

/** @param {InputError} error */
export const wrongLine = (error) => html`<b>${keyed(errorText(error), error.key)}</b>`;

/** @param {SettingsForm} form @param {Param} param */
export function fieldFor(form, param) {
  const { key, unit, kind } = param;
  const wrong = errorOf(form, key);
  const few = kind.type === 'choice' && kind.values.length <= SEGMENTS_MAX;
  const bare = key === 'n' || key === 'm' || key === 'values';
  const label = html`${labelOf(form, key)}${
    unit && !bare ? html` <small>${t(`core-units.${unit}`)}</small>` : null
  }`;
  return html`<div class="setting ${wrong ? 'setting-wrong' : ''}" data-key=${key}>
    ${
      few
        ? html`<span class="setting-label">${label}</span>`
        : html`<label class="setting-label" for="field-${key}">${label}</label>`
    }
    ${control(form, param)}
    <p id="note-${key}" class="setting-note">${
      wrong ? wrongLine(wrong) : helpOf(form.algorithm, key)
    }</p>
  </div>`;
}
