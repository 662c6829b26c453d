// The interventions on a general or a peer: make it faulty or loyal, crash or restart it, cut its
// links, fire its timer, send it a request. There is also a list of its messages in transit.

import { html, nothing } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { cut, heal, onNode, request, turn } from '../../store/address/interventions.js';
import { nodeNamesOf } from '../node-names.js';
import { lieForms } from './lies.js';
import { voteWord } from '../value.js';
import { programKindOf } from '../../trace/fields.js';
import { messageTypeOf } from '../../trace/message-types.js';
import { valueName } from '../../trace/votes.js';
import { strings } from '../../i18n/strings.js';

/** @import { Store, Run } from '../../store/store.js' */
/** @import { NodeVerb, RunMoment } from '../../store/address/interventions.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */

const words = strings.interventions;
const WAYS_MAX = 8;

/** @param {State} state @param {Run} run @returns {RunMoment | null} */
export function momentOf({ preview, scenario, t }, run) {
  const valid = preview?.valid;
  return valid ? { run, scenario, valid, t } : null;
}

/** Whether anything can still happen. @param {State} state */
export const canIntervene = ({ t, ticks }) => t < ticks || t === 0;

/** The nodes with which a node has a connection. @param {Run} run @param {number} node
 * @returns {number[]} */
function neighboursOf({ trace: { header } }, node) {
  const all = Array.from({ length: header.n }, (_, id) => id).filter((id) => id !== node);
  if (header.edges.length === 0) return all;
  return all.filter((id) =>
    header.edges.some(([one, two]) => (one === node && two === id) || (one === id && two === node)),
  );
}

/** @param {State} state @param {boolean} traitor @param {boolean} general */
function turnWord({ t }, traitor, general) {
  const kind = general ? words.turn : words.faulty;
  if (traitor) return t === 0 ? kind.loyalStart : kind.loyal;
  return t === 0 ? kind.traitorStart : kind.traitor;
}

/** @param {RunMoment} now @param {Commands} commands @param {number} node */
function cutForm(now, { openBranch }, node) {
  const nodeNames = nodeNamesOf(now.run.trace.header);
  const peers = neighboursOf(now.run, node).filter(
    (peer) => !now.run.index.interventions.isCut(now.t, node, peer),
  );
  if (peers.length === 0) return nothing;
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const field = /** @type {HTMLSelectElement} */ (
      /** @type {HTMLFormElement} */ (event.target).elements.namedItem('peer')
    );
    openBranch(cut(now, node, Number(field.value)));
  };
  return html`<form class="intervention-form" @submit=${submit}>
    <label for="cut-peer">${words.cutTo}</label>
    <select id="cut-peer" name="peer" class="field">${repeat(
      peers,
      (peer) => peer,
      (peer) => html`<option value=${peer}>${nodeNames.name(peer)}</option>`,
    )}</select>
    <button data-intervene="cut">${words.cut}</button></form>`;
}

/** @param {RunMoment} now @param {Commands} commands @param {number} node */
function requestForm(now, { openBranch }, node) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    openBranch(request(now, node, String(form.get('command'))));
  };
  return html`<form class="intervention-form" @submit=${submit}>
    <label for="request-command">${words.command}</label>
    <input id="request-command" name="command" class="field" required maxlength="40" size="8">
    <button data-intervene="request">${words.request}</button></form>`;
}

/** The value of a message, or its type if it has no value.
 * @param {Run} run @param {number} id */
function says({ trace, index }, id) {
  const value = valueName(trace.header, trace.messages.value[id]);
  const kind = programKindOf(trace, id);
  if (kind) return html`<code>${kind}</code> ${value === 'u' ? nothing : voteWord(value)}`;
  if (value !== null) return voteWord(value);
  return index.network ? strings.network.messageType(messageTypeOf(trace, id)) : nothing;
}

/** @param {RunMoment} now @param {Store} store @param {number} node */
function messagesUnderWay({ run, t }, store, node) {
  const { messages, header } = run.trace;
  const nodeNames = nodeNamesOf(header);
  const ids = [...run.index.inFlight(t), ...run.index.waiting(t, node).ids].filter(
    (id) => messages.from[id] === node || messages.to[id] === node,
  );
  if (ids.length === 0) return nothing;
  const word = (/** @type {number} */ id) =>
    messages.from[id] === node
      ? words.underWayTo(nodeNames.name(messages.to[id]))
      : words.underWayFrom(nodeNames.name(messages.from[id]));
  return html`<p class="small quiet" id="under-way">${words.underWay}</p>
    <ul class="chips" aria-labelledby="under-way">${ids.slice(0, WAYS_MAX).map(
      (id) => html`<li><button
      class="chip" data-under-way=${id}
      @click=${() => store.dispatch({ type: 'select', pick: { kind: 'message', id } })}>${says(
        run,
        id,
      )} <span>${word(id)}</span></button></li>`,
    )}</ul>
    ${
      ids.length > WAYS_MAX
        ? html`<p class="small quiet">${words.more(ids.length - WAYS_MAX)}</p>`
        : nothing
    }`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {number} node
 * @param {Commands} commands */
export function nodeInterventions(state, store, run, node, commands) {
  const now = momentOf(state, run);
  if (!now) return nothing;
  const { openBranch } = commands;
  const { interventions } = run.index;
  const general = run.trace.header.commander !== null;
  const client = node >= now.valid.n;
  const button = (/** @type {NodeVerb} */ verb) => html`<button data-intervene=${verb}
    @click=${() => openBranch(onNode(now, verb, node))}>${words[verb]}</button>`;
  const { requests, timers, payments } = run.trace.header.traits;
  const form = requests ? requestForm(now, commands, node) : nothing;
  const body = () => {
    if (interventions.crashed(state.t, node)) {
      return html`<p class="small">${words.crashed}</p>
        <div class="intervention-row">${button('restart')}</div>`;
    }
    if (!canIntervene(state)) return html`<p class="small quiet">${words.over}</p>${form}`;
    const traitor = interventions.traitor(state.t, node);
    return html`<p class="small quiet">${words.intro}</p>
      <div class="intervention-row">${
        client || state.hideTraitors
          ? nothing
          : html`<button data-intervene="turn"
        @click=${() => openBranch(turn(now, node))}>${turnWord(state, traitor, general)}</button>`
      }
        ${button('crash')}${timers || payments ? button('fire') : nothing}
        ${button('partition')}
        ${
          interventions.partitioned(state.t)
            ? html`<button data-intervene="heal"
          @click=${() => openBranch(heal(now))}>${words.heal}</button>`
            : nothing
        }</div>
      ${cutForm(now, commands, node)}${form}${messagesUnderWay(now, store, node)}
      ${traitor && !state.hideTraitors ? lieForms(now, node, openBranch) : nothing}`;
  };
  return html`<section class="part interventions" data-interventions="node">
    <h3>${words.title}</h3>${body()}</section>`;
}
