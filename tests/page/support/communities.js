// A network with planted communities, whose ids say nothing about them.

import { range, shuffler } from 'd3-array';
import { chooser } from './random.js';

/**
 * Nine in ten edges are drawn within a community, and the others between any two nodes.
 * @param {number} n a multiple of four
 * @param {number} edgeCount
 * @returns {{ scenario: string, communities: number[][] }} a vote, and the ids of its four communities
 */
export function plantedCommunities(n, edgeCount, seed = 1) {
  const pick = chooser(seed);
  const digits = range(64);
  const random = () => (pick(...digits) + (pick(...digits) + pick(...digits) / 64) / 64) / 64;
  const roll = (/** @type {number} */ limit) => Math.floor(limit * random());
  const ids = shuffler(random)(range(n));
  const communities = range(4).map((i) => ids.slice((i * n) / 4, ((i + 1) * n) / 4));
  const edges = new Set();
  while (edges.size < edgeCount) {
    const group = roll(10) === 0 ? ids : communities[roll(4)];
    const [one, other] = range(2).map(() => group[roll(group.length)]);
    if (one < other) edges.add(`${one}-${other}`);
  }
  return { scenario: `v=2&alg=neighbours&n=${n}&edges=${[...edges]}`, communities };
}
