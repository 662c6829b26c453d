// Provides controls and small templates for choosing among the values of a setting.

import { html } from 'lit';
import { live } from 'lit/directives/live.js';
import { settingControl } from '../store/controls.js';
import { optionLabel } from '../store/setting-labels.js';
import { withInputValue } from './view.js';

/** @import { ParsedScenario } from '../pkg/types.js' */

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
    choices,
    formatValue: (option) => optionLabel(parsed, key, option),
  });

/**
 * Returns a drop-down control for the faulty nodes' strategy. It omits `honest`, which is useful
 * only when the user picks individual lies on the stage.
 * @param {ParsedScenario} parsed
 */
export const strategyDropDown = (parsed) =>
  choiceControl(
    parsed,
    'strategy',
    parsed.strategies.filter((name) => name !== 'honest'),
  );

/**
 * Renders a row with one button per value. The button for `pressedValue` appears pressed.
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
