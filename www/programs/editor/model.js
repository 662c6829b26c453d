// A row of menus above the editor for choosing which faults the checker tries. The menus show
// the fault model of the scenario, and edit the `# bivouac:` comment in the program's first line.

import { range, union } from 'd3-array';
import { html, nothing } from 'lit';
import { translationKeySuffixes, t } from '../../i18n/index.js';
import { selectOptions } from '../../ui/setting-fields.js';
import { editorScenario, faultModel } from '../settings.js';
import { parseParams } from '../../scenario/text.js';
import { withInputValue } from '../../ui/view.js';

/** @import { State } from '../../store/state.js' */
/**
 * @typedef {[pairs: string, label: string]} Choice a menu option: its settings, such as
 *   `f=1&faults=crash`, and its label
 */

/** The menus offer at most this many nodes. The user can type more into the first line. */
const NODES_MAX = 10;

/**
 * @param {number} from
 * @param {number} to
 * @param {string} currentValue
 * @returns {number[]} the integers from `from` to `to`, plus the current value `currentValue`
 */
const rangeIncluding = (from, to, currentValue) =>
  [...union(range(from, to + 1), [Number(currentValue)])].filter(Number.isInteger);

/** @param {string} key */
const modelValues = (key) => translationKeySuffixes(`check-model-${key}.`);

/**
 * Renders the menus. If the program does not specify a setting, its menu shows a placeholder until
 * the user chooses a value.
 * @param {State} state
 * @param {(changes: Record<string, string>) => void} change
 */
export function modelRow(state, change) {
  const model = faultModel(editorScenario(state));
  /**
   * @param {string} key
   * @param {string} current the model's current settings for this menu, such as `n=3`
   * @param {Choice[]} choices
   */
  function menu(key, current, choices) {
    const labels = new Map(choices);
    return html`<select class="field" name="check-${key}" required
      aria-label=${t(`check-model-${key}`)}
      @change=${withInputValue((text) => change(parseParams(text)))}>
      ${labels.has(current) ? nothing : html`<option value="" selected>${t(`check-model-${key}`)}?</option>`}
      ${selectOptions([...labels.keys()], current, (pairs) => labels.get(pairs) ?? '')}</select>`;
  }
  /** @param {string} key */
  const list = (key) =>
    menu(
      key,
      `${key}=${model[key]}`,
      modelValues(key).map((value) => [`${key}=${value}`, t(`check-model-${key}.${value}`)]),
    );
  /** @type {Choice[]} */
  const sizes = rangeIncluding(2, NODES_MAX, model.n).map((n) => [
    `n=${n}`,
    t('check-choice.n', { n }),
  ]);
  /** @type {Choice[]} */
  const faults = modelValues('faults').flatMap((faults) =>
    rangeIncluding(0, Math.min(Number(model.n) - 1, NODES_MAX), model.t).map(
      (f) =>
        /** @type {Choice} */ ([`f=${f}&faults=${faults}`, t(`check-choice.${faults}`, { f })]),
    ),
  );
  return html`<div class="buttons workbench-row" role="group" aria-label=${t('check-model')}>
    ${menu('n', `n=${model.n}`, sizes)}
    ${menu('faults', `f=${model.t}&faults=${model.faults}`, faults)}
    ${['timing', 'channels', 'problem'].map(list)}</div>`;
}
