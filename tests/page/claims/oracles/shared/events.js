// The sentences about single events, in the Story, above the stage and in the list of events.

import { areNodes, fact, idsCalled, sentence } from '../oracle.js';

/** @import { Event } from '../../record.js' */
/** @import { Context } from '../oracle.js' */

/**
 * Finds the event that a sentence describes: the one that the passage is about, or else any at its
 * tick. Later sentences of the passage find the event in `context.event`.
 * @param {Context} context
 * @param {string} kind
 * @param {Partial<Event>} [wanted] properties that are undefined do not matter
 * @param {(event: Event) => unknown} [fits]
 */
export function happened(context, kind, wanted = {}, fits = () => true) {
  const { run, tick, row } = context;
  const entries = /** @type {[keyof Event, unknown][]} */ (Object.entries(wanted));
  context.event = run
    .at(tick, kind)
    .filter((event) => row === undefined || event.row === row)
    .filter((event) => entries.every(([key, value]) => value === undefined || event[key] === value))
    .find(fits);
  if (context.event) context.events?.push(context.event);
  return Boolean(context.event);
}

/**
 * An event of one node.
 * @param {string} pattern
 * @param {string} kind
 */
export const ofNode = (pattern, kind) =>
  sentence(pattern, (context, node) => happened(context, kind, { node }));

/**
 * An event between two nodes, of which the pattern names the event's own node first.
 * @param {string} pattern
 * @param {string} kind
 */
export const ofPair = (pattern, kind) =>
  sentence(pattern, (context, node, peer, value) => happened(context, kind, { node, peer, value }));

/**
 * An event of a message, with its value first.
 * @param {string} pattern
 * @param {string} kind
 */
const ofMessage = (pattern, kind) =>
  sentence(pattern, (context, value, node, peer) =>
    happened(context, kind, { node, peer }, (event) => finalValue(context, event) === value),
  );

/** @type {(context: Context, event: Event) => string} */
const finalValue = ({ run }, { message }) => run.messages[message].value;

/**
 * What the sender has put into a message. A fault may alter it later.
 * @type {(context: Context, event: Event) => string}
 */
export const valueSent = ({ run }, { message, value }) =>
  run.messages[message].deviates ? run.messages[message].value : value;

/** @type {(context: Context, node: number, peer: number, value: string) => boolean} */
export const isSent = (context, node, peer, value) =>
  happened(context, 'send', { node, peer }, (event) => valueSent(context, event) === value);

/**
 * A count such as "9 miners" must not include a client.
 * @type {(context: Context, ids: number[]) => boolean}
 */
const namesClients = ({ run, text }, ids) =>
  ids.every((id) => id in run.nodes || idsCalled('client', text).includes(id));

export const oracles = [
  ofNode('{node} crashed.', 'crash'),
  ofNode('{node} restarted.', 'restart'),
  ofNode('{node} became faulty.', 'corrupt'),
  ofNode('{node} went offline.', 'offline'),
  ofNode('{node} came back online.', 'online'),
  ofNode('A timer on {node} fired early[ ({text})|].', 'fire_early'),
  sentence('A partition separated {nodes} from the other nodes.', (context, side) =>
    happened(
      context,
      'partition',
      {},
      (event) => areNodes(side, event.side) && namesClients(context, event.side),
    ),
  ),
  fact('a client is called a client, and no other node is', (moment, run, expect) => {
    const marks = Object.values(moment.pictures).flat();
    const texts = [...moment.story, ...moment.passages, ...marks].map(({ text = '' }) => text);
    for (const text of new Set(texts))
      for (const noun of ['general', 'node', 'miner', 'client'])
        for (const id of idsCalled(noun, text)) expect(noun === 'client', !(id in run.nodes), text);
  }),
  sentence('The broken connections were repaired.', (context) =>
    happened(context, 'heal', {}, ({ row }) =>
      context.run.all('partition', 'cut_link').some((cut) => cut.row < row),
    ),
  ),
  ofPair('{node} and {node} lost their connection.', 'cut_link'),
  ofPair('The message from {node} to {node} was dropped.', 'drop'),
  ofPair('The message from {node} to {node} was delayed.', 'delay'),
  ofPair('The message from {node} to {node} was duplicated.', 'duplicate'),
  ofPair('A message from {node} to {node} was injected.', 'inject'),
  ofPair('The message from {node} to {node} was changed to {value}.', 'alter'),
  ofPair('{node} was down and missed a message from {node}.', 'miss'),
  ofPair('{node} noticed that no message came from {node}.', 'silence'),
  sentence('{node} told {node}: {value}.', isSent),
  sentence('{node} heard {value} from {node}.', (context, node, value, peer) =>
    happened(context, 'arrive', { node, peer, value }),
  ),
  sentence(
    '{node} should have sent {value} to {node}, but sent nothing.',
    (context, node, held, peer) => happened(context, 'withhold', { node, peer, held }),
  ),
  sentence('The commander sent nothing to {node}.', (context, peer) =>
    happened(context, 'withhold', { node: 0, peer }),
  ),
  ofMessage('The message {value} from {node} set out for {node}.', 'depart'),
  ofMessage('The message {value} from {node} to {node} was lost.', 'lose'),
  ofMessage('The run ended before the message {value} from {node} reached {node}.', 'cut'),
  sentence(
    'This is a lie: the message should say {value}.',
    ({ run, event }, held) => run.messages[event?.message]?.isLie && event.held === held,
  ),
];
