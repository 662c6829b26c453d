// Renders the row above the stage, which contains the algorithm's controls, the button for another
// seed and the menu of examples. One button unfolds what is advanced or does not fit, and the last
// entry of the unfolded row opens the "All settings" dialog.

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
import { parseAmount, baseAlgorithm, withParams } from '../scenario/text.js';
import { button } from '../ui/buttons.js';
import { counterField } from '../ui/counter-field.js';
import { selectOptions } from '../ui/setting-fields.js';
import * as icons from '../ui/icons.js';
import { menu } from '../ui/menu.js';
import { watchDrag } from '../ui/drag.js';
import { defineView, textScale, withInputValue } from '../ui/view.js';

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

/** The room that a control usually needs, and that the rest of the folded row needs, in px. */
const WIDTHS = { control: 170, rest: 340 };
/** A narrower row has this many controls, and nothing else. */
const CONTROLS_MIN = 2;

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
 * Chooses the controls of the folded row.
 * @param {Control[]} controls
 * @param {number} count how many fit
 * @param {Control[]} previous while the user works with the row, its controls. They stay, and none
 *   is added in front of them, so that they keep their places
 */
function foldedControls(controls, count, previous) {
  const isKept = (/** @type {Control} */ { name }) => previous.some((one) => one.name === name);
  const candidates = controls
    .slice(Math.max(0, controls.findIndex(isKept)))
    .filter((control) => isKept(control) || !control.isAdvanced);
  const byPriority = sort(
    candidates,
    (control) => !isKept(control),
    (control) => !control.isMain,
  );
  return byPriority.slice(0, count);
}

/**
 * Tells screen readers which controls have changed although the user has not touched them.
 * @param {Control[]} before
 * @param {Control[]} after
 * @param {string} usedName
 */
const followersText = (before, after, usedName) =>
  after
    .filter(({ name, value }) => before.some((old) => old.name === name && old.value !== value))
    .filter(({ name }) => name !== usedName)
    .map(({ label, value, formatValue = String }) =>
      t('control-followed', { label, value: formatValue(value) }),
    )
    .join(' ');

/** @type {Mount<{ commands: Commands }>} */
export const mount = defineView(({ el, store, update }, { commands }) => {
  /**
   * The values that the user has just chosen, by control name. The controls display these values
   * until the run with the new settings has been computed.
   * @type {Map<string, string>}
   */
  const pendingValues = new Map();
  /** The number of changes whose run is not shown yet. */
  let pendingCount = 0;
  /** The name of the control that the user has changed last. */
  let usedName = '';
  let isExpanded = false;
  /** @type {Control[]} */
  let folded = [];
  /**
   * The controls of the displayed scenario, and those before the edit that led to it.
   * @type {{ scenario: string, controls: Control[], before: Control[] }}
   */
  let shown = { scenario: '', controls: [], before: [] };
  /** Identifies one use of a slider, which lasts until the next press or until its value is final. */
  let drag = Symbol();
  const renewDrag = () => (drag = Symbol());

  function toggleExpanded() {
    isExpanded = !isExpanded;
    folded = [];
    update();
  }

  /** @type {Commands['changeControl']} */
  async function change(computeChanges, sliderDrag) {
    pendingCount += 1;
    update();
    await commands.changeControl(computeChanges, sliderDrag);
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
    usedName = shownControl.name;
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
      shownControl.widget === 'slider' ? drag : undefined,
    );
    // A run that is still being computed would clear the notice.
    const message = await notice;
    if (message) commands.afterRun(() => store.dispatch(noticeAction('REPAIRED', message)));
  }

  /** @param {Control} control */
  function labelledControl(control) {
    const { name, label, widget } = control;
    const shownControl = { ...control, value: pendingValues.get(name) ?? control.value };
    return html`<div class="control" data-control=${name} ?hidden=${!isExpanded && !folded.includes(control)}>
      <label for="control-${name}">${label}</label>
      ${WIDGETS[widget](shownControl, (choice, notice) => move(shownControl, choice, notice), store, commands)}</div>`;
  }

  /** @param {string} seed */
  const anotherRunButton = (seed) => html`<div class="control">
    <span id="seed">${t('control-seed', { seed })}</span>
    <button class="field" data-action="another-run" aria-describedby="seed"
      @click=${() => change(nextSeedChanges)}
      >${icons.dice}${t('control-another-run')}</button></div>`;

  const openSettings = () => store.dispatch({ type: 'dialog', dialog: 'settings' });

  return {
    responsive: true,
    reads: [usableSettings, 'ui', 'scenario'],
    render(state) {
      const { scenario, ui, opened } = state;
      const parsed = usableSettings(state);
      const controls = parsed && ui ? visibleControls(ui, parsed) : [];
      const from = opened?.from ?? 'link';
      if (scenario !== shown.scenario)
        shown = { scenario, controls, before: SOURCES[from].isEdit ? shown.controls : [] };
      const room = Math.floor((el.clientWidth / textScale() - WIDTHS.rest) / WIDTHS.control);
      const isInUse = pendingCount > 0 || from === 'controls';
      folded = foldedControls(controls, Math.max(room, CONTROLS_MIN), isInUse ? folded : []);
      const hasRest = isExpanded || room >= CONTROLS_MIN;
      return html`<button class="ghost more-controls" aria-expanded=${isExpanded} @click=${toggleExpanded}
          >${t('control-more')}${icons.chevron}</button>
        <div class="control-row" aria-busy=${pendingCount > 0} @pointerdown=${renewDrag} @change=${renewDrag}>
          ${repeat(controls, ({ name }) => name, labelledControl)}
          ${hasRest && parsed ? [anotherRunButton(parsed.seed), examplesMenu(state, commands)] : nothing}
          ${isExpanded ? button('settings', t('settings-title'), openSettings, 'ghost') : nothing}</div>
        <p class="unseen" role="status"
          >${followersText(shown.before, controls, from === 'controls' ? usedName : '')}</p>`;
    },
  };
});
