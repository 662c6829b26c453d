// The renderer for a vote on a large network. It has the same panels and brush as the field
// renderer (renderer.js), but draws the nodes as dots in a force layout, on top of faint edges.

import { group, maxIndex } from 'd3-array';
import { addPath } from '../../../draw/arrow.js';
import { addShape } from '../../../draw/glyphs.js';
import { boxCenter } from '../../../draw/text-layout.js';
import { valueStyle } from '../../../draw/values.js';
import { t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { listNeighbours } from '../../../trace/run.js';
import { ABOVE_NODES, followedHalo, partitionTints } from '../../../views/stage/layers.js';
import { paintLinks } from '../../../views/stage/links.js';
import { forceLayout } from './force-layout.js';
import { squareState } from './neighbour-panel.js';
import {
  brush,
  FAULTY_STYLES,
  focusNode,
  layOut as layOutField,
  liarEntry,
  panels,
} from './renderer.js';

/** @import { Pen, Size } from '../../../draw/pen.js' */
/** @import { Frame, Layer, Renderer, Scene } from '../../../views/stage/scene.js' */

/** @typedef {Frame<ReturnType<typeof layOut>>} NetworkFrame */

/** The space around the network, in px. */
const PADDING = 10;
/** The radius of the largest hubs of a scale-free graph, in px. */
const HUB_RADIUS_MAX = 7;
/** The edges of the node in the panel are emphasized if they are at most so many. */
const EMPHASIZED_EDGES_MAX = 100;

/** @type {Layer<NetworkFrame>} */
const dots = {
  draw(pen, frame) {
    const { nodes, radii } = frame.layout;
    const neighbours = listNeighbours(frame.trace.header, focusNode(frame));
    for (const other of neighbours.length > EMPHASIZED_EDGES_MAX ? [] : neighbours)
      addPath(pen, { from: nodes[focusNode(frame)], to: nodes[other] }).paint('link-related', {
        width: 1,
      });
    for (const [state, ids] of group(nodes.keys(), (id) => squareState(frame.run, frame.now, id))) {
      const shape = state in FAULTY_STYLES ? 'square' : valueStyle(state).shape;
      for (const id of ids) addShape(pen, shape, nodes[id].x, nodes[id].y, radii[id]);
      pen.paint(FAULTY_STYLES[state] ?? `cell.${state}`);
    }
  },
  legend(frame) {
    const { n, edges } = frame.trace.header;
    return [liarEntry(frame), t('field-caption.network', { n, edges: edges.length })];
  },
};

/** @type {Layer<NetworkFrame>} */
const focusRing = {
  draw(pen, frame) {
    const { x, y } = frame.layout.nodes[focusNode(frame)];
    pen.ellipse(x, y, frame.layout.radii[focusNode(frame)] + 4).paint('selected');
  },
};

/** @type {Renderer<ReturnType<typeof layOut>>} */
export const networkRenderer = {
  layOut,
  layers: [
    { draw: drawEdges },
    partitionTints,
    followedHalo,
    dots,
    brush,
    ...ABOVE_NODES,
    focusRing,
    panels,
  ],
};

/**
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut(scene, size) {
  const { header } = scene.trace;
  const field = layOutField(scene, size);
  const { id, points } = forceLayout(header);
  const center = boxCenter(field.square);
  const half = field.square.width / 2 - PADDING;
  const nodes = points.map(({ x, y }) => ({ x: center.x + half * x, y: center.y + half * y }));
  const r = clamp(0.5 * field.r, 1.8, 6);
  const degrees = new Uint32Array(header.n);
  for (const end of header.edges.flat()) degrees[end] += 1;
  // In a scale-free graph, the area of a hub's dot grows with its degree.
  const meanDegree = (2 * header.edges.length) / header.n || 1;
  const radii = Array.from(degrees, (degree) =>
    header.settings.graph === 'scale_free'
      ? clamp(r * Math.sqrt(degree / meanDegree), r, HUB_RADIUS_MAX)
      : r,
  );
  return {
    ...field,
    radii,
    graphId: id,
    nodes,
    r,
    columns: 1,
    middle: maxIndex(degrees),
    outline: { rx: r, ry: r, isBox: false },
  };
}

/**
 * Draws the edges, which are fainter the more there are.
 * @param {Pen} pen
 * @param {NetworkFrame} frame
 */
function drawEdges(pen, { layout, trace }) {
  const { edges } = trace.header;
  const opacity = clamp(16 / Math.sqrt(edges.length), 0.08, 0.7);
  pen.cached(`edges ${layout.graphId} ${layout.square.width}`, layout.square, (pen) =>
    pen.group({ opacity }, () => paintLinks(pen, layout, edges, 'network-edge')),
  );
}
