// Renders the controls in the "Details" tab that edit the fault schedule: a menu for a node, a menu
// for a message, and the list of the run's faults. The most common actions are not here but in
// views/stage/actions.js.

import { range, sort } from 'd3-array';
import { html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { unappliedFaultText } from '../i18n/core-texts.js';
import { capitalize, formatNumber, t, tFor } from '../i18n/index.js';
import { readNumber } from '../i18n/numbers.js';
import { messageScheduleName } from '../scenario/entries.js';
import { isInTransit, isAtEnd, effectiveTick } from '../scenario/fault-timing.js';
import { addFault, removeFault } from '../scenario/faults.js';
import { currentRunAtPlayhead, outdatedEditAction } from '../store/commands/edits.js';
import { selectAction } from '../store/state.js';
import { isClient, nonClientCount } from '../trace/client-commands.js';
import { recordedOutcome } from '../trace/decode.js';
import { messageKind, programMessageKind } from '../trace/fields.js';
import { hasRecordedStates, hasTimers, stateAt } from '../trace/node-state.js';
import { literalOf, sentValue, valueNames } from '../trace/votes.js';
import { nodePhraseFor, nodesPhrase } from './names.js';
import { letterLabel, valueMarkup, plainText } from './values.js';
import { eventText } from './events.js';
import { withSubmittedValue, withInputValue } from './view.js';
import { hasOnlyRounds } from '../trace/lockstep.js';
import { MS, tickOf } from '../trace/time.js';
import { disclosure, linkButton } from './buttons.js';

/** @import { Commands } from '../store/commands/index.js' */
/** @import { Fault, FaultEdit, FaultTiming, RunAtPlayhead } from '../scenario/edit.js' */
/** @import { Store } from '../store/store.js' */
/** @import { Run } from '../trace/run.js' */

/**
 * What the buttons that add faults need in order to be rendered. The `run` and `now` here are for
 * display only. An edit gets up-to-date ones from `editRun`, because other edits may be queued
 * before it.
 * @typedef {RunAtPlayhead & Pick<Store, 'dispatch'> & Pick<Commands, 'editRun'> & { name: (node:
 *   number) => string }} Menu
 */

/** How many messages in transit a node's menu shows. */
const LISTED_MESSAGES_MAX = 8;

/**
 * Creates the context for a fault menu. Returns null if there is no run.
 * @param {Store} store
 * @param {Pick<Commands, 'editRun'>} commands
 * @returns {Menu | null}
 */
export function createMenuContext(store, { editRun }) {
  const moment = currentRunAtPlayhead(store);
  if (!moment) return null;
  const name = nodePhraseFor(moment.run.trace.header);
  return { ...moment, dispatch: store.dispatch, editRun, name };
}

/**
 * Queues an edit that adds a fault to the latest run.
 * @param {Menu} menu
 * @param {Fault} fault
 */
export const applyFault = ({ run, editRun, dispatch }, fault) =>
  editRun((moment) => {
    // A queued edit may have changed the message ids, so check that the id still means the same
    // message.
    const scheduleNameIn = (/** @type {Run} */ someRun) =>
      'message' in fault && messageScheduleName(someRun, fault.message);
    if (scheduleNameIn(run) === scheduleNameIn(moment.run)) return addFault(moment, fault);
    dispatch(outdatedEditAction());
    return null;
  });

/**
 * Renders a titled group of buttons. The group takes the focus if the focused button is removed.
 * @param {string} name
 * @param {string} title
 * @param {unknown} body
 */
export const faultSection = (
  name,
  title,
  body,
) => html`<section class="part faults ${name}" data-faults=${name}
  role="group" aria-label=${title} tabindex="-1"><h3>${title}</h3>${body}</section>`;

/**
 * Renders the label of an action's button, with a second line that says when the action applies or
 * why it is disabled.
 * @param {unknown} label
 * @param {string} note selects the second line, which is the translation `fault-note.<note>`
 */
export const withNote = (label, note) =>
  html`<span class="action-label">${label} <small>${t(`fault-note.${note}`)}</small></span>`;

/**
 * Returns when a fault would take effect: at the `start`, `now`, or when the message is `sent`.
 * Pass the result to `withNote`.
 * @param {RunAtPlayhead} moment
 * @param {FaultTiming} fault
 */
export function timingNoteKey(moment, fault) {
  const tick = effectiveTick(moment, fault);
  if (tick === 0) return 'start';
  return tick === moment.now ? 'now' : 'sent';
}

/**
 * Renders the button for an edit, with a note below its label.
 * @param {string} name the value of `data-fault`
 * @param {unknown} label
 * @param {Parameters<typeof withNote>[1]} note
 * @param {() => unknown} apply
 * @param {string} [tooltip]
 */
export const editButton = (name, label, note, apply, tooltip) =>
  html`<button data-fault=${name} title=${tooltip ?? nothing} @click=${apply}
    >${withNote(label, note)}</button>`;

/**
 * Renders the button for a fault, with a note that says when the fault would take effect. Clicking
 * it calls `apply`.
 * @param {Menu} menu
 * @param {FaultTiming} fault
 * @param {() => unknown} apply
 */
export const actionButton = (menu, fault, apply) =>
  editButton(
    fault.kind,
    t(`fault-action.${fault.kind}`),
    timingNoteKey(menu, fault),
    apply,
    t(`fault-tooltip.${fault.kind}`),
  );

/**
 * Renders a button that adds a fault.
 * @param {Menu} menu
 * @param {Fault} fault
 */
export const faultButton = (menu, fault) =>
  actionButton(menu, fault, () => applyFault(menu, fault));

/**
 * What the user has last typed into the form for each kind of fault, so that another tab or
 * selection does not clear it.
 * @type {Map<string, string>}
 */
const typedValues = new Map();

/**
 * A form for a fault that needs a value.
 * @param {Menu} menu
 * @param {string} label
 * @param {unknown} field a form field named `value`, whose id is the fault's kind plus `-value`
 * @param {(value: string) => Fault} faultWith
 */
function faultForm(menu, label, field, faultWith) {
  const fault = faultWith('');
  const submit = withSubmittedValue('value', (value) => applyFault(menu, faultWith(value)));
  const remember = withInputValue((value) => typedValues.set(fault.kind, value));
  return html`<form class="fault-form" @submit=${submit} @input=${remember}>
    <label for="${fault.kind}-value">${label}</label>
    ${field}<button data-fault=${fault.kind}
      >${withNote(t(`fault-add.${fault.kind}`), timingNoteKey(menu, fault))}</button></form>`;
}

/**
 * Lists the values that the user can put into a message.
 * @param {RunAtPlayhead} moment
 * @returns {string[]} the names of the values
 */
export const sendableValues = ({ run, parsed }) => [
  ...valueNames(run.trace.header).slice(0, run.trace.header.scenario_values),
  ...(parsed.proposals ? ['u'] : []),
];

/**
 * Returns the label for one of a faulty node's choices: sending a value, such as "attack", or
 * staying silent.
 * @param {Run['trace']['header']} header
 * @param {string | null} value the name of the value that the node says, or null if it stays silent
 * @returns {string} text with value markup, to be rendered with `coloredText`
 */
export const sendableValueText = (header, value) =>
  value === 'u' ? t('fault-no-proposal') : valueMarkup(header, value);

/**
 * Describes an edit of the faults in one sentence.
 * @param {FaultEdit} edit
 * @param {Run} run
 */
export function faultEditText(
  { kind, node = 0, peer = 0, nodes = [node], count = nodes.length, value },
  run,
) {
  const name = nodePhraseFor(run.trace.header);
  return tFor(run.trace.header, `fault-edited.${kind}`, {
    node: name(node),
    peer: name(peer),
    nodes: nodesPhrase(run.trace.header, nodes),
    count,
    strategy: run.trace.header.settings.strategy,
    value: ['alter', 'input', 'order'].includes(kind)
      ? plainText(sendableValueText(run.trace.header, String(value)))
      : value,
    ms: Number(value) / MS,
  });
}

/**
 * @param {Menu} menu
 * @param {number} node
 */
function cutForm(menu, node) {
  const { header } = menu.run.trace;
  const { edges } = header;
  const n = header.program ? nonClientCount(header) : header.n;
  const neighbours = new Set(edges.filter((edge) => edge.includes(node)).flat());
  const others = range(n)
    .filter((peer) => peer !== node && (edges.length === 0 || neighbours.has(peer)))
    .filter((peer) => !menu.run.index.faults.isCut(menu.now, node, peer));
  if (others.length === 0) return nothing;

  const option = (/** @type {number} */ id) => html`<option value=${id}>${menu.name(id)}</option>`;
  const field = html`<select id="cut-value" name="value" class="field">${repeat(others, String, option)}</select>`;
  return faultForm(menu, t('fault-label.cut'), field, (peer) => ({
    kind: 'cut',
    node,
    peer: Number(peer),
  }));
}

/**
 * Returns true if the user can send free-form requests to a node. This requires a Python program
 * with a `request` handler. The program must not have simulated clients, because it would then
 * accept only their commands.
 * @param {Run} run
 */
export const acceptsFreeTextRequests = ({ trace: { header } }) =>
  Boolean(header.program?.request) && header.clients === 0;

/**
 * Renders the text field of a fault's form, with what the user last typed into it.
 * @param {'request' | 'alter'} kind
 * @param {number} maxLength
 */
const textField = (
  kind,
  maxLength,
) => html`<input id="${kind}-value" name="value" class="field" required maxlength=${maxLength} size="8"
    .value=${typedValues.get(kind) ?? ''}>`;

/**
 * @param {Menu} menu
 * @param {number} node
 */
function requestForm(menu, node) {
  if (!acceptsFreeTextRequests(menu.run)) return nothing;
  return faultForm(menu, t('fault-label.request'), textField('request', 40), (value) => ({
    kind: 'request',
    node,
    value,
  }));
}

/**
 * Renders the value of a message, or its kind if it has no value.
 * @param {Run} run
 * @param {number} id
 */
function messageContent({ trace }, id) {
  const value = sentValue(trace, id);
  const kind = programMessageKind(trace, id);
  if (kind) return html`<code>${kind}</code> ${value === 'u' ? nothing : letterLabel(value)}`;
  if (value !== null) return letterLabel(value);
  return html`<code>${messageKind(trace, id)}</code>`;
}

/**
 * Buttons that select the messages from and to a node.
 * @param {Menu} menu
 * @param {number} node
 */
function messagesInTransit({ run, now, name, dispatch }, node) {
  const { from, to } = run.trace.messages;
  const all = [...run.index.inFlight(now), ...run.index.queuedAtSender(now, node)];
  const ids = all.filter((id) => from[id] === node || to[id] === node);
  if (ids.length === 0) return nothing;
  const chips = ids.slice(0, LISTED_MESSAGES_MAX).map((id) => {
    const [direction, peer] = from[id] === node ? ['to', to[id]] : ['from', from[id]];
    return html`<li><button class="chip" data-under-way=${id}
      @click=${() => dispatch(selectAction('message', id))}>
      ${messageContent(run, id)} <span>${t(`fault-direction.${direction}`, { node: name(peer) })}</span>
    </button></li>`;
  });
  const count = ids.length - chips.length;
  return html`<p class="small quiet" id="under-way">${t('fault-in-transit')}</p>
    <ul class="chips" aria-labelledby="under-way">${chips}</ul>
    ${count > 0 ? html`<p class="small quiet">${t('fault-in-transit.more', { count })}</p>` : nothing}`;
}

/**
 * Whether a node has a pending timer that the user could fire early.
 * @param {Menu} menu
 * @param {number} node
 */
export function canTimeOut(menu, node) {
  const { trace, index } = menu.run;
  const now = isAtEnd(menu) ? 0 : menu.now;
  if (index.faults.isCrashed(now, node) || !hasTimers(trace)) return false;
  return !hasRecordedStates(trace, now) || Boolean(stateAt(trace, now, node)?.timers.length);
}

/**
 * Renders a button for each node that fires its timer. Buttons are disabled rather than removed, so
 * that they keep their positions during playback.
 * @param {Menu} menu
 */
export function timeoutButtons(menu) {
  /** @param {number} node */
  function button(node) {
    const note = isAtEnd(menu) ? 'over' : canTimeOut(menu, node) ? 'now' : 'no-timer';
    return html`<button data-timeout=${node} ?disabled=${note !== 'now'}
      @click=${() => applyFault(menu, { kind: 'timeout', node })}
      >${withNote(capitalize(menu.name(node)), note)}</button>`;
  }
  const buttons = range(menu.parsed.n).map(button);
  return faultSection('timeouts', t('fault-timeouts'), html`<div class="buttons">${buttons}</div>`);
}

/**
 * Renders the menu of the less common faults for a node.
 * @param {Store} store
 * @param {Run} run
 * @param {number} node
 * @param {Commands} commands
 */
export function nodeFaultMenu(store, run, node, commands) {
  const menu = createMenuContext(store, commands);
  const { header } = run.trace;
  if (!menu || !header.has_messages || run.index.faults.isCrashed(menu.now, node)) return nothing;
  // The clients of a program never fail. Only their messages can.
  if (header.program && isClient(header, node)) return messagesInTransit(menu, node);
  // For a Python program, the timeout button is already among the main actions on the stage.
  const hasTimer =
    !header.program && !run.ui.editing?.nodeMoveButtons?.(menu, node) && canTimeOut(menu, node);
  const rareFaults = [
    hasTimer ? faultButton(menu, { kind: 'timeout', node }) : nothing,
    cutForm(menu, node),
  ];
  const body = [
    requestForm(menu, node),
    messagesInTransit(menu, node),
    disclosure(t('fault-more'), rareFaults, 'more-faults'),
  ];
  return faultSection('node', t('fault-title'), body);
}

/**
 * Returns true if the user can apply a fault to a message. This is not possible for lost, withheld,
 * duplicated or injected messages.
 * @param {Run} run
 * @param {number} message
 */
export const canApplyFaultTo = (run, message) =>
  !run.index.faults.isDuplicateOrInjected(message) &&
  recordedOutcome(run.trace, message) !== 'lost' &&
  isInTransit(run, message, run.trace.messages.queued[message]);

/**
 * Renders a form that replaces the value of a program's message with any Python literal.
 * @param {Menu} menu
 * @param {number} message
 */
function alterForm(menu, message) {
  const { header } = menu.run.trace;
  if (!header.program || !valueNames(header).some(literalOf)) return nothing;
  return faultForm(menu, t('fault-label.literal'), textField('alter', 200), (text) => ({
    kind: 'alter',
    message,
    value: `u:${text}`,
  }));
}

/** The delays that can be typed, in ms. */
const DELAYS = { min: 0.001, max: 1e9 };

/**
 * @param {string} text
 * @returns {number | string} the delay in ms, or what is wrong with the text
 */
function readDelay(text) {
  const ms = readNumber(text, 'decimal');
  return typeof ms === 'number' && (ms < DELAYS.min || ms > DELAYS.max)
    ? t('control-range', DELAYS)
    : ms;
}

/**
 * @param {Menu} menu
 * @param {number} message
 */
function messageActions(menu, message) {
  const { run } = menu;
  if (!canApplyFaultTo(run, message)) return nothing;
  const { queued, departed, arrived } = run.trace.messages;
  const sentAt = Math.max(queued[message], departed[message]);
  /**
   * @param {string} ms
   * @returns {Fault}
   */
  const delayBy = (ms) => ({
    kind: 'delay',
    message,
    value: tickOf({ ms: Number(readDelay(ms)) }),
  });
  const latency = Math.max(1, arrived[message] - sentAt);
  const usual = formatNumber(latency / MS, { useGrouping: false });
  /** @param {{ target: HTMLInputElement }} event */
  function validate({ target }) {
    const ms = readDelay(target.value);
    target.setCustomValidity(typeof ms === 'string' ? ms : '');
  }
  const field = html`<input id="delay-value" name="value" class="field" inputmode="decimal" required
      .value=${typedValues.get('delay') ?? usual} @input=${validate}>
    <span class="quiet">ms</span>`;
  return html`<div class="buttons">
      ${faultButton(menu, { kind: 'duplicate', message, value: latency })}</div>
    ${faultForm(menu, t('fault-label.delay'), field, delayBy)}
    ${alterForm(menu, message)}`;
}

/**
 * Renders the faults that were applied to a message, and buttons for adding more.
 * @param {Store} store
 * @param {Run} run
 * @param {number} message
 * @param {Commands} commands
 */
export function messageFaultMenu(store, run, message, commands) {
  const menu = createMenuContext(store, commands);
  if (!menu) return nothing;
  const kinds = new Set(run.index.faults.appliedTo(message).map(({ kind }) => kind));
  const appliedNotes = [...kinds].map(
    (kind) => html`<p class="small" data-applied=${kind}>${t(`fault-applied.${kind}`)}</p>`,
  );
  if (kinds.size === 0 && !canApplyFaultTo(run, message)) return nothing;
  return faultSection('message', t('fault-title'), [appliedNotes, messageActions(menu, message)]);
}

/**
 * Describes what a schedule entry did and when. If the entry had no effect, its raw text is
 * returned.
 * @param {Run} run
 * @param {NonNullable<Run['report']['schedule']>[number]} entry
 */
export function faultText(run, { event, ms, text }) {
  if (event === null || ms === null) return text;
  return t(hasOnlyRounds(run.trace.header) ? 'fault-at.round' : 'fault-at', {
    event: plainText(eventText(run, event)).replace(/\.$/, ''),
    ms,
    round: run.trace.events.round[event],
  });
}

/**
 * Renders the fault schedule as a list with Remove buttons. If an entry had no effect, the list
 * explains why.
 * @param {Store} store
 * @param {Run} run
 * @param {Commands} commands
 */
export function faultList(store, run, commands) {
  const entries = run.report.schedule ?? [];
  const menu = entries.length > 0 && createMenuContext(store, commands);
  if (!menu) return nothing;
  /** @param {typeof entries[number]} entry */
  function renderEffect(entry) {
    const { ms, missed } = entry;
    if (ms === null)
      return html`<span class="lie" data-missed=${missed ?? ''}>${unappliedFaultText(entry)}</span>`;
    const seek = () => store.dispatch({ type: 'seek', now: tickOf({ ms }) });
    return linkButton('seek', faultText(run, entry), seek);
  }
  const byEvent = sort(entries.entries(), ([, entry]) => entry.event ?? Infinity);
  const items = byEvent.map(
    ([index, entry]) => html`<li data-entry=${entry.text}>${renderEffect(entry)}
      <button class="small" data-remove-fault=${index}
        @click=${() => menu.editRun((moment) => removeFault(moment, entry.text))}>${t('fault-remove')}</button>
    </li>`,
  );
  return faultSection('list', t('fault-list'), html`<ol class="fault-list">${items}</ol>`);
}
