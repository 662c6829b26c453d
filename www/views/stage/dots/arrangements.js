// Arranges the nodes of a network, each way for one question: by links (who is connected?), by
// place (how far apart are they?), by hops (how many messages does it take?), as a race (who got it
// first?). None of them is random.

import { forceCollide, forceLink, forceManyBody, forceSimulation, forceX, forceY } from 'd3-force';

/** @import { Box, Ellipse, Point } from '../../../draw/pen.js' */

/** @typedef {Ellipse & {name: Point}} Ring  with the position of its name */
/**
 * @typedef {Object} Race
 * @property {number} left
 * @property {number} right
 * @property {number} foot
 * @property {number} never  the left edge of the column of nodes that it never reached
 * @property {(t: number) => number} x
 */
/**
 * The positions and the radius of the nodes, and what is drawn behind them.
 * @typedef {{nodes: Point[], r: number, regions?: Ellipse[], rings?: Ring[], race?: Race}}
 *   Arrangement
 */

const RADIUS = { least: 4, most: 22 };
/** The smallest radius at which a node shows its name below it. */
export const LABEL_RADIUS_MIN = 9;
/** The height of the name over a region. */
const NAME = 18;
/** Half of the least height of a region or a ring. */
const LEAST = 6;
/** If the regions on the ring would be lower than twice this, they stand in a row. */
const FLAT = 34;
/** The golden angle, by which the seeds of a sunflower follow each other without overlapping. */
const GOLDEN = Math.PI * (3 - Math.sqrt(5));

const FORCE_STEPS = 240;

/** @param {Box} box @returns {Point} */
export const centerOf = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

/**
 * @param {Point[]} nodes
 * @param {number} most
 * @returns {number} a radius at which no two nodes touch
 */
function radiusFor(nodes, most, share = 0.38) {
  let near = Infinity;
  for (let i = 0; i < nodes.length; i++) {
    for (let j = 0; j < i; j++) {
      near = Math.min(near, Math.hypot(nodes[i].x - nodes[j].x, nodes[i].y - nodes[j].y));
    }
  }
  return Math.min(most, Math.max(RADIUS.least, near * share));
}

/** @param {Box} area @returns {number} */
const largest = ({ width, height }) => Math.min(RADIUS.most, width / 20, height / 14);

/**
 * On a circle, on a lattice or by forces. The forces are computed once, for areas of any size.
 * @param {number} n @param {[number, number][]} edges @param {string} topology
 * @returns {(area: Box) => Arrangement}
 */
export function byLinks(n, edges, topology) {
  const isCircle = ['ring', 'ws', 'complete'].includes(topology);
  const unit = topology === 'grid' ? lattice(n, edges) : byForces(n, isCircle ? [] : edges);
  const [widest, tallest] = isCircle ? [1.5, 1.2] : [1.9, 1.4];
  return (area) => {
    const most = Math.min(25, area.width / 20, area.height / 15);
    const margin = most * 1.45 + 8;
    const wide = Math.max(20, area.width / 2 - margin - 10);
    const high = Math.max(20, area.height / 2 - margin);
    const [rx, ry] = [Math.min(wide, high * widest), Math.min(high, wide * tallest)];
    const center = centerOf(area);
    const nodes = unit.map(({ x, y }) => ({ x: center.x + rx * x, y: center.y + ry * y }));
    return { nodes, r: radiusFor(nodes, most, 0.36) };
  };
}

/** @param {number} n @param {[number, number][]} edges @returns {Point[]} from -1 to 1 */
function byForces(n, edges) {
  const circle = Array.from({ length: n }, (_, id) => {
    const angle = (2 * Math.PI * id) / n;
    return { x: Math.sin(angle), y: -Math.cos(angle) };
  });
  if (edges.length === 0) return circle;
  const nodes = circle.map(({ x, y }) => ({ x: 200 * x, y: 200 * y }));
  const links = edges.map(([source, target]) => ({ source, target }));
  forceSimulation(nodes)
    .stop()
    .force('link', forceLink(links).distance(60))
    .force('charge', forceManyBody().strength(-260))
    .force('collide', forceCollide(26))
    .force('x', forceX(0).strength(0.07))
    .force('y', forceY(0).strength(0.09))
    .tick(FORCE_STEPS);
  return normalize(nodes);
}

/** @param {number} n @param {[number, number][]} edges @returns {Point[]} row by row */
function lattice(n, edges) {
  const below = edges.find(([one, two]) => one === 0 && two > 1);
  const width = below ? below[1] : n;
  return normalize(
    Array.from({ length: n }, (_, id) => ({ x: id % width, y: Math.floor(id / width) })),
  );
}

/** @param {Point[]} points @returns {Point[]} scaled to the whole range */
function normalize(points) {
  const fit = (/** @type {number[]} */ all) => {
    const [low, high] = [Math.min(...all), Math.max(...all)];
    return (/** @type {number} */ at) => (high > low ? (2 * (at - low)) / (high - low) - 1 : 0);
  };
  const [x, y] = [fit(points.map((point) => point.x)), fit(points.map((point) => point.y))];
  return points.map((point) => ({ x: x(point.x), y: y(point.y) }));
}

/**
 * Places the nodes row by row in the order of their ids, as large as possible.
 * @param {number} n
 * @param {Box} area
 * @returns {Arrangement}
 */
export function asSquares(n, area) {
  const [{ width, height }, middle] = [area, centerOf(area)];
  const columns = Math.ceil(Math.sqrt((n * width) / height));
  const rows = Math.ceil(n / columns);
  const side = Math.min(width / columns, height / rows);
  const left = middle.x - (side * (columns - 1)) / 2;
  const top = middle.y - (side * (rows - 1)) / 2;
  return {
    r: side / 2,
    nodes: Array.from({ length: n }, (_, id) => ({
      x: left + side * (id % columns),
      y: top + side * Math.floor(id / columns),
    })),
  };
}

/**
 * One region for each place, on a ring. The nodes inside are arranged like the seeds of a
 * sunflower.
 * @param {number[]} regionOf  by node
 * @param {number} regionCount   the number of places
 * @param {Box} area
 * @returns {Arrangement}
 */
export function byRegion(regionOf, regionCount, area) {
  const regions = regionsIn(regionCount, area);
  const seen = new Array(regionCount).fill(0);
  const counts = regions.map((_, region) => regionOf.filter((one) => one === region).length);
  const nodes = regionOf.map((region) => {
    const { x, y, rx, ry } = regions[region];
    const at = seen[region]++;
    if (counts[region] === 1) return { x, y };
    const away = 0.82 * Math.sqrt((at + 0.35) / counts[region]);
    const angle = at * GOLDEN;
    return { x: x + rx * away * Math.cos(angle), y: y + ry * away * Math.sin(angle) };
  });
  return { nodes, r: radiusFor(nodes, largest(area)), regions };
}

/**
 * Places equal regions on a ring that fills the space, each with space for its name above. If they
 * would become too flat, they stand in a row.
 * @param {number} count @param {Box} area @returns {Ellipse[]}
 */
function regionsIn(count, area) {
  const ring = ringIn(count, area);
  const { x, y, width, height } = area;
  const [half, ry] = [width / (2 * count), (height - NAME) / 2];
  if (ring[0].ry >= FLAT || half < ry) return ring;
  return ring.map((_, i) => ({
    rx: 0.94 * half,
    ry: Math.max(LEAST, 0.94 * ry),
    x: x + half * (2 * i + 1),
    y: y + NAME + ry,
  }));
}

/** @param {number} count @param {Box} area @returns {Ellipse[]} */
function ringIn(count, { x, y, width, height }) {
  const radius = count === 1 ? 1 : Math.sin(Math.PI / count) * 0.9;
  const discs = Array.from({ length: count }, (_, i) => {
    const angle = -Math.PI / 2 - Math.PI / count + (2 * Math.PI * i) / count;
    return count === 1 ? { x: 0, y: 0 } : { x: Math.cos(angle), y: Math.sin(angle) };
  });
  const [left, right] = [Math.min, Math.max].map((far) => far(...discs.map((disc) => disc.x)));
  const [over, under] = [Math.min, Math.max].map((far) => far(...discs.map((disc) => disc.y)));
  const [wide, high] = [
    width / (right - left + 2 * radius),
    (height - NAME) / (under - over + 2 * radius),
  ];
  return discs.map((disc) => ({
    rx: wide * radius,
    ry: Math.max(LEAST, high * radius - NAME / 2),
    x: x + wide * (disc.x - left + radius),
    y: y + NAME + high * (disc.y - over + radius),
  }));
}

/**
 * The number of edges between each node and the nearest source.
 * @param {number} n
 * @param {[number, number][]} edges  empty if every node can reach every other
 * @param {number[]} sources
 * @returns {number[]}  by node, Infinity if there is no path
 */
export function hopsFrom(n, edges, sources) {
  const hops = new Array(n).fill(edges.length === 0 ? 1 : Infinity);
  /** @type {number[][]} */
  const near = Array.from({ length: n }, () => []);
  for (const [one, two] of edges) {
    near[one].push(two);
    near[two].push(one);
  }
  for (const source of sources) hops[source] = 0;
  const queue = [...sources];
  for (let at = 0; at < queue.length; at++) {
    for (const other of near[queue[at]]) {
      if (hops[other] !== Infinity) continue;
      hops[other] = hops[queue[at]] + 1;
      queue.push(other);
    }
  }
  return hops;
}

/** @param {number} i @param {number} count @param {number} hop @returns {number} */
const angleOf = (i, count, hop) =>
  2 * Math.PI * ((i + 0.5 * (hop % 2)) / Math.max(1, count)) - Math.PI / 2 + hop * 0.4;

/**
 * The name of a ring stands between its last node and its first.
 * @param {Ellipse} ring
 * @param {number} hop
 * @param {number[]} hops
 * @returns {Ring}
 */
function named(ring, hop, hops) {
  const angle = angleOf(-0.5, hops.filter((one) => one === hop).length, hop);
  return {
    ...ring,
    name: { x: ring.x + ring.rx * Math.cos(angle), y: ring.y + ring.ry * Math.sin(angle) },
  };
}

/**
 * The sources are in the middle, and there is one ring for each hop. Nodes without a path are on
 * one more ring.
 * @param {number[]} hops  by node
 * @param {Box} area
 * @returns {Arrangement}
 */
export function byHops(hops, area) {
  const reached = hops.filter((hop) => hop !== Infinity);
  const far = Math.max(1, ...reached);
  const count = far + (reached.length < hops.length ? 1 : 0);
  const most = largest(area);
  const middle = centerOf(area);
  const [rx, ry] = [area.width / 2 - most * 1.6 - NAME, area.height / 2 - most * 1.6].map((half) =>
    Math.max(LEAST, half),
  );
  const rings = Array.from({ length: count }, (_, i) => ({
    ...middle,
    rx: (rx * (i + 1)) / count,
    ry: (ry * (i + 1)) / count,
  }));
  /** @type {Point[]} */
  const nodes = new Array(hops.length);
  for (let hop = 0; hop <= count; hop++) {
    const ids = [...hops.keys()].filter((id) => (hops[id] === Infinity ? count : hops[id]) === hop);
    const ring = hop === 0 ? { ...middle, rx: most * 1.6, ry: most * 1.6 } : rings[hop - 1];
    ids.forEach((id, i) => {
      const angle = angleOf(i, ids.length, hop);
      const away = hop === 0 && ids.length === 1 ? 0 : 1;
      nodes[id] = {
        x: ring.x + away * ring.rx * Math.cos(angle),
        y: ring.y + away * ring.ry * Math.sin(angle),
      };
    });
  }
  return {
    nodes,
    r: radiusFor(nodes, most),
    rings: rings.slice(0, far).map((ring, i) => named(ring, i + 1, hops)),
  };
}

/**
 * Places the nodes from left to right by the tick at which each got the item, and those that never
 * got it in a column at the right. Nodes of about the same tick stand above each other.
 * @param {(number | null)[]} ticks  by node
 * @param {Box} area
 * @returns {Arrangement}
 */
export function byRace(ticks, area) {
  const got = ticks.filter((tick) => tick !== null);
  const [first, last] = [Math.min(...got), Math.max(...got)];
  const missing = ticks.length - got.length;
  let r = largest(area);
  for (;;) {
    const columns = missing === 0 ? 0 : Math.ceil(missing / Math.max(1, lanesIn(area, r)));
    const never = area.x + area.width - columns * 2.6 * r;
    const [left, right] = [area.x + 2 * r, never - (columns > 0 ? 2.6 : 1.6) * r];
    const x = (/** @type {number} */ t) =>
      left + ((right - left) * (t - first)) / Math.max(1, last - first);
    const race = { left, right, never, x, foot: area.y + area.height - 20 };
    const nodes = swarm(ticks, race, area, r);
    if (nodes || r <= RADIUS.least) {
      return { nodes: nodes ?? ticks.map(() => ({ x: left, y: area.y })), r, race };
    }
    r = Math.max(RADIUS.least, r * 0.9);
  }
}

/** The distance between two lanes, with space for the names if they are shown. @param {number} r */
const laneHeight = (r) => Math.max(2.6 * r, r >= LABEL_RADIUS_MIN ? 2 * r + 14 : 0);

/** @param {Box} area @param {number} r @returns {number} */
const lanesIn = (area, r) => Math.floor((area.height - 46) / laneHeight(r));

/**
 * @param {(number | null)[]} ticks @param {Race} race @param {Box} area @param {number} r
 * @returns {Point[] | null}  null if there is not enough space for all
 */
function swarm(ticks, race, area, r) {
  const apart = 2.6 * r;
  const lanes = lanesIn(area, r);
  const middle = area.y + (area.height - 30) / 2;
  /** @type {Point[]} */
  const nodes = new Array(ticks.length);
  /** @type {number[]} */
  const ends = new Array(Math.max(1, lanes)).fill(-Infinity);
  const ids = [...ticks.keys()].sort((a, b) => (ticks[a] ?? 0) - (ticks[b] ?? 0) || a - b);
  // Takes the next lane in turn, or else the first free one, so that nodes of the same tick use the
  // whole height.
  const free = (/** @type {number} */ x, /** @type {number} */ turn) => {
    const wanted = turn % ends.length;
    return x - ends[wanted] >= apart ? wanted : ends.findIndex((end) => x - end >= apart);
  };
  let turn = 0;
  const off = (/** @type {number} */ lane) =>
    (lane % 2 === 0 ? 1 : -1) * Math.ceil(lane / 2) * laneHeight(r);
  let missing = 0;
  for (const id of ids) {
    const tick = ticks[id];
    if (tick === null) {
      const rows = Math.max(1, lanes);
      nodes[id] = {
        x: race.never + apart * (Math.floor(missing / rows) + 0.5),
        y: middle + off(missing % rows),
      };
      missing++;
      continue;
    }
    const x = race.x(tick);
    const lane = free(x, turn++);
    if (lane < 0 && r > RADIUS.least) return null;
    ends[Math.max(0, lane)] = x;
    nodes[id] = { x, y: middle + off(Math.max(0, lane)) };
  }
  return nodes;
}
