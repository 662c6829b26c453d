// Explains a general's decision for the "Details" tab. The votes and majorities of OM(m) come from
// the core, and are not recomputed here.

import { formatList, t } from '../../i18n/index.js';
import { joinSentences } from '../../ui/events.js';
import { nodesPhrase } from '../../ui/names.js';
import { valueText } from '../../ui/values.js';
import { liesText, programReason } from '../../views/details/reason.js';
import {
  COMMANDER,
  hasRelays,
  usesFlatMajority,
  isSigned,
  messagesTo,
  heldOrder,
  generalsReport,
  silenceEvents,
} from './orders.js';
import { additionsAt, chainText, ordersAt, orderSetText } from './signatures.js';
import { orderArguments } from './values.js';
import { tallyArguments, votesOf } from './votes.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Context } from '../../views/details/parts.js' */

/**
 * Says that a lieutenant of OM(m) counts its missing messages as the default, if any are missing.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function missingText({ trace, index }, tick, node) {
  const { header } = trace;
  const votes = votesOf(trace).list(tick, node);
  const silentSenders = votes.filter(({ isMissing }) => isMissing).map(({ from }) => from);
  const missingCount = silenceEvents({ trace, index }, tick, node).length - silentSenders.length;
  return joinSentences(
    silentSenders.length > 0 &&
      t('reason-om.silent', {
        who: nodesPhrase(header, silentSenders),
        count: silentSenders.length,
        ...orderArguments(header),
      }),
    missingCount > 0 && t('story-vote.missing', { count: missingCount, ...orderArguments(header) }),
  );
}

/**
 * Explains how a lieutenant reached its decision in OM(m).
 * @param {Run} run
 * @param {number} tick the tick of the decision
 * @param {number} node
 */
function decisionReason(run, tick, node) {
  const { header } = run.trace;
  const votes = tallyArguments(run, tick, node);

  const hasOrder = votesOf(run.trace)
    .list(tick, node)
    .some(({ from }) => from === COMMANDER);
  const followsOrder = usesFlatMajority(run) && header.settings.tie === 'first' && hasOrder;
  return joinSentences(
    usesFlatMajority(run) ? t('reason-om.flat') : missingText(run, tick, node),
    t('reason-om.votes', votes),
    votes.isTie && t(followsOrder ? 'reason-om.tie-order' : 'reason-om.tie', votes),
    t('reason-so', { ...votes, value: valueText(header, run.index.decision(tick, node)) }),
    liesText(run, messagesTo(run, tick, node)),
  );
}

/**
 * Explains which messages have filled a lieutenant's set V in SM(m), and what it decides from V.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function signedReason(run, tick, node) {
  const { trace, index } = run;
  const { message, cause } = trace.events;
  const chains = additionsAt(trace, tick, node).map((one) => chainText(run, message[cause[one]]));
  const count = chains.length;
  const decision = index.decision(tick, node);
  return joinSentences(
    t('reason-sm', {
      count,
      chains: formatList(chains),
      set: orderSetText(ordersAt(trace, tick, node)),
    }),
    t(decision === null ? 'reason-undecided' : 'reason-sm.decided', {
      count,
      value: valueText(trace.header, decision),
    }),
  );
}

/**
 * Explains why a general holds or has decided its order, with markup for `coloredText`.
 * @param {Context} context
 * @param {number} node
 * @returns {string}
 */
export function explainDecision({ state, run }, node) {
  if (!hasRelays(run)) return receiptReason(run, state.now, node);
  const { trace, index } = run;
  if (node === COMMANDER) {
    if (index.faults.isByzantine(state.now, node)) return t('reason-om.traitor');
    const value = valueText(
      trace.header,
      trace.header.values.indexOf(generalsReport(run).order ?? ''),
    );
    return t('reason-om.commander', { value });
  }
  if (isSigned(run)) return signedReason(run, state.now, node);
  const tick = index.decisionTick(node);
  if (tick !== null && tick <= state.now) return decisionReason(run, tick, node);
  const order = heldOrder(run, state.now, node);
  return joinSentences(
    order !== null &&
      t('reason-om.order', {
        value: valueText(trace.header, order),
        ...orderArguments(trace.header),
      }),
    t('reason-undecided'),
    t('reason-om.waits', { count: index.arrivals(state.now, node).length }),
  );
}

/**
 * Explains a decision in the two generals problem, where each general decides by the last message
 * that it expects. After a restart or a forged message, the trace may not show which message that
 * was, so the generic explanation is used.
 * @param {Run} run
 * @param {number} tick
 * @param {number} node
 */
function receiptReason(run, tick, node) {
  const { header, messages } = run.trace;
  const { decision, decisionTick, faults } = run.index;
  const rounds = Number(header.settings.rounds);
  // General 1 gets the messages of odd rounds, and general 0 those of even ones.
  const round = rounds % 2 === node ? rounds : rounds - 1;
  const value = decision(tick, node);
  const isDisturbed = faults.all.some(
    (fault) => fault.tick <= tick && ['restart', 'inject', 'duplicate'].includes(fault.kind),
  );
  if (value === null || round === 0 || isDisturbed) return programReason(run, tick, node);
  const id = messagesTo(run, decisionTick(node) ?? 0, node).find(
    (one) => messages.round[one] === round,
  );
  return joinSentences(
    t('reason-receipt', { round }),
    id === undefined
      ? t('reason-receipt.missing')
      : t('reason-receipt.arrived', { value: valueText(header, messages.value[id]) }),
    t('reason-so', { value: valueText(header, value), hasNames: false }),
  );
}
