// The card of a message: its sender, receiver and value, the path it came along, and when it was
// sent and received.

import { html } from 'lit';
import { nodeNamesOf } from '../../ui/node-names.js';
import { messageInterventions } from '../../ui/fault-menus.js';
import { coloredText } from '../../ui/colored-text.js';
import { valueWord, voteWord } from '../../ui/value.js';
import { absent } from '../../trace/decode.js';
import { programKindOf } from '../../trace/fields.js';
import { messageFields } from './fields.js';
import { valueName } from '../../trace/votes.js';
import { strings } from '../../i18n/strings.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Commands } from '../../store/commands/index.js' */

/** Votes have other sentences for some outcomes. @type {Record<string, string | undefined>} */
const VOTE_OUTCOMES = {
  withheld: strings.votes.withheldOutcome,
  cut: strings.votes.cutOutcome,
};

/** @param {string} label @param {unknown} value */
const fact = (label, value) => html`<div class="fact"><dt>${label}</dt><dd>${value}</dd></div>`;

/** The path in words: the commander › General 3 › General 1.
 * @param {Run} run @param {number} id */
function custody({ trace, index }, id) {
  const hops = [...index.path(id), trace.messages.to[id]];
  const nodeNames = nodeNamesOf(trace.header);
  return html`<section class="part"><h3>${strings.custody}</h3>
    <ol class="custody">${hops.map(
      (node) => html`<li>${nodeNames.name(node)}</li>`,
    )}</ol></section>`;
}

/** @param {Store} store @param {string} label @param {number | null} t */
function moment(store, label, t) {
  if (t === null) return fact(label, strings.never);
  return fact(
    label,
    html`<button class="plain link"
    @click=${() => store.dispatch({ type: 'seek', t })}>${strings.at(t)}</button>`,
  );
}

/** @param {Store} store @param {Run} run @param {number} id */
function times(store, { trace, index }, id) {
  const { messages, header } = trace;
  const tick = (/** @type {any} */ column) => (column[id] === absent(column) ? null : column[id]);
  const outcome = /** @type {keyof typeof strings.outcome} */ (
    header.outcomes[messages.outcome[id]]
  );
  return html`<section class="part"><h3>${
    index.votes ? strings.votes.timesHeading : strings.timesHeading
  }</h3><dl class="facts">
    ${moment(store, strings.queued, tick(messages.queued))}
    ${moment(store, strings.departed, tick(messages.departed))}
    ${moment(store, strings.arrived, tick(messages.arrived))}</dl>
    <p class="small">${(index.votes && VOTE_OUTCOMES[outcome]) ?? strings.outcome[outcome]}</p>
  </section>`;
}

/** The value of the message, and whether it is a lie.
 * @param {State} state @param {Run} run @param {number} id */
function saying({ hideTraitors }, { trace, index }, id) {
  const { messages, header } = trace;
  const [value, held] = [messages.value[id], messages.held[id]];
  const lie = index.isLie(id);
  const forged =
    index.interventions.to(id).some(({ kind }) => kind === 'alter') ||
    index.interventions.isExtra(id);
  const words = index.votes ? strings.votes : strings;
  const word = (/** @type {number} */ one) =>
    index.votes ? voteWord(valueName(header, one)) : valueWord(one);
  const letter = (/** @type {number} */ one) => valueName(header, one);
  const lieText = index.votes
    ? strings.votes.lieText(letter(held), letter(value))
    : strings.lieText(held, value);
  const signers = index.signers(id).map(nodeNamesOf(header).name);
  const hasValue = (lie && !hideTraitors) || letter(value) !== 'u' || !programKindOf(trace, id);
  return html`${
    hasValue
      ? html`<dl class="facts">${fact(words.says, word(value))}
      ${hideTraitors ? null : fact(words.heldTrue, word(held))}</dl>`
      : null
  }
    ${messageFields(trace, id)}
    ${signers.length > 0 ? html`<p class="small">${strings.votes.signed(signers)}</p>` : null}
    ${
      hideTraitors || forged
        ? null
        : html`<p class=${lie ? 'lie' : 'quiet'}>${
            lie ? html`<b>${strings.isLie}:</b> ${coloredText(lieText)}.` : `${words.honest}.`
          }</p>`
    }`;
}

/** @param {State} state @param {Store} store @param {Run} run @param {number} id
 * @param {Commands} commands */
export function messageCard(state, store, run, id, commands) {
  const { trace, index } = run;
  const { messages, header } = trace;
  const nodeNames = nodeNamesOf(header);
  const phase = (index.votes?.phases ?? 1) > 1 ? messages.phase[id] : null;
  const about = index.votes?.about(id) ?? null;
  const role =
    about !== null
      ? strings.votes.messageAbout(nodeNames.name(about))
      : index.votes?.hasRounds === false
        ? ''
        : index.votes
          ? strings.votes.messageOf(messages.round[id], phase)
          : strings.messageRound(messages.round[id], header.rounds);
  return html`<article class="card" data-message=${id}>
    <button class="plain back" @click=${() => store.dispatch({ type: 'select', pick: null })}>
      ‹ ${strings.backToRun}</button>
    <h2>${strings.message(nodeNames.name(messages.from[id]), nodeNames.name(messages.to[id]))}</h2>
    <p class="role">${role}</p>
    ${saying(state, run, id)}
    ${messageInterventions(state, store, run, id, commands)}
    ${index.votes ? null : custody(run, id)}${times(store, run, id)}
  </article>`;
}
