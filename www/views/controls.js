// Renders the row above the stage, which contains the algorithm's controls, the button for another
// seed, the menu of examples, and the button that opens the "All settings" dialog.

import { sort } from 'd3-array';
import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { errorText } from '../i18n/core-texts.js';
import { t } from '../i18n/index.js';
import { outdatedEditAction } from '../store/commands/edits.js';
import { nextSeedChanges, visibleControls } from '../store/controls.js';
import { findExample, EXAMPLES } from '../store/examples.js';
import { SOURCES } from '../store/scenario-sources.js';
import { noticeAction, usableSettings } from '../store/state.js';
import { parseAmount, baseAlgorithm, withParams } from '../trace/scenario.js';
import { button } from '../ui/buttons.js';
import { counterField } from '../ui/counter-field.js';
import { selectOptions } from '../ui/setting-fields.js';
import * as icons from '../ui/icons.js';
import { menu } from '../ui/menu.js';
import { watchDrag } from '../ui/drag.js';
import { defineView, withInputValue } from '../ui/view.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Control } from '../store/controls.js' */
/** @import { State } from '../store/state.js' */
/** @import { Mount } from '../ui/view.js' */

/**
 * @typedef {(control: Control) => string | undefined} Choice a function that picks a control's new
 *   value from the values that the control offers, given its current value
 */
/**
 * @typedef {(control: Control, move: (choice: Choice, notice?: string | Promise<string>) => void,
 *   store: import('../store/store.js').Store, commands: Commands) => unknown} Form
 */

/** @type {Record<'less' | 'more', Choice>} */
const STEPPER_BUTTONS = {
  less: ({ choices, value }) => choices.findLast((position) => +position < +value),
  more: ({ choices, value }) => choices.find((position) => +position > +value),
};

/**
 * Says what becomes of a number that is too large for a control: either "All settings" accepts it, or
 * the core names the limit.
 * @param {Commands} commands
 * @param {string} scenario
 * @param {string} key
 * @param {number} number
 */
async function remedyFor(commands, scenario, key, number) {
  const { errors } = await commands.preview(withParams(scenario, { [key]: number }), true);
  const limit = errors.find((error) => error.key === key || error.code === 'E_COST');
  return limit ? errorText(limit) : t('control-clamped.settings');
}

/**
 * Renders a number field with minus and plus buttons, which step through the values in
 * `control.choices`. The user may also type a number between two of these.
 * @type {Form}
 */
function stepper(control, move, store, commands) {
  const { name, key = name, label, value, choices } = control;
  const min = Number(choices[0]);
  const max = Number(choices.at(-1));
  /**
   * Renders the minus or plus button. It uses `aria-disabled`, because a disabled button would lose
   * the focus.
   * @param {'less' | 'more'} direction
   */
  const step = (direction) => html`<button class="ghost tool" data-step=${direction} tabindex="-1"
    aria-label=${t(`control-step.${direction}`, { label })} aria-disabled=${!STEPPER_BUTTONS[direction](control)}
    @click=${() => move(STEPPER_BUTTONS[direction])}
    >${direction === 'less' ? icons.minus : icons.plus}</button>`;
  const field = counterField(
    { id: `control-${name}`, value, min, max },
    (used, problem, tooLarge) => {
      const { scenario } = store.state();
      const remedy = tooLarge && remedyFor(commands, scenario, key, tooLarge).catch(() => '');
      move(() => used, remedy ? remedy.then((text) => `${problem} ${text}`) : problem);
    },
    (direction) => move(STEPPER_BUTTONS[direction]),
  );
  return html`<span class="field counter">${step('less')}${field}${step('more')}</span>`;
}

/** @type {Form} */
function select({ name, value, choices, formatValue = String }, move) {
  const all = choices.includes(value) ? choices : [...choices, value];
  const choose = withInputValue((position) => move(() => position));
  return html`<select id="control-${name}" class="field" @change=${choose}
    >${selectOptions(all, value, formatValue)}</select>`;
}

/**
 * Renders a slider that steps through the values in `choices`. If the current value lies between
 * two of them, the knob is at the lower one.
 * @type {Form}
 */
function slider({ name, value, choices, formatValue = String }, move, store) {
  const index = choices.findLastIndex((position) => parseAmount(position) <= parseAmount(value));
  const choose = withInputValue((position) => move(() => choices[Number(position)]));
  /** @param {{ target: HTMLInputElement }} event */
  const beginDrag = ({ target }) =>
    watchDrag(store, {
      source: 'controls',
      stop() {
        // Changing the type discards the knob, which ends the browser's own drag.
        target.type = 'text';
        target.type = 'range';
      },
      revert: () => move(() => value),
    });
  return html`<span class="slider"><input id="control-${name}" type="range"
      max=${choices.length - 1} .value=${live(String(Math.max(index, 0)))}
      aria-valuetext=${formatValue(value)} @input=${choose} @pointerdown=${beginDrag}>
    <b aria-hidden="true">${formatValue(value)}</b></span>`;
}

const WIDGETS = { stepper, select, slider };

/**
 * @param {State} state
 * @param {Commands} commands
 */
function examplesMenu({ preview, scenario }, { openRun }) {
  const base = baseAlgorithm(preview?.parsed?.algorithm);
  const algorithmExamples = EXAMPLES.filter(({ algorithm }) => baseAlgorithm(algorithm) === base);
  if (algorithmExamples.length === 0) return nothing;
  return menu(
    { id: 'examples', label: html`${t('control-examples')}${icons.chevron}` },
    algorithmExamples.map(
      (example) => html`<button data-example=${example.name}
        aria-current=${example === findExample(scenario)}
        @click=${() => openRun(example.text, { chart: null })}>${example.title}</button>`,
    ),
  );
}

/**
 * The names of the two controls that a phone shows, from left to right.
 * @param {Control[]} controls
 * @param {string[]} keptNames these keep their places, as long as the run has such controls
 */
function phoneControlNames(controls, keptNames) {
  const names = sort(controls, ({ isMain }) => !isMain).map(({ name }) => name);
  const others = names.filter((name) => !keptNames.includes(name));
  return [0, 1].flatMap((i) =>
    names.includes(keptNames[i]) ? keptNames[i] : (others.shift() ?? []),
  );
}

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ store, update }, { commands }) => {
  /**
   * The values that the user has just chosen, by control name. The controls display these values
   * until the run with the new settings has been computed.
   * @type {Map<string, string>}
   */
  const pendingValues = new Map();
  /** The number of changes whose run is not shown yet. */
  let pendingCount = 0;
  /** Whether the advanced controls are shown, and on a small screen all rows of controls. */
  let isExpanded = false;
  /** @type {string[]} */
  let phoneControls = [];
  /**
   * The keys that the scenario set before the user edited it, and the controls used since.
   * @type {string[]}
   */
  let openedKeys = [];
  /** @param {Control} control */
  const isBehindMore = ({ isAdvanced, name, otherKeys = [] }) =>
    isAdvanced && ![name, ...otherKeys].some((key) => openedKeys.includes(key));
  /** Identifies one use of a slider, which lasts until the next press or until its value is final. */
  let drag = Symbol();
  const renewDrag = () => (drag = Symbol());

  function toggleExpanded() {
    isExpanded = !isExpanded;
    phoneControls = [];
    update();
  }

  /** @type {Commands['changeControl']} */
  async function change(computeChanges, control) {
    pendingCount += 1;
    update();
    await commands.changeControl(computeChanges, control);
    pendingCount -= 1;
    if (pendingCount === 0) pendingValues.clear();
    update();
  }

  /**
   * Changes a control's value and displays the new value immediately. Edits wait in a queue, so
   * `choice` is evaluated again against the latest scenario when this edit is applied. Three quick
   * clicks on plus therefore add three.
   * @param {Control} shownControl
   * @param {Choice} choice
   * @param {string | Promise<string>} [notice] shown with the new run
   */
  async function move(shownControl, choice, notice) {
    const { ui, preview } = store.state();
    // A control must not vanish while it is in use, even if its new value makes it advanced.
    if (!isExpanded) openedKeys = [...openedKeys, shownControl.name];
    pendingValues.set(shownControl.name, choice(shownControl) ?? shownControl.value);
    await change(
      (parsed) => {
        const isSameAlgorithm =
          baseAlgorithm(parsed.algorithm) === baseAlgorithm(preview?.parsed?.algorithm);
        const controls = isSameAlgorithm ? ui?.controls(parsed) : [];
        const control = controls?.find(({ name }) => name === shownControl.name);
        if (!control) store.dispatch(outdatedEditAction());
        const position = control && choice(control);
        return control && position && position !== control.value
          ? control.changesFor(position)
          : null;
      },
      { name: shownControl.name, ...(shownControl.widget === 'slider' && { drag }) },
    );
    // A run that is still being computed would clear the notice.
    const message = await notice;
    if (message) commands.afterRun(() => store.dispatch(noticeAction('REPAIRED', message)));
  }

  /** @param {Control} control */
  function labelledControl(control) {
    const { name, label, widget } = control;
    const shownControl = { ...control, value: pendingValues.get(name) ?? control.value };
    return html`<div class="control" data-control=${name} data-column=${phoneControls.indexOf(name) + 1}
      ?hidden=${!isExpanded && isBehindMore(control)}>
      <label for="control-${name}">${label}</label>
      ${WIDGETS[widget](shownControl, (choice, notice) => move(shownControl, choice, notice), store, commands)}</div>`;
  }

  /** @param {string} seed */
  const anotherRunButton = (seed) => html`<div class="control">
    <span id="seed">${t('control-seed', { seed })}</span>
    <button class="field" data-action="another-run" aria-describedby="seed"
      @click=${() => change(nextSeedChanges, { name: 'seed' })}
      >${icons.dice}${t('control-another-run')}</button></div>`;

  const openSettings = () => store.dispatch({ type: 'dialog', dialog: 'settings' });

  return {
    reads: [usableSettings, 'ui', 'scenario'],
    render(state) {
      const parsed = usableSettings(state);
      const controls = parsed && state.ui ? visibleControls(state.ui, parsed) : [];
      const from = state.opened?.from ?? 'link';
      if (!SOURCES[from].isEdit) openedKeys = parsed?.given ?? [];
      const basicControls = controls.filter((control) => !isBehindMore(control));
      const isInUse = pendingCount > 0 || from === 'controls';
      phoneControls = phoneControlNames(basicControls, isInUse ? phoneControls : []);
      return html`<button class="ghost more-controls" aria-expanded=${isExpanded} @click=${toggleExpanded}
          ?data-advanced=${controls.some(isBehindMore)}>${t('control-more')}${icons.chevron}</button>
        <div class="control-row" aria-busy=${pendingCount > 0} @pointerdown=${renewDrag} @change=${renewDrag}>
          ${repeat(controls, ({ name }) => name, labelledControl)}${parsed && anotherRunButton(parsed.seed)}</div>
        <div class="control-links">${examplesMenu(state, commands)}
          ${button('settings', t('settings-title'), openSettings, 'ghost')}</div>`;
    },
  };
});
