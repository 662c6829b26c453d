// The parts of the Story that all algorithms have: lies, limits, the assumptions about the network,
// and what the Story must not leave out.

import { ticksIn } from '../../record.js';
import { areNodes, fact, labels, sentence } from '../oracle.js';

/** @import { Event, Message, RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/**
 * A word by which the Story reports each kind of fault.
 * @type {Record<string, RegExp>}
 */
const FAULT_WORDS = {
  crash: /crashed/,
  restart: /restarted/,
  corrupt: /became|took over/,
  restore: /became|stopped/,
  partition: /partition/,
  cut_link: /lost their connection/,
  heal: /repaired/,
  drop: /dropped/,
  delay: /delayed/,
  duplicate: /duplicated/,
  inject: /injected/,
  fire_early: /fired early/,
  win: /chosen to win/,
  publish: /told to publish/,
  offline: /offline/,
};

/**
 * The events of some kinds whose node is honest at that moment, and has never been Byzantine before.
 * @param {RunRecord} run
 * @param {...string} kinds
 */
const ofHonest = (run, ...kinds) =>
  run
    .all(...kinds)
    .filter(({ node }) => !run.faultyAtStart.includes(node))
    .filter(
      ({ node, row }) => !run.all('corrupt').some((one) => one.node === node && one.row < row),
    );

/** @param {RunRecord} run */
const losesAtRandom = ({ settings }) => Number(settings.loss) > 0 || Number(settings.miss) > 0;

/** @param {RunRecord} run */
function isConnected({ edges, nodes }) {
  const reached = new Set([0]);
  for (const node of reached)
    for (const ends of edges ?? [nodes])
      if (ends.includes(node)) for (const end of ends) if (end < nodes.length) reached.add(end);
  return reached.size === nodes.length;
}

/**
 * The sentences about assumptions, each with the test of whether a run does not meet it.
 * @typedef {Record<string, (run: RunRecord) => unknown>} Assumptions
 * @type {Assumptions}
 */
const NETWORK_ASSUMPTIONS = {
  'The network must stay connected, and no connection may be cut.': (run) =>
    !isConnected(run) || run.all('partition', 'cut_link').length > 0,
  'No participant may go offline temporarily.': (run) =>
    ofHonest(run, 'offline', 'restart').length > 0,
  'No message may be lost.': (run) =>
    Number(run.settings.miss) > 0 ||
    ofHonest(run, 'drop', ...(Number(run.settings.loss) > 0 ? ['lose'] : [])).length > 0,
  'No message may be changed or forged in transit.': (run) =>
    ofHonest(run, 'alter', 'inject').length > 0,
};

/**
 * The events and the faulty nodes of a run up to its last violation, for which nothing later may be
 * blamed. In lockstep, a message that was sent by then has missed its round, whenever its fate is recorded.
 * @param {RunRecord} run
 * @returns {RunRecord}
 */
export function untilViolation(run) {
  /** @type {{ ms: number }[]} */
  const violations = run.report.violations;
  if (violations.length === 0) return run;
  const end = Math.max(...violations.map(({ ms }) => ticksIn(ms)));
  /** @param {Event} event */
  const startOf = ({ tick, message }) =>
    run.settings.messengers === 'lockstep' && message !== null
      ? run.messages[message].events[0].tick
      : tick;
  /** @param {string[]} kinds */
  const all = (...kinds) => run.all(...kinds).filter((event) => startOf(event) <= end);
  const everChosen = run.everChosen.filter(
    (node) => run.faultyAtStart.includes(node) || all('corrupt').some((one) => one.node === node),
  );
  const faulty = run.nodes.filter((node) => everChosen.includes(node) || run.isCrashed(end, node));
  const correct = run.nodes.filter((node) => !faulty.includes(node));
  return { ...run, end, all, everChosen, faulty, correct };
}

/** A lottery whose winners are all chosen has assumptions of its own. */
const modelOf = ({ algorithm, settings }) => (settings.draw === 'manual' ? 'manual' : algorithm);

/**
 * The badge of a violation states these assumptions if and only if the run had broken them by then.
 * @param {string[]} algorithms that have a theorem
 * @param {Assumptions} assumptions
 */
export const assumptionOracles = (algorithms, assumptions) => [
  ...Object.entries(assumptions).map(([text, isUnmet]) =>
    sentence(text, ({ run }) => algorithms.includes(modelOf(run)) && isUnmet(untilViolation(run))),
  ),
  fact(`a violation lists the unmet assumptions of ${algorithms}`, ({ passages }, run, expect) => {
    if (!algorithms.includes(modelOf(run))) return;
    for (const badge of passages.filter(({ verdict }) => verdict === 'violated'))
      for (const [text, isUnmet] of Object.entries(assumptions))
        expect(badge.text.includes(text), Boolean(isUnmet(untilViolation(run))), text);
  }),
];

/**
 * Whether the run has ended at a limit, or a property was not met by it.
 * @param {Context} context
 * @param {string} code
 * @param {(limit: any) => boolean} [fits]
 */
const endsAt = ({ run, tick }, code, fits = () => true) =>
  tick === run.end && run.report.limit?.code === code && fits(run.report.limit);

/** @type {(run: RunRecord, event: Event) => boolean} */
const isLie = (run, { message }) => run.messages[message].deviates;

/** @param {Message} message */
const hasArrived = ({ outcome }) => ['arrive', 'late', 'reject', 'handle'].includes(outcome);

/**
 * Whether a lie has been sent, and has arrived unless the passage says that it has not.
 * @param {Context} context
 * @param {unknown[]} said its sender, its receiver, its value, and the value that it should have
 * @param {(message: Message) => boolean} [fits]
 */
export function isLieReported(context, said, fits = () => true) {
  const { run, tick, text } = context;
  /** @type {Message[]} */
  const lies = run.messages
    .filter((one) => one.isLie && one.events[0].tick <= tick && fits(one))
    .filter((one) => String([one.from, one.to, one.value, one.held]) === String(said));
  return lies.some((one) => hasArrived(one) !== text.includes('never arrived'));
}

/** @type {(context: Context, count: number, faulty?: number) => boolean} */
function isTitle({ run }, count, faulty) {
  // A title is shown throughout the run, so it must count the nodes that become faulty later, too.
  const mayOmit = run.everChosen.length === 0 || run.scenario.includes('corrupt-');
  return count === run.nodes.length && (faulty ? faulty === run.everChosen.length : mayOmit);
}

export const oracles = [
  sentence('{number} general[s|][, {number} traitor[s|]|]', isTitle),
  sentence('Majority of [all nodes|neighbours]: {number} node[s|][, {number} faulty|]', isTitle),
  sentence(
    'Blockchain: {number} miner[s|][, with {an} attacker|, with {number} attackers|]',
    (context, count, one, several) => isTitle(context, count, one ? 1 : several),
  ),
  sentence(
    'There [is|are] {number} [general|node][s|].',
    ({ run }, count) => count === run.nodes.length,
  ),
  sentence('{nodes} [is|are] faulty.', ({ run }, nodes) => areNodes(nodes, run.faultyAtStart)),
  sentence('{node} became honest, but still counts as faulty.', ({ run, tick }, node) => {
    return run.at(tick, 'restore').some((one) => one.node === node) && run.faulty.includes(node);
  }),
  sentence(
    '{node} lied: it told {node} {value} instead of {value}[, which never arrived|].',
    (context, ...said) => isLieReported(context, said),
  ),
  sentence(
    'This happens {number} more time[s|] with the same sender and receiver.',
    ({ run, event }, count) => {
      const alike = run
        .all(event.kind)
        .filter(({ node, peer }) => node === event.node && peer === event.peer)
        .filter(({ kind, value }) => kind !== 'alter' || value === event.value);
      return alike.filter((one) => one.kind !== 'alter' || !isLie(run, one)).length === count + 1;
    },
  ),
  sentence(
    'The Story omits {number} more event[s|] of this kind.',
    ({ run, event }, count) =>
      run.all(event.kind).filter(({ row }) => row > event.row).length === count,
  ),
  sentence(
    'In the whole run, {number} messages are lost.',
    ({ run }, count) => run.all('lose').length === count,
  ),
  sentence(
    'In the whole run, nodes go offline {number} times.',
    ({ run }, count) => run.all('offline').length === count,
  ),
  fact(
    'the Story does not give the first of many random faults as the only one',
    ({ story }, run, expect) => {
      const text = story.map((entry) => entry.text).join(' ');
      expect(/messages are lost/.test(text), losesAtRandom(run) && run.all('lose').length > 1);
      expect(/nodes go offline/.test(text), run.all('offline').length > 1);
    },
  ),
  sentence('The run ends at its time limit of {number} ms.', (context, ms) =>
    endsAt(context, 'until', (limit) => limit.ms === ms && context.run.end <= ticksIn(ms)),
  ),
  sentence('The run ends at its limit of {number} round[s|].', (context, rounds) =>
    endsAt(context, 'rounds', () => Number(context.run.settings.rounds) === rounds),
  ),
  sentence(
    'This is still the case after {number} round[s|].',
    ({ run, tick }, rounds) => tick === run.end && Number(run.settings.rounds) === rounds,
  ),
  sentence('The run ends at its block limit.', (context) =>
    ['blocks', 'race'].some((code) => endsAt(context, code)),
  ),
  sentence(
    'The whole run uses {number} message[s|].',
    ({ run }, count) => run.all('send').length === count,
  ),
  sentence('The run is over.', ({ run, tick }) => tick === run.end),
  ...labels(
    'This run breaks [an assumption of the algorithm|several of the algorithm’s assumptions]:',
  ),
  ...assumptionOracles(['om', 'om-all', 'sm', 'ben-or', 'manual'], NETWORK_ASSUMPTIONS),

  fact('a headline is one sentence of at most 100 characters', ({ passages }, _, expect) => {
    for (const { view, text: inTerms, shownText: text = inTerms } of passages) {
      const [first] = text.split(/(?<=\S[.?!]) /);
      if (view === 'headline') expect(text, first);
      // After a step with an arrow key, the first sentence about an event is the headline.
      if (view === 'headline' || view === 'event') expect(first.length <= 100, true, first);
    }
  }),
  fact('only a run with a violation has words that presuppose one', ({ story }, run, expect) => {
    if (run.report.violations.length > 0) return;
    for (const { text } of story) expect(/\bfail|was cheated|is violated/.test(text), false, text);
  }),
  fact('no sentence ends with a number where the next begins with one', ({ story }, _, expect) => {
    for (const { text: inTerms, shownText: text = inTerms } of story)
      expect(/\d\. \d/.test(text), false, text);
  }),
  fact('the Story is in the order of time, from the start to the end', ({ story }, run, expect) => {
    const ticks = story.map(({ tick }) => tick);
    expect(ticks, [0, ...ticks.slice(1, -1).sort((a, b) => a - b), run.end]);
  }),
  fact(
    'the Story has the crashes and restarts of a node in their order',
    ({ story }, run, expect) => {
      const told = story.flatMap(({ text }) => {
        const [, name, verb] = text.match(/^(?:The commander|\w+ (\d+)) (crash|restart)ed\./) ?? [];
        return verb ? { node: Number(name ?? 0), kind: verb } : [];
      });
      const happened = run.all('crash', 'restart');
      if (told.length !== happened.length) return;
      const kindsOf = (all, id) => all.filter(({ node }) => node === id).map(({ kind }) => kind);
      for (const { node } of told) expect(kindsOf(told, node), kindsOf(happened, node), node);
    },
  ),
  fact('no entry of the Story repeats the one before it', ({ story }, _, expect) => {
    story.slice(1).forEach(({ text }, i) => expect(text === story[i].text, false, text));
  }),
  fact('the Story reports the first fault of each kind', ({ story }, run, expect) => {
    /** @type {(event: Event | undefined, word: RegExp) => void} */
    const expectReport = (event, word) =>
      event &&
      expect(
        story.some(({ tick, text }) => tick === event.tick && word.test(text)),
        true,
        event.kind,
      );
    for (const [kind, word] of Object.entries(FAULT_WORDS)) expectReport(run.all(kind)[0], word);
    expectReport(
      run.all('alter').find((event) => !isLie(run, event)),
      /changed/,
    );
  }),
  fact('the Story reports the first lie', ({ story, followed }, run, expect) => {
    const lies = run.messages.filter((one) => one.deviates && one.departed < Infinity);
    if (lies.length === 0 || ['lottery', 'gossip'].includes(run.algorithm)) return;
    // If the stage follows one node, a lie to that node takes precedence.
    const drawn = lies.filter(({ isLie, to }) => isLie && to === followed);
    const [first] = (drawn.length > 0 ? drawn : lies).sort((a, b) => a.departed - b.departed);
    const report = story.find(
      ({ text }) =>
        / lied\b|commander (ordered|gave|sent the order|signed|is a traitor)/i.test(text) &&
        ((first.from === 0 && run.algorithm !== 'om-all') || / lied\b/.test(text)),
    );
    expect(report !== undefined && report.tick <= first.ended, true, `message ${first.id}`);
  }),
];
