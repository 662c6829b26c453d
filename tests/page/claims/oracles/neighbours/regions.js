// The patches and edges of regions, the votes that travel in a sampled vote, and the names of moments.

import { colourOf, fact, labels, sentence, take } from '../oracle.js';
import { aboutMessage } from '../shared/details.js';
import { isField } from './field.js';
import { momentOf, valueAt } from './vote.js';

/** @import { Mark, Moment } from '../../observe.js' */

/**
 * What a path joins: "2,5" for an edge, and "2" for a circle around a node.
 * @type {(moment: Moment, mark: Mark) => string[]}
 */
function partsOf({ nodes }, { points }) {
  /** @type {(x: number, y: number) => number} */
  const nodeAt = (x, y) => nodes.findIndex((at) => Math.hypot(at.x - x, at.y - y) < 0.01);
  return points.flatMap((from, i) => {
    if (i % 2 === 1) return [];
    const to = points[i + 1];
    const ends = [nodeAt(from.x, from.y), nodeAt(to.x, to.y)];
    return String(ends.includes(-1) ? nodeAt((from.x + to.x) / 2, (from.y + to.y) / 2) : ends);
  });
}

const regions = fact(
  'patches join honest neighbours that agree, and dark edges those that do not',
  (moment, run, expect) => {
    const { pictures, tick, selection } = moment;
    if (run.algorithm !== 'neighbours' || !run.edges?.length || isField(moment)) return;
    /** @param {RegExp} style */
    const drawn = (style) =>
      take(pictures.stage, style)
        .flatMap((mark) =>
          partsOf(moment, mark).map((part) => `${part} ${colourOf(mark) ?? 'dark'}`),
        )
        .sort();
    const isSplit = pictures.stage.some(({ style }) => style.startsWith('tint'));
    if (isSplit || run.edges.length > 2.5 * run.nodes.length) return expect(drawn(/^patch/), []);
    const values = run.nodes.map(
      (node) => !run.isByzantine(tick, node) && !run.isDown(tick, node) && valueAt(run, tick, node),
    );
    const edges = run.edges.filter(
      ([one, other]) => values[one] && values[other] && !run.areSeparated(tick, one, other),
    );
    /** @param {number[]} ends */
    const named = (ends) =>
      `${ends} ${values[ends[0]] === values[ends[ends.length - 1]] ? values[ends[0]] : 'dark'}`;
    const agreeing = edges.filter(([one, other]) => values[one] === values[other]);
    const members = Array.from(new Set(agreeing.flat()), (node) => [node]);
    expect(drawn(/^patch/), [...members, ...agreeing].map(named).sort());
    const unselected = edges.filter(
      (ends) => selection?.kind !== 'node' || !ends.includes(selection.id),
    );
    expect(drawn(/^link-(inside|border)/), unselected.map(named).sort(), 'the edges');
  },
);

const sampled = fact(
  'in a sampled vote, only selected votes travel, and those that a fault hits',
  ({ travelling, selection, tick }, run, expect) => {
    if (!run.settings.sample || run.nodes.length > 62) return;
    const expected = run
      .inFlight(tick)
      .filter(
        ({ id, faults, outcome }) =>
          faults.length > 0 ||
          outcome === 'lose' ||
          (selection?.kind === 'message' && selection.id === id),
      );
    expect(new Set(travelling), new Set(expected.map(({ id }) => id)));
  },
);

export const oracles = [
  regions,
  sampled,
  ...labels('agree', 'disagree'),
  sentence('was asked', ({ run }) => run.settings.sample),
  aboutMessage(
    '{Ready to send|Sent|Arrived}: {start|round \\d+(?:, turn \\d+)?}',
    (message, { run }, step, said) => {
      const tick =
        { Sent: message.departed, Arrived: message.ended }[String(step)] ?? message.events[0].tick;
      return (
        said === momentOf(run, tick) && run.all('offline', 'partition', 'restart').length === 0
      );
    },
  ),
];
