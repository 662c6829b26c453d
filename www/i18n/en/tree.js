// The sentences of "Who told whom" in English.

import { number, plural } from './format.js';

export const tree = {
  title: 'Who told whom: every path on which a message came, and the majority at each level',
  keys: 'The arrow keys go from message to message.',
  none: 'There is no general who could receive a message.',
  asking: 'Loading the messages…',
  /** @param {string} who */
  of: (who) => `What ${who} heard`,
  choose: 'Whose messages',
  fold: 'Take the next majority',
  unfold: 'Back to the last level',
  /** @param {number} depth */
  folded: (depth) =>
    depth === 0 ? 'majorities up to the decision' : `majorities up to round ${depth + 1}`,
  unfolded: 'no majority yet',
  flat: 'Every message',
  /** @param {number} a @param {number} r */
  votes: (a, r) => `${number(a)} A · ${number(r)} R`,
  /** @param {string} held @param {string} value */
  lie: (held, value) => `heard ${held}, says ${value}`,
  commander: 'C',
  legend:
    'Flag: what the message said. Circle: the majority of the messages below it. Numbers: ' +
    'the votes.',
  /** @param {number} count @param {number} levels */
  icicle: (count, levels) =>
    `${plural(count, 'message')} in ${levels} levels. The` +
    ' colour of a cell is the majority of the cells below it.',
  /** @param {number} count of reports @param {number} subtrees */
  pivotal: (count, subtrees) => {
    const framed =
      count === 0
        ? 'A change of one message would not change this decision.'
        : `With a frame: ${plural(count, 'message')}. A change of any one would change this ` +
          'decision.';
    return subtrees === 0 ? framed : `${framed} Highlighted: the majorities that decide.`;
  },
};
