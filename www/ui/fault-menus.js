// The menus that edit the fault schedule of a run.

import { nodeNamesOf } from './node-names.js';
import { strings } from '../i18n/strings.js';
import { html, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import {
  say,
  cut,
  heal,
  onNode,
  request,
  turn,
  alter,
  delay,
  drop,
  duplicate,
  isUnderWay,
  takeBack,
} from '../store/fault-schedule.js';
import { pendingMessages } from './interventions/pending-messages.js';
import { repeat } from 'lit/directives/repeat.js';
import { voteWord } from './value.js';
import { programKindOf } from '../trace/fields.js';
import { messageTypeOf } from '../trace/message-types.js';
import { valueName } from '../trace/votes.js';
import { eventText } from './events.js';
import { plainText } from './colored-text.js';
import { factsOf } from '../explain/event-facts.js';
import { missedText } from '../i18n/core.js';

/** @import { Intervention, Branch, RunMoment, NodeVerb } from '../store/fault-schedule.js' */
/** @import { Run } from '../trace/run.js' */
/** @import { Store } from '../store/store.js' */
/** @import { MessageGroup, PendingMessage } from './interventions/pending-messages.js' */
/** @import { Commands } from '../store/commands/index.js' */
/** @import { State } from '../store/state.js' */
/** @import { InterventionReport } from '../pkg/types.js' */

const words = strings.interventions;

/** @param {Run} run @param {string} value its name, x for silence @returns {string} */
export function saidWord({ trace: { header } }, value) {
  if (value === 'x') return words.silence;
  if (value === 'u') return words.noProposal;
  return header.commander === null
    ? value.toUpperCase()
    : words.order(header.values.indexOf(value));
}

/** Interventions that show who is faulty. @type {Intervention['op'][]} */
const TELLING = ['turn', 'say'];

/** @param {Intervention} intervention @param {Run} run @param {boolean} hideTraitors
 * @returns {string} */
export function interventionName(intervention, run, hideTraitors) {
  if (hideTraitors && TELLING.includes(intervention.op)) return words.hidden;
  return words.branch(intervention, nodeNamesOf(run.trace.header), (value) => saidWord(run, value));
}

/** How many choices are shown at most. */
const LINES_SHOWN = 24;

/** @param {RunMoment} now @returns {string[]} what can be said, by name */
function possibleValues({
  run: {
    trace: { header },
  },
  valid,
}) {
  return [...header.values, ...(valid.traits.proposals ? ['u'] : []), 'x'];
}

/** @param {RunMoment} now @param {string} value */
const word = ({ run }, value) => strings.capital(saidWord(run, value));

/** What a group is about. @param {Run} run @param {MessageGroup} group */
export function about({ trace: { header }, index }, { path, round, phase }) {
  if (header.commander === null) {
    if (header.traits.relays && round > 1) {
      return words.saidBy(nodeNamesOf(header).name(phase - 1));
    }
    return words.voteOf(round, (index.votes?.phases ?? 1) > 1 ? phase : null);
  }
  const nodeNames = nodeNamesOf(header);
  if (path.length === 1) return words.theOrder;
  if (path.length === 2) return words.aboutOrder;
  return words.aboutReport(path.slice(0, -1).reverse().map(nodeNames.name));
}

/** The first groups, as many as fit. @param {MessageGroup[]} groups */
function shown(groups) {
  const fits = [];
  let lines = 0;
  for (const group of groups) {
    lines += group.lines.length;
    if (fits.length > 0 && lines > LINES_SHOWN) break;
    fits.push(group);
  }
  return fits;
}

/**
 * @param {RunMoment} now
 * @param {string} id @param {string} label
 * @param {{ chosen: string, alone?: string }} said `chosen` is empty if nothing is chosen, and
 * `none` if the receivers differ; `alone` is the value if nothing is chosen
 * @param {(value: string | null) => void} choose
 */
function choice(now, id, label, { chosen, alone }, choose) {
  return html`<label for=${id}>${label}</label>
    <select id=${id} class="field" @change=${(/** @type {Event} */ event) => {
      const { value } = /** @type {HTMLSelectElement} */ (event.target);
      choose(value === '' ? null : value);
    }}>${
      chosen === 'none'
        ? html`<option value="none" disabled selected>${strings.comparison.choose}</option>`
        : nothing
    }
      <option value="" .selected=${live(chosen === '')}>${
        alone ? words.strategySays(saidWord(now.run, alone)) : words.strategy
      }</option>
      ${possibleValues(now).map(
        (value) => html`<option value=${value}
        .selected=${live(value === chosen)}>${word(now, value)}</option>`,
      )}</select>`;
}

/**
 * @param {RunMoment} now
 * @param {MessageGroup} group
 * @param {(lines: PendingMessage[], value: string | null) => void} tell
 */
function table(now, group, tell) {
  const nodeNames = nodeNamesOf(now.run.trace.header);
  const line = (
    /** @type {PendingMessage} */ said,
  ) => html`<li class="lie-line" data-line=${said.place}>
    ${choice(
      now,
      `lie-${said.place}`,
      strings.capital(nodeNames.name(said.to)),
      said.scripted ? { chosen: said.says } : { chosen: '', alone: said.says },
      (value) => tell([said], value),
    )}</li>`;
  const [first] = group.lines;
  const alike = group.lines.every(({ says, scripted }) => scripted && says === first.says);
  return html`<fieldset class="lie-form" data-group=${group.key}>
    <legend>${about(now.run, group)}</legend>
    <ul>${
      group.lines.length < 2
        ? nothing
        : html`<li class="lie-line lie-all">
      ${choice(
        now,
        `lie-all-${group.key}`,
        words.toAll,
        { chosen: alike ? first.says : 'none' },
        (value) => tell(group.lines, value),
      )}</li>`
    }
      ${group.lines.map(line)}</ul></fieldset>`;
}

/**
 * @param {RunMoment} now
 * @param {number} node
 * @param {(branch: Branch) => void} openBranch
 */
export function lieForms(now, node, openBranch) {
  if (now.valid.traits.payments) return nothing;
  const groups = pendingMessages(now.run, now.scenario, node, now.t);
  const parts = shown(groups);
  const rest = groups.slice(parts.length).reduce((sum, { lines }) => sum + lines.length, 0);
  const tell = (/** @type {PendingMessage[]} */ lines, /** @type {string | null} */ value) =>
    openBranch(
      say(
        now,
        node,
        lines.map(({ place }) => ({ place, from: node, value })),
      ),
    );
  return html`<details class="lie-forms" data-lies=${node}><summary>${words.hand}</summary>
    <p class="small quiet">${groups.length === 0 ? words.handNone : words.handIntro}</p>
    ${parts.map((group) => table(now, group, tell))}
    ${rest > 0 ? html`<p class="small quiet">${words.handRest(rest)}</p>` : nothing}</details>`;
}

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

/** The names of the other values that a message could have; empty if it carries no value.
 * @param {RunMoment} now @param {number} id @returns {string[]} */
function otherValues({ run: { trace }, valid }, id) {
  const { header, messages } = trace;
  const says = valueName(header, messages.value[id]);
  if (says === null) return [];
  const unsure = valid.traits.proposals ? ['u'] : [];
  return [...header.values, ...unsure].filter((value) => value !== says);
}

/** How long a message takes. This is the suggested delay.
 * @param {RunMoment} now @param {number} id */
function transitTicks(
  {
    run: {
      trace: { messages },
    },
  },
  id,
) {
  return Math.max(1, messages.arrived[id] - Math.max(messages.departed[id], messages.queued[id]));
}

/** @param {RunMoment} now @param {Commands} commands @param {number} id */
function delayForm(now, { openBranch }, id) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (
      /** @type {HTMLFormElement} */ (event.target).elements.namedItem('ticks')
    );
    openBranch(delay(now, id, Math.max(1, Math.round(Number(field.value)))));
  };
  return html`<form class="intervention-form" @submit=${submit}>
    <label for="delay-ticks">${words.delayBy}</label>
    <input id="delay-ticks" name="ticks" class="field" type="number" inputmode="numeric" required
      min="1" max="1000000000000" step="1" .value=${String(transitTicks(now, id))}>
    <span class="quiet">${words.ticks}</span>
    <button data-intervene="delay">${words.delay}</button></form>`;
}

/** @param {RunMoment} now @param {Commands} commands @param {number} id */
function acts(now, commands, id) {
  const { openBranch } = commands;
  const others = otherValues(now, id);
  return html`<p class="small quiet">${words.intro}</p>
    <div class="intervention-row"><button data-intervene="drop" @click=${() =>
      openBranch(drop(now, id))}>${words.drop}</button>
      <button data-intervene="duplicate" @click=${() =>
        openBranch(duplicate(now, id, transitTicks(now, id)))}>${words.duplicate}</button></div>
    ${delayForm(now, commands, id)}
    ${
      others.length === 0
        ? html`<p class="small quiet">${words.noValue}</p>`
        : html`<div class="intervention-row" role="group" aria-label=${words.sayInstead}>
        <span>${words.sayInstead}</span>${others.map(
          (value) => html`<button
          data-intervene="alter-${value}" @click=${() => openBranch(alter(now, id, value))}>${voteWord(
            value,
          )}</button>`,
        )}</div>`
    }`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {number} id
 * @param {Commands} commands */
export function messageInterventions(state, store, run, id, commands) {
  const now = momentOf(state, run);
  if (!now) return nothing;
  const { messages } = run.trace;
  const applied = [...new Set(run.index.interventions.to(id).map(({ kind }) => kind))];
  const body = () => {
    if (run.index.interventions.isExtra(id)) return nothing;
    if (isUnderWay(run, id, state.t)) return acts(now, commands, id);
    if (!canIntervene(state)) return html`<p class="small quiet">${words.over}</p>`;
    const sentAt = Math.max(messages.queued[id], messages.departed[id]);
    const wasSent = isUnderWay(run, id, sentAt);
    return html`<p class="small quiet">${words.notUnderWay} ${
      wasSent
        ? html`<button
      class="plain link" data-intervene="go" @click=${() =>
        store.dispatch({ type: 'seek', t: sentAt })}>${words.toSending}</button>`
        : nothing
    }</p>`;
  };
  return html`<section class="part interventions" data-interventions="message">
    <h3>${words.title}</h3>
    ${applied.map((kind) => html`<p class="small" data-applied=${kind}>${words.applied[kind]}</p>`)}
    ${body()}</section>`;
}

/** @param {Store} store @param {Run} run @param {InterventionReport} done */
function what(store, run, done) {
  const { row, tick, missed } = done;
  if (row === null || tick === null) {
    return html`<span class="lie" data-missed=${missed ?? ''}>${missedText(done)}</span>`;
  }
  const said = plainText(eventText(factsOf(run, row), run)).replace(/\.$/, '');
  return html`<button class="plain link" @click=${() =>
    store.dispatch({ type: 'seek', t: tick })}>${words.at(said, tick)}</button>`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {Commands} commands */
export function interventionList(state, store, run, { openBranch }) {
  const list = run.report.interventions ?? [];
  const now = momentOf(state, run);
  if (list.length === 0 || !now) return nothing;
  const end = run.trace.rows.length;
  const byRow = [...list.entries()].sort(([, a], [, b]) => (a.row ?? end) - (b.row ?? end));
  return html`<section class="part interventions" data-interventions="list"><h3>${words.done}</h3>
    <ol class="intervention-list">${byRow.map(
      ([index, done]) => html`<li
      data-intervention=${done.text}>${what(store, run, done)}
      <button class="small" data-take-back=${index}
        @click=${() => openBranch(takeBack(now, index))}>${words.takeBack}</button></li>`,
    )}
    </ol></section>`;
}
