// Builds the Story for a run in which every general observes.

import { t, tFor } from '../../../i18n/index.js';
import { eventsByKind } from '../../../trace/events-by-kind.js';
import { joinSentences } from '../../../ui/events.js';
import { nodePhrase } from '../../../ui/names.js';
import { decidedText, decisionEntries, honestDecisions } from '../../../views/story/decisions.js';
import { defineStory, eventEntry, participantsText } from '../../../views/story/entries.js';
import { hasPlans } from '../orders.js';
import { deceivedFirst, relayEntries, withBoundWarning } from '../story.js';
import { planText, vectorText } from './vectors.js';

/** @import { Run } from '../../../trace/run.js' */

export const story = defineStory((run, followed) => {
  const { header, events } = run.trace;
  const reports = eventsByKind(run.trace)
    .events('send')
    .filter(
      (event) =>
        events.round[event] === 1 && !run.index.faults.isDuplicateOrInjected(events.message[event]),
    );
  /** @param {number} event */
  const decisionText = (event) =>
    joinSentences(
      t('story-vector', {
        node: nodePhrase(header, events.node[event]),
        vector: vectorText(run, events.node[event]),
      }),
      planText(run, events.node[event], 'story-vector.plan'),
    );
  return {
    startText: joinSentences(tFor(header, 'story-generals'), participantsText(run)),
    entries: [
      ...Array.from(reports.slice(0, 1), (event) =>
        eventEntry(run, event, t('story-observations')),
      ),
      // Lies that were chosen one by one all matter, whichever general the stage follows.
      ...relayEntries(run, header.settings.strategy === 'honest' ? null : followed),
      ...decisionEntries(run, deceivedFirst(run, honestDecisions(run), followed), decisionText),
    ],
    endText: withBoundWarning(run, endText(run)),
  };
});

/**
 * Says how many different vectors the loyal generals have, or else how many of them have one.
 * @param {Run} run
 * @param {number[]} decisions their events
 */
function vectorCountText(run, decisions) {
  const { header, events } = run.trace;
  const vectors = new Set(decisions.map((event) => vectorText(run, events.node[event], Infinity)));
  if (vectors.size > 1) return t('story-vector.different', { count: vectors.size });
  const all = header.n - header.faulty.length;
  return t('story-vector.completed', { count: decisions.length, all });
}

/** @param {Run} run */
function endText(run) {
  const { header, events } = run.trace;
  const { agreement, termination } = run.report.verdict;
  if (header.faulty.length === header.n) return tFor(header, 'story-generals.nobody');
  const decisions = honestDecisions(run).filter(
    (event) => !header.faulty.includes(events.node[event]),
  );
  if (agreement !== 'held' || termination !== 'held')
    return hasPlans(run) ? decidedText(run, decisions) : vectorCountText(run, decisions);
  const node = events.node[decisions[0]];
  return joinSentences(
    t('story-vector.agreed', { vector: vectorText(run, node) }),
    planText(run, node, 'story-vector.common-plan'),
  );
}
