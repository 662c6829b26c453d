// The table of nodes by rounds, on the stage and as the diagram. A cell gets its node and its round
// from the labels of its column and its row. The space-time diagram has the same rounds as bands.

import { colourOf, countOf, fact, labels, sentence, take } from '../oracle.js';
import {
  decisionAt,
  endOf,
  isFinished,
  isWithoutMessages,
  lastSaid,
  lastTurn,
  leadersOf,
  lookAfter,
  lookOf,
  roundAt,
  runningAt,
  turnsOf,
  valuesAt,
} from './vote.js';

/** @import { Mark } from '../../observe.js' */
/** @import { RunRecord } from '../../record.js' */
/** @import { Expect } from '../oracle.js' */

/** How far the baseline of a text is below the middle of its row, in px. */
const BASELINE = 4;
/** How far the label of a band may be below the start of the band, in px. */
const LABEL_DEPTH = 32;

/**
 * The rounds of the table in a picture, each with the marks of its cells by node. They are its rows,
 * or its columns if it stands upright.
 * @param {Mark[]} marks
 */
function rowsIn(marks) {
  const [corner] = take(marks, /^axis-end$/, ({ text }) => text === 'node');
  if (!corner) return [];
  const above = take(marks, /^(axis-text|label-strong)$/, ({ y }) => y === corner.y);
  const beside = take(marks, /^axis-end/, ({ x, y }) => x === corner.x && y > corner.y);
  const isUpright = above[0]?.text !== '0';
  const [columns, rounds] = isUpright ? [beside, above] : [above, beside];
  const [across, down] = /** @type {('x' | 'y')[]} */ (isUpright ? ['y', 'x'] : ['x', 'y']);
  const [first, last] = [columns[0], columns[columns.length - 1]];
  const step = (last[across] - first[across]) / Number(last.text) || Infinity;
  return rounds.map((label) => {
    /** @param {Mark} mark */
    const isInRow = (mark) =>
      mark[across] > label[across] && Math.abs(mark[down] - label[down] + BASELINE / 2) <= BASELINE;
    /** @type {Map<number, Mark[]>} */
    const cells = new Map();
    for (const mark of take(
      marks,
      /^(cell|hairline|crashed|decision)/,
      (one) => isInRow(one) && !('crashed' in one.data),
    )) {
      const node = Math.abs(Math.round((mark[across] - first[across]) / step));
      cells.set(node, [...(cells.get(node) ?? []), mark]);
    }
    const round = Number(label.text?.match(/\d+/) ?? 0);
    // A cell of an upright table is as wide as a round.
    const width = isUpright && step < Infinity ? rounds[1]?.x - rounds[0].x || Infinity : step;
    return { round, label, cells, width, counts: take(marks, /^value-text/, isInRow) };
  });
}

/**
 * @param {Mark[]} marks of one cell
 * @param {{ run: RunRecord, tick: number, node: number }} shown
 * @param {Expect} expect
 * @param {string} where
 */
function checkCell(marks, { run, tick, node }, expect, where) {
  /** @param {RegExp} style */
  const find = (style) => marks.find((mark) => style.test(mark.style));
  const coloured = find(/^cell\./);
  const look = lookOf(run, tick, node);
  const shown = find(/^crashed/) ? 'crashed' : coloured ? colourOf(coloured) : 'liar';
  expect(shown, look ?? 'u', where);
  const isHonest = look !== 'liar' && look !== 'crashed';
  expect(Boolean(find(/^decision/)), isHonest && Boolean(decisionAt(run, tick, node)), where);
  const letter = look === 'liar' ? lastSaid(run, tick, node) : isHonest && look?.toUpperCase();
  const text = find(/^cell-text/)?.text;
  if (text) expect(text, letter, `the letter of ${where}`);
}

/** @param {RunRecord} run */
const hasRandomTurns = (run) => run.settings.update === 'random' && !isWithoutMessages(run);

const turns = fact('a cell is narrow if chance gave its node no turn', (moment, run, expect) => {
  const roundsWithTurn = (hasRandomTurns(run) ? run.nodes : []).map((node) =>
    turnsOf(run, node).map(({ tick }) => Math.max(1, roundAt(run, tick))),
  );
  for (const [view, key] of Object.entries({ stage: 'legend', diagram: 'caption' })) {
    const isExplained = moment.passages.some(
      (one) => one.view === key && /did not (vote|get a turn)/.test(one.text),
    );
    const rows = rowsIn(moment.pictures[view] ?? []);
    // A wide table has only every k-th node.
    const stride = Math.min(...rows.flatMap(({ cells }) => [...cells.keys()].filter(Boolean)));
    for (const { round, cells, width } of rows) {
      for (const [node, [{ style, points }]] of cells) {
        // A single column has no other to compare its width with.
        if (!style.startsWith('cell.') || width === Infinity) continue;
        const isSkipped =
          hasRandomTurns(run) &&
          round > 0 &&
          !roundsWithTurn[node].includes(round) &&
          !decisionAt(run, endOf(run, round), node);
        expect(
          points[1].x - points[0].x < (stride * width) / 2,
          isSkipped,
          `${view}, round ${round}, node ${node}`,
        );
        if (isSkipped) expect(isExplained, true, `the ${key}`);
      }
    }
  }
});

const cells = fact('a cell of the table has the state after its round', (moment, run, expect) => {
  for (const view of ['stage', 'diagram']) {
    for (const { round, label, cells, counts } of rowsIn(moment.pictures[view] ?? [])) {
      const where = `${view}, round ${round}`;
      expect(round <= Math.max(1, roundAt(run, run.end)), true, `${where} exists`);
      expect(cells.size > 0, true, `${where} has cells`);
      const shown = Math.min(moment.tick, endOf(run, round));
      const values = valuesAt(run, shown, runningAt(run, shown));
      for (const [node, marks] of cells) {
        // Pale cells show what is still to come.
        const isLater = marks[0].opacity < 1;
        const tick = isLater ? endOf(run, round) : shown;
        checkCell(marks, { run, tick, node }, expect, `${where}, node ${node}`);
        if (endOf(run, round) <= tick && isFinished(run, round)) continue;
        const turn = lastTurn(run, tick, node);
        expect(turn && Math.max(1, roundAt(run, turn.tick)), round, `${where}, turn of ${node}`);
      }
      const current = Math.max(1, roundAt(run, moment.tick));
      if (label.style.endsWith('strong'))
        expect([current - 1, current].includes(round), true, `${where} is current`);
      for (const { text = '' } of counts) {
        const value = text.slice(-1).toLowerCase();
        expect(parseInt(text), countOf(value, values), `${where}, count of ${value}`);
      }
      if (counts.length === 0) continue;
      expect(leadersOf(values).includes(colourOf(counts[0])), true, where);
    }
  }
});

/**
 * Whether the correct nodes hold the same after the last round as some rounds before it.
 * @param {RunRecord} run
 * @param {number} period
 */
function repeats(run, period) {
  // A round in which nothing is sent has no events, but the timers of the nodes still fire.
  const lastTick = run.changes.at(-1)?.tick ?? run.end;
  let last = roundAt(run, run.end);
  while (lookAfter(run, last) < lastTick) last += 1;
  const [then, now] = [last - period, last].map((round) =>
    String(valuesAt(run, endOf(run, round), run.correct)),
  );
  return last >= period && isFinished(run, last) && then === now;
}

/** @type {(run: RunRecord, nodes: number[]) => number} */
const distinctAtEnd = (run, nodes) => new Set(valuesAt(run, run.end, nodes)).size;

/** @type {(context: import('../oracle.js').Context) => boolean} */
const isFixed = ({ run, tick }) =>
  tick === run.end && repeats(run, 1) && distinctAtEnd(run, run.correct) > 1;
/** @type {(context: import('../oracle.js').Context) => boolean} */
const isCycle = ({ run, tick }) => tick === run.end && repeats(run, 2) && !repeats(run, 1);

const bands = fact(
  'space-time: the playhead is in the band of its round',
  (moment, run, expect) => {
    const marks = moment.pictures.spacetime ?? [];
    const playhead = marks.find(({ style }) => style === 'playhead')?.y ?? NaN;
    for (const { text = '', y } of take(marks, /^band-text$/)) {
      const later = Number(text.match(/\d+/)) - Math.max(1, roundAt(run, moment.tick));
      if (y < playhead) expect(later <= 0, true, `${text}, above the playhead`);
      if (y > playhead + LABEL_DEPTH) expect(later >= 0, true, `${text}, below the playhead`);
    }
  },
);

export const oracles = [
  ...labels(
    'round',
    'The value of each node after each round[, and how many honest nodes hold the most common values|].',
  ),
  sentence('A cell without a colour shows what a liar last said, not its value.', ({ run }) =>
    run.messages.some(({ isLie }) => isLie),
  ),
  sentence(
    'Only {number} of the {number} nodes fit in the table.',
    ({ run }, count, all) => count < all && all === run.nodes.length,
  ),
  fact('the caption of the diagram explains the cells of liars', ({ passages }, run, expect) => {
    const caption = passages.find(({ view }) => view === 'caption')?.text ?? '';
    if (run.messages.some(({ isLie, departed }) => isLie && departed < Infinity))
      expect(/liar/.test(caption), true);
  }),
  sentence(
    '[node did not vote|A narrow cell means that the node did not get a turn to vote in that round.]',
    ({ run }) => hasRandomTurns(run),
  ),
  turns,
  cells,
  bands,
  sentence(
    'The nodes are stuck and will never agree.',
    (context) => isFixed(context) || isCycle(context),
  ),
  sentence('[Fixed point|The values no longer change.]', isFixed),
  sentence('[Cycle of period 2|The values repeat every 2 rounds.]', isCycle),
];
