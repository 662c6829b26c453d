// What the cards of Details are made of: facts, sections and links.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { followedNode } from '../../store/lesson-state.js';
import { listenerOf } from '../../trace/run.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @typedef {{ state: State, store: Store, run: Run, commands: Commands }} Context */
/**
 * What a family of algorithms adds to a card.
 * @typedef {object} Additions
 * @property {string} [subtitle]
 * @property {string} [reason] why a node has its value, with the markup of `coloredText`
 * @property {unknown[]} [facts]
 * @property {boolean} [hidesFields] its facts replace the kind and the raw fields of a message
 * @property {unknown} [sections] they follow the facts
 */
/**
 * @typedef {object} Details
 * @property {(context: Context, node: number) => Additions} node
 * @property {(context: Context, id: number) => Additions} message
 * @property {import('../../store/algorithm-ui.js').View} [view] it stands above the facts, also
 *   while a scenario has no run
 */

/**
 * The node that Details is about: the followed or selected one, or the receiver of the selected
 * message. At first it is an honest one.
 * @param {State} state
 * @param {Run} run
 */
export function shownNode(state, run) {
  const { kind, id = 0 } = state.selection ?? {};
  const selected = kind === 'message' ? run.trace.messages.to[id] : kind && id;
  return followedNode(state, run) ?? selected ?? listenerOf(run);
}

/**
 * @param {unknown} label
 * @param {unknown} value
 */
export const fact = (label, value) =>
  html`<div class="fact"><dt>${label}</dt><dd>${value}</dd></div>`;

/** @param {unknown[]} items of which those that are false are left out */
export const facts = (items) => html`<dl class="facts">${items.map((item) => item || null)}</dl>`;

/**
 * @param {string} title
 * @param {...unknown} content
 */
export const section = (title, ...content) =>
  html`<section class="part"><h3>${title}</h3>${content}</section>`;

/** @param {string | false} text */
export const note = (text) => (text ? html`<p class="small quiet note">${text}</p>` : null);

/**
 * @param {string} text
 * @param {() => void} onClick
 */
export const link = (text, onClick) =>
  html`<button class="plain link" @click=${onClick}>${text}</button>`;

/**
 * The round of a message, if the run has rounds.
 * @param {Context} context
 * @param {number} id
 */
export function messageRound({ run: { trace, index } }, id) {
  const { hasRounds, phases } = index.votes;
  const when = { round: trace.messages.round[id], phase: trace.messages.phase[id] };
  if (!hasRounds) return {};
  return { subtitle: t(phases > 1 ? 'details-message.phase' : 'details-message.round', when) };
}
