// Builds the Story, the status line and the event descriptions for a vote.

import { t, tFor } from '../../i18n/index.js';
import { percentText } from '../../store/controls.js';
import { eventsByKind } from '../../trace/events-by-kind.js';
import { runningHonestNodes, valueChanges } from '../../trace/votes.js';
import { joinSentences } from '../../ui/events.js';
import { countsText, HEADLINE_VALUES_MAX } from '../../ui/values.js';
import {
  agreementText,
  decisionEntries,
  honestDecisions,
  inputsText,
  lieEntries,
  silenceEntries,
} from '../../views/story/decisions.js';
import { firstEventEntries, defineStory } from '../../views/story/entries.js';
import { neutralLabel, reasonText } from '../../views/verdicts.js';
import { hasLocalRounds, hasNoise } from './stage-choice.js';
import { lastVoteText, observerText, rarerWinnerText, ringText } from './story-ending.js';
import { countFinishedRounds } from './turns.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from '../../views/story/entries.js' */

/**
 * Among the rounds in which values change, the story reports the 1st, 2nd, 3rd, 10th and so on,
 * plus the last.
 */
const REPORTED_CHANGES = [1, 2, 3, 10, 100, 1000];

/** The Story of a majority vote or of Ben-Or. */
export const story = defineStory((run) => {
  const { header, events } = run.trace;
  const { algorithm, settings } = header;
  const kinds = eventsByKind(run.trace);
  // True if the nodes decide by themselves. Otherwise the simulation, as an outside observer, ends
  // the vote once the nodes agree.
  const nodesDecide = settings.stop !== 'agreed';
  const momentNames = ['first-unanimous', ...(nodesDecide ? [] : ['first-decision'])];
  const unanimous = kinds.events('unanimous');
  const agreement = agreementText(run);
  return {
    startText: joinSentences(
      t(`story-rule.${settings.sample ? 'sampled' : algorithm}`, {
        ...settings,
        sample: Number(settings.sample),
      }),
      hasNoise(run) && t('story-noise', { chance: percentText(settings.noise) }),
      inputsText(run),
    ),
    entries: [
      ...lieEntries(run, run.index.lies),
      ...silenceEntries(run),
      ...firstEventEntries(run, kinds.events('toss')),
      ...(hasLocalRounds(run) ? [] : roundEntries(run, agreement !== '')),
      // The observer notices unanimity one tick after the round ends, so move the entry back to
      // that end.
      ...firstEventEntries(run, unanimous, momentNames).map((entry) => ({
        ...entry,
        tick: run.index.votes.roundEndTick(events.round[unanimous[0]]),
        isRepeat: !nodesDecide && agreement !== '',
      })),
      ...decisionEntries(run, honestDecisions(run)),
    ],
    endText: joinSentences(
      hasNoise(run) && status(run, header.ticks),
      agreement && joinSentences(rarerWinnerText(run), agreement, ringText(run)),
      ...run.report.violations.map((one) => neutralLabel(header, one) && reasonText(header, one)),
    ),
    notes: joinSentences(
      agreement && observerText(run),
      hasNoise(run) && t('story-noise.ending'),
      lastVoteText(run),
    ),
  };
});

/**
 * Returns the arguments for a UI text that says how many of the given nodes hold each value at a
 * tick.
 * @param {Run} run
 * @param {number} tick
 * @param {number[]} nodes
 */
function valueCountArguments({ trace, index: { votes, faults } }, tick, nodes) {
  const values = nodes.map((node) => votes.heldValue(tick, node));
  const counts = countsText(trace.header, values);
  return {
    round: votes.roundContaining(tick),
    counts,
    size: new Set(values).size,
    hasCrash: faults.hasCrash,
  };
}

/** @type {NonNullable<import('../../store/algorithm-ui.js').AlgorithmUi['status']>} */
export function status(run, tick) {
  const nodes = runningHonestNodes(run, tick);
  const decided = nodes.filter((node) => run.index.decision(tick, node) !== null).length;
  const args = { ...valueCountArguments(run, tick, nodes), decided };
  if (nodes.length === 0) return '';
  // If all vote at once, they keep the values of the previous round until the current one ends.
  const isSync = run.trace.header.turn_ticks === undefined;
  if (isSync && tick > 0) args.round = countFinishedRounds(run, tick);
  if (args.size > HEADLINE_VALUES_MAX) args.counts = t('story-values', args);
  return tFor(run.trace.header, 'story-votes', { ...args, isSync });
}

/**
 * Story entries for selected rounds in which values change, mostly early ones.
 * @param {Run} run
 * @param {boolean} endsAgreed if true, the last entry of the Story reports the unanimous round
 * @returns {Entry[]}
 */
function roundEntries(run, endsAgreed) {
  const { roundEndTick, roundContaining, heldValue } = run.index.votes;
  const { header, events } = run.trace;
  const changingRounds = [
    ...new Set(valueChanges(run).map((event) => roundContaining(events.time[event]))),
  ].filter((round) => round > 0 && round <= countFinishedRounds(run, Infinity));
  return changingRounds
    .filter((_, i) => REPORTED_CHANGES.includes(i + 1) || i === changingRounds.length - 1)
    .flatMap((round) => {
      const tick = roundEndTick(round);
      const nodes = runningHonestNodes(run, tick);
      // A node that crashes at tick 0 takes its starting value only when it restarts.
      const before = (/** @type {number} */ id) =>
        heldValue(roundEndTick(round - 1), id) ?? header.inputs[id];
      const changed = nodes.filter((id) => heldValue(tick, id) !== before(id)).length;
      return changed > 0 ? { tick, changed, ...valueCountArguments(run, tick, nodes) } : [];
    })
    .map((args, i, all) => ({
      tick: args.tick,
      text: t('story-round', args),
      isRepeat:
        (endsAgreed && args.round === run.report.rounds && args.size === 1) ||
        (args.changed === all[i - 1]?.changed && args.counts === all[i - 1].counts),
    }));
}

/**
 * Supplies the arguments for the descriptions of a vote's events. Rounds are numbered as an outside
 * observer counts them, even for a node that has missed some.
 * @type {NonNullable<import('../../store/algorithm-ui.js').AlgorithmUi['eventWording']>}
 */
export const event = (run, { kind, tick }) => ({
  args: {
    strategy: run.trace.header.settings.strategy,
    ...(kind !== 'unanimous' && { round: run.index.votes.roundContaining(tick) || 1 }),
  },
});
