// The votes of peers. A chart shows how many honest peers hold each value, and a strip below it the
// value of each peer after each round. All rounds are equally wide. A click goes to that moment.
// Where the stage has the values of the peers, there is no strip.

import { html } from 'lit';
import { glyph, mask } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { wrapText } from '../../draw/text-layout.js';
import { countedValue, valueStyle } from '../../draw/values.js';
import { t } from '../../i18n/index.js';
import { memoizeLast } from '../../trace/memoize.js';
import { literalOf, valueName, valueNames } from '../../trace/votes.js';
import { defineView, paint, trackHover } from '../../ui/view.js';
import { hasRoundTable } from '../../views/stage/scene.js';
import { drawCells, drawDecisions, drawLetters } from './cells.js';

/** @import { Pen, Size } from '../../draw/pen.js' */
/** @import { Target } from '../../store/state.js' */
/** @import { Store } from '../../store/store.js' */
/** @import { Trace } from '../../trace/decode.js' */
/** @import { Run } from '../../trace/run.js' */
/** @import { Index } from '../../trace/trace-index.js' */
/** @import { VoteHistory } from '../../trace/votes.js' */
/** @import { Picture } from '../../ui/picture.js' */

const layoutFor = memoizeLast((/** @type {Run | null} */ run, /** @type {number} */ width) =>
  run?.index.votes ? layOutVotes(run.trace, run.index.votes, width, !hasRoundTable(run)) : null,
);

export const mount = defineView((host) => {
  const { el, store, query } = host;
  /** @param {MouseEvent} event */
  function hitTest({ clientX, clientY }) {
    const layout = layoutFor(store.run(), el.clientWidth);
    const { left, top } = query('svg').getBoundingClientRect();
    return layout && votesAt(layout, clientX - left, clientY - top);
  }
  /** @param {MouseEvent} event */
  function onClick(event) {
    const hit = hitTest(event);
    if (!hit) return;
    store.dispatch({ type: 'seek', t: hit.t });
    if (hit.node !== null)
      store.dispatch({ type: 'select', target: { kind: 'node', id: hit.node } });
  }
  /** @param {MouseEvent} event */
  function onDrag(event) {
    const hit = event.buttons & 1 && hitTest(event);
    if (hit) store.dispatch({ type: 'seek', t: hit.t });
  }
  trackHover(host, (event) => {
    const id = hitTest(event)?.node ?? null;
    return id === null ? null : { kind: 'node', id };
  });
  return {
    responsive: true,
    render: () => html`<svg class="diagram" role="img" aria-label=${t('votes-chart-title')}
      @click=${onClick} @pointermove=${onDrag}></svg>`,
    updated: () => paint(query('svg'), picture(store, { width: el.clientWidth, height: 0 })),
  };
});

/** @param {Pen} pen @param {Store} store @param {Run} run @param {VotesLayout} layout */
function drawVotes(pen, store, run, layout) {
  const { votes } = run.index;
  if (!votes) return;
  const { t: tick, selection, hover } = store.state();
  const scene = { ...run, votes, t: tick, selection, hover };
  if (layout.nodes.length > 0) drawStrip(pen, scene, layout);
  drawChart(pen, scene, layout);
}

/**
 * The picture of the votes.
 * @param {Store} store
 * @param {Size} size  of which the width counts
 * @returns {Picture | null}
 */
export function picture(store, { width }) {
  const run = store.run();
  const layout = layoutFor(run, width);
  if (!run || !layout) return null;
  return { size: layout.size, draw: (pen) => drawVotes(pen, store, run, layout) };
}

/** @typedef {{top: number, height: number}} Band */
/**
 * @typedef {Object} VotesLayout
 * @property {Size} size
 * @property {number} left      of the first column
 * @property {number} step      from one round's column to the next
 * @property {Band} chart
 * @property {number} stripTop
 * @property {number} cell      the height of a row
 * @property {number[]} nodes   the rows, by id
 * @property {number[]} rounds  the columns
 * @property {number} everyNode
 * @property {number} everyRound
 * @property {(t: number) => number} x
 * @property {(x: number) => number} t
 */

const ROWS_MAX = 60;
const COLUMN_MIN = 5;
const MARGIN = { left: 40, right: 12, top: 46, between: 88, foot: 12 };

/**
 * @param {Trace} trace
 * @param {VoteHistory} votes
 * @param {number} width
 * @returns {VotesLayout}
 */
export function layOutVotes({ header }, votes, width, hasStrip = true) {
  const available = Math.max(60, width - MARGIN.left - MARGIN.right);
  const step = available / (votes.rounds + 1);
  const { left } = MARGIN;
  const everyRound = Math.max(1, Math.ceil(COLUMN_MIN / step));
  const everyNode = Math.max(1, Math.ceil(header.n / ROWS_MAX));
  const cell = Math.min(17, Math.max(9, 560 / Math.ceil(header.n / everyNode)));
  const nodes = hasStrip ? every(header.n, everyNode) : [];
  const chart = { top: MARGIN.top, height: Math.min(190, Math.max(120, width * 0.42)) };
  const stripTop = chart.top + chart.height + (hasStrip ? MARGIN.between : MARGIN.foot);
  const x = (/** @type {number} */ tick) => {
    const over = Math.min(votes.roundAt(tick), votes.rounds - 1);
    const [from, to] = [votes.endOf(over), votes.endOf(over + 1)];
    return left + step * (over + (to > from ? Math.min(1, (tick - from) / (to - from)) : 0));
  };
  const tick = (/** @type {number} */ at) => {
    const layout = Math.min(Math.max((at - left) / step, 0), votes.rounds);
    const over = Math.min(Math.floor(layout), votes.rounds - 1);
    const [from, to] = [votes.endOf(over), votes.endOf(over + 1)];
    return Math.round(from + (layout - over) * (to - from));
  };
  return {
    size: { width, height: stripTop + nodes.length * cell + MARGIN.foot },
    left,
    step,
    chart,
    stripTop,
    cell,
    nodes,
    everyNode,
    everyRound,
    rounds: every(votes.rounds + 1, everyRound),
    x,
    t: tick,
  };
}

/** @param {number} count @param {number} step @returns {number[]} */
function every(count, step) {
  return Array.from({ length: Math.ceil(count / step) }, (_, i) => i * step);
}

/**
 * @param {VotesLayout} layout
 * @param {number} x
 * @param {number} y
 * @returns {{t: number, node: number | null}}  a column stands for the end of its round
 */
export function votesAt({ t: tick, chart, stripTop, cell, nodes, left, step, everyRound }, x, y) {
  const row = Math.floor((y - stripTop) / cell);
  if (y < chart.top + chart.height + 20 || row < 0) return { t: tick(x), node: null };
  const wide = step * everyRound;
  const column = Math.floor((x - left) / wide) * everyRound;
  return { t: tick(left + step * column), node: nodes[row] ?? null };
}

/**
 * @typedef {Object} VotesScene
 * @property {Trace} trace
 * @property {Index} index
 * @property {VoteHistory} votes
 * @property {number} t
 * @property {Target | null} selection
 * @property {Target | null} hover
 */

/** The least height and width of an area that has a letter. */
const LETTER = { high: 13, wide: 14 };

/** @param {Pen} pen @param {VotesScene} scene @param {VotesLayout} layout */
function drawChart(pen, scene, layout) {
  const { chart, x, size } = layout;
  pen.text(t('votes-chart-chart', { loyal: scene.votes.loyal.length }), 12, 20, 'heading');
  drawCounts(pen, scene);
  const samples = sample(scene, layout);
  drawAreas(pen, scene, layout, samples);
  drawAxis(pen, scene, layout);
  const now = x(scene.t);
  if (scene.t < scene.trace.header.ticks) {
    pen.rect(now, chart.top, Math.max(0, size.width - 12 - now), chart.height).paint('later');
  }
  pen.move(now, chart.top - 4).line(now, chart.top + chart.height + 4);
  if (layout.nodes.length > 0) pen.move(now, layout.stripTop - 4).line(now, size.height - 8);
  pen.paint('playhead');
}

/** Writes the counts at the playhead. @param {Pen} pen @param {VotesScene} scene */
function drawCounts(pen, { trace: { header }, votes, t: tick }) {
  let x = 12;
  votes.counts(tick).forEach((count, value) => {
    const name = valueName(header, value) ?? '';
    if (count === 0 && literalOf(name)) return;
    const { shape } = valueStyle(name);
    const text = countedValue(name, count);
    pen.group({ data: { holds: name, count } }, () => {
      glyph(pen, shape, x + 5, 34, 4.6);
      pen.paint(`dot.${name}`);
      pen.text(text, x + 14, 38, `share-text.${name}`);
    });
    x += 26 + textWidth(text, 12, 700);
  });
}

/**
 * The counts at each pixel at which they change.
 * @param {VotesScene} scene @param {VotesLayout} layout
 * @returns {{x: number, counts: number[]}[]}
 */
function sample({ votes }, { left, step, t: tick }) {
  const right = left + step * votes.rounds;
  /** @type {{x: number, counts: number[]}[]} */
  const samples = [{ x: left, counts: votes.counts(0) }];
  for (let x = left + 1; x < right; x += 1) {
    const counts = votes.counts(Math.round(tick(x)));
    if (counts.some((count, i) => count !== samples[samples.length - 1].counts[i])) {
      samples.push({ x, counts });
    }
  }
  const counts = votes.counts(Math.round(tick(right)));
  return [...samples, { x: right, counts }, { x: right + step, counts }];
}

/**
 * @param {Pen} pen @param {VotesScene} scene @param {VotesLayout} layout
 * @param {{x: number, counts: number[]}[]} samples
 */
function drawAreas(pen, { trace: { header }, votes }, { chart }, samples) {
  const unit = chart.height / Math.max(1, votes.loyal.length);
  valueNames(header).forEach((name, value) => {
    const before = samples.map(
      ({ counts }) => chart.top + unit * counts.slice(0, value).reduce((sum, one) => sum + one, 0),
    );
    const under = samples.map(({ counts }, i) => before[i] + unit * counts[value]);
    pen.move(samples[0].x, before[0]);
    for (let i = 1; i < samples.length; i++) {
      pen.line(samples[i].x, before[i - 1]).line(samples[i].x, before[i]);
    }
    for (let i = samples.length - 1; i > 0; i--) {
      pen.line(samples[i].x, under[i]).line(samples[i].x, under[i - 1]);
    }
    pen.line(samples[0].x, under[0]).close().paint(`area.${name}`);
    drawAreaLetter(pen, name, samples, before, under);
  });
}

/**
 * Writes the letter of a value in the widest part of its area.
 * @param {Pen} pen @param {string} name @param {{x: number}[]} samples
 * @param {number[]} over @param {number[]} under
 */
function drawAreaLetter(pen, name, samples, over, under) {
  let best = LETTER.wide;
  let spot = null;
  for (let i = 0; i + 1 < samples.length; i++) {
    const wide = samples[i + 1].x - samples[i].x;
    if (wide < best || under[i] - over[i] < LETTER.high) continue;
    best = wide;
    spot = { x: samples[i].x + wide / 2, y: (over[i] + under[i]) / 2 };
  }
  if (spot)
    pen.text(
      valueStyle(name, Math.max(2, Math.floor(best / 8))).letter,
      spot.x,
      spot.y + 4.5,
      'bar-text',
      { size: 13 },
    );
}

/** @param {Pen} pen @param {VotesScene} scene @param {VotesLayout} layout */
function drawAxis(pen, { votes }, { chart, left, step, rounds }) {
  const foot = chart.top + chart.height;
  pen.text(String(votes.loyal.length), left - 5, chart.top + 9, 'axis-end');
  pen.text('0', left - 5, foot, 'axis-end');
  for (const round of rounds.slice(1)) {
    const x = left + step * round;
    pen.move(x, chart.top).line(x, foot).paint('round-line');
  }
  const stride = Math.max(1, Math.ceil(26 / step));
  for (const round of rounds) {
    if (round % stride !== 0 && round !== votes.rounds) continue;
    const near = round !== votes.rounds && votes.rounds - round < stride;
    const text = round === 0 && step > 28 ? t('votes-chart-start') : String(round);
    if (!near) pen.text(text, left + step * (round + 0.5), foot + 14, 'axis-text');
  }
}

/** @typedef {import('./cells.js').Cell & {later: boolean}} Cell */

const LETTERS_MAX = 1500;
const PROPOSAL_MIN = 26;
const LATER = 0.34;

/** @param {Pen} pen @param {VotesScene} scene @param {VotesLayout} layout */
function drawStrip(pen, scene, layout) {
  pen.text(t('votes-chart-strip'), 12, layout.stripTop - 53, 'heading');
  wrapText(noteOf(scene, layout), layout.size.width - 24, 11, ' · ')
    .slice(0, 3)
    .forEach((line, i) => pen.text(line, 12, layout.stripTop - 36 + 14 * i, 'note'));
  const cells = cellsOf(scene, layout);
  const withLetters = layout.cell >= 11 && layout.step >= 11 && cells.length <= LETTERS_MAX;
  for (const later of [false, true]) {
    pen.group({ opacity: later ? LATER : 1 }, () => {
      const drawn = cells.filter((cell) => cell.later === later);
      drawCells(pen, scene, drawn);
      if (withLetters) drawLetters(pen, drawn);
      if (hasProposals(scene, layout)) drawProposals(pen, scene, layout, drawn);
      drawDecisions(pen, scene, drawn);
    });
  }
  drawRows(pen, scene, layout);
}

/** @param {VotesScene} scene @param {VotesLayout} layout */
function hasProposals({ votes }, { step, everyRound }) {
  return votes.phases > 1 && everyRound === 1 && step >= PROPOSAL_MIN;
}

/** @param {VotesScene} scene @param {VotesLayout} layout @returns {string} */
function noteOf(scene, layout) {
  const {
    votes,
    trace: { header },
    index,
    t: tick,
  } = scene;
  return [
    t('votes-chart-seek'),
    ...(layout.rounds.some((round) => round > votes.roundAt(tick)) ? [t('votes-chart-later')] : []),
    ...(header.faulty.length > 0 ? [t('votes-chart-faulty')] : []),
    ...(votes.loyal.some((id) => index.decidedAt(id) !== null) ? [t('votes-chart-decided')] : []),
    ...(votes.phases > 1 ? [t('votes-chart-coin')] : []),
    ...(hasProposals(scene, layout) ? [t('votes-chart-proposal')] : []),
    ...(layout.everyNode > 1 ? [t('votes-chart-peers-thinned', { every: layout.everyNode })] : []),
    ...(layout.everyRound > 1
      ? [t('votes-chart-rounds-thinned', { every: layout.everyRound })]
      : []),
  ].join(' · ');
}

/** @param {VotesScene} scene @param {VotesLayout} layout @returns {Cell[]} */
function cellsOf(scene, layout) {
  const {
    votes,
    trace: { header },
    index,
    t: tick,
  } = scene;
  const over = votes.roundAt(tick);
  const wide = layout.step * layout.everyRound;
  const proposals = hasProposals(scene, layout) ? Math.min(16, layout.step * 0.36) : 0;
  return layout.nodes.flatMap((node, row) =>
    layout.rounds.flatMap((round) => {
      const name = valueName(header, votes.heldAfter(round, node));
      if (name === null) return [];
      const available = round === 0 ? 0 : proposals;
      const box = {
        x: layout.left + layout.step * round + available + 0.5,
        y: layout.stripTop + layout.cell * row + 0.5,
        width: Math.max(1, wide - available - 1),
        height: layout.cell - 1,
      };
      return [
        {
          name,
          node,
          round,
          box,
          later: round > over,
          faulty: index.faults.traitor(votes.endOf(round), node),
        },
      ];
    }),
  );
}

/** @param {Pen} pen @param {VotesScene} scene @param {VotesLayout} layout @param {Cell[]} cells */
function drawProposals(pen, { votes, trace: { header } }, { step }, cells) {
  for (const { node, round, box } of cells) {
    const name = round === 0 ? null : valueName(header, votes.proposal(round, node));
    if (name === null) continue;
    const x = box.x - Math.min(16, step * 0.36) / 2;
    pen.text(valueStyle(name).letter, x, box.y + box.height / 2 + 4, `proposal-text.${name}`);
  }
}

/**
 * The ids at the side, and a frame around the selected peer.
 * @param {Pen} pen
 * @param {VotesScene} scene
 * @param {VotesLayout} layout
 */
function drawRows(pen, scene, { nodes, cell, stripTop, left: side, size }) {
  const { t: tick, selection, hover } = scene;
  const stride = Math.max(1, Math.ceil(11 / cell));
  nodes.forEach((node, row) => {
    const y = stripTop + cell * row;
    const marked = [selection, hover].some(
      (target) => target?.kind === 'node' && target.id === node,
    );
    const masked = scene.index.faults.byzantine(tick, node);
    if (masked) pen.group({ x: side - 31, y: y + cell / 2, scale: 0.42 }, () => mask(pen));
    if (row % stride === 0 || marked) {
      pen.text(String(node), side - 5, y + cell / 2 + 4, marked ? 'axis-end-strong' : 'axis-end');
    }
    if (marked) pen.rect(side - 1, y - 0.5, size.width - side - 10, cell + 1).paint('row-chosen');
  });
}
