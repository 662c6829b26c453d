// Translated labels for settings and their values, and small templates for choosing among values.

import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { hasTranslation, t } from '../i18n/index.js';
import { settingControl } from '../store/controls.js';
import { baseAlgorithm } from '../trace/scenario.js';
import { withInputValue } from './view.js';

/** @import { ParsedScenario } from '../pkg/types.js' */
/** @typedef {{ algorithm?: string, family?: string }} Subject selects the wording */

/**
 * Returns the label of a setting or of one of its values. It takes the first translation that
 * exists: the algorithm's, its family's, the general one, or that of the checker's settings.
 * @param {Subject} subject
 * @param {string} name `key` or `key.option`
 */
function findLabel({ algorithm, family }, name) {
  const specificIds = [`param-${baseAlgorithm(algorithm)}-${name}`, `param-${family}-${name}`];
  const id = [...specificIds, `param-${name}`, `check-model-${name}`].find(hasTranslation);
  return id && t(id);
}

/**
 * Returns a setting's label in the user's language, or the setting's key if there is no UI text for
 * it.
 * @param {Subject} subject
 * @param {string} key
 */
export const settingLabel = (subject, key) => findLabel(subject, key) ?? key;

/**
 * Returns the label of a setting's value in the user's language, or the value itself if there is no
 * UI text for it.
 * @param {Subject} subject
 * @param {string} key
 * @param {string} option
 */
export const optionLabel = (subject, key, option) =>
  findLabel(subject, `${key}.${option}`) ?? option;

/**
 * Renders the `<option>` elements of a `<select>`.
 * @template {string | number} T
 * @param {readonly T[]} values
 * @param {T | undefined} selected
 * @param {(value: T) => string} nameOf
 */
export const selectOptions = (values, selected, nameOf) =>
  values.map(
    (value) =>
      html`<option value=${value} .selected=${live(value === selected)}>${nameOf(value)}</option>`,
  );

/**
 * Renders a drop-down list with a visible label.
 * @param {string} name
 * @param {string} label
 * @param {unknown} items the `<option>` elements
 * @param {(value: string) => unknown} choose
 * @param {string} [className] the class of the label
 */
export const dropDown = (name, label, items, choose, className = '') =>
  html`<label class=${className}><span>${label}</span><select class="field" name=${name}
    @change=${withInputValue(choose)}>${items}</select></label>`;

/**
 * A drop-down control that offers the given values of a setting, with their translated labels.
 * @param {ParsedScenario} parsed
 * @param {string} key
 * @param {string[]} choices
 */
export const choiceControl = (parsed, key, choices) =>
  settingControl(parsed, key, {
    widget: 'select',
    label: settingLabel(parsed, key),
    choices,
    formatValue: (option) => optionLabel(parsed, key, option),
  });

/**
 * A drop-down control for the strategies that the algorithm declares in the core. It does not offer
 * `honest`, which has an effect only together with lies that the user chooses on the stage.
 * @param {ParsedScenario} parsed
 */
export const strategyDropDown = (parsed) =>
  choiceControl(
    parsed,
    'strategy',
    parsed.strategies.filter((name) => name !== 'honest'),
  );

/**
 * A row of buttons, of which one is pressed.
 * @template {string} T
 * @param {string} label the accessible name of the row
 * @param {readonly T[]} values
 * @param {string} pressedValue
 * @param {(value: T) => unknown} contentOf
 * @param {(value: T) => void} choose
 */
export const choiceButtons = (label, values, pressedValue, contentOf, choose) =>
  html`<div class="choices" role="group" aria-label=${label}>${values.map(
    (value) => html`<button data-choice=${value} aria-pressed=${value === pressedValue}
      @click=${() => choose(value)}>${contentOf(value)}</button>`,
  )}</div>`;
