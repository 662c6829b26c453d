// Renders the main action buttons for the selected node or message. These buttons replace the
// legend. Some actions first let the user pick more nodes on the stage. Less common actions are in
// ui/fault-menus.js.

import { html, nothing } from 'lit';
import { capitalize, t, tFor } from '../../i18n/index.js';
import { currentRunAtPlayhead } from '../../store/commands/edits.js';
import {
  addFault,
  healPartitions,
  splitOff,
  unusedCommandName,
  toggleCrashed,
} from '../../scenario/faults.js';
import { roleChangesNow, toggleRole } from '../../scenario/roles.js';
import { selectAction } from '../../store/state.js';
import { isClient } from '../../trace/client-commands.js';
import { sentValue } from '../../trace/votes.js';
import { button, iconButton } from '../../ui/buttons.js';
import {
  actionButton,
  applyFault,
  canTimeOut,
  editButton,
  faultButton,
  canApplyFaultTo,
  createMenuContext,
  acceptsFreeTextRequests,
  timingNoteKey,
  sendableValues,
  withNote,
} from '../../ui/fault-menus.js';
import * as icons from '../../ui/icons.js';
import { messageName, nodesPhrase } from '../../ui/names.js';
import { letterLabel } from '../../ui/values.js';
import { defineView } from '../../ui/view.js';

/** @import { EditedRun, RunAtPlayhead } from '../../scenario/edit.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Target } from '../../store/state.js' */
/** @import { Menu } from '../../ui/fault-menus.js' */

/**
 * An action for which the user first picks several nodes on the stage, such as a partition. Its UI
 * texts have the key `pick-<name>`.
 * @typedef {object} GroupAction
 * @property {string} name
 * @property {(moment: RunAtPlayhead, nodes: number[]) => EditedRun | null} edit null if it would
 *   change nothing
 */
/**
 * @typedef {Menu & { pickButton: (action: GroupAction, node: number, note?: string) => unknown,
 *   onlyKey?: string, onlyAction?: string }} ActionMenu `note` says when the action applies, by
 *   default from the start. `onlyKey` is the only setting that a lesson's step lets the user change,
 *   and `onlyAction` the only action that it offers
 */

/** The maximum number of buttons for changing a message's value. */
const VALUE_BUTTONS_MAX = 8;

/** @type {GroupAction} */
const PARTITION_ACTION = { name: 'split', edit: splitOff };

/**
 * Renders the button that makes a node faulty or honest, or the algorithm's own buttons for that.
 * @param {Menu} menu
 * @param {number} node
 */
function roleButtons(menu, node) {
  const isFaulty = menu.run.index.faults.isFaulty(menu.now, node);
  const label = tFor(menu.parsed, `fault-make.${isFaulty ? 'honest' : 'faulty'}`);
  const toggle = () => menu.editRun((moment) => toggleRole(moment, node));
  const usual = editButton('turn', label, roleChangesNow(menu, node) ? 'now' : 'start', toggle);
  return menu.run.ui.editing?.roleButtons?.(menu, node, usual) ?? usual;
}

/**
 * The action buttons for a node. Hidden buttons keep their slot in the array as `false`, so that
 * Lit does not reuse a focused button for another action.
 * @param {ActionMenu} menu
 * @param {number} node
 * @param {boolean} isLesson
 */
function nodeButtons(menu, node, isLesson) {
  const { run, now } = menu;
  const { header } = run.trace;
  const algorithmButtons = run.ui.editing?.actions?.(menu, node);
  // Offer no fault buttons in a trace without messages, or for the clients of a Python program,
  // which never fail.
  const canFail = header.has_messages && !(header.program && isClient(header, node));
  if (!canFail || (algorithmButtons && isLesson)) return [algorithmButtons];
  const isUp = !run.index.faults.isCrashed(now, node);
  const request = (/** @type {RunAtPlayhead} */ moment) =>
    addFault(moment, { kind: 'request', node, value: unusedCommandName(moment) });
  const crash = actionButton(menu, { kind: isUp ? 'crash' : 'restart' }, () =>
    menu.editRun((moment) => toggleCrashed(moment, node)),
  );
  const split = menu.pickButton(PARTITION_ACTION, node, timingNoteKey(menu, { kind: 'isolate' }));
  if (menu.onlyAction) return [menu.onlyAction === 'crash' ? crash : split];
  return [
    algorithmButtons,
    crash,
    isUp &&
      header.program &&
      canTimeOut(menu, node) &&
      faultButton(menu, { kind: 'timeout', node }),
    split,
    isUp &&
      acceptsFreeTextRequests(run) &&
      actionButton(menu, { kind: 'request' }, () => menu.editRun(request)),
    !isLesson && !isClient(header, node) && roleButtons(menu, node),
    // These buttons appear and disappear during playback, so they come last to keep the others in
    // place.
    isUp && !isLesson && run.ui.editing?.nodeMoveButtons?.(menu, node),
  ];
}

/**
 * @param {Menu} menu
 * @param {number} message
 */
function messageButtons(menu, message) {
  if (!canApplyFaultTo(menu.run, message)) return [];
  const currentValue = sentValue(menu.run.trace, message);
  const otherValues =
    currentValue === null ? [] : sendableValues(menu).filter((value) => value !== currentValue);
  const note = timingNoteKey(menu, { kind: 'alter', message });
  const alter = (/** @type {string} */ value) =>
    editButton(`alter-${value}`, html`${t('fault-label.alter')} ${letterLabel(value)}`, note, () =>
      applyFault(menu, { kind: 'alter', message, value }),
    );
  return [
    faultButton(menu, { kind: 'drop', message }),
    ...otherValues.slice(0, VALUE_BUTTONS_MAX).map(alter),
  ];
}

/**
 * @param {ActionMenu} menu
 * @param {Target} selection
 * @param {boolean} isLesson
 */
function selectionRow(menu, { kind, id }, isLesson) {
  const isNode = kind === 'node';
  const buttons = isNode ? nodeButtons(menu, id, isLesson) : messageButtons(menu, id);
  if (!buttons.some(Boolean) || (isLesson && !isNode)) return null;
  const name = isNode ? capitalize(menu.name(id)) : messageName(menu.run.trace, id);
  return html`<b>${name}</b>${buttons.map((rendered) => rendered || nothing)}`;
}

/**
 * @param {Store} store
 * @param {Menu} menu
 * @param {GroupAction} action
 * @param {number[]} picked
 */
function pickingRow(store, menu, { name, edit }, picked) {
  function finish() {
    const nodes = store.state().picked;
    const moment = currentRunAtPlayhead(store);
    if (!nodes || !moment || !edit(moment, nodes)) return;
    store.dispatch({ type: 'pick', node: null });
    // Restore the original selection, which the arrow keys may have moved during picking.
    store.dispatch(selectAction('node', nodes[0]));
    menu.editRun((latestMoment) => edit(latestMoment, nodes));
  }
  const nodes = nodesPhrase(menu.run.trace.header, picked);
  const label = t(`pick-${name}.done`);
  const isDisabled = !edit(menu, picked);
  return html`<span role="status">${t(`pick-${name}.hint`, { nodes })}</span>
    <button class="primary" data-action="picked" aria-disabled=${isDisabled}
      @click=${finish}>${isDisabled ? withNote(label, 'no-change') : label}</button>`;
}

/**
 * Creates the view of the action buttons.
 * @param {Store} store
 * @param {Pick<Menu, 'editRun'>} commands
 * @param {() => void} focusStage
 * @returns {import('../../ui/view.js').View}
 */
export function createActionBar(store, commands, focusStage) {
  /** The action for which the user picks nodes. */
  let pendingAction = PARTITION_ACTION;

  /** @type {ActionMenu['pickButton']} */
  function pickButton(action, node, note = 'start') {
    function begin() {
      pendingAction = action;
      store.dispatch({ type: 'pick', node });
      focusStage();
    }
    return button(action.name, withNote(t(`pick-${action.name}`), note), begin);
  }

  function close() {
    store.dispatch({ type: 'select', target: null });
    focusStage();
  }

  return {
    reads: ['selection', 'picked', 'now', 'rules', 'preview', store.run],
    render(state) {
      const { selection, picked, rules } = state;
      const mayAct = rules.canMove && rules.parts.includes('actions');
      const menu = mayAct && createMenuContext(store, commands);
      if (!menu) return nothing;
      const { limit, onlyAction, isLesson } = rules;
      const row = picked
        ? pickingRow(store, menu, pendingAction, picked)
        : selection &&
          selectionRow(
            { ...menu, pickButton, onlyKey: limit?.key, onlyAction },
            selection,
            isLesson,
          );
      const canHeal =
        !picked && onlyAction !== 'crash' && menu.run.index.faults.isPartitioned(menu.now);
      return html`${row && html`<div class="action-row">${row}</div>`}
        ${canHeal ? actionButton(menu, { kind: 'heal' }, () => menu.editRun(healPartitions)) : nothing}
        ${
          row &&
          iconButton('deselect', icons.close, t('fault-deselect'), close, {
            className: 'ghost tool',
          })
        }`;
    },
  };
}

/** @type {import('../../store/algorithm-ui.js').View} */
export const mount = defineView(({ el, store }, { commands }) =>
  createActionBar(store, commands, () => {
    const stage = store.state().comparison ? '#worlds' : '.stage-canvas';
    /** @type {HTMLElement} */ (el.ownerDocument.querySelector(stage)).focus();
  }),
);
