// Draws nodes as discs that show what they hold, with marks for their role and their state. Where
// there are hundreds, each is a plain square.

import { glyph, mask } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { fittedValue, valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { groupBy } from '../../../trace/binary-search.js';
import { playbackSpeedAt } from '../../../trace/playback-speed.js';
import { literalOf, valueName } from '../../../trace/votes.js';
import { faultOf, highlightOf, isCrashed, nodeOpacity, sum } from '../scene.js';
import { LABEL_RADIUS_MIN } from './arrangements.js';
import { countVersions, valueOf } from './tally.js';

/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Scene } from '../scene.js' */
/** @import { DotFrame } from './layout.js' */

/** How far the letter is below the middle of each shape. @type {Record<string, number>} */
const BASELINES = { up: 0.52, down: 0.14 };
/** How long a peer that just got the item has a ring, in milliseconds at normal speed. */
const RIPPLE_MS = 900;
/** How many straight lines approximate a circle. */
const SEGMENTS = 40;
const STRIPES = 5;

/**
 * What a node shows: one value; or its number of items by version; or the height of its chain, and
 * whether the chain ends in another block than most.
 * @param {Scene} scene @param {number} id
 * @returns {{value?: string, parts?: [string, number][], height?: number, behind?: boolean}}
 */
export function contentOf(scene, id) {
  const { items, chain } = scene.index;
  // A client that made two versions has neither.
  if (items && id >= items.peers && (scene.followed?.versions.length ?? 0) > 1) return {};
  if (!items || scene.followed) return { value: valueOf(scene, id) ?? undefined };
  if (id >= items.peers) return {};
  if (!chain) return { parts: countVersions(scene, items, [id]) };
  const head = chain.head(scene.t, id);
  return { height: chain.heightOf(head), behind: head !== chain.best(scene.t) };
}

/** @param {Pen} pen @param {DotFrame} frame */
export function drawDiscs(pen, frame) {
  const { nodes, names, r } = frame.layout;
  const inboxes = frame.index.network?.inboxes(frame.t);
  nodes.forEach(({ x, y }, id) => {
    const highlight = highlightOf(frame, 'node', id);
    pen.group({ x, y, opacity: nodeOpacity(frame, id), data: { node: id } }, () => {
      if (highlight) pen.ellipse(0, 0, r * 1.5 + 2).paint(highlight);
      if (frame.index.network?.offline(frame.t, id) && !isCrashed(frame, id)) {
        pen.group({ data: { offline: id } }, () =>
          drawOffline(pen, r, () => drawBody(pen, frame, id)),
        );
        if (highlight) pen.text(t('stage-offline'), 0, -r * 1.5 - 6, 'label-lie');
      } else drawBody(pen, frame, id);
      drawMarks(pen, frame, id);
      const waiting = inboxes?.get(id);
      if (waiting && (r >= LABEL_RADIUS_MIN || highlight)) drawInbox(pen, r, waiting.length);
    });
    const name = names[id];
    if (name.box || highlight)
      pen.text(name.text, name.x, name.y, 'peer-name', { size: name.size });
  });
}

/** @param {Pen} pen @param {DotFrame} frame @param {number} id */
function drawBody(pen, frame, id) {
  const { r } = frame.layout;
  const { n, clients } = frame.trace.header;
  const { value, parts, height, behind } = contentOf(frame, id);
  if (faultOf(frame, id) === 'byzantine') drawByzantine(pen, r);
  else if (parts) drawPie(pen, r, parts, frame.index.items?.madeBy(frame.t) ?? 0);
  else if (height !== undefined) drawHeight(pen, r, height, behind);
  else {
    if (id >= n - clients) pen.rect(-r * 0.9, -r * 0.9, r * 1.8, r * 1.8);
    else pen.ellipse(0, 0, r);
    pen.paint(value ? `peer.${value}` : 'mark', { width: Math.max(1, r / 10) });
    if (value) drawValue(pen, r, value);
  }
}

/** What is around a disc. @param {Pen} pen @param {DotFrame} frame @param {number} id */
function drawMarks(pen, frame, id) {
  const { trace, index, followed, t: now } = frame;
  const { r } = frame.layout;
  const fault = faultOf(frame, id);
  if (fault === 'crash' && !isCrashed(frame, id)) pen.ellipse(0, 0, r * 1.24).paint('may-crash');
  const receipt = followed?.by[id];
  if (receipt && receipt.t <= now) {
    const age = (now - receipt.t) / (RIPPLE_MS * playbackSpeedAt(trace, now));
    const ripple = () =>
      pen
        .ellipse(0, 0, r * (1.15 + 0.75 * age))
        .paint(`ripple.${valueName(trace.header, receipt.value)}`);
    if (age <= 1 && now < trace.header.ticks) pen.group({ opacity: 1 - 0.8 * age }, ripple);
  }
  if (fault !== 'byzantine' && hasDecided(frame, id))
    drawCheck(pen, Math.max(4, r * 0.42), r * 0.78);
  if (index.ledger?.shop === id && r >= 6) {
    drawAwning(pen, r);
    const amount = index.ledger.lost(now);
    if (amount > 0) pen.text(t('stage-merchant.loss', { amount }), 0, r + 14, 'label-lie');
  }
}

/** @param {Scene} scene @param {number} id */
function hasDecided({ index, followed, t: now }, id) {
  const { network } = index;
  if (!network) return index.decision(now, id) !== null;
  if (!followed || id >= network.peers) return false;
  return network.decided(now, id, followed.id) !== null;
}

/** @param {Pen} pen @param {number} r @param {string} value */
function drawValue(pen, r, value) {
  if (literalOf(value)) {
    const { text, size } = fittedValue(value, r * 1.7, r * 0.9);
    pen.ellipse(0, 0, r).paint(`dot.${value}`);
    if (r >= LABEL_RADIUS_MIN) pen.text(text, 0, size * 0.36, 'peer-letter', { size });
    return;
  }
  const { letter, shape } = valueStyle(value);
  const size = r * 0.74;
  glyph(pen, shape, 0, 0, shape === 'bar' || shape === 'diamond' ? r * 0.82 : size);
  pen.paint(`dot.${value}`);
  if (r >= LABEL_RADIUS_MIN && shape !== 'cross')
    pen.text(letter, 0, size * (BASELINES[shape] ?? 0.36), 'peer-letter', { size });
}

/** @param {Pen} pen @param {number} r */
function drawByzantine(pen, r) {
  pen.ellipse(0, 0, r * 1.24).paint('traitor-ring', { width: 1 });
  pen.ellipse(0, 0, r).paint('peer-faulty');
  pen.group({ scale: r / 17 }, () => mask(pen));
}

/** @param {Pen} pen @param {number} r @param {number} height of the node's chain */
function drawHeight(pen, r, height, behind = false) {
  pen.ellipse(0, 0, r).paint(behind ? 'peer-behind' : 'mark');
  if (r >= 7) pen.text(String(height), 0, r * 0.3, 'peer-count', { size: r * 0.86 });
}

/** @param {Pen} pen @param {number} r @param {[string, number][]} parts @param {number} total */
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
  pen.text(String(drawn), 0, r * 0.25, 'peer-count', { size: r * 0.68 });
}

/** @param {Pen} pen @param {number} r @param {() => void} [body] shows through */
export function drawOffline(pen, r, body) {
  pen.ellipse(0, 0, r).paint('peer-off');
  if (body) pen.group({ opacity: 0.34 }, body);
  pen.move(-r * 1.05, r * 1.05).line(r * 1.05, -r * 1.05);
  pen.paint('strike', { width: Math.max(2, r / 5) });
}

/** The mark of a decision. @param {Pen} pen @param {number} r @param {number} at both x and y */
export function drawCheck(pen, r, at) {
  pen.ellipse(at, at, r).paint('badge', { width: Math.max(0.8, r / 5) });
  pen
    .move(at - r * 0.45, at)
    .line(at - r * 0.1, at + r * 0.36)
    .line(at + r * 0.48, at - r * 0.36)
    .paint('badge-tick', { width: r / 3.6 });
}

/** @param {Pen} pen @param {number} r @param {number} count */
function drawInbox(pen, r, count) {
  const [x, y] = [r * 0.7, -r * 1.05];
  pen.group({ x, y, data: { inbox: count } }, () => {
    pen.rect(0, -5, 14, 10).paint('scroll');
    pen.move(0, -5).line(7, 1).line(14, -5).paint('scroll-line');
    pen.text(String(count), 17, 4, 'inbox-text');
  });
}

/** The mark of the merchant. @param {Pen} pen @param {number} r  of the disc */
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

/** @param {Pen} pen @param {DotFrame} frame */
export function drawSquares(pen, frame) {
  const { nodes, r } = frame.layout;
  /** @param {number} id @param {number} half */
  const square = (id, half) => pen.rect(nodes[id].x - half, nodes[id].y - half, 2 * half, 2 * half);
  const size = Math.min(13, r * 1.2);
  for (const [style, ids] of groupBy(nodes.keys(), (id) => squareStyle(frame, id))) {
    for (const id of ids) square(id, r * (r > 3 ? 0.9 : 0.96));
    pen.paint(style, { width: r > 3 ? 1 : 0.5 });
    const [, value] = style.split(/\.(.*)/);
    const letter = value && valueStyle(value).letter;
    if (!letter || r < 7.5 || textWidth(letter, size) > 2 * r) continue;
    for (const id of ids)
      pen.text(letter, nodes[id].x, nodes[id].y + size * 0.36, 'peer-letter', { size });
  }
  for (const id of nodes.keys()) {
    const highlight = highlightOf(frame, 'node', id);
    if (highlight) square(id, r + 2).paint(highlight);
  }
}

/** @param {Scene} scene @param {number} id */
function squareStyle(scene, id) {
  if (faultOf(scene, id) === 'byzantine') return 'peer-faulty';
  if (isCrashed(scene, id)) return 'mark';
  const { value, parts = [], height, behind } = contentOf(scene, id);
  if (value) return `cell.${value}`;
  if (height !== undefined) return behind ? 'peer-behind' : 'square-all';
  if (parts.length === 0) return 'mark';
  const hasAll = sum(parts.map(([, count]) => count)) === scene.index.items?.madeBy(scene.t);
  return hasAll ? 'square-all' : 'square-some';
}
