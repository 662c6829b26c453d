// The story of a run of generals, and the sentences about its events.

import { t } from '../../i18n/index.js';
import { groupBy } from '../../trace/binary-search.js';
import { memoizeWeak } from '../../trace/memoize.js';
import { sentences } from '../../ui/events.js';
import { nodeNamesOf, nodesText } from '../../ui/names.js';
import { markedValue, valueText } from '../../ui/values.js';
import {
  decidedText,
  decisionEntries,
  decisionsOf,
  lieEntries,
  silenceEntries,
} from '../../views/story/decisions.js';
import { participantsText, tell } from '../../views/story/entries.js';
import { COMMANDER, isFlat, isOral, reportOf } from './orders.js';
import { votesOf } from './votes.js';

/** @import { Run } from '../../trace/run.js' */
/** @import { Entry } from '../../views/story/entries.js' */

export const story = memoizeWeak((/** @type {Run} */ run) =>
  tell(run, {
    start: sentences(participantsText(run), t('story-generals')),
    events: isOral(run) ? oralEntries(run) : decisionEntries(run, decisionsOf(run)),
    end: endText(run),
  }),
);

/**
 * @param {Run} run
 * @returns {Entry[]}
 */
function oralEntries(run) {
  const { messages } = run.trace;
  const relays = run.index.roundBands().filter(({ round, from, to }) => round > 1 && from < to);
  const falseRelays = run.index.lies.filter((id) => messages.round[id] > 1);
  return [
    ...orderEntries(run),
    // The Story announces a round only when all generals have finished the previous one.
    ...relays.map(({ round, from }) => ({ tick: from + 1, text: t('story-relay', { round }) })),
    ...lieEntries(run, falseRelays),
    ...silenceEntries(run),
    ...decisionEntries(run, generalsDecisions(run), (event) => voteText(run, event)),
  ];
}

/**
 * In OM(m), the commander gives an order and decides nothing.
 * @param {Run} run
 */
const generalsDecisions = (run) =>
  decisionsOf(run).filter((event) => !isOral(run) || run.trace.events.node[event] !== COMMANDER);

/**
 * What the commander tells whom.
 * @param {Run} run
 * @returns {Entry[]}
 */
function orderEntries(run) {
  const { header, messages } = run.trace;
  const orders = run.index
    .inFlightDuring(0, header.ticks)
    .filter((id) => messages.round[id] === 1 && !run.index.faults.isExtra(id));
  if (orders.length === 0) return [];
  const lie = orders.find(run.index.isLie);
  const isFaulty = run.index.faults.byzantine(0, COMMANDER);
  // For a loyal commander, show the original order. The fault's own entry reports any tampering.
  const said = isFaulty ? messages.value : messages.held;
  const texts = Array.from(
    groupBy(orders, (id) => said[id]),
    ([value, ids]) => {
      const to = ids.map((id) => messages.to[id]);
      const id = to.length === header.n - 1 ? 'story-order.all' : 'story-order';
      return t(id, { nodes: nodesText(header, to), value: valueText(run.trace.header, value) });
    },
  );
  return [
    {
      tick: messages.departed[lie ?? orders[0]],
      text: sentences(isFaulty && texts.length > 1 && t('story-order.split'), ...texts),
      names: lie === undefined ? [] : ['first-lie'],
    },
  ];
}

/**
 * How a lieutenant comes to its decision.
 * @param {Run} run
 * @param {number} event
 */
function voteText(run, event) {
  const { header, events } = run.trace;
  const node = events.node[event];
  const [retreat, attack] = votesOf(run.trace).tally(events.time[event], node);
  return t('story-vote', {
    node: nodeNamesOf(header).name(node),
    rule: isFlat(run) ? 'flat' : (['order', 'recursive'][Number(header.settings.m)] ?? 'deep'),
    attack,
    retreat,
    a: markedValue(header, 'a'),
    r: markedValue(header, 'r'),
    isTie: attack === retreat,
    value: valueText(run.trace.header, events.value[event]),
  });
}

/** @param {Run} run */
function endText(run) {
  const { header } = run.trace;
  const { decisions, verdict } = run.report;
  const loyal = decisions.filter((_, node) => node !== COMMANDER && !header.faulty.includes(node));
  if (loyal.length === 0) return t('story-generals.nobody');
  const isAgreed = verdict.agreement === 'held' && verdict.termination === 'held';
  if (!isAgreed) return decidedText(run, generalsDecisions(run));
  return t('story-generals.agreed', {
    commander: isOral(run) ? commanderOf(run, loyal[0]) : 'none',
    value: markedValue(header, loyal[0]),
    order: markedValue(header, reportOf(run).order ?? null),
  });
}

/**
 * What the last sentence says of the commander.
 * @param {Run} run
 * @param {string | null} decision of the loyal lieutenants
 */
function commanderOf(run, decision) {
  const { byzantine, faulty } = run.trace.header;
  if (byzantine.includes(COMMANDER)) return 'traitor';
  if (run.index.faults.everFaulty(COMMANDER)) return 'turned';
  if (faulty.includes(COMMANDER)) return 'crashed';
  return decision === reportOf(run).order ? 'obeyed' : 'disobeyed';
}

/**
 * A report is quoted with all who have passed it on.
 * @type {NonNullable<import('../../store/family.js').Family['event']>}
 */
export function event({ trace: { header }, index }, { node, message, letter, lie }) {
  const sources = message === null ? [] : index.path(message).slice(0, -1);
  const names = sources.map(nodeNamesOf(header).name);
  const value = markedValue(header, letter);
  const claim = names.reduce(
    (said, source) =>
      t(said ? 'event-claim.nested' : 'event-claim', { node: source, claim: said, value }),
    '',
  );
  return {
    variants: [
      lie && (sources.length > 0 ? 'false-relay' : 'false-order'),
      sources.length > 0 && 'relay',
      node === COMMANDER && 'commander',
    ],
    args: { source: names.at(-1), claim },
    hasFields: !header.program,
  };
}
