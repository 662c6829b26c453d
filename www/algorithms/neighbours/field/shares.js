// Draws a stacked area chart of the share of correct nodes that hold each value, round by round.

import { range, sum } from 'd3-array';
import { estimateTextWidth } from '../../../draw/pen.js';
import { valueStyle } from '../../../draw/values.js';
import { formatShortPercent, t } from '../../../i18n/index.js';
import { eventsByKind } from '../../../trace/events-by-kind.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { valueNames } from '../../../trace/votes.js';
import { clamp } from '../../../trace/clamp.js';
import { countFinishedRounds } from '../turns.js';

/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { Run } from '../../../trace/run.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */

/** The room for the title above the chart, and for the rounds under it, in px. */
const TITLE_HEIGHT = 20;
const AXIS_HEIGHT = 16;
/** The maximum number of rounds that the chart samples. */
const SAMPLED_ROUNDS_MAX = 100;
/** The minimum height of a band at its right end, in px, for showing its label. */
const LABEL_HEIGHT_MIN = 14;

/** How many correct nodes hold each value, at the start and after each round. */
const countValuesByRound = memoizeWeak((/** @type {Run} */ { trace, index }) => {
  const { header, events } = trace;
  const faulty = new Set(header.faulty);
  const holds = eventsByKind(trace).events('hold');
  const heldValues = new Int8Array(header.n).fill(-1);
  const counts = header.values.map(() => 0);
  let next = 0;
  return range(index.votes.roundCount + 1).map((round) => {
    for (; events.time[holds[next]] <= index.votes.roundEndTick(round); next++) {
      const node = events.node[holds[next]];
      if (faulty.has(node)) continue;
      if (heldValues[node] >= 0) counts[heldValues[node]] -= 1;
      heldValues[node] = events.value[holds[next]];
      counts[heldValues[node]] += 1;
    }
    return [...counts];
  });
});

/**
 * Draws the chart, up to the last finished round.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Box} box
 */
export function drawShares(pen, { run, trace, now }, box) {
  const countsByRound = countValuesByRound(run);
  const round = countFinishedRounds(run, now);
  const total = sum(countsByRound[round]);
  if (total === 0) return;
  const steps = clamp(round, 1, SAMPLED_ROUNDS_MAX);
  const points = range(steps + 1).map((step) => ({
    x: box.x + (box.width * step) / steps,
    counts: countsByRound[Math.round((round * step) / steps)],
  }));
  const height = box.height - TITLE_HEIGHT - AXIS_HEIGHT;
  const bottom = box.y + TITLE_HEIGHT + height;
  const right = box.x + box.width;
  /**
   * The upper edge of the band of a value. Each round has its own total, because a node that is
   * crashed from the start has no value until it restarts.
   * @param {number[]} counts
   * @param {number} value
   */
  const edge = (counts, value) =>
    bottom - (height * sum(counts.slice(0, value + 1))) / (sum(counts) || 1);
  const bands = [...valueNames(trace.header).entries()].reverse();
  for (const [value, name] of bands) {
    pen.move(box.x, bottom);
    for (const { x, counts } of points) pen.line(x, edge(counts, value));
    pen.line(right, bottom).close().paint(`cell.${name}`);
  }
  const counts = countsByRound[round];
  for (const [value, name] of bands) {
    const share = counts[value] / total;
    if (height * share < LABEL_HEIGHT_MIN) continue;
    const text = `${valueStyle(name).letter} ${formatShortPercent(share)}`;
    const middle = edge(counts, value) + (height * share) / 2;
    pen.text(text, right - 6, middle + 4, `field-share.${name}`);
  }
  const fits = estimateTextWidth(t('field-shares'), 13, 650) <= box.width;
  pen.text(t(fits ? 'field-shares' : 'field-shares.short'), box.x, box.y + 13, 'heading');
  pen.text('0', box.x, bottom + 13, 'note');
  if (round > 0) pen.text(t('neighbours-round', { round }), right, bottom + 13, 'axis-end');
}
