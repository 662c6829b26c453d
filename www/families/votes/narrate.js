// The sentences about a vote.

import { t } from '../../i18n/index.js';
import { upperBound } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { latestVotes, UNSURE, valueName } from '../../trace/votes.js';
import { sentences } from '../../ui/events.js';
import { nodeNamesOf } from '../../ui/names.js';
import { countsText, markedValue } from '../../ui/values.js';
import { agreementText, holdingsText, inputsText, newsText } from '../../views/narration/values.js';
import { censusOf } from './field/shares.js';
import { isField } from './form.js';

/** @import { Run } from '../../trace/run.js' */

/** @type {import('../../views/narration/narrate.js').Narration} */
export const narration = {
  start: inputsText,
  during: (run, tick) =>
    fieldText(run, tick) ??
    newsText(run, tick) ??
    turnText(run, tick) ??
    proposalsText(run, tick) ??
    holdingsText(run, tick, t('narration-broadcast', { complete: run.trace.header.complete })),
  end: agreementText,
};

/** The messages of phase 2 are proposals.
 * @type {NonNullable<import('../../store/family.js').Family['event']>} */
export const event = ({ trace }, { message, letter }) => ({
  variants: [
    trace.messages.phase[message ?? -1] === 2 && (letter === 'u' ? 'no-proposal' : 'proposal'),
  ],
});

/** In a field, single nodes are not told. @param {Run} run @param {number} tick */
function fieldText(run, tick) {
  if (!isField(run)) return null;
  const round = run.index.votes.roundAt(tick);
  if (round === 0) return t('narration-broadcast', { complete: run.trace.header.complete });
  return t('field-round', { round, changed: censusOf(run)[round].changed });
}

/** By round, when its first proposal departs. */
const firstProposals = memoizeWeak((/** @type {Run} */ { trace: { messages } }) => {
  const { round, phase, departed, length } = messages;
  /** @type {number[]} */
  const first = [];
  for (let id = 0; id < length; id++) {
    if (phase[id] === 2) first[round[id]] = Math.min(departed[id], first[round[id]] ?? Infinity);
  }
  return first;
});

/** What the nodes propose, once a round is in its second phase.
 * @param {Run} run @param {number} tick */
function proposalsText(run, tick) {
  const { header } = run.trace;
  const { correct, roundAt, rounds, proposal } = run.index.votes;
  const round = Math.min(roundAt(tick) + 1, rounds);
  if (!(firstProposals(run)[round] <= tick)) return null;
  const proposals = correct.map((node) => proposal(round, node)).filter((one) => one !== UNSURE);
  const count = correct.length - proposals.length;
  return sentences(
    t('narration-proposals', { counts: countsText(header, proposals) }),
    count > 0 && t('narration-proposals.empty', { count, value: markedValue(header, 'u') }),
  );
}

/** What a node did in its turn, if only one sends to its neighbours.
 * @param {Run} run @param {number} tick */
function turnText(run, tick) {
  const { votes } = run.index;
  const { header, events, messages } = run.trace;
  if (header.complete) return null;
  const past = events.kind.subarray(0, upperBound(events.time, tick));
  const event = past.lastIndexOf(header.kinds.indexOf('depart'));
  if (event < 0 || messages.round[events.message[event]] < 2) return null;
  const [sender, sent] = [events.node[event], events.time[event]];
  if (run.index.inFlight(sent).some((id) => messages.from[id] !== sender)) return null;
  const node = nodeNamesOf(header).name(sender);
  if (run.index.faults.faulty(sent, sender)) return t('narration-turn.faulty', { node });
  const [before, value] = [sent - 1, sent].map((at) =>
    markedValue(header, valueName(header, votes.held(at, sender))),
  );
  const received = latestVotes(run, sent, sender).map((id) => messages.value[id]);
  const counts = countsText(header, received);
  return t('narration-turn', { node, counts, before, value, changed: before !== value });
}
