// Draws the nodes of a network: a disc with the colour, sign and letter of the node's value; a mask
// if it is faulty, a badge if it has decided, a square if it is a client.

import { NAMED } from '../../../draw/network-layouts.js';
import { glyph, mask } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { valueStyle } from '../../../draw/values.js';
import { drawCross } from '../camps.js';
import { attention, litNode } from '../scene.js';
import { drawHeld, drawOnline, drawRound } from './peers.js';
import { bannerOf, decidedBy, lookedAt, passesOn, peersOf, seenFaulty } from './scene.js';
import { drawShop } from './merchant.js';
import { nameSize, nameSpots, TITLE } from './names.js';

/** @import { Plan } from '../../../draw/node-layout.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { NetworkScene } from './scene.js' */

/** How far the letter stands below the middle of each shape. @type {Record<string, number>} */
const LETTER = { up: 0.52, down: 0.14 };
const EDGES_MAX = 1500;
/** If there are no more edges, they may be dark without hiding the messages. */
const CLEAR_MAX = 60;
const TIES_MAX = 1_000_000;

/** @param {NetworkScene} scene @returns {boolean} whether there are too many edges to draw */
export function edgesHidden({ trace }) {
  return trace.header.edges.length > EDGES_MAX;
}

/** @param {Pen} pen @param {NetworkScene} scene @param {Plan} plan */
export function drawEdges(pen, scene, { spots }) {
  const { edges } = scene.trace.header;
  const node = lookedAt(scene);
  if (!edgesHidden(scene)) {
    for (const [one, two] of edges) {
      pen.move(spots[one].x, spots[one].y).line(spots[two].x, spots[two].y);
    }
    if (edges.length > 0) pen.paint(edges.length > CLEAR_MAX ? 'edge' : 'edge-clear');
  }
  if (node === null || edges.length > TIES_MAX) return;
  const near = edges.filter(([one, two]) => one === node || two === node);
  for (const [one, two] of near) {
    pen.move(spots[one].x, spots[one].y).line(spots[two].x, spots[two].y);
  }
  if (near.length > 0) pen.paint('edge-near');
}

/** Links that are cut. @param {Pen} pen @param {NetworkScene} scene @param {Plan} plan */
export function drawCutLinks(pen, { index, t }, { spots }) {
  for (const [one, two] of index.interventions.cutLinks(t)) {
    const [from, to] = [spots[one], spots[two]];
    pen.move(from.x, from.y).line(to.x, to.y).paint('severed');
    drawCross(pen, { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, 6);
  }
}

/** @param {NetworkScene} scene @param {number} id @returns {string} the merchant with its title */
function nameOf(scene, id) {
  const name = scene.names[id] || String(id);
  return passesOn(scene) && scene.index.ledger?.shop === id
    ? name + TITLE + scene.words.shop
    : name;
}

/** @param {Pen} pen @param {NetworkScene} scene @param {Plan} plan */
export function drawNodes(pen, scene, plan) {
  const decided = decidedBy(scene);
  const size = nameSize(plan);
  const apart = plan.r * 2.4;
  const places = nameSpots(plan, plan.spots.map((_, id) => nameOf(scene, id)).join('\n'));
  const inboxes = passesOn(scene) ? scene.net.inboxes(scene.t) : null;
  plan.spots.forEach((spot, id) => {
    const crashed = scene.index.interventions.crashed(scene.t, id);
    const opacity = litNode(scene, id) * (crashed ? 0.4 : 1);
    pen.group({ x: spot.x, y: spot.y, opacity, data: { node: id } }, () => {
      drawNode(pen, scene, id, plan.r);
      if (decided(id) && !seenFaulty(scene, id)) badge(pen, plan.r);
      if (!passesOn(scene)) return;
      drawRound(pen, scene, id, plan.r, inboxes?.get(id)?.length ?? 0);
      drawShop(pen, scene, id, plan.r);
    });
    if (crashed) drawCross(pen, spot, plan.r * 0.9);
    const { name, x, y, crowded } = places[id];
    const roomy =
      plan.r >= NAMED &&
      !crowded &&
      (scene.index.ledger?.shop === id || textWidth(name, size) <= Math.max(apart, 30));
    if (!roomy && attention(scene, 'node', id) === null) return;
    pen.text(name, x, y, 'peer-name', { size });
  });
}

/** @param {Pen} pen @param {NetworkScene} scene @param {number} id @param {number} r */
function drawNode(pen, scene, id, r) {
  const ring = attention(scene, 'node', id);
  if (ring) pen.ellipse(0, 0, r * 1.5 + 2).paint(ring);
  const body = () => drawBody(pen, scene, id, r);
  if (passesOn(scene)) drawOnline(pen, scene, id, r, body);
  else body();
}

/** @param {Pen} pen @param {NetworkScene} scene @param {number} id @param {number} r */
function drawBody(pen, scene, id, r) {
  if (seenFaulty(scene, id)) {
    drawFaulty(pen, r);
    return;
  }
  const banner = bannerOf(scene, id);
  if (banner && !('value' in banner)) {
    drawHeld(pen, banner, scene.index.items?.madeBy(scene.t) ?? 0, r);
    return;
  }
  if (id >= peersOf(scene)) pen.rect(-r * 0.9, -r * 0.9, r * 1.8, r * 1.8);
  else pen.ellipse(0, 0, r);
  pen.paint(banner ? `peer.${banner.value}` : 'mark', { width: Math.max(1, r / 10) });
  if (banner) drawValue(pen, banner.value, r);
}

/** @param {Pen} pen @param {string} value @param {number} r of the disc round it */
export function drawValue(pen, value, r) {
  const { letter, shape } = valueStyle(value);
  const inner = r * (shape === 'bar' || shape === 'diamond' ? 0.82 : 0.74);
  glyph(pen, shape, 0, 0, inner);
  pen.paint(`peer-value.${value}`);
  if (r < 9) return;
  const size = r * 0.74;
  pen.text(letter, 0, size * (LETTER[shape] ?? 0.36), 'peer-letter', { size });
}

/** @param {Pen} pen @param {number} r */
function drawFaulty(pen, r) {
  pen.ellipse(0, 0, r * 1.24).paint('traitor-ring', { width: 1 });
  pen.ellipse(0, 0, r).paint('peer-faulty');
  if (r >= 4) pen.group({ scale: r / 17 }, () => mask(pen));
}

/** @param {Pen} pen @param {number} r */
export function badge(pen, r) {
  const size = Math.max(4, r * 0.42);
  const [x, y] = [r * 0.78, r * 0.78];
  pen.ellipse(x, y, size).paint('badge', { width: Math.max(0.8, size / 5) });
  pen
    .move(x - size * 0.45, y)
    .line(x - size * 0.1, y + size * 0.36)
    .line(x + size * 0.48, y - size * 0.36)
    .paint('badge-tick', { width: size / 3.6 });
}
