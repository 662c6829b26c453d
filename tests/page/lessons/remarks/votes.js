// The predicates of the remarks in the lessons on neighbours and on Ben-Or.

import { execFileSync } from 'node:child_process';
import { built } from '../../../browser/support/site.js';
import { brief, tally } from './moment.js';

/** @import { Moment, Predicates } from './moment.js' */

/**
 * The values of a large grid, and its changes between two ticks.
 * @param {Moment} moment
 * @param {number} [since]
 */
function gridOf({ record, tick }, since = Infinity) {
  const side = Math.sqrt(record.nodes.length);
  /** @type {number[][]} */
  const links = record.nodes.map(() => []);
  for (const [a, b] of record.edges ?? []) {
    links[a].push(b);
    links[b].push(a);
  }
  const values = [...record.inputs];
  /** @type {(node: number) => number} */
  const opponents = (node) => links[node].filter((other) => values[other] !== values[node]).length;
  const borderLength = () => record.nodes.reduce((sum, node) => sum + opponents(node), 0);
  const changesAtBorder = [];
  for (const { tick: at, node, value } of record.upTo(tick, 'hold')) {
    if (at > since) changesAtBorder.push(opponents(node) > 0);
    values[node] = value;
  }
  return { side, links, values, opponents, borderLength, changesAtBorder };
}

/** @type {(moment: Moment, round: number) => string} */
const coins = ({ record, tick }, round) =>
  tally(record.upTo(tick, 'toss').filter((toss) => toss.round === round));

/** @type {Record<string, Predicates>} */
export const VOTES = {
  neighbours: {
    'Each node counts the votes around it.': ({ now }) =>
      now.record.nodes.every(
        (to) => now.heard({ to, round: 1 }).length === now.neighbours(to).length,
      ),
    'Node 0 heard mostly B, and node 4 heard mostly A, so both change.': ({ now }) =>
      [0, 4, 8].map((to) => tally(now.heard({ to, round: 1 }))).join() === 'abb,aaaabb,aabb' &&
      now.record.inputs.join('') === 'aaabbaabaa' &&
      now.values('hold') === 'baabaaabaa',
    'In round 2, nodes 0 and 7 heard mostly A, so they change to A.': ({ now }) =>
      [0, 7].every((to) => tally(now.heard({ to, round: 2 })) === 'aab') &&
      now.values('hold') === 'aaabaaaaaa',
    'After three rounds, all nodes hold A.': ({ now }) =>
      now.values('hold') === 'a'.repeat(10) && now.record.report.rounds === 3,
    'Each node hears the other value twice.': ({ then }) =>
      then.record.inputs.every(
        (value, to) => tally(then.heard({ to, round: 1 })) === (value === 'a' ? 'bb' : 'aa'),
      ),
    'All six change in every round.': ({ now }) =>
      now.record.nodes.every(
        (node) =>
          now.field(node, 'round') > 0 &&
          now.eventsAt(node, 'hold').length === 1 + now.field(node, 'round'),
      ),
    'The nodes start with the same values as in step 1.': ({ now }) =>
      now.values('hold') === 'aaabbaabaa',
    'Eight nodes have kept their value, so they decide. Nodes 3 and 7 decide B.': ({ now }) =>
      /^-aab.aabaa$/.test(now.values('decide')) &&
      now.record.all('decide').filter(({ round }) => round === 1).length === 8,
    'Nodes 3 and 7 have decided B, but all the others have decided A.': ({ now }) =>
      now.values('decide') === 'aaabaaabaa',
    'Each square is a node, which starts with a random value.': ({ now: { record } }) =>
      record.nodes.length > 1000 && !record.settings.inputs && new Set(record.inputs).size === 2,
    'Regions form and grow. Only the nodes at their borders still change.': ({ now, then }) => {
      const start = gridOf({ ...now, tick: 0 });
      return (
        gridOf(now).borderLength() < start.borderLength() / 2 &&
        gridOf(then, now.tick).changesAtBorder.every(Boolean)
      );
    },
    'This run is stuck, because at a straight border each node hears mostly its own value.': ({
      now,
    }) => {
      const { side, links, values, opponents } = gridOf(now);
      const hasRows = values.every((value, node) => value === values[node - (node % side)]);
      const hasColumns = values.every((value, node) => value === values[node % side]);
      return (
        new Set(values).size === 2 &&
        (hasRows || hasColumns) &&
        links.every((around, node) => 2 * opponents(node) < around.length)
      );
    },
  },
  'ben-or': {
    'Nodes 3 and 4 have crashed. The other three send their values to everyone.': ({ now }) =>
      now.crashed() === '34' &&
      [0, 1, 2].every(
        (from) => tally(now.sent({ from, kind: 'report' })) === now.record.inputs[from].repeat(4),
      ),
    'The three values are not all the same, so every node sends a question mark.': ({ now }) =>
      new Set(now.record.inputs.slice(0, 3)).size > 1 &&
      tally(now.sent({ kind: 'proposal', round: 1 })) === 'u'.repeat(3 * 4),
    'Nobody has proposed a value in round 1.': ({ now }) =>
      tally(now.sent({ kind: 'proposal', round: 1 })) === 'u'.repeat(3 * 4),
    'All three nodes therefore toss coins, which are shown as circles in the table.': ({ now }) =>
      coins(now, 1).length === 3,
    'The coins differed, so the nodes have tossed again. This time all three coins show B.': ({
      now,
    }) => coins(now, 1) === 'abb' && coins(now, 2) === 'bbb',
    'In round 3, all three nodes have proposed B and decided on it.': ({ now }) =>
      tally(now.sent({ kind: 'proposal', round: 3 })) === 'b'.repeat(3 * 4) &&
      now.record.all('decide').every(({ round }) => round === 3) &&
      now.values('decide') === 'bbb--',
    'Nodes 3 and 4 send A to nodes 0 and 2, but B to node 1.': ({ now }) =>
      now.liars() === '34' &&
      [3, 4].every((from) =>
        [/^a+$/, /^b+$/, /^a+$/].every((lies, to) => lies.test(tally(now.sent({ from, to })))),
      ),
    'Node 1 has counted three proposals for B, two of them from the liars, and decides B.': ({
      now,
    }) =>
      brief(now.heard({ to: 1, kind: 'proposal', round: 1, value: 'b' })) === '31b 41b' &&
      tally(now.sent({ from: 1, kind: 'proposal', round: 1 })) === 'bbbb' &&
      now.values('decide')[1] === 'b',
    'Nodes 0 and 2 have decided A, but node 1 has decided B.': ({ now }) =>
      now.values('decide').startsWith('aba'),
    'The node with the mask is the liar.': ({ now }) => now.liars().length === 1,
    'This is the longest of the 500 runs.': ({ now: { record } }) => {
      const sweep = ['sweep', record.scenario, 'seed=26', '--seeds', '500', '--each', 'run'];
      const runs = String(execFileSync(built('debug/bivouac'), [...sweep, '--format', 'csv']));
      const [names, ...lines] = runs
        .trim()
        .split('\n')
        .map((line) => line.split(','));
      const rounds = lines.map((cells) => Number(cells[names.indexOf('rounds')]));
      return (
        lines.some((cells) => cells[names.indexOf('seed')] === record.settings.seed) &&
        Math.max(...rounds) === record.report.rounds
      );
    },
  },
};
