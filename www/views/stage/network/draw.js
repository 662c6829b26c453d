// Draws the stage of a network, and finds what is at a point of it.

import { drawDots, drawMatrix } from '../many-messages.js';
import { drawTold } from '../messages.js';
import { DOTS_MAX } from '../scene.js';
import { drawField } from './field.js';
import { drawKey, drawTally } from './vote-footer.js';
import { drawGround } from './background.js';
import { byForm, drawUndelivered, drawPacksAndBlocks, drawQuiet, drawSigns } from './messages.js';
import { drawMeters } from './gossip-footer.js';
import { flagBoxes, flagsMax, messageSpot } from './message-places.js';
import { drawFlags, drawPaths, drawSayings, drawSilence } from './vote-messages.js';
import { drawEdges, drawNodes, drawCutLinks, edgesHidden } from './nodes.js';
import { drawLinks, drawWave } from './peers.js';
import { passesOn } from './scene.js';

/** @import { Plan } from '../../../draw/node-layout.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Pick } from '../../../store/state.js' */
/** @import { GossipScene, NetworkScene } from './scene.js' */

/** @typedef {'flags' | 'dots' | 'matrix' | 'none'} Form */

const REACH = { flags: 14, dots: 7, matrix: 0, none: 0 };
/** The least distance at which touch hits a small node, in px. */
const FINGER = 20;

/** @param {Plan} plan @param {number} inFlight @returns {Form} what messages are drawn as */
export function formOf(plan, inFlight) {
  if (plan.field) return 'none';
  if (inFlight > DOTS_MAX) return 'matrix';
  return inFlight <= flagsMax(plan) ? 'flags' : 'dots';
}

/**
 * @param {Pen} pen
 * @param {NetworkScene} scene
 * @param {Plan} plan
 * @returns {{drawn: number[], form: Form}}  the messages drawn as in flight, and as what
 */
export function drawNetwork(pen, scene, plan) {
  const ids = scene.index.inFlight(scene.t);
  const form = formOf(plan, ids.length);
  if (plan.field) drawField(pen, scene, plan);
  else if (passesOn(scene)) drawPassing(pen, scene, plan, form === 'matrix' ? [] : ids);
  else {
    drawEdges(pen, scene, plan);
    drawCutLinks(pen, scene, plan);
    drawTold(pen, scene, plan);
    drawSilence(pen, scene, plan);
    if (form === 'matrix') drawMatrix(pen, scene, inMiddle(plan), ids);
    else drawPaths(pen, scene, plan, ids);
    if (form === 'dots') drawDots(pen, scene, plan, ids);
    drawNodes(pen, scene, plan);
    if (form === 'flags') drawFlags(pen, scene, plan, ids);
    if (form !== 'matrix') drawSayings(pen, scene, plan, ids);
  }
  const drawn = form === 'none' || (form === 'matrix' && passesOn(scene)) ? [] : ids;
  if (scene.bare) return { drawn, form };
  if (passesOn(scene)) drawMeters(pen, scene, plan, { count: ids.length, form });
  else {
    drawTally(pen, scene, plan);
    drawKey(pen, scene, plan, { count: ids.length, form });
  }
  return { drawn, form };
}

/** The room between the nodes. @param {Plan} plan
 * @returns {{x: number, y: number, side: number}} */
function inMiddle({ middle, spots, r }) {
  const reach = Math.min(...spots.map(({ x, y }) => Math.hypot(x - middle.x, y - middle.y)));
  return { ...middle, side: Math.max(120, (reach - r - 12) * Math.SQRT2) };
}

/** @param {Pen} pen @param {GossipScene} scene @param {Plan} plan @param {number[]} ids */
function drawPassing(pen, scene, plan, ids) {
  const forms = byForm(scene, ids);
  const many = forms.flag.length > flagsMax(plan);
  drawGround(pen, scene, plan);
  if (!edgesHidden(scene)) drawLinks(pen, scene, plan);
  drawCutLinks(pen, scene, plan);
  drawWave(pen, scene, plan);
  drawQuiet(pen, scene, plan, forms.quiet);
  if (!many) drawPaths(pen, scene, plan, [...forms.flag, ...forms.pack, ...forms.block]);
  if (many) drawSigns(pen, scene, plan, forms.flag);
  drawNodes(pen, scene, plan);
  drawPacksAndBlocks(pen, scene, plan, forms);
  if (!many) drawFlags(pen, scene, plan, forms.flag);
  drawUndelivered(pen, scene, plan);
  drawSayings(pen, scene, plan, ids);
}

/**
 * Finds the node at a point, else the message there, else the nearest node within reach.
 * @param {NetworkScene} scene
 * @param {Plan} plan
 * @param {number} x
 * @param {number} y
 * @returns {Pick | null}
 */
export function networkAt(scene, plan, x, y) {
  const node = nearest(plan.spots, plan.field ? plan.r : plan.r + 3, x, y);
  if (node !== null) return { kind: 'node', id: node };
  const ids = scene.index.inFlight(scene.t);
  const form = formOf(plan, ids.length);
  if (form === 'none' || form === 'matrix') return null;
  const flags = passesOn(scene) ? byForm(scene, ids).flag : form === 'flags' ? ids : [];
  const flying = new Set(flags.length > flagsMax(plan) ? [] : flags);
  for (const [id, box] of flagBoxes(scene, plan, [...flying])) {
    if (x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height) {
      return { kind: 'message', id };
    }
  }
  const spots = ids.map((id) => {
    const spot = messageSpot(scene, plan, id);
    const flies = flying.has(id);
    return flies ? { x: spot.x + 5, y: spot.y - 7 } : spot;
  });
  const message = nearest(spots, REACH[form], x, y);
  if (message !== null) return { kind: 'message', id: ids[message] };
  const beside = nearest(plan.spots, FINGER, x, y);
  return beside === null ? null : { kind: 'node', id: beside };
}

/**
 * @param {{x: number, y: number}[]} spots @param {number} reach
 * @param {number} x @param {number} y
 * @returns {number | null}
 */
function nearest(spots, reach, x, y) {
  let best = reach;
  let found = null;
  spots.forEach((spot, i) => {
    const distance = Math.hypot(spot.x - x, spot.y - y);
    if (distance <= best) [best, found] = [distance, i];
  });
  return found;
}
