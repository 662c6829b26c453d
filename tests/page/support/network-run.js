/**
 * A small network that can be checked by hand: peers 0 to 3 and the client 4. The client makes one
 * item twice; A goes to peer 0, B to peer 1; peer 2 has B from 1, and peer 3 is offline meanwhile.
 */
import { gossipQueries } from '../../../www/algorithms/gossip/queries.js';
import { handMadeTrace } from './hand-made-trace.js';
import { load, runOf } from './store.js';

/** @import { Run } from '../../../www/trace/run.js' */

const ITEM = 4 * 65536 + 1;
export { ITEM };

/**
 * @param {string} name
 * @param {number} time
 * @param {object} rest
 */
const row = (name, time, rest) => ({ kind: name, time, ...rest });

const MESSAGES = [
  { from: 4, to: 0, value: 0, held: 0, queued: 1000, arrived: 2000, handled: 2600, about: ITEM },
  { from: 4, to: 1, value: 1, held: 1, queued: 1000, arrived: 3000, handled: 3000, about: ITEM },
  {
    from: 1,
    to: 2,
    value: 1,
    held: 1,
    queued: 3000,
    arrived: 4000,
    handled: 4500,
    about: ITEM,
    round: 2,
  },
  {
    from: 2,
    to: 3,
    value: 1,
    held: 1,
    queued: 4500,
    arrived: 5500,
    handled: 5500,
    about: ITEM,
    round: 3,
    outcome: 'missed',
  },
  {
    from: 0,
    to: 2,
    kind: 'ping',
    value: 255,
    held: 255,
    queued: 2100,
    arrived: 4200,
    handled: 4600,
  },
].map((message) => ({
  round: 1,
  phase: 1,
  outcome: 'delivered',
  kind: 'item',
  path: 0,
  bytes: 100,
  contents: 0,
  count: 0,
  departed: message.queued,
  ...message,
}));

const ROWS = [
  row('link', 100, { node: 2, peer: 1 }),
  row('link', 100, { node: 1, peer: 2 }),
  row('produce', 1000, { node: 4, about: ITEM, value: 1 }),
  ...MESSAGES.map(({ from, to, queued, value, about }, message) =>
    row('send', queued, { node: from, peer: to, message, value, about }),
  ),
  ...MESSAGES.filter((message) => message.outcome === 'delivered').map((message) =>
    row('arrive', message.arrived, {
      node: message.to,
      peer: message.from,
      message: MESSAGES.indexOf(message),
      value: message.value,
      about: message.about,
    }),
  ),
  row('store', 2600, { node: 0, peer: 4, about: ITEM, value: 0 }),
  row('store', 3000, { node: 1, peer: 4, about: ITEM, value: 1 }),
  row('offline', 3500, { node: 3 }),
  row('store', 4500, { node: 2, peer: 1, about: ITEM, value: 1 }),
  row('miss', 5500, { node: 3, peer: 2, message: 3, about: ITEM, value: 1 }),
  row('unlink', 5600, { node: 1, peer: 2 }),
  row('online', 6000, { node: 3 }),
  row('offline', 8000, { node: 3 }),
].sort((one, other) => one.time - other.time);

function smallNetwork() {
  const header = {
    ticks: 10_000,
    complete: false,
    edges: [
      [0, 4],
      [1, 4],
      [1, 2],
      [2, 3],
      [0, 2],
    ],
    regions: ['Here', 'There'],
    region_of: [0, 0, 1, 1, 0],
  };
  const payment = { tick: 1000, id: ITEM, client: 4, counter: 1, versions: 2 };
  const amounts = { amount_a: 3, balance_a: 97, amount_b: 5, balance_b: 95 };
  const tables = { events: ROWS, messages: MESSAGES, payments: [{ ...payment, ...amounts }] };
  return runOf(
    handMadeTrace('v=2&alg=gossip&n=4&client=conflicting&network=p2psimpy', header, tables),
  );
}

/** @param {Run} run */
function withNetwork(run) {
  const { network, payments } = gossipQueries(run);
  return { ...run, net: { ...payments, ...network } };
}

export const smallIndex = () => withNetwork(smallNetwork());

/** @param {string} text */
export const realIndex = (text) => withNetwork(load(text));

/**
 * @param {number | null} id of a payment
 * @returns a part of a state
 */
export const following = (id) => ({ stage: { layout: 'network', follow: id?.toString() } });
