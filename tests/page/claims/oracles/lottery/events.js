// The sentences about single events of a lottery.

import { fact, isTime } from '../oracle.js';
import { claim, forkOf, isIn, lotteryOf, placeOf } from './lottery.js';

/** @import { Event, RunRecord } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

const VERSION = String.raw`(?:version \w|a forged version) of payment \d+`;
const PAYMENTS = String.raw`(?:a list of|a request for|a response with) \d+ (?:new )?payments?`;
/** A placeholder for the content of any message. */
const CONTENT = String.raw`{${VERSION}|${PAYMENTS}|(?:a request for )?block \w+|a (?:hello|ping|pong|goodbye)}`;

/**
 * How a sentence must name the payment of an event.
 * @param {RunRecord} run
 * @param {Event} event
 */
function versionIn(run, { subject, value, held, kind, message }) {
  // What the schedule alters in the message of an attacker counts as the attacker's own lie.
  const { isLie = false, value: lie = '' } = run.messages[message] ?? {};
  const letter = kind === 'withhold' ? held : isLie ? lie : value;
  const number = lotteryOf(run).payments.indexOf(subject) + 1;
  return `${letter === 't' ? 'a forged version' : `version ${letter}`} of payment ${number}`;
}

/**
 * How a sentence must name the message of an event.
 * @param {RunRecord} run
 * @param {Event} event
 */
function contentOf(run, event) {
  const { messageKind, subject, fields } = event;
  const count = fields.payments?.length;
  const payments = count === 1 ? 'payment' : 'payments';
  const block = `block ${lotteryOf(run).block(subject).name}`;
  const contents = {
    item: versionIn(run, event),
    block,
    block_request: `a request for ${block}`,
    known: `a list of ${count} ${payments}`,
    news: `a list of ${count} new ${payments}`,
    request: `a request for ${count} ${payments}`,
    response: `a response with ${count} ${payments}`,
    bye: 'a goodbye',
  };
  return contents[/** @type {keyof typeof contents} */ (messageKind)] ?? `a ${messageKind}`;
}

/**
 * The events that a sentence may be about: that of its row, or in the Story those of its moment.
 * The entry about an undelivered payment looks back on all messages with that payment.
 * @param {Context} context
 * @param {string} kind
 */
const candidates = ({ run, row, tick, undelivered }, kind) =>
  undelivered
    ? run.upTo(tick, kind).filter(({ subject }) => subject === undelivered)
    : run.at(tick, kind).filter((event) => event.row === (row ?? event.row));

/**
 * A sentence about one kind of event. The first placeholder that is a node is the event's node.
 * @param {string} kind
 * @param {string} pattern
 * @param {(event: Event, run: RunRecord, ...values: any[]) => unknown} [isTrue] gets the other values
 */
const event = (kind, pattern, isTrue = () => true) =>
  claim(pattern, (context, node, ...values) => {
    context.event = candidates(context, kind).find(
      (one) => one.node === node && isTrue(one, context.run, ...values),
    );
    return context.event;
  });

/**
 * A sentence about a message. `{from}`, `{to}` and `{content}` may have any order in its pattern.
 * @param {string} kind
 * @param {string} pattern
 * @param {(event: Event, run: RunRecord, last: string) => unknown} [isTrue] gets the last value
 */
function message(kind, pattern, isTrue = () => true) {
  const names = Array.from(pattern.matchAll(/\{(\w+)\}/g), ([, name]) => name);
  const source = pattern.replace(/\{(from|to)\}/g, '{node}').replace('{content}', CONTENT);
  const oracle = claim(source, (context, ...values) => {
    const { run } = context;
    const said = Object.fromEntries(names.map((name, i) => [name, values[i]]));
    context.event = candidates(context, kind).find((one) => {
      const { from, to } = run.messages[one.message];
      return (
        from === said.from &&
        to === said.to &&
        contentOf(run, one) === said.content.toLowerCase() &&
        isTrue(one, run, values.at(-1))
      );
    });
    return context.event;
  });
  return { ...oracle, name: pattern };
}

/** @type {(event: Event, run: RunRecord, said: string) => boolean} */
const isVersion = (one, run, said) => versionIn(run, one) === said.toLowerCase();

/** @type {(run: RunRecord, event: Event, column: string) => number} */
const amountOf = (run, { subject }, column) =>
  run.column('payments', column)[lotteryOf(run).payments.indexOf(subject)];

/** @type {(event: Event, run: RunRecord, number: number) => boolean} */
const isPayment = ({ subject }, run, number) => lotteryOf(run).payments[number - 1] === subject;

/** @param {Event} event of the kind `produce`, which has the last version that the client has made */
const hasTwoVersions = ({ value }) => value === 'b';

const messages = [
  message('send', '{from} sent {content} to {to}.'),
  message('arrive', '{content} from {from} arrived at {to}.'),
  message('lose', '{content} from {from} to {to} was lost.'),
  message('miss', '{to} was down and missed {content} from {from}.', ({ tick, node }, run) =>
    [tick - 1, tick].some((when) => run.isDown(when, node)),
  ),
  message('reject', '{to} rejected {content} from {from} as invalid.'),
  message('withhold', '{from} should have sent {to} {content}, but sent nothing.'),
  message('cut', 'The run ended before {content} from {from} reached {to}.'),
  message(
    'handle',
    '{to} read {content} from {from}[, {time} after it arrived|].',
    (one, run, time) => !time || isTime(time, one.tick - run.messages[one.message].ended),
  ),
  event(
    'alter',
    'The message from {node} to {node} was changed to ' + `{${VERSION}}.`,
    (one, run, peer, said) => one.peer === peer && isVersion(one, run, said),
  ),
  event('link', '{node} connected to {node}.', (one, _, peer) => one.peer === peer),
  event('unlink', '{node} closed its connection to {node}.', (one, _, peer) => one.peer === peer),
];

/** @type {(run: RunRecord, payment: string) => boolean} */
const hasSpread = (run, payment) => run.all('store').some(({ subject }) => subject === payment);

const payments = [
  claim('Payment {number} did not reach any [node|miner].', (context, number) => {
    const { run, tick } = context;
    context.undelivered = run.upTo(tick, 'produce')[number - 1]?.subject;
    return context.undelivered && !hasSpread(run, context.undelivered);
  }),
  fact('the Story explains the first payment that nobody gets', ({ story }, run, expect) => {
    const { payments: ids } = lotteryOf(run);
    const index = ids.findIndex((id) => !hasSpread(run, id));
    if (index < 0) return;
    const entry = story.find(({ text }) => text.startsWith(`Payment ${index + 1} did not reach`));
    const failed = run.messages.filter(
      ({ events, kind, outcome }) =>
        kind === 'item' && events[0].subject === ids[index] && outcome !== 'arrive',
    );
    expect(entry?.text.split('. ').length, 1 + failed.length, entry?.text);
  }),
  event(
    'produce',
    '{node} made payment {number}[ for an amount of {number}|].',
    (one, run, number, amount = 0) =>
      isPayment(one, run, number) &&
      !hasTwoVersions(one) &&
      amountOf(run, one, 'amount_a') === amount,
  ),
  event(
    'produce',
    '{node} cheated by making two versions of payment {number}, A and B.',
    (one, run, number) => isPayment(one, run, number) && hasTwoVersions(one),
  ),
  event('skip', '{node} did not pay, because it did not have enough money.'),
  event(
    'store',
    `{node} stored {${VERSION}} from {node}.`,
    (one, run, said, peer) => isVersion(one, run, said) && one.peer === peer,
  ),
  event(
    'confirm',
    `{node} confirmed {${VERSION}} with {number} confirmation[s|].`,
    (one, run, said, count) => {
      const { headBefore, needed } = lotteryOf(run);
      const { depth } = placeOf(headBefore(one.row, one.node), one.subject) ?? {};
      return isVersion(one, run, said) && depth === count && count >= needed;
    },
  ),
  event(
    'reverse',
    `{node} had confirmed {${VERSION}}, but its new chain does not contain it.`,
    (one, run, said) => {
      const { version } = placeOf(lotteryOf(run).headBefore(one.row, one.node), one.subject) ?? {};
      return isVersion(one, run, said) && version !== one.value;
    },
  ),
  event(
    'ship',
    `The merchant ({node}) shipped the goods for {${VERSION}}.`,
    (one, run, said) => isVersion(one, run, said) && one.node === lotteryOf(run).merchant,
  ),
];

const chains = [
  event('mine', '{node} mined block {block}.', (one, _, block) => block.id === one.subject),
  event(
    'head',
    '{node} extended its chain to block {block}.',
    (one, run, block) =>
      block.id === one.subject && isIn(lotteryOf(run).headBefore(one.row, one.node), block),
  ),
  event(
    'reorganise',
    '{node} switched to another chain. {number} block[s|] of its old chain no longer count[s|].',
    (one, run, count) => {
      const { headBefore, block } = lotteryOf(run);
      const old = headBefore(one.row, one.node);
      return old.height - forkOf(old, block(one.subject)).height === count;
    },
  ),
  event('corrupt', '{node} became an attacker.'),
  event('restore', '{node} became honest.'),
  event('request', '{node} received a request.'),
];

export const oracles = [...messages, ...payments, ...chains];
