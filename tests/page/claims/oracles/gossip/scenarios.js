// Random runs of gossip: each way to spread payments, client, strategy, network and kind of fault.

import { randomFaults } from '../../faults.js';
import { strategiesOf } from '../../strategies.js';

/** @import { Pick } from '../../../support/random.js' */

const SERVICES =
  'push push flood direct pull ranged push_pull uniform_push uniform_pull uniform_push_pull';

/** @param {Pick} pick */
export function randomScenario(pick) {
  const n = pick(2, 3, 4, 4, 5, 6, 8, pick(1, 12));
  const t = Math.min(n, pick(0, 0, 1, 1, 2, pick(3, n)));
  const service = pick(...SERVICES.split(' '));
  const client = pick('honest', 'conflicting', 'conflicting', pick('honest', 'none'));
  const isP2psimpy = n < 7 && pick(true, false, false, false, false);
  const isPeriodic = !['push', 'flood', 'direct'].includes(service);
  // The client of p2psimpy begins after a second.
  const ms = isP2psimpy ? 2500 : isPeriodic ? 600 : pick(40, 400);
  // The client has the id n, and faults may hit it, too.
  const withClient = client === 'none' ? n : n + pick(0, 0, 1);
  const faults = randomFaults(pick, { n: withClient, ms, values: ['a', 'b'] });
  const mayAffectClient = client !== 'none' && !faults.includes('schedule');
  return [
    `v=2&alg=gossip&n=${n}&gossip=${service}&client=${client}&signatures=${pick('on', 'off', 'off')}`,
    `&strategy=${pick('tamper', ...strategiesOf('gossip'))}`,
    `&t=${t}${t > 0 ? pick('', '&faulty=random') : ''}`,
    `&graph=${pick('complete', 'ring', 'grid', 'random', 'regular')}`,
    client === 'none' ? '' : `&payments=${pick(1, 1, 2, 3, pick(0, 5))}`,
    service.startsWith('push') ? `&ttl=${pick(0, 1, 2)}&fanout=${pick(1, 2, 3)}` : '',
    isP2psimpy ? '&network=p2psimpy' : '',
    mayAffectClient
      ? pick('', `&schedule=request-${n}-at-${ms / 2}ms`, `&schedule=alter-${n}-to-0-says-b`)
      : '',
    faults,
    // Without a limit, a payment that cannot reach a node keeps the run going for 200 intervals.
    faults.includes('until') || (n < 5 && pick(true, false)) ? '' : `&until=${2 * ms}ms`,
  ].join('');
}
