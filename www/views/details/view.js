// Renders the "Details" tab, which shows a card for one node or for the selected message. This
// module renders the facts that are common to all algorithms. An algorithm's UI can add its own
// through `AlgorithmUi.details`.

import { range } from 'd3-array';
import { html, nothing } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { errorText } from '../../i18n/core-texts.js';
import { capitalize, t, tFor } from '../../i18n/index.js';
import { noticeAction, selectAction } from '../../store/state.js';
import { recordedOutcome } from '../../trace/decode.js';
import { finalOutcome } from '../../trace/messages.js';
import { isClient } from '../../trace/client-commands.js';
import {
  truncate,
  dataText,
  readMessageFields,
  messagesCarryValues,
  messageKind,
  programMessageKind,
  valueFieldText,
} from '../../trace/fields.js';
import { hasRecordedStates, stateAt } from '../../trace/node-state.js';
import { listNeighbours } from '../../trace/run.js';
import { counterField } from '../../ui/counter-field.js';
import { selectOptions } from '../../ui/setting-fields.js';
import { noRunNote } from '../placeholder.js';
import { sentValue, valueName } from '../../trace/votes.js';
import { MS } from '../../trace/time.js';
import { clamp } from '../../trace/clamp.js';
import { linkButton } from '../../ui/buttons.js';
import {
  messageName,
  customNames,
  nodeLabel,
  nodePhraseFor,
  nodePhrase,
  timeInRun,
} from '../../ui/names.js';
import { coloredText, valueMarkup, valueLabel } from '../../ui/values.js';
import { joinSentences, signersText } from '../../ui/events.js';
import {
  faultList,
  createMenuContext,
  messageFaultMenu,
  nodeFaultMenu,
} from '../../ui/fault-menus.js';
import { liesSection } from '../../ui/lies.js';
import { defineView, withInputValue, switchView } from '../../ui/view.js';
import { fact, facts, note, section, shownNode } from './parts.js';
import { NAME_LENGTH_MAX } from './reason.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { View } from '../../store/algorithm-ui.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Field, Tagged } from '../../trace/fields.js' */
/** @import { Context } from './parts.js' */

/** @typedef {Parameters<typeof liesSection>[2]} LieSectionChoice */

/** The tab "Details" lists at most this many of a node's neighbours and timers. */
const LISTED_NEIGHBOURS_MAX = 40;
const LISTED_TIMERS_MAX = 8;
/**
 * The displayed value of a message's field or a node's variable is truncated to this many
 * characters.
 */
const VALUE_LENGTH_MAX = 1000;

/**
 * With more nodes than this, a number field replaces the drop-down list, which would be slow to
 * build.
 */
const LISTED_NODES_MAX = 1000;

/**
 * The list from which the user chooses a node.
 * @param {Context} context
 * @param {number} node
 */
function nodeChoice({ store, run }, node) {
  const { header } = run.trace;
  const name = nodePhraseFor(header);
  const select = (/** @type {number} */ id) =>
    store.dispatch(selectAction('node', clamp(id, 0, header.n - 1)));
  if (header.n > LISTED_NODES_MAX) {
    // The labels of an edge list are often numbers too, so the label says which is the name and
    // which is the id.
    const label = t(`details-choice.${header.names[node] ? 'named' : 'number'}`, {
      node: name(node),
    });
    const field = counterField(
      { id: 'node-id', value: String(node), min: 0, max: header.n - 1 },
      (id, problem) => {
        select(Number(id));
        if (problem) store.dispatch(noticeAction('REPAIRED', problem));
      },
      (direction) => select(direction === 'more' ? node + 1 : node - 1),
    );
    return html`<label class="node-choice">${label} ${field}</label>`;
  }
  const choose = withInputValue((id) => select(Number(id)));
  return html`<select class="node-choice" aria-label=${t('details-choice')} @change=${choose}>
    ${guard([run, node], () => selectOptions(range(header.n), node, (id) => capitalize(name(id))))}</select>`;
}

/**
 * @param {Context} context
 * @param {number} node
 */
function roleText({ state, run: { trace, index } }, node) {
  if (isClient(trace.header, node)) return t('details-role.client');
  const { isCrashed, isByzantine, isFaulty } = index.faults;
  if (isCrashed(state.now, node)) return t('details-role.crashed');
  if (isByzantine(state.now, node)) return tFor(trace.header, 'details-role.faulty');
  return isFaulty(state.now, node)
    ? capitalize(t('stage-may-crash'))
    : tFor(trace.header, 'details-role.honest');
}

/**
 * Renders the explanation of a node's value, with a remark if the node is Byzantine or crashed.
 * @param {Context} context
 * @param {number} node
 * @param {{ reason?: string, explainsFault?: boolean }} additions
 */
function reason({ state: { now }, run: { trace, index } }, node, { reason: text, explainsFault }) {
  if (!text) return null;
  const all = joinSentences(
    text,
    !explainsFault && index.faults.isByzantine(now, node) && tFor(trace.header, 'reason-faulty'),
    index.faults.isCrashed(now, node) && t('reason-crashed'),
  );
  return html`<p class="reason">${coloredText(all)}</p>`;
}

/**
 * @param {Context} context
 * @param {number} node
 * @param {unknown} algorithmView
 * @param {LieSectionChoice} sectionChoice
 */
function nodeCard(context, node, algorithmView, sectionChoice) {
  const { store, run, commands } = context;
  const menu = !context.state.rules.isLesson && createMenuContext(store, commands);
  const additions = run.ui.details?.node(context, node) ?? {};
  const parts = [reason(context, node, additions), algorithmView];
  return html`<header data-node=${node}>${nodeChoice(context, node)}
      <p class="role quiet">${[roleText(context, node), additions.subtitle].filter(Boolean).join(' · ')}</p></header>
    ${menu ? liesSection(menu, node, sectionChoice) : nothing}
    ${additions.isViewFirst ? parts.reverse() : parts}
    ${facts([...(additions.facts ?? []), neighboursFact(context, node)])}
    ${additions.sections} ${nodeFaultMenu(store, run, node, commands)}
    ${nodeState(context, node)}`;
}

/**
 * @param {Context} context
 * @param {number} node
 */
function neighboursFact(
  {
    run: {
      trace: { header },
    },
  },
  node,
) {
  if (header.complete) return null;
  const all = listNeighbours(header, node);
  const labels = all
    .slice(0, LISTED_NEIGHBOURS_MAX)
    .map((other) => nodeLabel(customNames(header), other));
  const names = labels.join(', ') + (all.length > LISTED_NEIGHBOURS_MAX ? ' …' : '');
  return fact(t('details-neighbours'), t('details-neighbours.some', { count: all.length, names }));
}

/**
 * A field of a message or of a node's state.
 * @param {Field} field
 */
function fieldFact([name, data]) {
  const error = /** @type {Tagged | null} */ (data)?.error;
  const value = error
    ? html`<span class="lie">${errorText(error)}</span>`
    : html`<code>${truncate(dataText(data), VALUE_LENGTH_MAX)}</code>`;
  return fact(truncate(name, NAME_LENGTH_MAX), value);
}

/**
 * Renders the variables and pending timers of a node that runs a Python program, at the current
 * tick.
 * @param {Context} context
 * @param {number} node
 */
function nodeState({ state, run: { trace } }, node) {
  if (!trace.header.program) return null;
  if (!hasRecordedStates(trace, state.now)) return note(t('details-state.truncated'));
  const timerFact = (/** @type {{ name: string, due: number }} */ { name, due }) =>
    fact(
      t('details-timer', { name: truncate(name, NAME_LENGTH_MAX) }),
      t('details-timer.due', { ms: Math.ceil(Math.max(0, due - state.now) / MS) }),
    );
  const snapshot = stateAt(trace, state.now, node);
  if (!snapshot) return null;
  const { fields, timers } = snapshot;
  return section(
    t('details-state'),
    facts([[...fields].map(fieldFact), timers.slice(0, LISTED_TIMERS_MAX).map(timerFact)]),
    note(timers.length > LISTED_TIMERS_MAX && `+${timers.length - LISTED_TIMERS_MAX}`),
  );
}

/**
 * @param {Context} context
 * @param {number} id
 * @param {unknown} algorithmView
 */
function messageCard(context, id, algorithmView) {
  const { store, run, commands } = context;
  const { trace } = run;
  const additions = run.ui.details?.message?.(context, id) ?? {};
  const kind = messageKind(trace, id);
  const fields = [
    kind && fact(t('details-message.kind'), html`<code>${truncate(kind, VALUE_LENGTH_MAX)}</code>`),
    readMessageFields(trace, id).map(fieldFact),
  ];
  return html`<header data-message=${id}><h2>${messageName(trace, id)}</h2>
      <p class="role quiet">${additions.subtitle}</p></header>
    ${algorithmView}
    ${messageValue(context, id)} ${facts([...(additions.facts ?? []), !additions.hidesFields && fields])}
    ${note(id >= (trace.header.fields_truncated ?? Infinity) && t('details-message.truncated'))}
    ${note(signersText(run, id))} ${additions.sections}
    ${messageFaultMenu(store, run, id, commands)} ${messageTimes(context, id)}`;
}

/**
 * The value of a message, if it has one, and whether that is a lie.
 * @param {Context} context
 * @param {number} id
 */
function messageValue({ run: { trace, index } }, id) {
  const { header, messages } = trace;
  const letter = sentValue(trace, id);
  const heldLetter = valueName(header, messages.held[id]);
  const hasOwnWords =
    letter === 'u' && (programMessageKind(trace, id) || valueFieldText(trace, id));
  if (
    !messagesCarryValues(trace) ||
    letter === null ||
    (hasOwnWords && !index.carriesFalseValue(id))
  )
    return null;
  const kind = index.isLie(id) ? 'lie' : letter === heldLetter ? 'injected' : 'altered';
  const args = { value: valueMarkup(header, letter), held: valueMarkup(header, heldLetter) };
  const key = index.conflictingOrders.includes(id) ? 'details-conflict' : `details-message.${kind}`;
  return html`${facts([fact(t('details-message.value'), valueLabel(header, messages.value[id]))])}
    ${index.carriesFalseValue(id) ? html`<p class="lie">${coloredText(t(key, args))}</p>` : nothing}`;
}

/**
 * The outcomes that mean that a message got as far as its receiver, whether or not the receiver
 * accepted it.
 */
const ARRIVED_OUTCOMES = ['delivered', 'late', 'missed', 'refused', 'rejected'];

/**
 * When a message is sent and received, and its status at the playhead.
 * @param {Context} context
 * @param {number} id
 */
function messageTimes({ state: { now, ticks }, store, run }, id) {
  const { header, messages } = run.trace;
  const { queued, departed, arrived, handled } = messages;
  const outcome = recordedOutcome(run.trace, id);
  const hasLeft = ARRIVED_OUTCOMES.includes(outcome) || departed[id] < arrived[id];
  const steps = {
    queued: handled.length === 0 && queued[id],
    departed: hasLeft && departed[id],
    arrived: ARRIVED_OUTCOMES.includes(outcome) && arrived[id],
    handled: outcome === 'delivered' && handled.length > 0 && handled[id],
  };
  const times = Object.entries(steps).map(
    ([step, tick]) =>
      tick !== false &&
      fact(
        t(`details-times.${step}`),
        linkButton('seek', timeInRun(run, tick), () => store.dispatch({ type: 'seek', now: tick })),
      ),
  );
  const isDropped = run.index.faults.appliedTo(id).some(({ kind }) => kind === 'drop');
  const underWay = isDropped ? 'dropped' : 'in-transit';
  /** @type {string} */
  let status = finalOutcome(run.trace, id);
  // A message can still be waiting in its receiver's queue when the run ends.
  const isUnread =
    outcome === 'cut' ? now < ticks : ARRIVED_OUTCOMES.includes(outcome) && now < handled[id];
  if (isUnread) status = 'unread';
  if (now < Math.min(arrived[id], ticks)) status = now < departed[id] ? 'unsent' : underWay;
  const to = nodePhrase(header, messages.to[id]);
  const text = tFor(header, `details-outcome.${status}`, { to });
  return section(t('details-times'), facts(times), html`<p class="small">${text}</p>`);
}

/**
 * Renders the card of the selected message or of a node, followed by the list of the run's faults.
 * @param {State} state
 * @param {Store} store
 * @param {Commands} commands
 * @param {unknown} algorithmView the element in which the algorithm's own details view is mounted
 * @param {LieSectionChoice} sectionChoice
 */
export function card(state, store, commands, algorithmView, sectionChoice) {
  const run = store.run();
  if (state.phase !== 'ready' || !run) return html`${noRunNote(state)}${algorithmView}`;
  const context = { state, store, run, commands };
  const { selection } = state;
  const content =
    selection?.kind === 'message'
      ? messageCard(context, selection.id, algorithmView)
      : nodeCard(context, shownNode(state, run), algorithmView, sectionChoice);
  return html`${content}${faultList(store, run, commands)}`;
}

/** @type {View} */
const algorithmView = switchView(({ ui }) => ui?.details?.view);

/** @type {View} */
export const mount = defineView(({ store, update }, { commands }) => {
  const algorithmElement = document.createElement('div');
  /** @type {LieSectionChoice} */
  const sectionChoice = {
    title: '',
    pick(title) {
      sectionChoice.title = title;
      update();
    },
  };
  return {
    reads: ['now', 'phase', 'selection', 'preview', 'stage'],
    render: (state) =>
      html`<article class="card">${card(state, store, commands, algorithmElement, sectionChoice)}</article>`,
    dispose: algorithmView(algorithmElement, store, { commands }),
  };
});
