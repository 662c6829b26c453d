// The parts of Details that all algorithms have: the role of a node, and the card of a message.

import { isTime, labels, sentence } from '../oracle.js';

/** @import { Message } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/**
 * A sentence about the message of a card.
 * @param {string} pattern
 * @param {(message: Message, context: Context, ...values: any[]) => unknown} isTrue
 */
export const aboutMessage = (pattern, isTrue) =>
  sentence(
    pattern,
    (context, ...values) =>
      context.message !== undefined &&
      isTrue(context.run.messages[context.message], context, ...values),
  );

/**
 * What has become of a message by the moment of the card.
 * @param {string} pattern may name the receiver
 * @param {...string} kinds of its latest event
 */
const outcome = (pattern, ...kinds) =>
  aboutMessage(pattern, ({ events, to }, { tick }, node = to) => {
    const latest = events.findLast((one) => one.tick <= tick && OUTCOMES.includes(one.kind));
    return node === to && kinds.includes(latest?.kind ?? 'none');
  });
const OUTCOMES = [
  'withhold',
  'arrive',
  'late',
  'handle',
  'lose',
  'cut',
  'miss',
  'refuse',
  'reject',
];

/**
 * @param {Context} context
 * @param {number} node
 */
const neighboursOf = ({ run }, node) =>
  (run.edges ?? []).filter((ends) => ends.includes(node)).map(([a, b]) => (a === node ? b : a));

export const oracles = [
  // In a legend, a role is about no node, and says that the run has such a node.
  sentence('{Crashed|It has crashed and is no longer running.}', ({ run, tick, node }) =>
    node === undefined ? run.all('crash').length > 0 : run.isCrashed(tick, node),
  ),
  sentence(
    '{Loyal|Honest}',
    ({ run, tick, node = -1 }) => !run.isCrashed(tick, node) && !run.followsStrategy(tick, node),
  ),
  sentence('{Traitor|Liar|Attacker}', ({ run, tick, node }) =>
    node === undefined ? run.everChosen.length > 0 : run.isByzantine(tick, node),
  ),
  sentence(
    'May crash',
    ({ run, tick, node = -1, view }) =>
      run.settings.strategy === 'crash' && (view === 'legend' || run.followsStrategy(tick, node)),
  ),
  sentence('Neighbours: {[\\d, ]+?}[ …|] ({number} in total)', (context, list, count) => {
    const all = neighboursOf(context, Number(context.node));
    return (
      all.length === count &&
      list.split(', ').every((/** @type {string} */ id) => all.includes(+id))
    );
  }),
  sentence(
    'Neighbours: none',
    (context) => neighboursOf(context, Number(context.node)).length === 0,
  ),

  aboutMessage('{node} to {node}', ({ from, to }, _, one, other) => from === one && to === other),
  aboutMessage('Message in round {number}', ({ round }, _, said) => round === said),
  aboutMessage('Says: {value}', ({ value }, _, said) => value === said),
  aboutMessage(
    'This is a lie: it says {value} instead of {value}.',
    (message, _, value, held) => message.isLie && message.held === held && message.value === value,
  ),
  aboutMessage(
    'This message was changed in transit. It originally said {value}.',
    ({ isLie, held, value }, _, said) => !isLie && held === said && value !== held,
  ),
  aboutMessage('This message was {dropped|delayed|changed} on purpose.', ({ faults }, _, what) =>
    faults.includes({ dropped: 'drop', delayed: 'delay', changed: 'alter' }[what]),
  ),
  aboutMessage(
    'This is a copy. The original message was sent only once.',
    ({ id, from, to, faults }, { run }) =>
      faults.includes('duplicate') &&
      run.messages.some((one) => one.id < id && one.from === from && one.to === to),
  ),
  aboutMessage('This message was injected. The algorithm did not send it.', ({ faults }) =>
    faults.includes('inject'),
  ),
  aboutMessage('This message was injected, not sent by the algorithm.', ({ faults }) =>
    faults.includes('inject'),
  ),
  aboutMessage('Kind: {word}', ({ kind }, _, said) => kind === said),
  ...labels('Timing'),
  aboutMessage('Ready to send: {time}', ({ events }, _, time) => isTime(time, events[0].tick)),
  aboutMessage('Sent: {time}', ({ departed }, _, time) => isTime(time, departed)),
  aboutMessage('Arrived: {time}', ({ events }, _, time) =>
    events.some(
      ({ kind, tick }) =>
        ['arrive', 'late', 'miss', 'refuse', 'reject'].includes(kind) && isTime(time, tick),
    ),
  ),
  aboutMessage('Read: {time}', ({ events }, _, time) => {
    const last = events.findLast(({ kind }) => OUTCOMES.includes(kind));
    return last && ['arrive', 'handle', 'reject'].includes(last.kind) && isTime(time, last.tick);
  }),
  aboutMessage(
    'The message has not been sent yet.',
    ({ departed, events }, { tick }) =>
      tick < departed && !events.some((one) => one.tick <= tick && OUTCOMES.includes(one.kind)),
  ),
  aboutMessage(
    'The message is on its way to {node}.',
    ({ departed, ended, to, faults }, { tick }, node) =>
      departed <= tick && tick < ended && node === to && !faults.includes('drop'),
  ),
  aboutMessage(
    'The message will not reach {node}.',
    ({ ended, to, outcome: last }, { tick }, node) =>
      tick < ended && node === to && ['lose', 'cut'].includes(last),
  ),
  aboutMessage(
    'The message has arrived, but {node} has not read it yet.',
    ({ events, ended, to }, { tick }, node) =>
      node === to && ended <= tick && tick < events[events.length - 1].tick,
  ),
  aboutMessage(
    'The message was delivered.',
    ({ outcome, events, isLate }, { tick }) =>
      !isLate && ['arrive', 'handle'].includes(outcome) && events[events.length - 1].tick <= tick,
  ),
  outcome('The message was lost.', 'lose'),
  outcome('The message was never sent, because the sender stayed silent.', 'withhold'),
  outcome('The run ended before the message was delivered.', 'cut'),
  outcome('{node} was offline and missed the message.', 'miss'),
  outcome('{node} rejected the message as invalid.', 'reject'),
];
