// Places the nodes of a network: on a circle if every node can reach every other, by forces if only
// some can, on a lattice if the network is one, and as a field of squares if there are too many.

import { forceCollide, forceLink, forceManyBody, forceSimulation, forceX, forceY } from 'd3-force';
import { straightRoad } from './road.js';

/** @import { Edges } from './camp-layout.js' */
/** @import { Size } from './pen.js' */
/** @import { Marks } from './network-layouts.js' */
/** @import { Road } from './road.js' */

/** @typedef {{x: number, y: number}} Point */
/** @typedef {'circle' | 'force' | 'lattice'} Shape */
/**
 * @typedef {Object} Network
 * @property {number} n
 * @property {[number, number][]} edges  empty if every node can reach every other
 * @property {Shape} shape
 */
/**
 * @typedef {Object} Plan
 * @property {Size} size
 * @property {boolean} field  every node is a square and no edge is drawn
 * @property {Point[]} spots  by node
 * @property {number} r       of a node
 * @property {Point} middle
 * @property {Edges} edges    the margins that stay free
 * @property {Marks} marks    what is drawn behind the nodes
 * @property {(from: number, to: number) => Road} road
 */

/** A network with more nodes than this is drawn as a field of squares. */
export const NODES_MAX = 300;
const STEPS = 240;
const RADIUS = { least: 4, most: 25 };

/**
 * Places the nodes with x and y from -1 to 1. The result is always the same, because the first
 * positions and the number of steps are fixed.
 * @param {Network} network
 * @returns {Point[]}
 */
export function placeNodes({ n, edges, shape }) {
  if (shape === 'lattice') return lattice(n, edges);
  const circle = Array.from({ length: n }, (_, id) => {
    const angle = (2 * Math.PI * id) / n;
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
  if (shape === 'circle' || edges.length === 0) return circle;
  const nodes = circle.map(({ x, y }) => ({ x: 200 * x, y: 200 * y }));
  const links = edges.map(([source, target]) => ({ source, target }));
  forceSimulation(nodes)
    .stop()
    .force('link', forceLink(links).distance(60))
    .force('charge', forceManyBody().strength(-260))
    .force('collide', forceCollide(26))
    .force('x', forceX(0).strength(0.07))
    .force('y', forceY(0).strength(0.09))
    .tick(STEPS);
  return framed(nodes);
}

/** @param {number} n @param {[number, number][]} edges @returns {Point[]} row by row */
function lattice(n, edges) {
  const below = edges.find(([one, two]) => one === 0 && two > 1);
  const width = below ? below[1] : n;
  return framed(
    Array.from({ length: n }, (_, id) => ({ x: id % width, y: Math.floor(id / width) })),
  );
}

/** @param {Point[]} points @returns {Point[]} scaled to the whole range */
function framed(points) {
  const fit = (/** @type {number[]} */ all) => {
    const [low, high] = [Math.min(...all), Math.max(...all)];
    return (/** @type {number} */ at) => (high > low ? (2 * (at - low)) / (high - low) - 1 : 0);
  };
  const [x, y] = [fit(points.map((point) => point.x)), fit(points.map((point) => point.y))];
  return points.map((point) => ({ x: x(point.x), y: y(point.y) }));
}

/**
 * @param {Network} network
 * @param {Point[]} unit  the result of `placeNodes`
 * @param {Size} size
 * @param {Edges} edges
 * @returns {Plan}
 */
export function planNetwork(network, unit, size, edges) {
  const field = network.n > NODES_MAX;
  const width = Math.max(40, size.width - edges.left - edges.right);
  const height = Math.max(40, size.height - edges.top - edges.bottom);
  const middle = { x: edges.left + width / 2, y: edges.top + height / 2 };
  const { spots, r } = field
    ? squares(network.n, { width, height }, middle)
    : spread(unit, { width, height }, middle, network.shape);
  return planOf(size, edges, middle, { spots, r, field, marks: {} });
}

/**
 * Makes the plan from the positions of the nodes.
 * @param {Size} size
 * @param {Edges} edges
 * @param {Point} middle
 * @param {{spots: Point[], r: number, field: boolean, marks: Marks}} placing
 * @returns {Plan}
 */
export function planOf(size, edges, middle, { spots, r, field, marks }) {
  /** @type {Map<number, Road>} */
  const roads = new Map();
  return {
    size,
    field,
    spots,
    r,
    middle,
    edges,
    marks,
    road: (from, to) => {
      const key = from * spots.length + to;
      const road =
        roads.get(key) ??
        straightRoad(spots[from], spots[to], { clear: r + 6, aside: Math.min(4, r / 3), middle });
      roads.set(key, road);
      return road;
    },
  };
}

/**
 * @param {Point[]} unit
 * @param {Size} room
 * @param {Point} middle
 * @param {Shape} shape
 * @returns {{spots: Point[], r: number}}
 */
function spread(unit, { width, height }, middle, shape) {
  const largest = Math.min(RADIUS.most, width / 20, height / 15);
  const rim = largest * 1.45 + 8;
  const [most, least] = shape === 'circle' ? [1.5, 1.2] : [1.9, 1.4];
  const [wide, high] = [Math.max(20, width / 2 - rim - 10), Math.max(20, height / 2 - rim)];
  const [rx, ry] = [Math.min(wide, high * most), Math.min(high, wide * least)];
  const spots = unit.map(({ x, y }) => ({ x: middle.x + rx * x, y: middle.y + ry * y }));
  let near = Infinity;
  for (let i = 0; i < spots.length; i++) {
    for (let j = 0; j < i; j++) {
      near = Math.min(near, Math.hypot(spots[i].x - spots[j].x, spots[i].y - spots[j].y));
    }
  }
  return { spots, r: Math.min(largest, Math.max(RADIUS.least, near * 0.36)) };
}

/**
 * Places the nodes row by row in the order of their ids, as large as possible.
 * @param {number} n
 * @param {Size} room
 * @param {Point} middle
 * @returns {{spots: Point[], r: number}}
 */
function squares(n, { width, height }, middle) {
  const columns = Math.ceil(Math.sqrt((n * width) / height));
  const rows = Math.ceil(n / columns);
  const side = Math.min(width / columns, height / rows);
  const left = middle.x - (side * (columns - 1)) / 2;
  const top = middle.y - (side * (rows - 1)) / 2;
  return {
    r: side / 2,
    spots: Array.from({ length: n }, (_, id) => ({
      x: left + side * (id % columns),
      y: top + side * Math.floor(id / columns),
    })),
  };
}
