// The facts about a node that holds a value and decides on one.

import { html } from 'lit';
import { t } from '../../i18n/index.js';
import { valueLabel } from '../../ui/values.js';
import { fact } from './parts.js';

/** @import { Context } from './parts.js' */

/** @param {Context} context @param {number} node @param {string} pending stands for its decision */
export function valueFacts({ state, run }, node, pending) {
  const { header } = run.trace;
  const { hasRounds, held, heldAfter, decidedIn } = run.index.votes;
  const value = run.index.decision(state.now, node);
  const round =
    value !== null && hasRounds ? t('details-decision.round', { round: decidedIn(node) }) : '';
  const decision = html`${valueLabel(header, value, pending)} <span class="quiet">${round}</span>`;
  return [
    fact(t('details-input'), valueLabel(header, heldAfter(0, node))),
    fact(t('details-value'), valueLabel(header, held(state.now, node))),
    fact(t('details-decision'), decision),
  ];
}

/** The round of a message, if the run has rounds. @param {Context} context @param {number} id */
export function messageRound({ run: { trace, index } }, id) {
  const { hasRounds, phases } = index.votes;
  const when = { round: trace.messages.round[id], phase: trace.messages.phase[id] };
  if (!hasRounds) return {};
  return { subtitle: t(phases > 1 ? 'details-message.phase' : 'details-message.round', when) };
}
