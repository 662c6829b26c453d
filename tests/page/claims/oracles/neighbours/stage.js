// The network on the stage of a majority vote: its discs, its messages, the edges and the bubble
// that explain a sampled turn, and the bar that counts the values.

import { areCounts, colourOf, fact, labels, sentence, take } from '../oracle.js';
import { isFalse } from '../shared/stage.js';
import { linkEnds } from './edges.js';
import { isField } from './field.js';
import {
  decisionAt,
  flawOf,
  lastDraw,
  lastTurn,
  lastValues,
  neighboursOf,
  runningAt,
  valuesAt,
  votesAt,
} from './vote.js';

/** @import { Mark, Moment } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */

/** With more nodes, a liar has only its mask. */
const TABLE_NODES_MAX = 60;
/** More false votes have no dashes, which would hide the graph. */
const MARKED_LIES_MAX = 60;

/** @type {(marks: Mark[]) => (string | undefined)[]} the values of their colours and letters */
const valuesIn = (marks) => [
  ...new Set(marks.map((mark) => mark.text?.toLowerCase() ?? colourOf(mark))),
];

/**
 * Checks a node that is drawn as a person.
 * @param {(style: RegExp) => Mark[]} own takes the marks of the node
 * @param {{ run: RunRecord, tick: number, node: number, values: string[] }} state
 * @param {import('../oracle.js').Expect} expect
 */
function checkVoter(own, { run, tick, node, values }, expect) {
  const isUp = !run.isCrashed(tick, node);
  const isLiar = run.isByzantine(tick, node);
  expect(own(/^figure-outline/).length > 0, !isUp, `the empty outline of node ${node}`);
  if (!isUp) return expect(own(/^(coat|voter|disc-letter)/), [], `the coat of node ${node}`);
  const colour = isLiar ? 'red' : (values[0] ?? 'u');
  expect(valuesIn(own(/^voter-/)), [colour], `the disc of node ${node}`);
  expect(valuesIn(own(/^disc-letter/)), values, `the letters of node ${node}`);
  // The right half is drawn first. A split coat has a grey collar, and each mask a red ribbon.
  const coat = values.length > 1 ? [...values.toReversed(), 'u', 'red'] : [colour];
  expect(valuesIn(own(/^coat\./)), coat, `the coat of node ${node}`);
  expect(own(/^mask$/).length > 0, isLiar, `the mask of node ${node}`);
  // These styles are the same for all values.
  own(/^(linen|skin|lips|hair|beard|eyes|figure-)/);
}

const discs = fact('a disc has the state of its node', (moment, run, expect) => {
  if (isField(moment)) return;
  const { tick, pictures } = moment;
  for (const node of run.nodes) {
    /** @param {RegExp} style */
    const own = (style) => take(pictures.stage, style, ({ data }) => data.node === node);
    const isLiar = run.isByzantine(tick, node);
    const said = run.nodes.length <= TABLE_NODES_MAX ? lastValues(run, tick, node) : [];
    // A liar shows either all that it said, or the mark for different values.
    const lies = said.length > 2 ? ['≠'] : said;
    const values = isLiar ? lies : valuesAt(run, tick, [node]);
    if (own(/^(coat|figure-outline)/).length > 0)
      checkVoter(own, { run, tick, node, values }, expect);
    else {
      const shown = valuesIn(own(/^(dot\.|decided\.|disc-letter)/)).filter((one) => one !== 'u');
      expect(shown, values, `the value of node ${node}`);
      expect(own(/^disc-faulty/).length > 0, isLiar, `the mask of node ${node}`);
    }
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
  'a flag, an envelope or a dot has the value of a message',
  (moment, run, expect) => {
    const flying = run.inFlight(moment.tick);
    // The flap is the same for all values.
    take(moment.pictures.stage, /^envelope-flap/);
    /** @param {Mark} mark */
    const isMessage = ({ data, isTaken }) => !isTaken && data.node === undefined;
    const styles = /^(flag\.|flag-text|flag-rim\.|decided\.|dot\.|dot-lie|message\.|.*ride\.)/;
    for (const mark of take(moment.pictures.stage, styles, isMessage)) {
      const meant = flying.filter(({ id }) => id === (mark.data.message ?? id));
      const [value] = valuesIn([mark]);
      const fitting = meant.filter((one) => one.value === value);
      expect(fitting.length > 0, true, `${mark.style} of message ${mark.data.message}`);
      if (/^(message|decided)/.test(mark.style)) {
        const hasFrame = moment.pictures.stage.some(
          ({ style, data }) => style === 'flag-lie' && data.message === mark.data.message,
        );
        expect([hasFrame], fitting.map(isFalse), `the frame of message ${mark.data.message}`);
      }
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
    const ends = marks.map((mark) => linkEnds([mark], moment, run));
    const drawn = [...new Set(lastDraw(run, moment.tick, node)?.asked)].map((from) => [from, node]);
    expect(ends, drawn, `the draws of node ${node}`);
  },
);

const lies = fact(
  'red dashes mark the edges of the false votes that are shown',
  (moment, run, expect) => {
    const {
      pictures: { stage },
      tick,
      travelling = [],
    } = moment;
    if (run.nodes.length > TABLE_NODES_MAX) return;
    /** @type {(edges: number[][]) => string[]} */
    const unique = (edges) => [...new Set(edges.map((ends) => ends.toSorted().join('-')))].sort();
    const ends = linkEnds(take(stage, /^lie-/), moment, run);
    const receivers = new Set(stage.flatMap(({ data }) => data.vote?.split('-')[1] ?? []));
    const isAsking = stage.some(({ style }) => style === 'link-asked');
    const shown = [
      ...travelling.map((id) => run.messages[id]),
      ...[...receivers].flatMap((node) => votesAt(run, tick, Number(node)).votes),
      ...((isAsking && lastDraw(run, tick, explainedNode(moment))?.votes) || []),
    ].filter((vote) => isFalse(vote) && !run.areSeparated(tick, vote.from, vote.to));
    expect(
      unique(ends.flatMap((end, i) => (i % 2 ? [[ends[i - 1], end]] : []))),
      shown.length > MARKED_LIES_MAX ? [] : unique(shown.map(({ from, to }) => [from, to])),
    );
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
      moment.passages.some(({ text }) => text === 'all nodes are neighbours'),
      true,
    );
  },
);

export const soleReceiver = fact(
  'a small vote shows all votes in flight, or says whose it shows',
  ({ passages, travelling = [], tick, selection }, run, expect) => {
    if (run.nodes.length > TABLE_NODES_MAX || run.settings.sample) return;
    const said = passages.find(({ text }) => text.startsWith('only the votes for'))?.text;
    const node = Number(said?.match(/\d+/));
    const wanted = run.inFlight(tick).filter(({ to }) => !said || to === node);
    expect(
      travelling.toSorted((a, b) => a - b),
      wanted.map(({ id }) => id),
      said,
    );
    if (said && selection?.kind === 'node') expect(node, selection.id, 'the selected node');
    // Nodes send their first votes all at once.
    if (tick === 0 && run.end > 0 && run.nodes.length >= 25)
      expect(Boolean(said), true, 'no cloud');
  },
);

export const oracles = [
  completeGraph,
  sentence('all nodes are neighbours', ({ run }) =>
    run.nodes.every((node) => neighboursOf(run, node).length === run.nodes.length - 1),
  ),
  soleReceiver,
  sentence('only the votes for {node} are shown', ({ run }, node) => run.nodes.includes(node)),
  discs,
  edges,
  lies,
  bubble,
  tally,
  messages,
  sentence('decided', ({ run, view }) => view === 'legend' && run.all('decide').length > 0),
  sentence('Byzantine', ({ run, tick }) => run.nodes.some((node) => run.isByzantine(tick, node))),
  ...labels('on its way', 'what a liar last said (≠: different values)'),
  sentence(
    'at the start {counts}, and at the end:',
    ({ run, tick }, counts) =>
      tick >= run.end && areCounts(counts, valuesAt(run, 0, runningAt(run, 0))),
  ),
  sentence('values of the {number} honest node[s|][ still running|]', ({ run, tick }, count) => {
    return count === runningAt(run, tick).length;
  }),
];
