// The network on the stage of a majority vote: its discs, its messages, the edges and the bubble
// that explain a sampled turn, and the bar that counts the values.

import { areCounts, colourOf, fact, labels, sentence, take } from '../oracle.js';
import { isFalse } from '../shared/stage.js';
import { isField } from './field.js';
import {
  decisionAt,
  flawOf,
  lastDraw,
  lastSaid,
  lastTurn,
  neighboursOf,
  runningAt,
  valueAt,
  valuesAt,
} from './vote.js';

/** @import { Mark, Moment } from '../../observe.js' */

/** With more nodes, a liar has only its mask. */
const TABLE_NODES_MAX = 60;

/** @type {(marks: Mark[]) => (string | undefined)[]} the values of their colours and letters */
const valuesIn = (marks) => [
  ...new Set(marks.map((mark) => mark.text?.toLowerCase() ?? colourOf(mark))),
];

const discs = fact('a disc has the state of its node', (moment, run, expect) => {
  if (isField(moment)) return;
  const { tick, pictures } = moment;
  for (const node of run.nodes) {
    /** @param {RegExp} style */
    const own = (style) => take(pictures.stage, style, ({ data }) => data.node === node);
    const isLiar = run.isByzantine(tick, node);
    const said = run.nodes.length <= TABLE_NODES_MAX ? lastSaid(run, tick, node) : undefined;
    const value = isLiar ? said?.toLowerCase() : valueAt(run, tick, node);
    const shown = valuesIn(own(/^(dot\.|decided\.|disc-letter)/));
    expect(shown.filter((one) => one !== 'u').join(), value ?? '', `the value of node ${node}`);
    expect(own(/^disc-faulty/).length > 0, isLiar, `the mask of node ${node}`);
    const hasDecided = !isLiar && Boolean(decisionAt(run, tick, node));
    expect(own(/^badge$/).length > 0, hasDecided, `the check mark of node ${node}`);
    const isUp = !run.isCrashed(tick, node);
    const mayCrash = isUp && !isLiar && run.followsStrategy(tick, node);
    expect(own(/^may-crash/).length > 0, mayCrash, `the ring of node ${node}`);
  }
  for (const { text, x, y } of take(pictures.stage, /^disc-name/)) {
    // The name of the selected node is drawn even if there is no room for it.
    if (moment.selection?.id === Number(text)) continue;
    const distances = moment.nodes.map((point) => Math.hypot(point.x - x, point.y - y + 4));
    expect(distances[Number(text)] <= 1.5 * Math.min(...distances), true, `the name ${text}`);
  }
});

const messages = fact(
  'a flag, a disc or a dot has the value of a message',
  (moment, run, expect) => {
    const flying = run.inFlight(moment.tick);
    /** @param {Mark} mark */
    const isMessage = ({ data, isTaken }) => !isTaken && data.node === undefined;
    const styles = /^(flag\.|flag-text|decided\.|disc-letter|dot\.|dot-lie)/;
    for (const mark of take(moment.pictures.stage, styles, isMessage)) {
      const meant = flying.filter(({ id }) => id === (mark.data.message ?? id));
      const [value] = valuesIn([mark]);
      const fitting = meant.filter((one) => one.value === value);
      expect(fitting.length > 0, true, `${mark.style} of message ${mark.data.message}`);
      if (!mark.style.startsWith('dot')) continue;
      const isMarked = mark.style.startsWith('dot-lie');
      const fits = fitting.some((one) => isFalse(one) === isMarked);
      expect(fits, true, mark.style);
    }
  },
);

/**
 * The node whose turn the stage explains.
 * @param {Moment} moment
 */
function explainedNode({ pictures: { stage }, selection, nodes }) {
  if (selection?.kind === 'node') return selection.id;
  const ring = stage.find(({ style, data }) => style === 'selected' && data.node === undefined);
  return nodes.findIndex(({ x, y }) => ring && Math.hypot(x - ring.x, y - ring.y) < 1);
}

const edges = fact(
  'the marked edges lead to the neighbours that were drawn',
  (moment, run, expect) => {
    const { stage } = moment.pictures;
    const marks = take(stage, /^link-asked/);
    if (marks.length === 0 && !stage.some(({ data }) => 'explains' in data)) return;
    const node = explainedNode(moment);
    const ends = marks.map(({ points }) =>
      [points[0], points[points.length - 1]].map((end) =>
        moment.nodes.findIndex(({ x, y }) => x === end.x && y === end.y),
      ),
    );
    const drawn = [...new Set(lastDraw(run, moment.tick, node)?.asked)].map((from) => [from, node]);
    expect(ends, drawn, `the draws of node ${node}`);
  },
);

const bubble = fact('the bubble has the votes of a turn', ({ pictures, tick }, run, expect) => {
  const marks = take(
    pictures.stage,
    /^(decided|disc-letter|flag-lie|silence)/,
    ({ data }) => 'explains' in data,
  );
  if (marks.length === 0) return;
  const turn = lastTurn(run, tick, marks[0].data.explains);
  if (!turn) return expect('a bubble', 'none', 'before the first turn');
  const values = marks.filter(({ style }) => /^(decided|silence)/.test(style)).map(colourOf);
  const votes = turn.asked.map((node) => turn.votes.find(({ from }) => from === node));
  // Each draw has a place, in the order of the heading. It is empty if there was no vote.
  const drawn = votes.map((vote) => vote?.value);
  expect(values, drawn, 'the bubble');
  const rings = marks.filter(({ style }) => style === 'flag-lie');
  const flawed = votes.filter((vote) => vote && flawOf(run, turn, vote));
  expect(rings.length, flawed.length, 'the marks in the bubble');
});

const tally = fact('the bar counts the values of the honest nodes', (moment, run, expect) => {
  const segments = take(moment.pictures.stage, /^(cell\.|bar-text)/, ({ data }) => data.tally);
  if (segments.length === 0) return;
  const values = valuesAt(run, moment.tick, runningAt(run, moment.tick));
  const bars = segments.filter(({ text }) => !text);
  const counts = Object.fromEntries(bars.map((bar) => [colourOf(bar), bar.data.count]));
  expect(areCounts(counts, values), true, JSON.stringify(counts));
  for (const { text, data } of segments.filter((one) => one.text))
    expect(text, `${data.tally.toUpperCase()} ×${data.count}`);
});

const completeGraph = fact(
  'a complete graph has a caption instead of edges',
  (moment, run, expect) => {
    if (run.algorithm !== 'neighbours' || run.edges) return;
    expect(
      moment.passages.some(({ text }) => text === 'all are neighbours'),
      true,
    );
  },
);

export const oracles = [
  completeGraph,
  sentence('all are neighbours', ({ run }) =>
    run.nodes.every((node) => neighboursOf(run, node).length === run.nodes.length - 1),
  ),
  discs,
  edges,
  bubble,
  tally,
  messages,
  sentence('decided', ({ run, view }) => view === 'legend' && run.all('decide').length > 0),
  sentence('Byzantine', ({ run, tick }) => run.nodes.some((node) => run.isByzantine(tick, node))),
  ...labels('what a liar last said; ≠ if not the same to all'),
  sentence('values of the {number} honest node[s|][ still running|]', ({ run, tick }, count) => {
    return count === runningAt(run, tick).length;
  }),
];
