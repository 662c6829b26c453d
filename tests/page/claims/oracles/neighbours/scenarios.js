// Random majority votes: every rule, graph, strategy and kind of fault, with and without `sample`
// and `noise`, in each form of the stage.

import { randomFaults } from '../../faults.js';
import { strategiesOf } from '../../strategies.js';

/** @import { Pick } from '../../../support/random.js' */

const STRATEGIES = [...strategiesOf('neighbours'), 'crash'];
/** The time between two turns, in ms. */
const SLOT = 20;

/**
 * Most votes are small. One in seven has no table on the stage, but dots or a field.
 * @param {Pick} pick
 */
function networkOf(pick) {
  const small = () => {
    const graph = pick('ring', 'ring', 'grid', 'grid', 'random', 'random', 'complete', 'star');
    return {
      n: pick(3, 4, 4, 5, 6, 6, 7, 9, pick(1, 2), pick(12, 16), pick(20, 25, 25)),
      graph: `&graph=${graph}`,
    };
  };
  const fromPaper = () =>
    pick(
      { n: pick(9, 9, 12, 16, 25), graph: '&graph=torus' },
      {
        n: pick(5, 8, 15, 24),
        graph: `&graph=${pick('scale_free', 'small_world')}${pick('', '&degree=2')}`,
      },
    );
  const large = () =>
    pick(
      { n: 62, graph: `&graph=${pick('regular&degree=3', 'scale_free', 'small_world')}` },
      { n: pick(64, 66), graph: '&graph=grid' },
      { n: pick(64, 72, 272), graph: '&graph=torus' },
      {
        n: pick(289, 289, 260, 900),
        graph: `&graph=${pick('grid', 'grid', 'ring', 'random&p=0.008', 'star', 'scale_free', 'small_world')}`,
      },
    );
  return pick(small, small, small, small, small, fromPaper, large)();
}

/**
 * A small sampled vote on a reliable network. Such votes often get stuck, or agree despite a liar.
 * @param {Pick} pick
 */
const quietSample = (pick) =>
  [
    `v=2&alg=neighbours&rounds=9&values=${pick(2, 2, 3)}&sample=${pick(1, 1, 1, 2, 3)}`,
    pick(
      pick('&n=2&graph=complete', '&n=4', '&n=6&graph=ring'),
      pick('&n=4&inputs=a,b,b,a', '&n=5&edges=0-1,2-3,3-4'),
      '&n=5&edges=0-1,2-3,3-4&inputs=a,a,b,b,b',
      `&n=6&t=1&strategy=stubborn&inputs=a,b,a,a,a,${pick('a', 'b', 'b', 'b')}`,
    ),
    pick('', '&update=sync', '&update=sync', '&update=random'),
    pick('', '&own_vote=on'),
    pick('', '&rule=strict', '&rule=two_thirds', '&tie=own', '&tie=random', '&tie=lowest'),
  ].join('');

/** @param {Pick} pick */
export function randomScenario(pick) {
  const kind = pick('among all', 'quiet', ...Array(6).fill('any'));
  if (kind === 'quiet') return quietSample(pick);
  const isAmongAll = kind === 'among all';
  const { n, graph } = isAmongAll ? { n: pick(2, 3, 4, 5, 7), graph: '' } : networkOf(pick);
  const isSync = isAmongAll || pick(true, true, false, false, false);
  const values = ['a', 'b', 'c'].slice(0, pick(2, 2, 3));
  const rounds = n > 60 ? pick(1, 2, 3) : pick(1, 4, 6, 6, 9);
  const t = Math.min(n, pick(0, 0, 0, 1, 1, 2, Math.ceil(n / 4), n > 4 ? 1 : n));
  const ms = SLOT * (isSync ? 1 : n) * Math.min(rounds, 3);
  /** @type {(from: number, to: number) => string} */
  const injection = (from, to) => `inject-${from}-to-${to}-round-1-says-${pick(...values)}`;
  // Few random entries hit a vote that is then counted, so these affect all messages of one link.
  const onLink = pick('delay-1-to-0-by-25ms', 'duplicate-0-to-1-by-25ms', 'alter-1-to-0-says-b');
  const faults =
    randomFaults(pick, { n, ms, values, injection }) ||
    (n > 1 ? pick('', `&schedule=${onLink}`) : '');
  const noise = isAmongAll ? '' : pick('', '', '', `&noise=${pick(0.05, 0.3, 0.5, 1)}`);
  return [
    `v=2&alg=${isAmongAll ? 'majority' : 'neighbours'}&n=${n}${graph}`,
    `&values=${values.length}&rounds=${rounds}`,
    isAmongAll
      ? ''
      : `&update=${isSync ? 'sync' : pick('in_place', 'random')}${pick('', '', '&own_vote=on')}`,
    isAmongAll ? '' : pick('', '', `&sample=${pick(1, 1, 2, 3, 3, 7, 40)}`),
    pick('&rule=strict', '&rule=two_thirds', '', '&tie=own', '&tie=random', '&tie=lowest'),
    pick('', '', '', `&counts=${pick(n, Math.ceil(n / 2))}`),
    noise || pick('', '', '', '&stable=3', '&stable=3', `&stop=decided&stable=${pick(0, 1, 2)}`),
    t > 0 ? `&t=${t}${pick('', '&faulty=random')}` : '',
    t > 0 || faults.includes('corrupt') ? `&strategy=${pick(...STRATEGIES)}` : '',
    // A vote of more than 256 nodes has messages only if it has faults.
    n > 256 && !faults.startsWith('&until') && (n > 300 || pick(true, true, false)) ? '' : faults,
  ].join('');
}
