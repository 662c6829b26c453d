// The Story, the headline, the badges and the sentences about events of OM(m).

import { areCounts, areNodes, fact, isTime, labels, sentence } from '../oracle.js';
import { assumptionsTextIn } from '../shared/verdicts.js';
import { happened, isSent, ofNode, ofPair, valueSent } from '../shared/events.js';
import { assumptionOracles, isLieReported, untilViolation } from '../shared/story.js';
import { wordOf } from './chains.js';
import { isLockstep, isUntimed, roundLength } from './lockstep.js';
import {
  allObserve,
  COMMANDER,
  decisionOf,
  defaultOf,
  depthOf,
  isCommander,
  isFlat,
  lieutenantsOf,
  majorityOf,
  orderOf,
  reportsOf,
  valuesOf,
} from './votes.js';

/** @import { Message, RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/**
 * The Story reports a message when it leaves. One that leaves at the start of the run, or of a round
 * in lockstep, is reported on its way and within that round.
 * @type {(run: RunRecord, message: Message, tick: number) => boolean}
 */
function isShownAt(run, { departed, ended }, tick) {
  const length = isLockstep(run) ? roundLength(run) : Infinity;
  const isOnWay = departed < tick && tick < Math.min(ended, departed + length);
  return departed === tick || (departed % length === 0 && isOnWay);
}

/** @param {RunRecord} run */
const correctLieutenants = (run) => run.correct.filter((node) => !isCommander(run, node));

/** @type {(run: RunRecord, tick: number) => number[]} */
const loyalLieutenants = (run, tick) =>
  lieutenantsOf(run).filter((node) => !run.isByzantine(tick, node) && !run.isCrashed(tick, node));

/** @type {(context: Context, value: string) => boolean} */
const allDecide = ({ run, tick }, value) =>
  correctLieutenants(run).length > 0 &&
  correctLieutenants(run).every((node) => decisionOf(run, tick, node) === value);

/**
 * Whether a general has decided a value while it was loyal.
 * @type {(context: Context, node: number, value: string) => boolean}
 */
const hasDecided = ({ run, tick }, node, value) =>
  run
    .upTo(tick, 'decide')
    .some(
      (one) => one.node === node && one.value === value && !run.isByzantine(one.tick - 1, node),
    );

/**
 * The orders that the commander has sent, with what it wrote in them.
 * @param {Context} context
 */
const ordersIn = ({ run, tick }) =>
  run.messages
    .filter(
      ({ round, events: [first] }) => round === 1 && first.kind === 'send' && first.tick <= tick,
    )
    .filter(({ faults }) => !faults.includes('inject') && !faults.includes('duplicate'))
    .map(({ to, deviates, value, held }) => ({ to, value: deviates ? value : held }));

/** @type {(context: Context, value: string) => number[]} */
export const orderedTo = (context, value) =>
  ordersIn(context).flatMap((order) => (order.value === value ? order.to : []));

/**
 * Whether the label beside an entry of the Story names this round. The headline has no label.
 * @type {(context: Context, round: number) => boolean}
 */
export const isLabelled = ({ label }, round) => label === undefined || label === `round ${round}`;

/**
 * Whether a quotation such as "General 2 said that the commander said attack" is this message.
 * @type {(run: RunRecord, quotation: string, message: Message) => boolean}
 */
function isQuoted(run, quotation, { path, value }) {
  const names = path
    .slice(0, -1)
    .map((id) => (isCommander(run, id) ? 'the commander' : `General ${id}`));
  return (
    quotation.replace(/^The/, 'the') ===
    `${names.reverse().join(' said that ')} said ${wordOf(value)}`
  );
}

/** @param {RunRecord} run */
export const traitorsOf = (run) => untilViolation(run).faulty.length;
/** @param {RunRecord} run */
export function hasTooFewGenerals(run) {
  const [n, t] = [run.nodes.length, traitorsOf(run)];
  // Section 2 of the paper is about every rule, and Lemma 1 only about that of OM(m).
  return run.algorithm !== 'sm' && (n <= 3 * t || (!isFlat(run) && n <= 2 * t + depthOf(run)));
}
/** With fewer than two loyal generals, no lie can violate a property. */
export const hasTwoLoyal = (/** @type {RunRecord} */ run) =>
  run.nodes.length - traitorsOf(run) >= 2;

const start = [
  sentence('{nodes} [is a traitor|are traitors].', ({ run }, nodes) =>
    areNodes(nodes, run.faultyAtStart),
  ),
  ...labels('Will the loyal lieutenants agree on what to do when the commander gives an order?'),
];

/**
 * Whether the rounds of a run can overlap in time. Those of SM(m) are always in lockstep.
 * @param {RunRecord} run
 */
const hasOverlap = (run) => run.algorithm === 'om' && !isLockstep(run);

const OVERLAP =
  'The lieutenants pass on what they hear as soon as they can, so the rounds can overlap.';

/**
 * The events in which a general sends or withholds a message. In lockstep, an injected message does
 * not begin its round.
 * @param {RunRecord} run
 */
const sendsOf = (run) =>
  run
    .all('send', 'withhold')
    .filter(({ message }) => !(isLockstep(run) && run.messages[message].faults.includes('inject')));

/** @type {(context: Context, round: number) => boolean} */
export const beginsRound = (context, round) =>
  !hasOverlap(context.run) &&
  isLabelled(context, round) &&
  sendsOf(context.run).find((event) => event.round === round)?.tick === context.tick;

/** Whether a round begins, and something has arrived in the round before it. */
export const passesOn = (context, round) =>
  beginsRound(context, round) &&
  context.run.messages.some((one) => one.round === round - 1 && one.outcome === 'arrive');

/**
 * Whether an entry of the Story is at the moment of a message, and names its round.
 * @type {(context: Context, message: Message) => boolean}
 */
export const isEntryOf = (context, message) =>
  isShownAt(context.run, message, context.tick) && isLabelled(context, message.round);

/**
 * What the Story must add about a lie that has not arrived in time.
 * @type {(lie: Message) => string | undefined}
 */
function fateOf({ outcome }) {
  if (outcome === 'late') return 'arrived too late';
  return ['arrive', 'reject'].includes(outcome) ? undefined : 'never arrived';
}

/**
 * The general whose order a report is about: the first lieutenant that has passed it on, or the
 * commander if that lieutenant is the sender. If every general observes, it is the one from which the
 * sender has the report.
 * @type {(run: RunRecord, report: Message) => number | undefined}
 */
const subjectOf = (run, { path }) =>
  allObserve(run) ? path.at(-2) : path.length > 2 ? path[1] : COMMANDER;

/** @type {(context: Context, nodes: number[], value: string) => boolean} */
const isOrdered = (context, nodes, value) =>
  context.view === 'event'
    ? isSent(context, COMMANDER, nodes[0], value)
    : isLabelled(context, 1) && areNodes(nodes, orderedTo(context, value));

/**
 * Whether a general has just decided a value, which follows from its votes.
 * @type {(context: Context, node: number, saysTie: boolean, value: string) => boolean}
 */
function isCountedDecision(context, node, saysTie, value) {
  const { run, tick } = context;
  const { votes, isTie } = reportsOf(run, tick, node);
  context.node = node;
  return (
    isLabelled(context, depthOf(run) + 1) &&
    saysTie === isTie &&
    (value === (majorityOf(votes) ?? defaultOf(run)) || (isTie && isFlat(run))) &&
    happened(context, 'decide', { node, value })
  );
}

const rounds = [
  sentence(
    'The commander ordered everyone to {value}.',
    (context, value) =>
      isLabelled(context, 1) && areNodes(lieutenantsOf(context.run), orderedTo(context, value)),
  ),
  sentence('The commander ordered {nodes} to {value}.', isOrdered),
  sentence('It told {nodes} to {value}.', isOrdered),
  sentence(
    '[The commander sent the order|It sent] {value} to [everyone|{nodes}].',
    (context, value, nodes = lieutenantsOf(context.run)) => isOrdered(context, nodes, value),
  ),
  sentence(
    'The commander gave different orders.',
    (context) => new Set(ordersIn(context).map(({ value }) => value)).size > 1,
  ),
  sentence(
    'Round {number}: the lieutenants pass on the [orders|reports] they received.',
    (context, round) => passesOn(context, round) && context.followed === null,
  ),
  sentence('Round {number} begins.', beginsRound),
  sentence(
    'Round {number}: the lieutenants tell {node} and each other [which order they received|what they heard in round {number}].',
    (context, round, node, previous = 1) =>
      passesOn(context, round) && node === context.followed && previous === round - 1,
  ),
  sentence(OVERLAP, (context) => {
    const first = sendsOf(context.run).find(({ round }) => round > 1);
    return (
      hasOverlap(context.run) && first?.tick === context.tick && isLabelled(context, first.round)
    );
  }),
  sentence(
    '{node} lied: it should have passed on {value}, but told {node} {value}{, which never arrived|, too late|}.',
    (context, ...[from, held, to, value, remark]) =>
      // From OM(2) on, a lieutenant sends several reports, so the Story must say which it means.
      (context.run.algorithm !== 'om' || depthOf(context.run) < 2) &&
      isLieReported(
        context,
        [from, to, value, held],
        (lie) => isEntryOf(context, lie) && (remark === ', too late') === (lie.outcome === 'late'),
      ),
  ),
  sentence(
    '{node} lied to {node} about what {node} said, reporting {value} instead of {value}.[ The lie {never arrived|arrived too late}.|]',
    (context, ...[from, to, subject, value, held, fate]) =>
      context.run.messages.some(
        (lie) =>
          lie.isLie &&
          String([lie.from, lie.to, subjectOf(context.run, lie), lie.value, lie.held]) ===
            String([from, to, subject, value, held]) &&
          isEntryOf(context, lie) &&
          // A headline has only the first sentence.
          (context.view === 'headline' || fate === fateOf(lie)),
      ),
  ),
  sentence(
    '[{number} missing report[ counts|s count]|It counts {number} missing report[s|]] as {value}.',
    ({ run, tick, node = -1 }, first, count = first, value) =>
      !isFlat(run) &&
      value === defaultOf(run) &&
      reportsOf(run, tick, node).silences.filter(({ peer }) => !isCommander(run, peer)).length ===
        count,
  ),
  sentence(
    'No order arrived, so {node} used {value} instead.',
    ({ run, tick }, node, value) =>
      !isFlat(run) &&
      value === defaultOf(run) &&
      reportsOf(run, tick, node).eventOn([COMMANDER])?.kind === 'silence',
  ),
  sentence(
    '{node} counted {number} for attack and {number} for retreat[ ({a tie})|], so it decided {decision}.',
    (context, node, ...[a, r, tie, value]) =>
      String(reportsOf(context.run, context.tick, node).tally) === String([a, r]) &&
      isCountedDecision(context, node, Boolean(tie), value),
  ),
  sentence(
    '{node} counted {counts}[ ({no majority})|], so it decided {decision}.',
    (context, node, ...[counts, tie, value]) =>
      areCounts(counts, reportsOf(context.run, context.tick, node).votes) &&
      isCountedDecision(context, node, Boolean(tie), value),
  ),
  sentence(
    '{node} found [a|{no}] majority, so it decided {decision}.',
    (context, node, tie, value) => isCountedDecision(context, node, Boolean(tie), value),
  ),
  sentence('It counted {counts}.', ({ run, tick, node = -1 }, counts) =>
    areCounts(counts, reportsOf(run, tick, node).votes),
  ),
  sentence(
    '{number} of {number} loyal lieutenant[s|] [has|have] decided.',
    ({ run, tick }, count, all) => {
      const loyal = loyalLieutenants(run, tick);
      return (
        all === loyal.length && count === loyal.filter((node) => decisionOf(run, tick, node)).length
      );
    },
  ),

  fact(
    'a label names the round of a message or a decision, and else the time if that matters',
    ({ story }, run, expect) => {
      for (const { label = '', tick, text } of story) {
        if (!label.startsWith('round'))
          expect(
            isUntimed(run) ? label === '' : label === 'start' ? tick === 0 : isTime(label, tick),
            true,
            text,
          );
        else if (!/ordered|sent the order|decided|vector/.test(text))
          expect(
            run.events.some(
              (one) => one.tick === tick && one.path.length > 0 && `round ${one.round}` === label,
            ) ||
              run.messages.some(
                (one) => isShownAt(run, one, tick) && `round ${one.round}` === label,
              ),
            true,
            text,
          );
      }
    },
  ),
  fact('a round is announced before its first message is reported', ({ story }, _, expect) => {
    story.forEach(({ label = '', text }, i) => {
      const round = Number(label.match(/^round (\d+)/)?.[1]);
      const isAnnounced = story
        .slice(0, i + 1)
        .some((one) => one.text.startsWith(`Round ${round}`) || one.text === OVERLAP);
      if (round > 1 && !/decided|computed the vector/.test(text)) expect(isAnnounced, true, text);
    });
  }),
  fact('the Story says at most once that the rounds overlap', ({ story }, _, expect) =>
    expect(story.filter(({ text }) => text === OVERLAP).length <= 1, true),
  ),
  fact('the headline is not older than the last decision', ({ passages, tick }, run, expect) => {
    const headline = passages.find(({ view }) => view === 'headline');
    const decided = (/** @type {number} */ at) =>
      loyalLieutenants(run, at).filter((node) => decisionOf(run, at, node)).length;
    expect(decided(Number(headline?.tick)), decided(tick), headline?.text);
  }),
];

/** @type {(context: Context, value: string) => boolean} */
const hasSomebodyDecided = (context, value) =>
  lieutenantsOf(context.run).some((node) => hasDecided(context, node, value));

const end = [
  sentence(
    'The loyal lieutenants made different decisions.',
    (context) =>
      valuesOf(context.run).filter((value) => hasSomebodyDecided(context, value)).length > 1,
  ),
  sentence(
    'At least one loyal lieutenant did not follow the loyal commander’s order.',
    (context) =>
      !context.run.faultyAtStart.includes(COMMANDER) &&
      valuesOf(context.run).some(
        (value) => value !== orderOf(context.run) && hasSomebodyDecided(context, value),
      ),
  ),
  sentence(
    'The loyal lieutenants decided {decision}, following the commander’s order.',
    (context, value) =>
      allDecide(context, value) &&
      value === orderOf(context.run) &&
      context.run.correct.includes(COMMANDER),
  ),
  sentence('The loyal [generals|lieutenants] decided {decision}.', allDecide),
  sentence('The commander was a traitor.', ({ run }) => run.faultyAtStart.includes(COMMANDER)),
  sentence(
    'The commander became a traitor during the run.',
    ({ run }) => !run.faultyAtStart.includes(COMMANDER) && run.everChosen.includes(COMMANDER),
  ),
  sentence('The commander has crashed.', ({ run, tick }) => run.isCrashed(tick, COMMANDER)),
  sentence(
    'Every [lieutenant|general] was a traitor or had crashed.',
    ({ run }) => correctLieutenants(run).length === 0,
  ),
  sentence(
    'The loyal [lieutenants|generals] made these decisions: {counts}.',
    ({ run, tick }, counts) =>
      areCounts(
        counts,
        correctLieutenants(run).flatMap((node) => decisionOf(run, tick, node) ?? []),
      ),
  ),
  sentence(
    '{node} decided {decision}, but {node} decided {decision}.',
    (context, one, value, other, otherValue) =>
      value !== otherValue &&
      hasDecided(context, one, value) &&
      hasDecided(context, other, otherValue),
  ),
  sentence(
    'The commander was loyal and gave {order}, but {node} decided {decision}.',
    (context, order, node, value) =>
      order === orderOf(context.run) &&
      order !== value &&
      !context.run.faultyAtStart.includes(COMMANDER) &&
      hasDecided(context, node, value),
  ),
];

const assumptions = [
  ...assumptionOracles(['om', 'om-all', 'sm'], {
    'The generals must decide by the rule of OM instead of counting every message.': isFlat,
    'All messages must arrive before the time limit.': (run) =>
      run.all('cut').length > 0 ||
      (isLockstep(run) && 1000 * parseFloat(run.settings.until) <= depthOf(run) * roundLength(run)),
  }),
  sentence(
    'Tolerating {number} traitor[s|] requires at least {number} generals.',
    ({ run }, traitors, needed) =>
      traitors === traitorsOf(run) && needed === 3 * traitors + 1 && run.nodes.length < needed,
  ),
  sentence(
    'OM({number}) needs at least {number} generals to tolerate {number} traitor[s|].',
    ({ run }, ...[m, needed, traitors]) =>
      // If every general observes, a smaller army need not fail.
      !allObserve(run) &&
      m === depthOf(run) &&
      traitors === traitorsOf(run) &&
      needed === 2 * traitors + m + 1 &&
      run.nodes.length < needed,
  ),
  sentence(
    '{OM|SM}({number}) tolerates [no|at most {number}] traitor[s|], but this run had {number}{ by the time it failed|}.',
    ({ run }, ...[name, m, tolerated = 0, traitors, failure]) =>
      Boolean(failure) === run.report.violations.length > 0 &&
      run.algorithm.startsWith(name.toLowerCase()) &&
      m === depthOf(run) &&
      tolerated === m &&
      traitors === traitorsOf(run) &&
      traitors > m,
  ),
  sentence('The message arrived too late to be counted.', ({ run, tick, row, message }) => {
    const id = row === undefined ? message : run.events[row].message;
    if (id === undefined) return run.messages.some(({ isLate, ended }) => isLate && ended === tick);
    return run.messages[id].isLate && run.messages[id].ended <= tick;
  }),
  fact('the Story reports a late message', ({ story }, run, expect) =>
    expect(
      story.some(({ text }) => text.includes('too late to be counted')),
      run.messages.some(({ isLate }) => isLate),
    ),
  ),
  sentence(
    'A crashed general counts as a traitor.',
    ({ run }) => traitorsOf(run) > untilViolation(run).everChosen.length,
  ),
  sentence(
    'No property was violated, but this algorithm needs more {generals|rounds} to tolerate {number} traitor[s|].',
    ({ run }, what, traitors) =>
      !allObserve(run) &&
      run.report.violations.length === 0 &&
      traitors === traitorsOf(run) &&
      hasTwoLoyal(run) &&
      (what === 'generals' ? hasTooFewGenerals(run) : traitorsOf(run) > depthOf(run)),
  ),
  fact(
    'the ending says if there are too many traitors or too few generals',
    (moment, run, expect) => {
      const text = assumptionsTextIn(moment);
      if (moment.tick < run.end) return;
      if (run.report.violations.length === 0 && !hasTwoLoyal(run)) return;
      const isBeyond = hasTooFewGenerals(run) || traitorsOf(run) > depthOf(run);
      expect(
        text.startsWith('No property was violated'),
        isBeyond && run.report.violations.length === 0,
      );
      expect(/at least \d+ generals/.test(text), hasTooFewGenerals(run), 'too few generals');
      expect(/tolerates/.test(text), traitorsOf(run) > depthOf(run), 'too many traitors');
    },
  ),
  fact(
    'by Theorem 1, a run with a violation does not meet some assumption',
    (moment, run, expect) => {
      if (moment.tick === run.end && run.report.violations.length > 0)
        expect(/assumption/.test(assumptionsTextIn(moment)), true);
    },
  ),
];

/** A badge that is green at the end must be true by its own definition. */
const definitions = [
  sentence('No two loyal lieutenants decide differently.', ({ run, tick, verdict }) => {
    const decisions = correctLieutenants(run).flatMap((node) => decisionOf(run, tick, node) ?? []);
    return verdict !== 'held' || new Set(decisions).size <= 1;
  }),
  sentence(
    'No loyal lieutenant decides against a loyal commander’s order.',
    ({ run, tick, verdict }) =>
      verdict !== 'held' ||
      correctLieutenants(run).every((node) =>
        [undefined, orderOf(run)].includes(decisionOf(run, tick, node)),
      ),
  ),
  sentence(
    'Every loyal lieutenant decides, unless it crashes permanently.',
    ({ run, tick, verdict }) =>
      verdict !== 'held' ||
      loyalLieutenants(run, tick).every(
        (node) => run.faulty.includes(node) || decisionOf(run, tick, node),
      ),
  ),
  sentence(
    'In this run, the commander is a traitor or has crashed, or no loyal lieutenant has decided.',
    ({ run, tick }) =>
      run.everChosen.includes(COMMANDER) ||
      run.all('crash').some(({ node }) => node === COMMANDER) ||
      !correctLieutenants(run).some((node) => decisionOf(run, tick, node)),
  ),
];

const events = [
  ofNode('{node} became a traitor.', 'corrupt'),
  ofNode('{node} became loyal, but still counts as a traitor in the verdicts.', 'restore'),
  ofPair('A message from {node} to {node} came too late.', 'cut'),
  sentence('{node} decided {decision}.', (context, node, value) =>
    happened(context, 'decide', { node, value }),
  ),
  ofPair('A messenger set out from {node} to {node} with the message “{value}”.', 'depart'),
  sentence('{node} told {node}: “{text}”.', (context, node, peer, quotation) =>
    happened(context, 'send', { node, peer }, (event) =>
      isQuoted(context.run, quotation, {
        ...context.run.messages[event.message],
        value: valueSent(context, event),
      }),
    ),
  ),
  sentence('The full report was: “{text}”.', (context, quotation) => {
    const { run, event } = context;
    const message = run.messages[event.message];
    const value = event.kind === 'send' ? valueSent(context, event) : message.value;
    return isQuoted(run, quotation, { ...message, value });
  }),
  sentence('{node} heard from {node}: “{text}”.', (context, node, peer, quotation) =>
    happened(context, 'arrive', { node, peer }, ({ message }) =>
      isQuoted(context.run, quotation, context.run.messages[message]),
    ),
  ),
];

export const oracles = [...start, ...rounds, ...end, ...assumptions, ...definitions, ...events];
