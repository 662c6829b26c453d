// The story of a vote, and the sentences about its events.

import { t } from '../../i18n/index.js';
import { byKind } from '../../trace/events-by-kind.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { sentences } from '../../ui/events.js';
import { countsText } from '../../ui/values.js';
import {
  agreementText,
  decisionEntries,
  decisionsOf,
  inputsText,
  lieEntries,
  silenceEntries,
} from '../../views/story/decisions.js';
import { firstEvent, tell } from '../../views/story/entries.js';
import { censusOf } from './field/shares.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from '../../views/story/entries.js' */

/** About so many rounds are told. */
const ROUNDS_TOLD = 5;

export const story = memoizeWeak((/** @type {Run} */ run) => {
  const { algorithm, settings } = run.trace.header;
  const { events } = byKind(run.trace);
  // Whether nodes decide by themselves. If not, an observer ends the vote.
  const decides = algorithm === 'ben-or' || settings.stop === 'decided';
  const unanimous = events('unanimous');
  const names = ['first-unanimous', ...(decides ? [] : ['first-decision'])];
  return tell(run, {
    start: inputsText(run),
    events: [
      { tick: 0, text: t(`story-rule.${algorithm}`, { rule: settings.rule }) },
      ...lieEntries(run, run.index.lies),
      ...silenceEntries(run),
      ...(algorithm === 'ben-or' ? firstEvent(run, events('toss')) : []),
      ...roundEntries(run),
      ...firstEvent(run, unanimous, names),
      ...(decides ? decisionEntries(run, decisionsOf(run)) : []),
    ],
    end: endText(run, decides),
  });
});

/**
 * @param {Run} run
 * @param {boolean} decides whether the nodes decide by themselves
 */
function endText(run, decides) {
  const { faulty, ticks, settings } = run.trace.header;
  const agreement = agreementText(run);
  if (!agreement) return run.report.violations.some(isFrozen) ? t('story-frozen') : '';
  if (decides || run.report.limit) return agreement;
  const mayLie = !['silent', 'honest'].includes(settings.strategy);
  const hasLiars = mayLie && faulty.some((node) => run.index.faults.byzantine(ticks, node));
  return sentences(agreement, t('story-observer'), hasLiars && t('story-observer.liars'));
}

/** @param {import('../../pkg/types.js').Violation} violation */
const isFrozen = ({ end }) => end?.code === 'cycle' && end.period === 1;

/**
 * The first round in which values change, the last one, and some between them. Most happens early,
 * so each gap is a multiple of the one before.
 * @param {Run} run
 * @returns {Entry[]}
 */
function roundEntries(run) {
  const { correct, endOf, held } = run.index.votes;
  const { hasCrash } = run.index.faults;
  const census = censusOf(run);
  const changing = [...census.keys()].filter((round) => round > 0 && census[round].changed > 0);
  const positions = Array.from({ length: ROUNDS_TOLD }, (_, i) =>
    Math.max(i + 1, Math.round(changing.length ** (i / (ROUNDS_TOLD - 1)))),
  );
  const told = changing.filter((_, i) => positions.includes(i + 1) || i === changing.length - 1);
  return told.map((round) => {
    const tick = endOf(round);
    const values = correct.map((node) => held(tick, node));
    const counts = countsText(run.trace.header, values);
    return {
      tick,
      text: t('story-round', { round, changed: census[round].changed, counts, hasCrash }),
    };
  });
}

/**
 * The messages of phase 2 are proposals.
 * @type {NonNullable<import('../../store/family.js').Family['event']>}
 */
export const event = ({ trace }, { message, letter }) => ({
  variants: [
    trace.messages.phase[message ?? -1] === 2 && (letter === 'u' ? 'no-proposal' : 'proposal'),
  ],
});
