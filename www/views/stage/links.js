// Draws the lines between nodes: links, cuts, the routes of messages, and how a message, an item or
// a decision came about.

import { cross } from '../../draw/figures.js';
import { groupBy } from '../../trace/binary-search.js';
import { playbackSpeedAt } from '../../trace/playback-speed.js';
import { valueName } from '../../trace/votes.js';
import { FAINT_MAX } from './messages.js';
import { along, arrowhead, crossbar } from './route.js';
import { faultOf, highlightOf } from './scene.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { Message } from './messages.js' */
/** @import { Frame, Scene } from './scene.js' */

/** With more links, only those of the highlighted node are drawn. */
export const LINKS_MAX = 1500;
/** So many links may be dark without hiding the messages. */
const DARK_MAX = 60;
const BARS_MAX = 150;
const LIES_MAX = 60;
const ARROWS_MAX = 24;
/** How long an undelivered message is marked, in milliseconds at normal speed. */
const UNDELIVERED_MS = 700;

/** @param {Pen} pen @param {Frame} frame */
export function drawLinks(pen, frame) {
  drawTopology(pen, frame);
  drawSpread(pen, frame);
  drawCausalPast(pen, frame);
  drawRelayPath(pen, frame);
  drawRoutes(pen, frame);
  for (const { route } of frame.withheld) along(pen, route).paint('silence');
}

/** @param {Pen} pen @param {Frame} frame */
function drawTopology(pen, frame) {
  const { nodes, route } = frame.layout;
  const { edges } = frame.trace.header;
  const shown = edges.length > LINKS_MAX ? edges.filter((edge) => isRelated(frame, edge)) : edges;
  const styles = groupBy(shown, (edge) => linkStyle(frame, edge));
  for (const [style, links] of styles) {
    if (style === 'link-cut') continue;
    for (const [a, b] of links) pen.move(nodes[a].x, nodes[a].y).line(nodes[b].x, nodes[b].y);
    pen.paint(style);
  }
  const listed = edges.length > 0 && edges.length <= LINKS_MAX;
  const cut = listed ? styles.get('link-cut') : frame.index.faults.cutLinks(frame.t);
  if (!cut?.length) return;
  for (const link of cut) along(pen, route(...link));
  pen.paint('link-cut');
  for (const link of cut.slice(0, BARS_MAX)) crossbar(pen, route(...link).at(0.5));
  pen.paint('cut-bar');
}

/** @param {Scene} scene @param {number[]} ends */
const isRelated = (scene, ends) => ends.some((id) => highlightOf(scene, 'node', id));

/** @param {Scene} scene @param {[number, number]} ends @returns {string} */
function linkStyle(scene, [a, b]) {
  const { t, trace, followed } = scene;
  const { network, faults } = scene.index;
  if (faults.isCut(t, a, b)) return 'link-cut';
  if (network) {
    const directions = network.links.recorded ? network.links.ways(t, a, b) : 2;
    if (directions === 0 || network.offline(t, a) || network.offline(t, b)) return 'link-closed';
    if (directions === 1) return 'link-one-way';
  }
  if (isRelated(scene, [a, b])) return 'link-related';
  if (followed && trace.header.edges.length > DARK_MAX) return 'link-faint';
  return network || trace.header.edges.length > DARK_MAX ? 'link' : 'link-dark';
}

/** From whom each peer got the followed item. In a small network these are arrows, and the copies
 * that were rejected stay too. @param {Pen} pen @param {Frame} frame */
function drawSpread(pen, frame) {
  const { followed, layout, trace, t: now } = frame;
  if (!followed) return;
  const { header, messages } = trace;
  const isSmall = followed.order.length <= ARROWS_MAX;
  for (const { node, from, value, t } of followed.order) {
    if (from === null || t > now) continue;
    const [route, name] = [layout.route(from, node), valueName(header, value)];
    const isForgery = isSmall && name === 't' && faultOf(frame, from) === 'byzantine';
    along(pen, route).paint(isForgery ? 'lie' : `spread.${name}`);
    if (isSmall) arrowhead(pen, route).paint(`dot.${name}`);
  }
  for (const id of rejectedCopies(frame)) {
    const route = layout.route(messages.from[id], messages.to[id]);
    along(pen, route).paint('lie');
    pen.group(route.at(1), () => cross(pen, 6).paint('undelivered'));
  }
}

/** @param {Scene} scene @returns {number[]} messages with the followed item, in a small network */
export function rejectedCopies({ followed, trace: { header, rows, messages }, index, t }) {
  if (!followed || followed.order.length > ARROWS_MAX) return [];
  return Array.from(index.network?.undelivered(t, Infinity) ?? [])
    .filter((row) => header.kinds[rows.kind[row]] === 'reject')
    .map((row) => rows.message[row])
    .filter((id) => messages.about?.[id] === followed.id);
}

/**
 * Who contributed to the event that the reader asked about.
 * @param {Pen} pen @param {Frame} frame
 */
export function drawCausalPast(pen, { past, trace, layout, t }) {
  if (!past) return;
  const { from, to, departed } = trace.messages;
  const senders = from.filter(
    (_, id) => past.messages[id] && to[id] === past.node && departed[id] <= t,
  );
  for (const sender of new Set(senders)) {
    const route = layout.route(sender, past.node);
    along(pen, route).paint('cause');
    arrowhead(pen, route).paint('arrow-accent');
  }
}

/** Every hop of the highlighted message. @param {Pen} pen @param {Frame} frame */
export function drawRelayPath(pen, { hover, selection, trace, index, layout }) {
  const target = hover?.kind === 'message' ? hover : selection;
  if (target?.kind !== 'message' || target.id >= trace.messages.length) return;
  const stops = [...index.path(target.id), trace.messages.to[target.id]];
  for (let i = 1; i < stops.length; i++) {
    const route = layout.route(stops[i - 1], stops[i]);
    along(pen, route).paint('relay-path');
    arrowhead(pen, route).paint('arrow-accent');
  }
}

/** Lies and highlighted messages stand out. @param {Pen} pen @param {Frame} frame */
function drawRoutes(pen, { messages, skin, form, paused }) {
  const all = skin.detailed && form === 'figures';
  const shown = messages.filter(
    (one) => all || one.isLie || one.isRelated || one.content === 'other',
  );
  const fewLies = shown.filter(({ isLie }) => isLie).length <= LIES_MAX;
  const fewRelated = shown.filter(({ isRelated }) => isRelated).length <= ARROWS_MAX;
  /** @param {Message} message */
  const styleOf = ({ content, isLie, isRelated, opacity }) => {
    if (content === 'other') return messages.length > FAINT_MAX ? null : 'route-faint';
    if (opacity < 1) return all ? 'route-faint' : null;
    if (!all && !isRelated) return isLie && fewLies ? 'lie-faint' : null;
    if (isLie) return all && isRelated ? 'lie-strong' : 'lie';
    return isRelated && fewRelated ? 'route-strong' : 'route';
  };
  for (const [style, alike] of groupBy(shown, styleOf)) {
    if (style === null) continue;
    const hasArrows = !style.endsWith('faint') && (all ? paused : style !== 'route');
    for (const route of new Set(alike.map((message) => message.route))) {
      along(pen, route).paint(style);
      if (hasArrows) arrowhead(pen, route).paint(alike[0].isLie ? 'arrow-lie' : 'arrow');
    }
  }
}

/** Marks where messages were just lost or refused. @param {Pen} pen @param {Frame} frame */
export function drawUndelivered(pen, { trace, index, layout, t }) {
  if (!index.network) return;
  const { header, rows, messages } = trace;
  const span = Math.max(1, Math.round(UNDELIVERED_MS * playbackSpeedAt(trace, t)));
  for (const row of index.network.undelivered(t, span)) {
    const [id, kind] = [rows.message[row], header.kinds[rows.kind[row]]];
    if (id >= messages.length) continue;
    const route = layout.route(messages.from[id], messages.to[id]);
    const { x, y, angle } = route.at(kind === 'lose' ? 0.5 : 1);
    const opacity = 1 - (0.75 * (t - rows.time[row])) / span;
    pen.group({ x, y, opacity, data: { undelivered: id } }, () => {
      if (kind === 'refuse') crossbar(pen, { x: 0, y: 0, angle });
      else cross(pen, 4);
      pen.paint('undelivered');
    });
  }
}
