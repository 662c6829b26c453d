// Lays out and draws the tree of blocks. Time runs downward, and branches stand side by side. Long
// waits are shortened. Each block shows its miner, its payments and the peers whose head it is.

import { glyph } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { valueStyle } from '../../draw/values.js';
import { formatNumber, t } from '../../i18n/index.js';
import { upperBound } from '../../trace/binary-search.js';
import { GENESIS } from '../../trace/chain.js';
import { versionLetter } from '../../ui/values.js';
import { formatTime } from '../payment-text.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { Target } from '../../store/state.js' */
/** @import { Block, Chain } from '../../trace/chain.js' */

/**
 * @typedef {object} ChainLayout
 * @property {{width: number, height: number}} size
 * @property {{width: number, height: number}} box  of a block
 * @property {(position: number) => {x: number, y: number}} at  the middle of a block
 * @property {(t: number) => number} y     of a moment
 * @property {(y: number) => number} time  of a height, the other way round
 * @property {(top: number, bottom: number) => [number, number]} between  the visible blocks, as
 *   places [from, to)
 * @property {number} left    where the branches begin
 */

const LEFT = 104;
const TOP = 34;
const BOX = { height: 40, gap: 20 };
const LANE = { least: 104, most: 170 };
/** The usual distance between two blocks of one chain, and the longest. */
const STEP = { usual: 74, most: 150 };

/**
 * @param {Chain} chain
 * @param {number} ticks  of the run
 * @param {number} width  visible
 * @returns {ChainLayout}
 */
export function layOutChain(chain, ticks, width) {
  const lanes = lanesOf(chain, ticks);
  const count = Math.max(1, ...lanes.map((lane) => lane + 1));
  const lane = Math.min(LANE.most, Math.max(LANE.least, (width - LEFT - 8) / count));
  const ys = heightsOf(chain, lanes);
  const x = (/** @type {number} */ position) =>
    LEFT + lane * ((position === GENESIS ? 0 : lanes[position]) + 0.5);
  const times = [0, ...chain.blocks.map(({ tick }) => tick)];
  const heights = [TOP, ...ys];
  const scale = scaleOf(chain);
  const bottom =
    heights[heights.length - 1] +
    Math.min(STEP.most, (ticks - times[times.length - 1]) * scale) +
    BOX.height +
    16;
  return {
    left: LEFT,
    box: { width: lane - 12, height: BOX.height },
    size: { width: Math.max(width, LEFT + lane * count), height: bottom },
    at: (position) => ({ x: x(position), y: position === GENESIS ? TOP : ys[position] }),
    y: along(
      [...times, Math.max(ticks, times[times.length - 1] + 1)],
      [...heights, bottom - BOX.height / 2],
    ),
    time: along([...heights, bottom - BOX.height / 2], [...times, ticks]),
    between: (top, low) => {
      const from = ys.findIndex((y) => y > top - BOX.height);
      const to = ys.findIndex((y) => y > low + BOX.height);
      return [from < 0 ? ys.length : from, to < 0 ? ys.length : to];
    },
  };
}

/** Interpolates linearly between known places. @param {number[]} from  never falling
 * @param {number[]} to @returns {(value: number) => number} */
function along(from, to) {
  return (value) => {
    const low = upperBound(from, value);
    if (low === 0) return to[0];
    if (low === from.length) return to[to.length - 1];
    const share = (value - from[low - 1]) / (from[low] - from[low - 1]);
    return to[low - 1] + share * (to[low] - to[low - 1]);
  };
}

/** @param {Chain} chain @returns {number} pixels a tick, by the median wait */
function scaleOf({ blocks }) {
  const waits = blocks
    .map(({ tick, parent }) => tick - (blocks[parent]?.tick ?? 0))
    .sort((a, b) => a - b);
  return STEP.usual / Math.max(1, waits[Math.floor(waits.length / 2)] ?? 1);
}

/** @param {Chain} chain @param {number[]} lanes @returns {number[]} by position, never falling */
function heightsOf(chain, lanes) {
  const scale = scaleOf(chain);
  /** @type {number[]} */
  const below = [];
  let [last, time] = [TOP, 0];
  return chain.blocks.map(({ position, tick, parent }) => {
    const lane = lanes[position];
    const wanted = last + Math.min(STEP.most, (tick - time) * scale);
    const free = Math.max(below[lane] ?? 0, parent === GENESIS ? TOP + BOX.height + BOX.gap : 0);
    last = Math.max(wanted, free);
    time = tick;
    below[lane] = last + BOX.height + BOX.gap;
    // A child is below its parent, even if the parent is in another lane.
    chain.blocks[position].children.forEach((child) => {
      below[lanes[child]] = Math.max(below[lanes[child]] ?? 0, last + BOX.height + BOX.gap);
    });
    return last;
  });
}

/**
 * The chain of most peers has the first lane. Every other branch takes the first lane that is free
 * as long as the branch grows.
 * @param {Chain} chain @param {number} ticks @returns {number[]}  by position
 */
function lanesOf(chain, ticks) {
  const { blocks, within } = chain;
  const best = chain.best(ticks);
  const main = blocks.map(({ position }) => within(position, best));
  const ends = lastOf(blocks, main);
  /** @type {number[]} */
  const lanes = [];
  /** @type {number[]} */
  const taken = [];
  for (const { position, parent, tick } of blocks) {
    const successor =
      parent !== GENESIS &&
      !main[parent] &&
      blocks[parent].children.find((child) => !main[child]) === position;
    if (main[position]) lanes[position] = 0;
    else if (successor) lanes[position] = lanes[parent];
    else {
      const since = parent === GENESIS ? 0 : Math.min(tick, blocks[parent].tick);
      let lane = 1;
      while ((taken[lane] ?? -1) >= since) lane++;
      taken[lane] = ends[position];
      lanes[position] = lane;
    }
  }
  return lanes;
}

/** For each block: when the branch that follows its first children ends.
 * @param {Chain['blocks']} blocks @param {boolean[]} main @returns {number[]} */
function lastOf(blocks, main) {
  const ends = blocks.map(({ tick }) => tick);
  for (const { position, children } of blocks.toReversed()) {
    const successor = children.find((child) => !main[child]);
    if (successor !== undefined) ends[position] = Math.max(ends[position], ends[successor]);
  }
  return ends;
}

/**
 * @typedef {object} ChainScene
 * @property {Chain} chain
 * @property {number} t
 * @property {Target | null} selection
 * @property {Target | null} hover
 * @property {(node: number) => string} name
 * @property {number} top
 * @property {number} bottom  of the visible part
 */

/** In px: the distance between two payments, between two marks on the axis, and the width of a
 * mark. */
const SIGN = 11;
const MARK = 20;
const MARK_WIDE = 34;

/** @param {Pen} pen @param {ChainScene} scene @param {ChainLayout} layout */
export function drawChain(pen, scene, layout) {
  const { chain, t: tick, top, bottom } = scene;
  const made = chain.minedBy(tick);
  const [from, to] = layout.between(top, bottom);
  drawAxis(pen, scene, layout);
  // A line may begin above the visible part, so a few more blocks are drawn than are visible.
  const near = chain.blocks.slice(Math.max(0, from - 40), Math.min(made, to + 40));
  for (const block of near) drawLink(pen, scene, layout, block);
  const heads = chain.heads(tick);
  const clashes = new Set(chain.clashes.map(({ block }) => block));
  if (top < 60) drawGenesis(pen, scene, layout, heads.get(GENESIS) ?? []);
  for (const block of chain.blocks.slice(from, Math.min(to, made))) {
    drawBlock(pen, scene, layout, block, clashes.has(block.position));
    drawPin(pen, scene, layout, block.position, heads.get(block.position) ?? []);
  }
}

/** Draws the times at the left, marks where blocks were given up, and the playhead.
 * @param {Pen} pen @param {ChainScene} scene @param {ChainLayout} layout */
function drawAxis(pen, { chain, t: tick, top, bottom, selection }, layout) {
  const now = layout.y(tick);
  const low = Math.min(now, bottom);
  pen
    .move(layout.left - 8, 10)
    .line(layout.left - 8, low)
    .paint('grid');
  for (let y = Math.max(34, Math.ceil((top - 34) / 74) * 74 + 34); y < low - 12; y += 74) {
    pen.text(formatTime(layout.time(y)), layout.left - 12 - MARK_WIDE, y + 4, 'axis-end');
  }
  let last = { y: -MARK, count: 0, node: -1, mixed: false };
  const put = () => {
    if (last.count === 0 || last.y < top - MARK || last.y > bottom) return;
    const style =
      !last.mixed && selection?.kind === 'node' && selection.id === last.node
        ? 'chain-mark-chosen'
        : 'chain-mark';
    pen.group({ data: { reorganised: last.count } }, () =>
      pen.text(
        t('chain-reorganisation-mark', { count: last.count }),
        layout.left - 12,
        last.y + 4,
        style,
      ),
    );
  };
  for (const { t: when, node } of chain.reorganisations) {
    if (when > tick) break;
    const y = layout.y(when);
    if (y - last.y < MARK && last.count > 0) {
      last.count++;
      last.mixed ||= node !== last.node;
    } else {
      put();
      last = { y: Math.max(y, last.y + MARK), count: 1, node, mixed: false };
    }
  }
  put();
  pen
    .move(layout.left - 14, now)
    .line(layout.size.width, now)
    .paint('playhead');
}

/** @param {Pen} pen @param {ChainScene} scene @param {ChainLayout} layout @param {Block} block */
function drawLink(pen, { chain, t: tick }, { at, box }, { position, parent }) {
  const [child, up] = [at(position), at(parent)];
  const [start, end] = [up.y + box.height / 2, child.y - box.height / 2];
  pen.move(up.x, start);
  if (up.x === child.x) pen.line(child.x, end);
  else pen.curve(up.x, start + 14, child.x, end - 14, child.x, end);
  pen.paint(chain.orphaned(tick, position) ? 'chain-link-left' : 'chain-link');
}

/** @param {Pen} pen @param {ChainScene} scene @param {ChainLayout} layout
 * @param {number[]} heads */
function drawGenesis(pen, scene, layout, heads) {
  const { x, y } = layout.at(GENESIS);
  const { width, height } = layout.box;
  pen.rect(x - width / 2, y - height / 2, width, height).paint('chain-genesis');
  pen.text(t('chain-genesis'), x, y + 4, 'axis-text');
  drawPin(pen, scene, layout, GENESIS, heads);
}

/** @param {Pen} pen @param {ChainScene} scene @param {ChainLayout} layout @param {Block} block
 * @param {boolean} clash  it pays what an earlier block of its chain pays otherwise */
function drawBlock(pen, scene, { at, box }, block, clash) {
  const { chain, t: tick, selection, hover, name } = scene;
  const { x, y } = at(block.position);
  const [left, top] = [x - box.width / 2, y - box.height / 2];
  const isStale = chain.orphaned(tick, block.position);
  const is = (/** @type {Target | null} */ target) =>
    target?.kind === 'block' && target.id === block.id;
  const mine =
    (selection?.kind === 'node' && selection.id === block.miner) ||
    (selection?.kind === 'item' && block.payments.some(({ item }) => item === selection.id));
  pen.group(
    { data: { block: block.id, height: block.height, ...(isStale ? { orphan: 1 } : {}) } },
    () => {
      pen
        .rect(left, top, box.width, box.height)
        .paint(isStale ? 'chain-block-left' : 'chain-block');
      if (is(selection) || is(hover) || mine) {
        pen
          .rect(left - 3, top - 3, box.width + 6, box.height + 6)
          .paint(is(selection) ? 'selected' : 'hovered');
      }
      pen.text(
        formatNumber(block.height),
        left + 8,
        top + 16,
        isStale ? 'chain-height-left' : 'chain-height',
      );
      pen.text(
        t('chain-by', { name: name(block.miner) }),
        left + box.width - 8,
        top + 15,
        'axis-end',
      );
      drawPayments(pen, block, left + 12, top + 29, box.width - 44);
      if (clash) pen.text('!', left + box.width - 10, top + 34, 'chain-clash');
    },
  );
}

/** Draws one sign for each payment, as many as fit.
 * @param {Pen} pen @param {Block} block
 * @param {number} x @param {number} y @param {number} available */
function drawPayments(pen, { payments }, x, y, available) {
  const fits = Math.max(1, Math.floor(available / SIGN));
  const shown = payments.length > fits ? fits - 2 : payments.length;
  payments.slice(0, shown).forEach(({ value }, i) => {
    const letter = versionLetter(value);
    glyph(pen, valueStyle(letter ?? 'u').shape, x + SIGN * i, y, 3.6);
    pen.paint(`dot.${letter ?? 'u'}`);
  });
  const left = payments.length - shown;
  if (left > 0)
    pen.text(t('chain-more', { count: left }), x - 4 + SIGN * shown, y + 4, 'chain-more');
}

/** Draws how many chains end here; if they are few, also the names of their peers. @param {Pen} pen
 * @param {ChainScene} scene
 * @param {ChainLayout} layout @param {number} position @param {number[]} heads */
function drawPin(pen, { chain, name, selection, hover }, { at, box }, position, heads) {
  if (heads.length === 0) return;
  const names = heads.map(name).join(' ');
  const text =
    heads.length <= 3 && names.length <= 11 ? names : t('chain-heads-at', { count: heads.length });
  const width = textWidth(text, 11, 700) + 24;
  const { x, y } = at(position);
  const [left, top] = [x + box.width / 2 - width + 4, y + box.height / 2 - 8];
  const chosen = [selection, hover].some(
    (target) => target?.kind === 'node' && heads.includes(target.id),
  );
  const data = {
    heads: heads.length,
    ...(heads.length === 1 ? { node: heads[0] } : {}),
    ...(position === GENESIS ? {} : { block: chain.blocks[position].id }),
  };
  pen.group({ data }, () => {
    pen.rect(left, top, width, 17).paint(chosen ? 'chain-pin-chosen' : 'chain-pin');
    pen.ellipse(left + 9, top + 8.5, 3.4).paint('chain-pin-dot');
    pen.text(text, left + 17, top + 12.5, 'chain-pin-text');
  });
}
