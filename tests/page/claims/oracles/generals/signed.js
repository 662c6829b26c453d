// The claims that only SM(m) makes, and its random scenarios. It shares all others with OM(m).

import { randomFaults } from '../../faults.js';
import { strategiesOf } from '../../strategies.js';
import { areNodes, colourOf, fact, labels, sentence, take } from '../oracle.js';
import { aboutMessage } from '../shared/details.js';
import { happened, valueSent } from '../shared/events.js';
import { acceptedBy, chainOf, forgedIn, hasBetrayed, messagesAt, setIn, setOf } from './chains.js';
import { isNextInInbox } from './details.js';
import { inTable } from './graph.js';
import { oracles as generals } from './index.js';
import { isLabelled, orderedTo } from './story.js';
import { COMMANDER, decisionOf, depthOf, lieutenantsOf } from './votes.js';

/** @import { RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/** @type {(run: RunRecord, tick: number, node: number) => boolean} */
const hasRejectedForgery = (run, tick, node) =>
  messagesAt(run, tick, node, 'reject').some((one) => forgedIn(run, one) !== undefined);

/** @type {(context: Context, text: string) => boolean} */
const isSet = ({ run, tick, node = -1 }, text) =>
  String(setIn(text)) === String(setOf(run, tick, node));

/**
 * Whether a lieutenant has `count` orders, and has decided the value that follows from them.
 * @type {(context: Context, count: number, value: string) => boolean}
 */
function isChoice({ run, tick, node = -1 }, count, value) {
  const orders = setOf(run, tick, node);
  return (
    orders.length === count &&
    value === (count === 1 ? orders[0] : 'r') &&
    decisionOf(run, tick, node) === value
  );
}

/**
 * The message that has brought a loyal lieutenant a new order at the moment of a sentence.
 * @type {(context: Context, node: number) => import('../../record.js').Message[]}
 */
const justAccepted = (context, node) =>
  acceptedBy(context.run, context.tick, node).filter(({ ended }) => ended === context.tick);

const story = [
  sentence(
    'The commander signed the order to {value} and sent it to [everyone|{nodes}].',
    (context, value, nodes) =>
      isLabelled(context, 1) &&
      areNodes(nodes ?? lieutenantsOf(context.run), orderedTo(context, value)),
  ),
  sentence('The commander signed two different orders.', (context) =>
    ['a', 'r'].every((value) => orderedTo(context, value).length > 0),
  ),
  sentence(
    'Round {number}: each lieutenant that received a new order signs it and passes it on.',
    (context, round) =>
      isLabelled(context, round) &&
      context.run
        .at(context.tick, 'send', 'withhold')
        .some(
          (one) =>
            one.round === round &&
            acceptedBy(context.run, context.tick, one.node).some(
              (order) => order.round === round - 1,
            ),
        ),
  ),
  sentence(
    '{node} accepted the lie {chain}, because traitors can sign for each other.',
    (context, node, chain) =>
      justAccepted(context, node).some(
        (one) =>
          chainOf(one) === chain &&
          one.isLie &&
          one.path.length > 1 &&
          one.path.every((id) => hasBetrayed(context.run, one.events[0].row, id)),
      ),
  ),
  sentence(
    '{node} holds two conflicting signed orders, which proves that the commander {is|was} a traitor.',
    (context, node, verb) => {
      const { run, tick } = context;
      return (
        setOf(run, tick, node).length === 2 &&
        justAccepted(context, node).some(({ events }) =>
          hasBetrayed(run, Number(events.at(-1)?.row), COMMANDER),
        ) &&
        run.isByzantine(tick, COMMANDER) === (verb === 'is')
      );
    },
  ),
  ...['accepted no order', 'accepted exactly one order', 'two conflicting orders'].map(
    (words, count) =>
      sentence(
        `{node} had ${words}, so it decided to {value}.`,
        (context, node, value) =>
          isChoice({ ...context, node }, count, value) &&
          isLabelled(context, depthOf(context.run) + 1) &&
          happened(context, 'decide', { node, value }),
      ),
  ),
  fact('the Story reports the first forgery, accepted lie and proof', ({ story }, run, expect) => {
    const accepted = lieutenantsOf(run).map((node) => acceptedBy(run, run.end, node));
    /** @type {(messages: RunRecord['messages']) => typeof messages} */
    const toLoyal = (messages) => messages.filter(({ ended, to }) => !run.isByzantine(ended, to));
    for (const [words, messages] of Object.entries({
      'is forged': run.messages.filter(
        (one) => one.outcome === 'reject' && forgedIn(run, one) !== undefined,
      ),
      'accepted the lie': toLoyal(accepted.flat().filter(({ isLie, round }) => isLie && round > 1)),
      proves: toLoyal(accepted.flatMap((own) => own.slice(1))),
    })) {
      const entry = story.find(({ text }) => text.includes(words));
      expect(entry?.tick ?? Infinity, Math.min(...messages.map(({ ended }) => ended)), words);
    }
  }),
  fact('no text of SM(m) speaks of votes', ({ story, passages, pictures }, _, expect) => {
    for (const { text = '' } of [...story, ...passages, ...Object.values(pictures).flat()])
      expect(/\bOM\b|vote|majorit/i.test(text), false, text);
  }),
];

const events = [
  sentence('{node} sent {chain} to {node}.', (context, node, chain, peer) =>
    happened(
      context,
      'send',
      { node, peer },
      (event) => chainOf({ ...event, value: valueSent(context, event) }) === chain,
    ),
  ),
  sentence('{node} received {chain} with valid signatures.', (context, node, chain) =>
    happened(
      context,
      'arrive',
      { node },
      (event) =>
        chainOf(event) === chain &&
        forgedIn(context.run, context.run.messages[event.message]) === undefined,
    ),
  ),
  sentence(
    '{node} rejected {chain}, because {node}’s signature is forged.',
    (context, node, chain, signer) =>
      happened(context, 'reject', { node }, (event) => {
        const message = context.run.messages[event.message];
        return chainOf(message) === chain && forgedIn(context.run, message) === signer;
      }),
  ),
  sentence('{node} added {value} to its set V.', (context, node, value) =>
    justAccepted(context, node).some((one) => one.value === value),
  ),
];

const details = [
  sentence('{set}[,|]', isSet),
  sentence(
    'It has accepted [no order|{chain}[ and {chain}|]], so {set}.',
    (context, one, other, set) =>
      isSet(context, set) &&
      String([one, other].filter(Boolean)) ===
        String(acceptedBy(context.run, context.tick, Number(context.node)).map(chainOf)),
  ),
  ...['Without an order, it', 'It obeys this order and', 'It cannot obey both, so it'].map(
    (words, count) =>
      sentence(`${words} decides to {value}.`, (context, value) => isChoice(context, count, value)),
  ),
  sentence('has rejected a forgery[,|]', ({ run, tick, node = -1 }) =>
    hasRejectedForgery(run, tick, node),
  ),
  aboutMessage(
    'Signed message: {chain}',
    (message, _, chain) => message.outcome !== 'withhold' && chainOf(message) === chain,
  ),
  aboutMessage(
    'Forged signature: {node}',
    (message, { run }, signer) => forgedIn(run, message) === signer,
  ),
  sentence('{node}: {chain}{ rejected| too late|}', (context, from, chain, remark) =>
    isNextInInbox(context, from, remark, (message) => chainOf(message) === chain),
  ),
];

const pictures = [
  fact(
    'a rider has a seal for each signer, and the forged one is broken',
    ({ pictures: { stage } }, run, expect) => {
      for (const id of new Set(stage.flatMap(({ data }) => data.message ?? []))) {
        const message = run.messages[id];
        expect(
          take(stage, /^seal/, ({ data }) => data.message === id).map(({ style }) => style),
          message.path.map((signer) =>
            signer === forgedIn(run, message) ? 'seal-broken' : 'seal',
          ),
          `message ${id}`,
        );
      }
    },
  ),
  fact(
    'a loyal tent shows its V, and whether it has rejected a forgery',
    ({ pictures: { stage }, tick }, run, expect) => {
      const hasTents = stage.some(({ style }) => style === 'canvas');
      for (const node of run.nodes) {
        const own = take(stage, /./, ({ data }) => data.set === node);
        const isShown = hasTents && node !== COMMANDER && !run.isByzantine(tick, node);
        const orders = isShown ? setOf(run, tick, node) : [];
        expect(
          own.flatMap((mark) => (mark.text ? setIn(mark.text) : (colourOf(mark) ?? []))),
          orders,
          `general ${node}`,
        );
        for (const mark of own.filter(colourOf)) expect(orders.includes(colourOf(mark)), true);
        expect(
          own.some(({ style }) => style === 'seal-broken'),
          isShown && hasRejectedForgery(run, tick, node),
          `the seal of general ${node}`,
        );
      }
    },
  ),
  inTable('a loyal lieutenant’s row has its V', ({ marks, loyal, rowAt }, run, expect, tick) =>
    expect(
      take(marks, /^graph-count$/).map((mark) => [rowAt(mark), setIn(mark.text)]),
      loyal.map((id) => [id, setOf(run, tick, id)]),
    ),
  ),
  sentence('[the order|orders] with {number} signature[s|]', ({ run, mark }, count) =>
    run.messages.every(({ round, path }) => round !== mark?.data.round || path.length === count),
  ),
  sentence('rejected forgery', ({ run }) =>
    run.nodes.some((node) => hasRejectedForgery(run, run.end, node)),
  ),
  ...labels(
    'signature',
    'A:0:1 is signed by 0, then 1',
    '[V|beside a tent]: accepted orders',
    'valid orders',
    '0: commander',
  ),
];

export const oracles = [...story, ...events, ...details, ...pictures, ...generals];

const STRATEGIES = strategiesOf('sm');

/** @param {import('../../../support/random.js').Pick} pick */
export function randomScenario(pick) {
  const n = pick(pick(1, 2), 3, 3, 4, 4, 4, 4, 5, 5, 5, 6, 7, 9, pick(14, 20, 44));
  const m = Math.max(0, Math.min(n - 2, pick(0, 1, 1, 2, 2, 3, 11)));
  const last = n - 1;
  const traitors = pick(
    '',
    '&t=1',
    '&t=2',
    '&t=3&faulty=random',
    '&faulty=0',
    `&faulty=0,${last}`,
    `&faulty=0,${last}`,
  );
  const says = () => `says-${pick('a', 'r')}`;
  /** @type {(from: number, to: number) => string} */
  const injection = (from, to) =>
    `inject-${from}-to-${to}-via-0${from === 0 ? '' : `-${from}`}-${says()}`;
  const lies = [
    `alter-0-to-1-round-1-${says()}`,
    `alter-${last}-to-1-round-2-${says()}`,
    `alter-${last}-to-2-via-0-1-${last}-${says()}`,
  ].slice(0, n < 2 ? 0 : m + 1);
  const faults = randomFaults(pick, { n, ms: 12 * (m + 1), values: ['a', 'r'], injection });
  const chosen = `honest&schedule=${[...lies, ...pick([], ['restore-0-at-1ms'], [`${injection(last, 1)}-at-0ms`])]}`;
  const strategy = pick(...STRATEGIES) + faults;
  return (
    `v=2&alg=sm&n=${n}&m=${m}${traitors}&strategy=${pick(strategy, strategy, strategy, chosen)}` +
    pick('', '', '&order=retreat', '&order=random') +
    pick('', '', '', '&jitter=0', '&jitter=0.9')
  );
}
