// Sentences about nodes that hold values and decide on one.

import { t } from '../../i18n/index.js';
import { valueName } from '../../trace/votes.js';
import { eventOf, eventText, sentences } from '../../ui/events.js';
import { countsText, markedValue } from '../../ui/values.js';
import { participantsOf, recentEvent } from './narrate.js';

/** @import { Run } from '../../trace/run.js' */

/** The importance of events. @type {Record<string, number>} */
const WEIGHTS = { decide: 2, unanimous: 2, reject: 2, offline: 1, online: 1 };
/** The result of a round is told for this share of the next round. */
const ROUND_END_SHARE = 0.3;

/** @param {Run} run */
export function inputsText(run) {
  const { correct, heldAfter } = run.index.votes;
  const inputs = correct.map((node) => heldAfter(0, node));
  const counts = countsText(run.trace.header, inputs);
  return t('narration-inputs', { ...participantsOf(run), counts });
}

/** A recent decision or the like. @param {Run} run @param {number} tick @returns {string | null} */
export function newsText(run, tick) {
  const { header, events } = run.trace;
  /** @param {string} kind @param {number} event */
  const weightOf = (kind, event) =>
    kind === 'decide' && header.faulty.includes(events.node[event]) ? 0 : WEIGHTS[kind];
  const event = recentEvent(run, tick, weightOf, {
    span: Math.max(1, run.index.votes.endOf(1)) / 4,
  });
  return event === null ? null : progressText(run, tick, event);
}

/** An event, and after a decision how many have decided.
 * @param {Run} run @param {number} tick @param {number} event */
export function progressText(run, tick, event) {
  const { deciders } = run.index.votes;
  const count = deciders.filter((node) => run.index.decision(tick, node) !== null).length;
  return sentences(
    eventText(run, event),
    eventOf(run, event).kind === 'decide' && t('narration-decided', { count, n: deciders.length }),
  );
}

/** What the honest nodes hold, and just after a round what has changed in it.
 * @param {Run} run @param {number} tick @param {string} [activity] what they do in a round */
export function holdingsText({ trace, index }, tick, activity) {
  const { correct, endOf, held, heldAfter, roundAt } = index.votes;
  const values = correct.map((node) => held(tick, node));
  const [counts, last] = [countsText(trace.header, values), roundAt(tick)];
  if (last === 0 || tick - endOf(last) >= ROUND_END_SHARE * (endOf(last + 1) - endOf(last)))
    return sentences(activity, t('narration-values', { counts }));
  const changed = correct.filter((node) => heldAfter(last, node) !== heldAfter(last - 1, node));
  return t('narration-round-end', { round: last, changed: changed.length, counts });
}

/** The common value, if the verdicts say that there is one. @param {Run} run */
export function agreementText({ trace: { header }, index, report }) {
  const { termination, convergence = termination, agreement = convergence } = report.verdict;
  const decision = report.decisions.find(
    (one, node) => one !== null && !header.faulty.includes(node),
  );
  if (convergence !== 'held' || agreement !== 'held' || !decision) return '';
  const value = markedValue(header, valueName(header, header.values.indexOf(decision)));
  const { rounds, measures } = report;
  return sentences(
    t('ending-votes', { value, rounds, hasRounds: index.votes.hasRounds }),
    measures.lost_rounds > 0 && t('ending-votes.lost', { rounds: measures.lost_rounds }),
  );
}
