// The field of a large vote: its squares, the chart of shares, and the neighbours of one node.

import { colourOf, countOf, fact, labels, sentence, take } from '../oracle.js';
import {
  endOf,
  followsRule,
  isFinished,
  isWithoutMessages,
  justBefore,
  lastDraw,
  lookOf,
  neighboursOf,
  roundAt,
  simulated,
  turnsOf,
  valuesAt,
} from './vote.js';

/** @import { Mark, Moment } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */

/** Of a vote without messages, the turns of so many nodes are counted again. */
const RECOUNTED = 25;

/** @param {Moment} moment */
const isNetwork = ({ pictures }) => pictures.stage.some(({ style }) => style === 'network-edge');

/** @param {Moment} moment */
export const isField = (moment) =>
  isNetwork(moment) || moment.pictures.stage.some(({ style }) => style === 'field-focus');

/**
 * Whether a mark is in the field, and not in a panel beside or below it.
 * @type {(moment: Moment) => (mark: Mark) => boolean}
 */
function isInField(moment) {
  const { nodes } = moment;
  const margin = isNetwork(moment) ? 8 : Math.abs(nodes[1].x - nodes[0].x) / 2 + 1;
  const [right, bottom] = [nodes.map(({ x }) => x), nodes.map(({ y }) => y)].map(
    (all) => Math.max(...all) + margin,
  );
  return ({ x, y }) => x <= right && y <= bottom;
}

/**
 * Whether a point is in one of the rectangles of a mark.
 * @type {(mark: Mark, point: { x: number, y: number }) => boolean}
 */
const covers = ({ points }, { x, y }) =>
  points.some(
    (from, i) =>
      i % 2 === 0 && from.x < x && x < points[i + 1].x && from.y < y && y < points[i + 1].y,
  );

/** @type {(run: RunRecord, moment: Moment) => boolean} */
const doNeighboursTouch = ({ edges, settings }, { nodes }) =>
  !!edges &&
  edges.filter(([one, other]) => {
    const last = nodes[nodes.length - 1];
    const [dx, dy] = /** @type {const} */ (['x', 'y']).map((axis) => {
      const direct = Math.abs(nodes[one][axis] - nodes[other][axis]);
      const isAcross = settings.graph === 'torus' && direct === last[axis] - nodes[0][axis];
      return isAcross ? nodes[1].x - nodes[0].x : direct;
    });
    const distance = Math.hypot(dx, dy);
    return distance > 1.01 * Math.abs(nodes[1].x - nodes[0].x);
  }).length <= 1;

const squares = fact('a square of the field has the state of its node', (moment, run, expect) => {
  if (!isField(moment) || isNetwork(moment)) return;
  const { stage } = moment.pictures;
  const marks = take(stage, /^(cell\.|field-liar|disc-faulty|ground$|mark$)/, isInField(moment));
  const letters = take(stage, /^disc-letter/, isInField(moment));
  moment.nodes.forEach((point, node) => {
    const top = marks.findLast((mark) => covers(mark, point));
    const isLiar = top && /liar|faulty/.test(top.style);
    const look = lookOf(run, moment.tick, node);
    // The cross of a crashed node is drawn over its square, which must have no value.
    const isGrey = look === 'crashed' && isLiar;
    const shown = top?.style.startsWith('cell.') ? colourOf(top) : isLiar && !isGrey && 'liar';
    expect(shown, look !== 'crashed' && (look ?? false), `node ${node}`);
    const letter = letters.find(({ x, y }) => x === point.x && y > point.y && y < point.y + 8);
    if (letter) expect(letter.text?.toLowerCase(), look, `the letter of node ${node}`);
  });
  const symbol = moment.passages.find(
    ({ view, text }) => view === 'legend' && text === 'liar',
  )?.mark;
  for (const { style } of marks.filter((mark) => /liar|faulty/.test(mark.style)))
    if (symbol) expect(style, symbol.style, 'a liar and its symbol in the legend');
  const touch = moment.passages.some(({ text }) => /adjacent squares|the ring winds/.test(text));
  expect(doNeighboursTouch(run, moment), touch, 'neighbours touch');
});

const network = fact(
  'a network has its edges, and a dot in each node’s state',
  (moment, run, expect) => {
    if (!isNetwork(moment)) return;
    const { pictures, nodes, tick } = moment;
    const ends = take(pictures.stage, /^network-edge$/).flatMap(({ points }) => points);
    expect(
      ends,
      run.edges?.flat().map((node) => nodes[node]),
      'the edges',
    );
    const dots = take(pictures.stage, /^(cell\.|field-liar|ground$)/, isInField(moment));
    // The dots of one state are one path, in which each has equally many corners.
    const drawn = dots.flatMap((mark) => {
      const look = { 'field-liar': 'liar', ground: 'crashed' }[mark.style] ?? colourOf(mark);
      const ids = run.nodes.filter((node) => lookOf(run, tick, node) === look);
      const corners = mark.points.length / ids.length;
      return ids.filter((node, i) => {
        const { x, y } = mark.points[i * corners] ?? {};
        return Math.hypot(x - nodes[node].x, y - nodes[node].y) < 9;
      });
    });
    expect(drawn.length, nodes.length, 'the right dots');
  },
);

const shares = fact('the chart has the shares after the last round', (moment, run, expect) => {
  if (!isField(moment)) return;
  const { stage } = moment.pictures;
  const [label] = take(stage, /^axis-end$/);
  const round = Number(label?.text?.match(/\d+/) ?? 0);
  const current = roundAt(run, moment.tick);
  const isOver = endOf(run, round) <= moment.tick && isFinished(run, round);
  expect(isOver && round >= current - 1, true, `round ${round}`);
  /** @type {(value: string, after: number) => number} */
  const shareOf = (value, after) => {
    const values = valuesAt(run, endOf(run, after), run.correct);
    return countOf(value, values) / values.length;
  };
  for (const mark of take(stage, /^field-share/)) {
    const error = Number(mark.text?.match(/[\d.]+/)) - 100 * shareOf(colourOf(mark), round);
    // "<1 %" and ">99 %" stand for the shares between these bounds and the ends of the scale.
    const bound = mark.text?.match(/[<>]/)?.[0];
    const beyond = bound === '<' ? error : -error;
    expect(bound ? beyond > 0 && beyond < 1 : Math.abs(error) < 0.51, true, mark.text);
  }
  // The bands are stacked, and the highest one is drawn first.
  const bands = take(stage, /^cell\./, (mark) => !mark.isTaken).reverse();
  bands.forEach(({ points }, i) => {
    const height = points[0].y - bands[bands.length - 1].points[1].y;
    points.slice(1, -1).forEach(({ y }, step) => {
      const below = bands
        .slice(0, i + 1)
        .map((band) => shareOf(colourOf(band), Math.min(step, round)));
      const error = (points[0].y - y) / height - below.reduce((sum, share) => sum + share);
      expect(Math.abs(error) < 1e-6, true, `band ${i} after round ${step}`);
    });
  });
});

const surroundings = fact('the panel has a node and its neighbours', (moment, run, expect) => {
  if (!isField(moment)) return;
  const { stage } = moment.pictures;
  const [title] = take(stage, /^heading$/, ({ text = '' }) => text.startsWith('Node'));
  const node = Number(title.text?.match(/\d+/));
  const frame = stage.findLast(({ style }) => ['field-focus', 'selected'].includes(style));
  expect(frame && covers(frame, moment.nodes[node]), true, 'the frame is around it');
  // The sentence of the panel is about this node.
  for (const mark of stage.filter(({ style }) => style === 'remark'))
    mark.data = { ...mark.data, node };
  /** @param {Mark} mark */
  const isInPanel = (mark) => !isInField(moment)(mark);
  const discs = take(stage, /^(decided\.|disc-faulty|crashed)/, isInPanel);
  if (discs.length === 0) return;
  const shown = discs.map((disc) => colourOf(disc) ?? disc.style.replace('disc-faulty', 'liar'));
  const turn = lastDraw(run, moment.tick, node);
  const asked = turn?.asked ?? neighboursOf(run, node);
  const around = [...new Set(asked)];
  const looks = around.map((one) => lookOf(run, turn ? justBefore(turn) : moment.tick, one));
  expect(shown, [...looks, lookOf(run, moment.tick, node)], `node ${node}`);
  const tick = turn ? justBefore(turn) : moment.tick;
  const linked = around.filter((one) => !run.areSeparated(tick, one, node));
  const lines = stage.filter((mark) => mark.style === 'link-dark' && isInPanel(mark));
  expect(lines.length > 0, linked.length > 0, 'no arrow reaches a node that is cut off');
  const repeats = take(stage, /^node-text/, isInPanel).map(({ text }) => text);
  const times = around.map((one) => `×${countOf(one, asked)}`).filter((text) => text !== '×1');
  expect(repeats, times, 'the repeated draws');
  const values = shown.filter((look) => look.length === 1);
  const letters = take(stage, /^disc-letter/, isInPanel).map(({ text }) => text?.toLowerCase());
  if (letters.length > 0) expect(letters, values, 'the letters');
});

const evaluation = fact('a vote without messages follows the rule', (moment, run, expect) => {
  if (!isWithoutMessages(run) || moment.tick < run.end) return;
  /** @param {RunRecord} record */
  const changesIn = (record) =>
    record
      .upTo(run.end, 'hold', 'decide')
      .map(({ tick, kind, node, value }) => `${tick} ${kind} ${node} ${value}`)
      .sort();
  expect(changesIn(run), changesIn(simulated(run)), 'the simulation with messages');
  const step = Math.ceil(run.nodes.length / RECOUNTED);
  for (const node of run.nodes.filter((one) => one % step === 0))
    for (const turn of turnsOf(run, node)) expect(followsRule(run, turn), true, `node ${node}`);
});

export const oracles = [
  squares,
  network,
  shares,
  surroundings,
  evaluation,
  sentence('{number} nodes, one square each', ({ run }, n) => n === run.nodes.length),
  sentence(
    '{number} nodes and {number} edges',
    ({ run }, n, edges) => n === run.nodes.length && edges === run.edges?.length,
  ),
  sentence('adjacent squares are neighbours', ({ run }) => run.settings.graph === 'grid'),
  sentence(
    'adjacent squares are neighbours, also across borders',
    ({ run }) => run.settings.graph === 'torus',
  ),
  sentence('the ring winds back and forth, row by row', ({ run }) => run.settings.graph === 'ring'),
  sentence(
    'the layout does not show who is a neighbour',
    ({ run }) => !['grid', 'torus', 'ring'].includes(run.settings.graph),
  ),
  ...labels('Share of the nodes', 'Shares', '0'),
];
