// One control for each parameter of the scenario. The core's table of parameters says which values
// are allowed, and this decides which control it gets.

import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { t, has } from '../i18n/index.js';
import * as icons from './icons.js';
import { withKeyAsCode } from './values.js';
import { errorText, helpOf } from '../i18n/core.js';
import { inputValue } from './view.js';
import { decodeValue } from '../trace/scenario.js';

/** @import { InputError, Param, Preview, Family } from '../pkg/types.js' */
/** @import { EditedField } from '../store/state.js' */
/** @import { Changes } from '../trace/scenario.js' */

/**
 * @typedef {object} SettingsForm what the controls read and how they write
 * @property {string} text the scenario's text as drafted
 * @property {Record<string, string>} values of the text, with the core's defaults
 * @property {Preview | null} preview the core's reading of it
 * @property {string} algorithm
 * @property {Family} family of the algorithm
 * @property {EditedField | null} editedField
 * @property {(changes: Changes) => void} change
 * @property {(key: string, value: string) => void} edit  the reader types or moves a slider
 * @property {() => void} leave  the reader leaves the field
 * @property {() => Promise<void>} rollSeed chooses a random seed
 */

/** Larger numbers are hard to choose with a slider. */
const SLIDER_MAX = 24;
const PEERS_MAX = 60;
const SEGMENTS_MAX = 2;

/** Examples for the empty fields of lists, by their type. @type {Record<string, string>} */
const EXAMPLES = {
  literals: "3, 7, 5 · ['x', (1, 2)]",
  values: 'a, b, a',
  numbers: '0, 0, 1',
  weights: '35, 35, 30',
  times: '5ms, 80ms, 80ms, 5ms',
  edges: '0-1, 1-2',
  ids_or_random: '0, 3 · random',
  schedule: 'crash-2-at-5ms, restart-2-at-9ms',
};

/** Generals have their own words for some settings. Check names those of the fault model.
 * @param {{ family: Family }} form @param {string} name `key` or `key.option` */
function wordFor({ family }, name) {
  const ids = [...(family === 'generals' ? [`param-generals-${name}`] : []), `param-${name}`];
  const id = [...ids, `check-model-${name}`].find(has);
  return id && t(id);
}

/** The name of a setting for readers. @param {{ family: Family }} form @param {string} key */
export const labelOf = (form, key) => wordFor(form, key) ?? key;

/** The name of a setting's value for readers.
 * @param {{ family: Family }} form @param {string} key @param {string} option */
export const optionName = (form, key, option) => wordFor(form, `${key}.${option}`) ?? option;

/** The options of a `select`. @param {readonly string[]} values
 * @param {string | undefined} selected @param {(value: string) => string} nameOf */
export const options = (values, selected, nameOf) =>
  values.map(
    (one) => html`<option value=${one} .selected=${one === selected}>${nameOf(one)}</option>`,
  );

/** @param {SettingsForm} form @param {Param} param @param {string[]} values */
function choice(form, { key }, values) {
  const choose = (/** @type {Event} */ event) => form.change({ [key]: inputValue(event) });
  if (values.length > SEGMENTS_MAX) {
    return html`<select id="field-${key}" class="field" @change=${choose}>
      ${form.values[key] ? null : html`<option disabled selected></option>`}
      ${options(values, form.values[key], (value) => optionName(form, key, value))}</select>`;
  }
  const radio = (/** @type {string} */ value) => html`<label>
    <input type="radio" name=${key} value=${value} .checked=${live(value === form.values[key])}
      @change=${choose}><span>${optionName(form, key, value)}</span></label>`;
  return html`<span class="segments">${values.map(radio)}</span>`;
}

/** The text of the reader does not change until the reader leaves the field, even if it is empty.
 * @param {SettingsForm} form @param {string} key @param {string} mode @param {string} [hint] */
function textField(form, key, mode, hint = decodeValue(form.preview?.valid?.values[key] ?? '')) {
  const { editedField } = form;
  const value = editedField?.key === key ? editedField.value : (form.values[key] ?? '');
  return html`<input id="field-${key}" class="field" inputmode=${mode} autocomplete="off"
    spellcheck="false" placeholder=${hint} aria-describedby="note-${key}" .value=${live(value)}
    @input=${(/** @type {Event} */ event) => form.edit(key, inputValue(event))}
    @blur=${form.leave}>`;
}

/** @param {SettingsForm} form @param {Param} param @param {number} min @param {number} max */
function slider(form, { key }, min, max) {
  return html`<span class="slider"><input type="range" min=${min} max=${max}
      aria-label=${labelOf(form, key)} .value=${live(form.values[key] ?? '')}
      @input=${(/** @type {Event} */ event) => form.edit(key, inputValue(event))} @blur=${form.leave}>
    ${textField(form, key, 'numeric')}</span>`;
}

/** @param {SettingsForm} form @param {Param} param */
function control(form, param) {
  const { key, kind } = param;
  if (kind.type === 'choice') return choice(form, param, kind.values);
  const most = form.family === 'generals' ? SLIDER_MAX : PEERS_MAX;
  if (key === 'n') return slider(form, param, 1, most);
  if (key === 'values' && kind.type === 'int') return slider(form, param, 2, Number(kind.max));
  if (key === 'm') return slider(form, param, 0, Math.max((form.preview?.valid?.n ?? 2) - 2, 0));
  if (key === 'seed') {
    return html`<span class="slider">${textField(form, key, 'numeric')}
      <button class="tool" type="button" aria-label=${t('settings-new-seed')}
        title=${t('settings-new-seed')}
        @click=${() => form.rollSeed()}>${icons.dice}</button></span>`;
  }
  const hint = param.default.type === 'derived' ? param.default.text : EXAMPLES[kind.type];
  return textField(form, key, kind.type === 'int' ? 'numeric' : 'text', hint);
}

/** @param {SettingsForm} form @param {string} key @returns {InputError | undefined} */
const errorOf = ({ preview }, key) => preview?.errors.find((error) => error.key === key);

/** @param {InputError} error */
export const errorLine = (error) => html`<b>${withKeyAsCode(errorText(error), error.key)}</b>`;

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
      wrong ? errorLine(wrong) : helpOf(form.algorithm, key)
    }</p>
  </div>`;
}
