// The votes that rest at their receivers, the borders of regions, the votes that travel in a sampled
// vote, and the names of moments.

import { sum } from 'd3-array';
import { areNodes, colourOf, fact, labels, sentence, take } from '../oracle.js';
import { aboutMessage } from '../shared/details.js';
import { isFalse } from '../shared/stage.js';
import { isField } from './field.js';
import {
  countsOwnVote,
  decisionAt,
  momentOf,
  neighboursOf,
  runningAt,
  valueAt,
  votesAt,
} from './vote.js';

/** @import { Mark, Moment } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */

const SAID = String.raw`(?:\d+ nodes|nodes? \d+(?:(?:,| and) \d+)*) says? [a-h]`;

/** @param {Moment} moment */
const hasBorders = ({ passages }) => passages.some(({ text }) => text === 'bold: values differ');

/**
 * The nodes at the ends of some drawn links. A link of a torus may be interrupted at the borders.
 * @type {(marks: Mark[], moment: Moment, run: RunRecord) => number[]}
 */
export const linkEnds = (marks, { nodes }, run) =>
  marks
    .flatMap(({ points }) => points)
    .map((end) => nodes.findIndex(({ x, y }) => x === end.x && y === end.y))
    .filter((node) => node >= 0 || run.settings.graph !== 'torus');

const resting = fact(
  'the votes around a node are those that it would count',
  (moment, run, expect) => {
    const { pictures, tick, selection, nodes } = moment;
    const marks = take(pictures.stage, /./, ({ data }) => 'vote' in data);
    if (run.algorithm !== 'neighbours' || run.settings.sample || isField(moment))
      return expect(marks.length, 0);
    const voters = runningAt(run, tick).filter((node) => !decisionAt(run, tick, node));
    const receivers = new Set(marks.map(({ data }) => Number(data.vote.split('-')[1])));
    if (selection?.kind === 'node') receivers.add(selection.id);
    // Either all nodes have their votes, or one.
    const expected = voters
      .filter((node) => receivers.size > 1 || receivers.has(node))
      .flatMap((node) => {
        const { votes, own } = votesAt(run, tick, node);
        return [
          ...votes.map(({ from, value }) => `${from}-${node} ${value}`),
          ...votes.filter(isFalse).map(({ from }) => `${from}-${node} flag-lie`),
          ...(countsOwnVote(run) && own ? [`${node}-${node} ${own}`] : []),
        ];
      });
    const shown = marks.map(
      (mark) => `${mark.data.vote} ${mark.text?.toLowerCase() ?? colourOf(mark) ?? mark.style}`,
    );
    expect([...new Set(shown)].sort(), expected.sort());
    if (receivers.size < 2) return;
    for (const { x, y, data } of marks.filter(({ text }) => !text)) {
      const distances = nodes.map((node) => Math.hypot(node.x - x, node.y - y));
      const nearest = distances.indexOf(Math.min(...distances));
      expect(data.vote.endsWith(`-${nearest}`), true, `the place of the vote ${data.vote}`);
    }
  },
);

const borders = fact('dark edges join honest neighbours that disagree', (moment, run, expect) => {
  const { pictures, tick, selection } = moment;
  const ends = linkEnds(take(pictures.stage, /^link-border/), moment, run);
  if (ends.length === 0 && !hasBorders(moment)) return;
  const values = run.nodes.map(
    (node) => !run.isByzantine(tick, node) && !run.isDown(tick, node) && valueAt(run, tick, node),
  );
  const expected = run.edges
    ?.filter(([one, other]) => values[one] && values[other] && values[one] !== values[other])
    .filter(([one, other]) => !run.areSeparated(tick, one, other))
    .filter((edge) => selection?.kind !== 'node' || !edge.includes(selection.id));
  expect(ends, expected?.flat());
});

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

const ofSelection = fact(
  'among more than 60 discs, only the messages of the selection travel, and the legend says so',
  (moment, run, expect) => {
    const { travelling, selection, tick, passages } = moment;
    const isCrowded = run.nodes.length > 60 && !run.settings.sample && !isField(moment);
    expect(
      passages.some(({ text }) => /node.s messages are|see its messages/.test(text)),
      isCrowded,
    );
    if (!isCrowded) return;
    const expected = run
      .inFlight(tick)
      .filter(({ id, from, to }) =>
        (selection?.kind === 'node' ? [from, to] : [id]).includes(selection?.id ?? -1),
      );
    expect(new Set(travelling), new Set(expected.map(({ id }) => id)));
  },
);

export const oracles = [
  ofSelection,
  ...labels('only the selected node’s messages are drawn', 'select a node to see its messages'),
  sentence('opposite borders are joined', ({ run }) => run.settings.graph === 'torus'),
  resting,
  sentence('Neighbours: {nodes}[.|,|]', ({ run, node = -1 }, nodes) =>
    areNodes(nodes, neighboursOf(run, node)),
  ),
  sentence(`Received votes: {${SAID}(?:; ${SAID})*}[.|,|]`, ({ run, tick, node = -1 }, list) => {
    const { votes } = votesAt(run, tick, node);
    const parts = Array.from(list.matchAll(/([^;]*) says? (.)/g), ([, who, letter]) => {
      const ids = (who.match(/\d+/g) ?? []).map(Number);
      const senders = votes
        .filter(({ value }) => value === letter.toLowerCase())
        .map(({ from }) => from);
      return areNodes(who.endsWith('s') ? { length: ids[0] } : ids, senders) ? senders.length : NaN;
    });
    return sum(parts, Number) === votes.length && !parts.includes(NaN);
  }),
  borders,
  sampled,
  ...labels('bold: values differ'),
  sentence('received vote', ({ run }) => !countsOwnVote(run)),
  sentence('received or own vote', ({ run }) => countsOwnVote(run)),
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
