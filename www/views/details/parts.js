// Provides the types and building blocks of the "Details" tab, which describes one node or message
// on a card. A card consists of facts (a label with a value), sections and links.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { followedNode } from '../../store/followed-node.js';
import { defaultNode } from '../../trace/run.js';

/** @import { Commands } from '../../store/commands/index.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Run } from '../../trace/run.js' */
/** @typedef {{ state: State, store: Store, run: Run, commands: Commands }} Context */
/**
 * What an algorithm's UI adds to the description of a node or message in the tab "Details".
 * @typedef {object} Additions
 * @property {string} [subtitle]
 * @property {string} [reason] why a node has its value, with the markup of `coloredText`
 * @property {boolean} [explainsFault] true if `reason` needs no remark about a Byzantine node
 * @property {boolean} [isViewFirst] true if the algorithm's view stands above the reason
 * @property {unknown[]} [facts] additional label-value pairs, each rendered with `fact`
 * @property {boolean} [hidesFields] true if `facts` replace the message's kind and raw fields
 * @property {unknown} [sections] shown after the facts
 */
/**
 * @typedef {object} Details
 * @property {(context: Context, node: number) => Additions} node
 * @property {(context: Context, id: number) => Additions} [message]
 * @property {import('../../store/algorithm-ui.js').View} [view] a view that is shown above the list
 *   of facts in the tab "Details", even while the scenario has no run
 */

/**
 * Returns the node that the "Details" tab describes. This is normally the selected node, or the
 * receiver of the selected message. Without a selection, it is the node that the stage follows, or
 * else the default node. Where the pictures follow the Story, the followed node comes first.
 * @param {Parameters<typeof followedNode>[0]} state
 * @param {Run} run
 */
export function shownNode(state, run) {
  const { selection } = state;
  const selected =
    selection?.kind === 'message' ? run.trace.messages.to[selection.id] : selection?.id;
  const followed = followedNode(state, run);
  return (
    (state.rules.isLesson ? (followed ?? selected) : (selected ?? followed)) ?? defaultNode(run)
  );
}

/**
 * Renders a label and its value, as an item for `facts`.
 * @param {unknown} label
 * @param {unknown} value
 */
export const fact = (label, value) =>
  html`<div class="fact"><dt>${label}</dt><dd>${value}</dd></div>`;

/**
 * Renders a list of facts, skipping falsy items.
 * @param {unknown[]} items
 */
export const facts = (items) => html`<dl class="facts">${items.map((item) => item || null)}</dl>`;

/**
 * Renders a titled section of a card.
 * @param {string} title
 * @param {...unknown} content
 */
export const section = (title, ...content) =>
  html`<section class="part"><h3>${title}</h3>${content}</section>`;

/**
 * Renders a small note, or nothing if `text` is falsy.
 * @param {string | false} text
 */
export const note = (text) => (text ? html`<p class="small quiet note">${text}</p>` : null);

/**
 * Returns the subtitle for a message's card. It names the round in which the message was sent. The
 * result is an empty object if the run has no rounds.
 * @param {Context} context
 * @param {number} id
 */
export function messageRound({ run: { trace, index } }, id) {
  const { hasRounds, phasesPerRound } = index.votes;
  const when = { round: trace.messages.round[id], phase: trace.messages.phase[id] };
  if (!hasRounds) return {};
  return {
    subtitle: t(phasesPerRound > 1 ? 'details-message.phase' : 'details-message.round', when),
  };
}
