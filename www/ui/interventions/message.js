// The interventions on a message that is on its way: drop, duplicate, delay or alter it.

import { html, nothing } from 'lit';
import { alter, delay, drop, duplicate, isUnderWay } from '../../store/address/interventions.js';
import { canIntervene, momentOf } from './node.js';
import { voteWord } from '../value.js';
import { valueName } from '../../trace/votes.js';
import { strings } from '../../i18n/strings.js';

/** @import { Store, Run } from '../../store/store.js' */
/** @import { RunMoment } from '../../store/address/interventions.js' */
/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */

const words = strings.interventions;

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
