// Draws the nodes of gossip. If the user is watching one payment, each node shows its version of
// that payment; otherwise it shows how many payments it holds. A bar below the nodes sums up the
// same data.

import { sum } from 'd3-array';
import { drawCenteredText } from '../../../draw/glyphs.js';
import { ORIGIN } from '../../../draw/points.js';
import { FONT_SIZE_MIN } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { LABEL_RADIUS_MIN } from '../../../views/stage/dots/arrangements.js';
import { drawDisc } from '../../../views/stage/dots/nodes.js';
import { countValues, toSegments } from '../../../views/stage/dots/tally.js';
import { highlightStyle } from '../../../views/stage/scene.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { paymentName, versionLetter } from '../names.js';
import { STORABLE_VERSIONS } from '../payments.js';
import { followedPayment, gossipQueries } from '../queries.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { NodeLook } from '../../../views/stage/dots/nodes.js' */
/** @import { Segment } from '../../../views/stage/dots/tally.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Spread } from '../payments.js' */

/** How many straight lines approximate a circle. */
const CIRCLE_SEGMENTS = 40;

/**
 * A node's version of a payment.
 * @param {Scene} scene
 * @param {Spread} spread
 * @param {number} id
 */
function versionAt(scene, spread, id) {
  const receipt = spread.receiptByNode[id];
  return versionLetter(receipt && receipt.tick <= scene.now ? receipt.value : null);
}

/**
 * How many payments these nodes hold together, by version.
 * @param {Scene} scene
 * @param {number[]} ids
 * @returns {[string, number][]}
 */
function countVersions(scene, ids) {
  const held = ids.map((id) => gossipQueries(scene).payments.holds(scene.now, id).values);
  return STORABLE_VERSIONS.flatMap((version, i) => {
    const count = sum(held, (counts) => counts[i]);
    return count > 0 ? [[versionLetter(version) ?? 'u', count]] : [];
  });
}

/**
 * Returns what a node's disc shows: either its version of one payment (`value`), or how many
 * payments it holds of each version (`parts`).
 * @param {Scene} scene
 * @param {number} id
 * @returns {{value?: string | null, parts?: [string, number][]}}
 */
export function discContent(scene, id) {
  const { payments } = gossipQueries(scene);
  const followed = followedPayment(scene);
  // Leave a client's disc empty, unless the stage shows a single payment that has only one version.
  if (id >= payments.nodeCount && followed?.versions.length !== 1) return {};
  if (followed) return { value: versionAt(scene, followed, id) };
  return { parts: countVersions(scene, [id]) };
}

const currentInboxes = memoizeWeak((/** @type {Scene} */ scene) =>
  gossipQueries(scene).network.inboxes(scene.now),
);

/** @type {NodeLook} */
export const nodeLook = {
  disc(pen, frame, id) {
    const { r } = frame.layout;
    const { payments } = gossipQueries(frame);
    const { value = null, parts } = discContent(frame, id);
    if (parts) drawPie(pen, r, parts, payments.countMadeUntil(frame.now));
    else drawDisc(pen, r, value, id >= payments.nodeCount);
  },

  marks(pen, frame, id) {
    const { r } = frame.layout;
    const waiting = currentInboxes(frame).get(id);
    if (waiting && (r >= LABEL_RADIUS_MIN || highlightStyle(frame, 'node', id)))
      drawInbox(pen, r, waiting.length);
  },

  square(scene, id) {
    const { value, parts = [] } = discContent(scene, id);
    if (value) return `cell.${value}`;
    if (parts.length === 0) return 'mark';
    const hasAll =
      sum(parts, ([, count]) => count) === gossipQueries(scene).payments.countMadeUntil(scene.now);
    return hasAll ? 'square-all' : 'square-some';
  },
};

/**
 * Draws a pie chart of a node's payments, with a slice for each version and the number of payments
 * in the middle.
 * @param {Pen} pen
 * @param {number} r
 * @param {[string, number][]} parts
 * @param {number} total the number of payments that fills the whole circle
 */
export function drawPie(pen, r, parts, total) {
  pen.ellipse(0, 0, r).paint('mark');
  let drawnCount = 0;
  for (const [value, count] of parts) {
    const steps = Math.ceil((CIRCLE_SEGMENTS * count) / Math.max(1, total));
    pen.move(0, 0);
    for (let i = 0; i <= steps; i++) {
      const angle = (2 * Math.PI * (drawnCount + (count * i) / steps)) / Math.max(1, total);
      pen.line(0.97 * r * Math.sin(angle), -0.97 * r * Math.cos(angle));
    }
    pen.close().paint(`cell.${value}`);
    drawnCount += count;
  }
  const size = Math.max(FONT_SIZE_MIN, r * 0.68);
  if (r < size) return;
  pen.ellipse(0, 0, 0.75 * size).paint('surface');
  drawCenteredText(pen, String(drawnCount), ORIGIN, 'disc-count', size);
}

/**
 * @param {Pen} pen
 * @param {number} r
 * @param {number} count
 */
function drawInbox(pen, r, count) {
  pen.group({ x: r * 0.7, y: r * 0.8, data: { inbox: count } }, () => {
    pen.rect(0, -5, 14, 10).paint('scroll');
    pen.move(0, -5).line(7, 1).line(14, -5).paint('hairline');
    pen.text(String(count), 17, 4, 'inbox-text');
  });
}

/**
 * Returns the title and the coloured segments of the bar below the nodes. The bar shows how many of
 * the correct nodes hold each version.
 * @param {Scene} scene
 * @returns {{title: string, segments: Segment[]}}
 */
export function buildTally(scene) {
  const { payments, network } = gossipQueries(scene);
  const followed = followedPayment(scene);
  const nodes = network.correct;
  const count = nodes.length;
  if (followed) {
    const payment = paymentName(followed);
    const title = t(payments.list.length === 1 ? 'stage-count.versions' : 'stage-count.payment', {
      count,
      payment,
    });
    const versions = nodes.map((id) => versionAt(scene, followed, id));
    return { title, segments: toSegments(countValues(versions), count) };
  }
  const segments = toSegments(
    countVersions(scene, nodes),
    count * payments.countMadeUntil(scene.now),
  );
  return { title: t('stage-count.payments', { count }), segments };
}
