// What the nodes of gossip and of a lottery show: their version of the followed payment, or how
// many payments they have, or the height of their chain. The tally counts the same.

import { t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { playbackSpeedAt } from '../../../trace/playback-speed.js';
import { LABEL_RADIUS_MIN } from '../../../views/stage/dots/arrangements.js';
import { drawDecided, drawDisc } from '../../../views/stage/dots/nodes.js';
import { countedNodes, countValues, segmentsOf } from '../../../views/stage/dots/tally.js';
import { faultOf, highlightOf, sum } from '../../../views/stage/scene.js';
import { memoizeWeak } from '../../../trace/memoize.js';
import { paymentName, versionLetter } from '../names.js';
import { VERSIONS } from '../payments.js';
import { followedIn, readersOf } from '../readers.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { DotFrame } from '../../../views/stage/dots/layout.js' */
/** @import { NodeLook } from '../../../views/stage/dots/nodes.js' */
/** @import { Segment } from '../../../views/stage/dots/tally.js' */
/** @import { Scene } from '../../../views/stage/scene.js' */
/** @import { Wave } from '../payments.js' */

/** How long a node that just got the payment has a ring, in milliseconds at normal speed. */
const RIPPLE_MS = 900;
/** How many straight lines approximate a circle. */
const SEGMENTS = 40;
const STRIPES = 5;

/**
 * A node's version of a payment. One that its chain confirms replaces the one that it received.
 * @param {Scene} scene
 * @param {Wave} wave
 * @param {number} id
 */
function versionAt(scene, wave, id) {
  const receipt = wave.by[id];
  const received = receipt && receipt.tick <= scene.now ? receipt.value : null;
  return versionLetter(
    readersOf(scene).payments.settled(scene.now, id, wave.position)?.value ?? received,
  );
}

/**
 * How many payments these nodes hold together, by version.
 * @param {Scene} scene
 * @param {number[]} ids
 * @returns {[string, number][]}
 */
function countVersions(scene, ids) {
  const held = ids.map((id) => readersOf(scene).payments.holds(scene.now, id).values);
  return VERSIONS.flatMap((version) => {
    const count = sum(held.map((counts) => counts.get(version) ?? 0));
    return count > 0 ? [[versionLetter(version) ?? 'u', count]] : [];
  });
}

/**
 * What a node's disc shows: one version; or the number of payments by version; or the height of the
 * chain, and whether it
 * ends in another block than most.
 * @param {Scene} scene
 * @param {number} id
 * @returns {{value?: string | null, parts?: [string, number][], height?: number, behind?: boolean}}
 */
export function contentOf(scene, id) {
  const [{ payments, chain }, followed] = [readersOf(scene), followedIn(scene)];
  // A client that made two versions has neither.
  if (id >= payments.nodeCount && followed?.versions.length !== 1) return {};
  if (followed) return { value: versionAt(scene, followed, id) };
  if (!chain) return { parts: countVersions(scene, [id]) };
  const head = chain.head(scene.now, id);
  return { height: chain.heightOf(head), behind: head !== chain.best(scene.now) };
}

const inboxesOf = memoizeWeak((/** @type {Scene} */ scene) =>
  readersOf(scene).network.inboxes(scene.now),
);

/** @type {NodeLook} */
export const look = {
  disc(pen, frame, id) {
    const [{ r }, { payments }] = [frame.layout, readersOf(frame)];
    const { value = null, parts, height, behind } = contentOf(frame, id);
    if (parts) drawPie(pen, r, parts, payments.madeBy(frame.now));
    else if (height !== undefined) drawHeight(pen, r, height, behind);
    else drawDisc(pen, r, value, id >= payments.nodeCount);
  },

  marks(pen, frame, id) {
    const { r } = frame.layout;
    const [{ ledger, network }, followed] = [readersOf(frame), followedIn(frame)];
    if (followed) drawRipple(pen, frame, followed.by[id]);
    const isFinal = followed && network.decided(frame.now, id, followed.id) !== null;
    if (isFinal && faultOf(frame, id) !== 'byzantine') drawDecided(pen, r);
    if (ledger?.shop === id && r >= 6) {
      drawAwning(pen, r);
      const amount = ledger.lost(frame.now);
      if (amount > 0) pen.text(t('stage-merchant.loss', { amount }), 0, r + 14, 'label-lie');
    }
    const waiting = inboxesOf(frame).get(id);
    if (waiting && (r >= LABEL_RADIUS_MIN || highlightOf(frame, 'node', id)))
      drawInbox(pen, r, waiting.length);
  },

  square(scene, id) {
    const { value, parts = [], height, behind } = contentOf(scene, id);
    if (value) return `cell.${value}`;
    if (height !== undefined) return behind ? 'disc-behind' : 'square-all';
    if (parts.length === 0) return 'mark';
    const hasAll =
      sum(parts.map(([, count]) => count)) === readersOf(scene).payments.madeBy(scene.now);
    return hasAll ? 'square-all' : 'square-some';
  },
};

/**
 * @param {Pen} pen
 * @param {DotFrame} frame
 * @param {Wave['by'][number]} receipt
 */
function drawRipple(pen, { trace, layout, now }, receipt) {
  if (!receipt || receipt.tick > now || now >= trace.header.ticks) return;
  const age = (now - receipt.tick) / (RIPPLE_MS * playbackSpeedAt(trace, now));
  if (age > 1) return;
  pen.group({ opacity: 1 - 0.8 * age }, () =>
    pen
      .ellipse(0, 0, layout.r * (1.15 + 0.75 * age))
      .paint(`ripple.${versionLetter(receipt.value)}`),
  );
}

/**
 * @param {Pen} pen
 * @param {number} r
 * @param {number} height of the node's chain
 */
function drawHeight(pen, r, height, behind = false) {
  pen.ellipse(0, 0, r).paint(behind ? 'disc-behind' : 'mark');
  if (r >= 7) pen.text(String(height), 0, r * 0.3, 'disc-count', { size: r * 0.86 });
}

/**
 * @param {Pen} pen
 * @param {number} r
 * @param {[string, number][]} parts
 * @param {number} total
 */
export function drawPie(pen, r, parts, total) {
  pen.ellipse(0, 0, r).paint('mark');
  let drawn = 0;
  for (const [value, count] of parts) {
    const steps = Math.ceil((SEGMENTS * count) / Math.max(1, total));
    pen.move(0, 0);
    for (let i = 0; i <= steps; i++) {
      const angle = (2 * Math.PI * (drawn + (count * i) / steps)) / Math.max(1, total);
      pen.line(0.97 * r * Math.sin(angle), -0.97 * r * Math.cos(angle));
    }
    pen.close().paint(`cell.${value}`);
    drawn += count;
  }
  if (r < LABEL_RADIUS_MIN) return;
  pen.ellipse(0, 0, r * 0.58).paint('pie-middle');
  pen.text(String(drawn), 0, r * 0.25, 'disc-count', { size: r * 0.68 });
}

/**
 * @param {Pen} pen
 * @param {number} r
 * @param {number} count
 */
function drawInbox(pen, r, count) {
  const [x, y] = [r * 0.7, -r * 1.05];
  pen.group({ x, y, data: { inbox: count } }, () => {
    pen.rect(0, -5, 14, 10).paint('scroll');
    pen.move(0, -5).line(7, 1).line(14, -5).paint('scroll-line');
    pen.text(String(count), 17, 4, 'inbox-text');
  });
}

/**
 * The mark of the merchant.
 * @param {Pen} pen
 * @param {number} r of the disc
 */
export function drawAwning(pen, r) {
  const [top, low, half] = [-1.4 * r, -0.98 * r, 0.82 * r];
  const at = (/** @type {number} */ stripe, /** @type {number} */ wide) =>
    wide * ((2 * stripe) / STRIPES - 1);
  const roof = (/** @type {number} */ from, /** @type {number} */ to) => {
    pen
      .move(at(from, 0.8 * half), top)
      .line(at(to, 0.8 * half), top)
      .line(at(to, half), low);
    // The lower edge has one round flap for each stripe.
    for (let stripe = to - 1; stripe >= from; stripe--) {
      pen.bend(at(stripe + 0.5, half), low + 0.3 * r, at(stripe, half), low);
    }
    pen.close();
  };
  for (let stripe = 0; stripe < STRIPES; stripe += 2) roof(stripe, stripe + 1);
  pen.paint('awning-stripe');
  roof(0, STRIPES);
  pen.paint('awning', { width: Math.max(0.8, r / 18) });
}

/**
 * @param {Scene} scene
 * @returns {{title: string, segments: Segment[]}}
 */
export function tallyOf(scene) {
  const [{ payments, chain }, followed] = [readersOf(scene), followedIn(scene)];
  const nodes = countedNodes(scene);
  const count = nodes.length;
  if (followed) {
    const payment = paymentName(followed);
    const title = t(payments.list.length === 1 ? 'stage-count.versions' : 'stage-count.payment', {
      count,
      payment,
    });
    const versions = nodes.map((id) => versionAt(scene, followed, id));
    return { title, segments: segmentsOf(countValues(versions), count) };
  }
  if (!chain) {
    const segments = segmentsOf(countVersions(scene, nodes), count * payments.madeBy(scene.now));
    return { title: t('stage-count.payments', { count }), segments };
  }
  const best = chain.best(scene.now);
  const heads = [...groupBy(nodes, (id) => chain.head(scene.now, id))].sort(
    ([a, as], [b, bs]) => Number(b === best) - Number(a === best) || bs.length - as.length || a - b,
  );
  const segments = heads.map(([head, { length }]) => ({
    style: head === best ? 'head-best' : 'head-other',
    text: t('stage-count.head', { height: chain.heightOf(head), count: length }),
    count: length,
  }));
  return { title: t('stage-count.chains', { count }), segments };
}
