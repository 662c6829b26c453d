// Builds the scenarios that decide a payment after gossip has left the nodes with both its versions.

import { withoutParams, withParams } from '../../scenario/text.js';
import { nonClientCount } from '../../trace/client-commands.js';
import { computePositions } from '../../views/stage/dots/arrangements.js';
import { gossipQueries } from './queries.js';

/** @import { PaymentReport } from '../../pkg/types.js' */
/** @import { State } from '../../store/state.js' */
/** @import { Run } from '../../trace/run.js' */

/** The settings of gossip that a lottery rejects, or that would change how its blocks spread. */
const GOSSIP_KEYS = ['gossip', 'fanout', 'ttl', 'interval', 'signatures', 'until', 'title'];
const FAULT_KEYS = ['t', 'faulty', 'strategy', 'schedule'];
/** This nearly always settles a payment that is made at the start, and keeps the tree small. */
const SHORT_LOTTERY = { blocks: 4, confirmations: 3 };
/** The core rejects `positions` for more nodes than this. */
const POSITIONED_NODES_MAX = 60;

/**
 * The payment to decide once gossip has ended. If several payments are contested, the one that the
 * user is following is preferred, and otherwise the first.
 * @param {Run} run
 * @param {Pick<State, 'stage' | 'now'>} state
 * @returns {PaymentReport | undefined}
 */
export function openPayment({ trace, report }, { stage, now }) {
  if (now < trace.header.ticks) return undefined;
  const contested = report.payments?.filter(({ decide }) => Object.keys(decide).length > 0);
  return contested?.find(({ subject }) => String(subject) === stage.follow) ?? contested?.[0];
}

/**
 * The scenarios that decide a payment, by algorithm. The core builds those that take the nodes'
 * versions as inputs. The lottery has the same network, client and seed, but honest miners. It
 * spreads the payment again, so a miner may get another version than it had in the gossip run.
 * @param {Run} run
 * @param {PaymentReport} payment
 * @returns {Record<string, string>}
 */
export function followUps(run, { subject, decide }) {
  const { header } = run.trace;
  // A vote among all has no graph from which to compute the arrangement.
  const needsPositions = !header.complete && nonClientCount(header) <= POSITIONED_NODES_MAX;
  const positions = needsPositions ? computePositions(header) : null;
  const isMadeAtStart = gossipQueries(run).payments.spread(subject)?.tick === 0;
  return {
    ...decide,
    majority: decide.majority && withParams(decide.majority, { positions }),
    lottery: withParams(withoutParams(run.report.scenario, [...GOSSIP_KEYS, ...FAULT_KEYS]), {
      alg: 'lottery',
      ...(isMadeAtStart && SHORT_LOTTERY),
    }),
  };
}
