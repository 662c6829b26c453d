// Draws the lines between nodes on the stage: network links, links that a fault has cut, the routes
// of messages, and the hops of a relayed message.

import { group, pairs } from 'd3-array';
import { UNCROWDED_MESSAGES_MAX, reachedFraction } from './messages.js';
import { addPath, drawArrow } from '../../draw/arrow.js';
import { addCrossbar } from './route.js';
import { highlightStyle } from './scene.js';

/** @import { Pen } from '../../draw/pen.js' */
/** @import { Message } from './messages.js' */
/** @import { Frame, Scene } from './scene.js' */

/** If a network has more links than this, only the links of the highlighted node are drawn. */
export const DRAWN_LINKS_MAX = 1500;
/**
 * The maximum number of links that are drawn dark. If a network has more, its links are drawn
 * faintly so that they do not hide the messages.
 */
export const DARK_LINKS_MAX = 80;
const FAINT_LIE_ROUTES_MAX = 60;
const EMPHASIZED_ROUTES_MAX = 24;

/**
 * Draws the network's links, the routes of messages in flight, and the routes of withheld messages.
 * @param {Pen} pen
 * @param {Frame} frame
 * @param {typeof linkStyle} [styleOf] chooses the style of each link that is not cut
 */
export function drawLinks(pen, frame, styleOf = linkStyle) {
  const { edges } = frame.trace.header;
  const visibleEdges =
    edges.length > DRAWN_LINKS_MAX
      ? edges.filter((edge) => touchesHighlightedNode(frame, edge))
      : edges;
  const uncutEdges = visibleEdges.filter((edge) => !frame.index.faults.isCut(frame.now, ...edge));
  for (const [style, links] of group(uncutEdges, (edge) => styleOf(frame, edge)))
    paintLinks(pen, frame.layout, links, style);
  drawRoutes(pen, frame);
  for (const { route } of frame.withheld) addPath(pen, route).paint('silence');
}

/**
 * The line or curve from the centre of one node to that of another. It has two parts if it joins the
 * borders of a torus.
 * @param {import('./scene.js').NodeLayout} layout
 * @param {number[]} ends
 * @returns {import('../../draw/arrow.js').Path[]}
 */
export function linkPaths({ nodes, bendOf, exitOf }, [a, b]) {
  const from = nodes[a];
  const to = nodes[b];
  const exit = exitOf?.(from, to);
  const entry = exitOf?.(to, from);
  if (exit && entry)
    return [
      { from, to: exit },
      { from: entry, to },
    ];
  return [{ from, bend: bendOf?.(from, to), to }];
}

/**
 * Draws the links that were cut individually. Links between the groups of a partition are not drawn
 * at all.
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawCuts(pen, { index, now, layout: { route } }) {
  for (const link of index.faults.cutLinks(now)) {
    addPath(pen, route(...link)).paint('link-cut');
    addCrossbar(pen, route(...link).at(0.5)).paint('cut-bar');
  }
}

/**
 * @param {Scene} scene
 * @param {number[]} ends
 */
const touchesHighlightedNode = (scene, ends) =>
  ends.some((id) => highlightStyle(scene, 'node', id));

/**
 * The style name of a link: dotted if one end is offline, emphasized if one end is highlighted.
 * @param {Scene} scene
 * @param {[number, number]} ends
 * @returns {string}
 */
export function linkStyle(scene, ends) {
  if (ends.some((id) => scene.index.faults.isOffline(scene.now, id))) return 'link-closed';
  if (touchesHighlightedNode(scene, ends)) return 'link-related';
  return scene.trace.header.edges.length > DARK_LINKS_MAX ? 'link' : 'link-dark';
}

/**
 * Draws every hop of the highlighted message's relay path.
 * @param {Pen} pen
 * @param {Frame} frame
 */
export function drawRelayPath(pen, { hover, selection, trace, index, layout }) {
  const target = hover?.kind === 'message' ? hover : selection;
  if (target?.kind !== 'message' || target.id >= trace.messages.length) return;
  const stops = [...index.relayPath(target.id), trace.messages.to[target.id]];
  for (const ends of pairs(stops)) drawArrow(pen, layout.route(...ends), 'relay-path');
}

/**
 * Draws the routes of the messages in flight, emphasizing lies and highlighted messages.
 * @param {Pen} pen
 * @param {Frame} frame
 */
function drawRoutes(pen, frame) {
  const { messages, isDetailed, isPaused } = frame;
  // The links of a highlighted node are emphasized already, so routes beside them add nothing.
  const hasLinks = frame.trace.header.edges.length > 0;
  const routedMessages = messages.filter(
    (message) =>
      (isDetailed ||
        message.carriesFalseValue ||
        (message.touchesHighlight ? !hasLinks : message.content === 'other')) &&
      reachedFraction(frame, message.id) === 1,
  );
  const hasFewLies =
    routedMessages.filter(({ carriesFalseValue }) => carriesFalseValue).length <=
    FAINT_LIE_ROUTES_MAX;
  const hasFewEmphasized =
    routedMessages.filter(({ touchesHighlight }) => touchesHighlight).length <=
    EMPHASIZED_ROUTES_MAX;
  /** @param {Message} message */
  const styleOf = ({ content, carriesFalseValue, touchesHighlight }) => {
    if (content === 'other') return messages.length > UNCROWDED_MESSAGES_MAX ? null : 'route-faint';
    if (!isDetailed && !touchesHighlight) return hasFewLies ? 'lie-faint' : null;
    if (carriesFalseValue) return isDetailed && touchesHighlight ? 'lie-strong' : 'lie';
    return touchesHighlight && hasFewEmphasized ? 'route-strong' : 'route';
  };
  for (const [style, alike] of group(routedMessages, styleOf)) {
    if (style === null) continue;
    const hasArrows = !style.endsWith('faint') && (isDetailed ? isPaused : style !== 'route');
    for (const route of new Set(alike.map((message) => message.route))) {
      drawArrow(pen, route, style, { tip: hasArrows ? 'head' : null });
    }
  }
}

/**
 * Paints some links as one path.
 * @param {Pen} pen
 * @param {Parameters<typeof linkPaths>[0]} layout
 * @param {Parameters<typeof linkPaths>[1][]} links
 * @param {string} style
 */
export function paintLinks(pen, layout, links, style) {
  for (const ends of links) for (const path of linkPaths(layout, ends)) addPath(pen, path);
  pen.paint(style);
}
