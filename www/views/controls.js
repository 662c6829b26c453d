// The row above the stage: the algorithm's controls, the button for another seed, the menu of
// examples, and the button that opens the dialog "All settings".

import { sort } from 'd3-array';
import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { t } from '../i18n/index.js';
import { outdatedEdit } from '../store/commands/edits.js';
import { nextSeed } from '../store/controls.js';
import { exampleOf, EXAMPLES } from '../store/examples.js';
import { showNotice, usableSettings } from '../store/state.js';
import { amountOf, baseAlgorithm } from '../trace/scenario.js';
import { clamp } from '../trace/clamp.js';
import { button } from '../ui/buttons.js';
import { options } from '../ui/fields.js';
import * as icons from '../ui/icons.js';
import { menu } from '../ui/menu.js';
import { cancelOnEscape, defineView, onValue } from '../ui/view.js';

/** @import { ChangesOf } from '../store/commands/controls.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { Control } from '../store/controls.js' */
/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */

/**
 * @typedef {(control: Control) => string | undefined} Choice a function that picks a control's new
 *   value from the values that the control offers, given its current value
 */
/** @typedef {(control: Control, move: (choice: Choice, notice?: string) => void) => unknown} Form */

/** @type {Record<'less' | 'more', Choice>} */
const STEPS = {
  less: ({ positions, value }) => positions.findLast((position) => +position < +value),
  more: ({ positions, value }) => positions.find((position) => +position > +value),
};

/**
 * Renders a number field with minus and plus buttons, which step through the values in
 * `control.positions`. The user may also type a number between two of these. A number that is out
 * of range is clamped, and a notice says so.
 * @type {Form}
 */
function stepper(control, move) {
  const { name, label, value, positions } = control;
  const least = Number(positions[0]);
  const most = Number(positions.at(-1));
  /**
   * Renders the minus or plus button. It uses `aria-disabled`, because a disabled button would lose
   * the focus.
   * @param {'less' | 'more'} way
   */
  const step = (way) => html`<button class="ghost tool" data-step=${way} tabindex="-1"
    aria-label=${t(`control-step.${way}`, { label })} aria-disabled=${!STEPS[way](control)}
    @click=${() => move(STEPS[way])}
    >${way === 'less' ? icons.minus : icons.plus}</button>`;
  const typed = (/** @type {Event} */ event) => {
    const field = /** @type {HTMLInputElement} */ (event.target);
    const got = Math.round(field.valueAsNumber);
    const used = field.value === '' ? value : String(clamp(got, least, most));
    field.value = used;
    if (got < least || got > most)
      move(() => used, t('control-clamped', { label, got, used, least, most }));
    else if (used !== value) move(() => used);
  };
  return html`<span class="field counter" title=${t('control-range', { least, most })}>${step('less')}
    <input id="control-${name}" type="number" min=${least} max=${most} .value=${value}
      data-digits=${value.length} title=${t('control-range', { least, most })} @change=${typed}>
    ${step('more')}</span>`;
}

/** @type {Form} */
function select({ name, value, positions, textOf = String }, move) {
  const all = positions.includes(value) ? positions : [...positions, value];
  const choose = onValue((position) => move(() => position));
  return html`<select id="control-${name}" class="field" @change=${choose}
    >${options(all, value, textOf)}</select>`;
}

/**
 * Renders a slider that steps through the values in `positions`. If the current value lies between
 * two of them, the knob is at the lower one.
 * @type {Form}
 */
function slider({ name, value, positions, textOf = String }, move) {
  const index = positions.findLastIndex((position) => amountOf(position) <= amountOf(value));
  const choose = onValue((chosen) => move(() => positions[Number(chosen)]));
  /** @param {{ target: HTMLInputElement }} event */
  const beginDrag = ({ target }) =>
    cancelOnEscape(() => {
      // Changing the type discards the knob, which ends the browser's own drag.
      target.type = 'text';
      target.type = 'range';
      move(() => value);
    });
  return html`<span class="slider"><input id="control-${name}" type="range"
      max=${positions.length - 1} .value=${live(String(Math.max(index, 0)))}
      aria-valuetext=${textOf(value)} @input=${choose} @pointerdown=${beginDrag}>
    <b aria-hidden="true">${textOf(value)}</b></span>`;
}

const FORMS = { stepper, select, slider };

/**
 * @param {State} state
 * @param {Commands} commands
 */
function examples({ preview, scenario }, { openRun }) {
  const base = baseAlgorithm(preview?.parsed?.algorithm);
  const own = EXAMPLES.filter(({ algorithm }) => baseAlgorithm(algorithm) === base);
  if (own.length === 0) return nothing;
  return menu(
    { id: 'examples', label: html`${t('control-examples')}${icons.chevron}` },
    own.map(
      (example) => html`<button data-example=${example.name}
        aria-current=${example === exampleOf(scenario)}
        @click=${() => openRun(example.text)}>${example.title}</button>`,
    ),
  );
}

/**
 * The names of the two controls that a phone shows, from left to right.
 * @param {Control[]} controls
 * @param {string[]} before the names that it has shown so far
 * @param {string} touched the name of the control in use, which keeps its place
 */
function pairOf(controls, before, touched) {
  const names = sort(controls, ({ isMain }) => !isMain).map(({ name }) => name);
  if (!before.includes(touched)) return names.slice(0, 2);
  const [other] = names.filter((name) => name !== touched);
  return before.map((name) => (name === touched ? name : other));
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store, update }, { commands }) => {
  /**
   * The values that the user has just chosen, by control name. The controls display these values
   * until the run with the new settings has been computed.
   * @type {Map<string, string>}
   */
  const chosen = new Map();
  /** The number of changes whose run is not shown yet. */
  let pending = 0;
  /** A small screen shows only the first row of controls, until the user asks for more. */
  let isExpanded = false;
  /** @type {string[]} */
  let pair = [];
  let touched = '';

  function toggleExpanded() {
    isExpanded = !isExpanded;
    touched = '';
    update();
  }

  /** @param {ChangesOf} changesOf */
  async function change(changesOf) {
    pending += 1;
    update();
    await commands.changeControl(changesOf);
    pending -= 1;
    if (pending === 0) chosen.clear();
    update();
  }

  /**
   * Changes a control's value and displays the new value immediately. Edits wait in a queue, so
   * `choice` is evaluated again against the latest scenario when this edit is applied. Three quick
   * clicks on plus therefore add three.
   * @param {Control} shown
   * @param {Choice} choice
   * @param {string} [notice] shown with the new run
   */
  async function move(shown, choice, notice) {
    const { ui, preview } = store.state();
    touched = shown.name;
    chosen.set(shown.name, choice(shown) ?? shown.value);
    await change((parsed) => {
      const isSame = baseAlgorithm(parsed.algorithm) === baseAlgorithm(preview?.parsed?.algorithm);
      const controls = isSame ? ui?.controls(parsed) : [];
      const control = controls?.find(({ name }) => name === shown.name);
      if (!control) store.dispatch(outdatedEdit());
      const position = control && choice(control);
      return control && position ? control.change(position) : null;
    });
    if (notice) store.dispatch(showNotice('REPAIRED', notice));
  }

  /** @param {Control} control */
  function labelled(control) {
    const { name, label, form } = control;
    const shown = { ...control, value: chosen.get(name) ?? control.value };
    return html`<div class="control" data-control=${name} data-column=${pair.indexOf(name) + 1}>
      <label for="control-${name}">${label}</label>
      ${FORMS[form](shown, (choice, notice) => move(shown, choice, notice))}</div>`;
  }

  /** @param {string} seed */
  const anotherRun = (seed) => html`<div class="control">
    <span id="seed">${t('control-seed', { seed })}</span>
    <button class="field" data-action="another-run" aria-describedby="seed"
      @click=${() => change(nextSeed)}
      >${icons.dice}${t('control-another-run')}</button></div>`;

  const openSettings = () => store.dispatch({ type: 'dialog', dialog: 'settings' });

  return {
    reads: [usableSettings, 'ui', 'scenario'],
    render(state) {
      const parsed = usableSettings(state);
      const controls = (parsed && state.ui?.controls(parsed)) || [];
      if (pending === 0 && state.opened?.from !== 'controls') touched = '';
      pair = pairOf(controls, pair, touched);
      return html`<button class="ghost more-controls" aria-expanded=${isExpanded} @click=${toggleExpanded}
          >${t('control-more')}${icons.chevron}</button>
        <div class="control-row" aria-busy=${pending > 0}>
          ${repeat(controls, ({ name }) => name, labelled)}${parsed && anotherRun(parsed.seed)}</div>
        <div class="control-links">${examples(state, commands)}
          ${button('settings', t('settings-title'), openSettings, 'ghost')}</div>`;
    },
  };
});
