// The inspector: a card for the selected node, message or item, or else for the whole run. The
// cards show what every trace has. generals.js, votes.js and network.js add what only they have.

import { html } from 'lit';
import { errorText } from '../../i18n/core.js';
import { t } from '../../i18n/index.js';
import { present } from '../../trace/decode.js';
import {
  clipped,
  dataText,
  fieldsOf,
  kindOf,
  programKindOf,
  shortText,
  valueFieldOf,
} from '../../trace/fields.js';
import { messageTypeOf } from '../../trace/message-types.js';
import { hasLogs, hasStates, logOf, stateAt } from '../../trace/node-state.js';
import { valueName } from '../../trace/votes.js';
import { fullName, messageName, nodeName, nodeNamesOf, titleOf } from '../../ui/names.js';
import { coloredText, markedValue, valueLabel } from '../../ui/values.js';
import { eventButton, signersText } from '../../ui/events.js';
import { faultList, messageFaultMenu, nodeFaultMenu } from '../../ui/fault-menus.js';
import { defineView } from '../../ui/view.js';
import { whySection } from '../../ui/why.js';
import { cardOf, entryText, formatOf, hueOf } from '../../families/programs/cards/content.js';
import { isReplicatedLog } from '../../families/programs/cards/logs.js';
import { generals } from '../../families/generals/details.js';
import { itemCard, network } from '../../families/payments/details.js';
import {
  cardHeader,
  fact,
  facts,
  nodeTable,
  note,
  roleOf,
  section,
  table,
  timeLink,
} from './parts.js';
import { predictionCard } from '../../families/generals/prediction.js';
import { votes } from '../../families/votes/details.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Field, Tagged } from '../../trace/fields.js' */
/** @import { Additions, Context } from './parts.js' */

/** The most entries of each list. */
const [NODES_MAX, NEIGHBOURS_MAX, TIMERS_MAX, MESSAGES_MAX] = [120, 40, 8, 8];
/** The most characters of a field's name and value. */
const [NAME_MAX, VALUE_MAX] = [32, 1000];

/** @param {Context} context @param {Additions} own */
function runCard(context, own) {
  const { state, store, run, commands } = context;
  const { n, commander } = run.trace.header;
  const nodes = [...Array(Math.min(n, NODES_MAX)).keys()];
  return html`<article class="card">
    <h2>${titleOf(state)}</h2>
    <p class="role">${t('inspector-hint', { generals: commander !== null })}</p>
    ${replicatedLogs(context, nodes)} ${facts(own.facts ?? [])} ${own.sections}
    ${nodeTable(context, nodes, own.columns ?? [])}
    ${note(n > NODES_MAX && t('inspector-more-nodes', { count: n - NODES_MAX }))}
    ${faultList(state, store, run, commands)}
  </article>`;
}

/** The logs of the nodes side by side, if they keep any.
 * @param {Context} context @param {number[]} nodes */
function replicatedLogs({ state, run: { trace, index } }, nodes) {
  if (trace.header.payments || !hasLogs(trace)) return null;
  const logs = nodes.map((node) => logOf(trace, state.t, node));
  const length = Math.max(...logs.map(({ entries }) => entries.length));
  if (length === 0) {
    const reason = hasStates(trace, state.t) ? 'inspector-logs.empty' : 'inspector-state.truncated';
    return section(t('inspector-logs'), note(t(reason)));
  }
  const mark = html`<span role="img" aria-label=${t('inspector-logs.committed')}>✓</span>`;
  const indices = [...Array(length).keys()];
  const rows = logs.map(({ entries, committed }, node) => {
    const { log } = cardOf({ trace, index, t: state.t }, node);
    const cells = indices.map((i) =>
      i < log.length
        ? html`<td class=${i < committed ? 'committed' : ''} title=${entries[i]}>
          <b class="value-${hueOf(log[i].epoch)}"><span>${entryText(log[i])}
            ${i < committed ? mark : null}</span></b></td>`
        : html`<td></td>`,
    );
    return html`<tr><th scope="row">${fullName(state, node)}</th>${cells}</tr>`;
  });
  const heads = [t('inspector-logs.entry'), ...indices.map((i) => i + 1)];
  return section(
    t('inspector-logs'),
    html`<div class="replicated-logs" tabindex="0">${table(heads, rows, [], '')}</div>`,
    note(`✓ ${t('inspector-logs.committed')}`),
  );
}

/** The role and the epoch of each node, by the names that the program gives them.
 * @param {Context} context */
function logColumns({ state, run: { trace } }) {
  const { hasRole, epochName } = formatOf(trace);
  return [...(hasRole ? ['role'] : []), ...(epochName ? [epochName] : [])].map((head) => ({
    head,
    cell: (/** @type {number} */ id) =>
      clipped(shortText(stateAt(trace, state.t, id)?.fields.get(head) ?? null), NAME_MAX),
  }));
}

/** @param {Context} context @param {number} node @param {Additions} own */
function nodeCard(context, node, own) {
  const { state, store, run, commands } = context;
  return html`<article class="card" data-node=${node}>
    ${cardHeader(context, fullName(state, node), roleOf(state, run, node).text, own.subtitle)}
    ${facts([...(own.facts ?? []), neighbours(context, node)])} ${own.sections}
    ${isReplicatedLog(run.trace) ? null : whySection(state, store, run, node)}
    ${nodeState(context, node)}
    ${nodeFaultMenu(state, store, run, node, commands)} ${latestMessages(context, node)}
  </article>`;
}

/** @param {Context} context @param {number} node */
function neighbours({ state, run: { trace, index } }, node) {
  const links = index.network?.links;
  if (trace.header.complete && !links?.recorded) return null;
  const peers = links?.recorded
    ? links.listens(state.t, node)
    : trace.header.edges
        .flatMap(([a, b]) => (a === node ? b : b === node ? a : []))
        .sort((a, b) => a - b);
  const listed = peers.slice(0, NEIGHBOURS_MAX).map((peer) => nodeName(state.names, peer));
  const names = listed.join(', ') + (peers.length > NEIGHBOURS_MAX ? ' …' : '');
  return fact(
    t('inspector-neighbours'),
    t('inspector-neighbours.some', { count: peers.length, names }),
  );
}

/** A field of a message or of a node's state. @param {Field} field */
function fieldFact([name, data]) {
  const error = /** @type {Tagged | null} */ (data)?.error;
  const value = error
    ? html`<span class="lie">${errorText(error)}</span>`
    : html`<code>${clipped(dataText(data), VALUE_MAX)}</code>`;
  return fact(clipped(name, NAME_MAX), value);
}

/** @param {Context} context @param {number} node */
function nodeState({ state, run: { trace } }, node) {
  if (!hasStates(trace, state.t)) return note(t('inspector-state.truncated'));
  const timerFact = (/** @type {{ name: string, due: number }} */ { name, due }) =>
    fact(
      t('inspector-timer', { name: clipped(name, NAME_MAX) }),
      t('inspector-timer.due', { ms: Math.ceil(Math.max(0, due - state.t) / 1000) }),
    );
  const own = stateAt(trace, state.t, node);
  if (!own) return null;
  const { fields, timers } = own;
  return html`<section class="part" data-part="state"><h3>${t('inspector-state')}</h3>
    ${facts([[...fields].map(fieldFact), timers.slice(0, TIMERS_MAX).map(timerFact)])}
    ${note(timers.length > TIMERS_MAX && `+${timers.length - TIMERS_MAX}`)}
  </section>`;
}

/** @param {Context} context @param {number} node */
function latestMessages({ state, store, run }, node) {
  const rows = run.index.arrivals(state.t, node);
  if (rows.length === 0) return null;
  const items = [...rows.slice(-MESSAGES_MAX)].map(
    (row) => html`<li>${eventButton(store, run, row)}</li>`,
  );
  const count = rows.length - items.length;
  return section(
    t('inspector-latest'),
    html`<ol class="events">${items.reverse()}</ol>`,
    note(count > 0 && t('inspector-latest.more', { count })),
  );
}

/** @param {Context} context @param {number} id @param {Additions} own */
function messageCard(context, id, own) {
  const { state, store, run, commands } = context;
  const { trace } = run;
  const kind = kindOf(trace, id);
  const fields = [
    kind && fact(t('inspector-message.kind'), html`<code>${clipped(kind, VALUE_MAX)}</code>`),
    fieldsOf(trace, id).map(fieldFact),
  ];
  return html`<article class="card" data-message=${id}>
    ${cardHeader(context, messageName(trace, id), own.subtitle)}
    ${messageValue(context, id)} ${facts([...(own.facts ?? []), ...fields])}
    ${note(id >= (trace.header.fields_truncated ?? Infinity) && t('inspector-message.truncated'))}
    ${note(signersText(run, id))} ${own.sections}
    ${messageFaultMenu(state, store, run, id, commands)} ${messageTimes(context, id)}
  </article>`;
}

/** The value of a message, if it has one, and whether that is a lie.
 * @param {Context} context @param {number} id */
function messageValue({ run: { trace, index } }, id) {
  const { header, messages } = trace;
  const letters = [messages.value[id], messages.held[id]].map((one) => valueName(header, one));
  const isLie = index.isLie(id);
  if (index.network && messageTypeOf(trace, id) !== 'vote') return null;
  if (!isLie && letters[0] === 'u' && (programKindOf(trace, id) || valueFieldOf(trace, id)))
    return null;
  const says = fact(t('inspector-message.value'), valueLabel(header, messages.value[id]));
  const both = facts([
    says,
    fact(t('inspector-message.held'), valueLabel(header, messages.held[id])),
  ]);
  const { to, isExtra } = index.faults;
  if (isExtra(id) || to(id).some(({ kind }) => kind === 'alter')) return both;
  const [value, held] = letters.map((letter) => markedValue(header, letter));
  const text = isLie ? t('inspector-message.lie', { value, held }) : t('inspector-message.honest');
  return html`${both}<p class=${isLie ? 'lie' : 'quiet'}>${coloredText(text)}</p>`;
}

/** When a message was sent and received, and what has become of it.
 * @param {Context} context @param {number} id */
function messageTimes(context, id) {
  const { state, run } = context;
  const { header, messages } = run.trace;
  const steps = /** @type {const} */ (['queued', 'departed', 'arrived', 'handled']);
  const times = steps
    .filter((step) => step !== (header.payments ? 'queued' : 'handled'))
    .map((step) =>
      fact(t(`inspector-times.${step}`), timeLink(context, present(messages[step], id))),
    );
  const arrived = present(messages.arrived, id) ?? 0;
  let outcome = header.outcomes[messages.outcome[id]];
  if (
    outcome === 'delivered' &&
    header.payments &&
    arrived <= state.t &&
    state.t < messages.handled[id]
  )
    outcome = 'unread';
  if (messages.departed[id] <= state.t && state.t < Math.min(arrived, state.ticks))
    outcome = 'in-transit';
  const to = nodeNamesOf(header).name(messages.to[id]);
  const text = t(`inspector-outcome.${outcome}`, { to, generals: header.commander !== null });
  return section(t('inspector-times'), facts(times), html`<p class="small">${text}</p>`);
}

/** The card for the selection.
 * @param {State} state @param {Store} store @param {Commands} commands */
export function card(state, store, commands) {
  const { phase, preview, selection } = state;
  const run = store.run();
  if (phase === 'refused' && preview?.valid)
    return predictionCard({ state, store, run: null, commands }, preview.valid);
  if (phase !== 'ready' || !run) return html`<p class="quiet pad">${t('inspector-no-run')}</p>`;
  const context = { state, store, run, commands };
  const family = run.index.network ? network : run.index.votes ? votes : generals;
  const { kind, id = 0 } = selection ?? {};
  // A replicated log is about its entries, not about values and decisions.
  const isLog = isReplicatedLog(run.trace);
  if (kind === 'node') return nodeCard(context, id, isLog ? {} : family.node(context, id));
  if (kind === 'message') return messageCard(context, id, family.message(context, id));
  return (
    (kind === 'item' && itemCard(context, id)) ||
    runCard(context, isLog ? { columns: logColumns(context) } : family.run(context))
  );
}

export const mount = defineView(
  ({ store }, /** @type {{ commands: Commands }} */ { commands }) => ({
    render: (state) => card(state, store, commands),
    updated({ why }) {
      commands.loadAnswers();
      if (why !== null) commands.loadReportTree();
    },
    reads: [
      't',
      'phase',
      'selection',
      'answers',
      'reportTree',
      'why',
      'scenario',
      'names',
      'followedItem',
    ],
  }),
);
