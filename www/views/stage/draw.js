// Draws the stage of the generals: the city, the camps and the messages between them.

import { city } from '../../draw/figures.js';
import { layOut } from '../../draw/camp-layout.js';
import { drawCamps, drawNames } from './camps.js';
import { drawDots, drawMatrix, drawRibbons } from './many-messages.js';
import { drawLabels } from './labels.js';
import { drawLegend, legendHeight } from './legend.js';
import {
  drawCustody,
  drawGhosts,
  drawRiders,
  drawRoads,
  drawCutLinks,
  drawTold,
} from './messages.js';
import { formFor, litMessage } from './scene.js';

/** @import { Layout } from '../../draw/camp-layout.js' */
/** @import { Size, Pen } from '../../draw/pen.js' */
/** @import { Form, Scene } from './scene.js' */

/** @typedef {{drawn: number[], form: Form}} Shown  the messages drawn as in flight, and as what */

/**
 * @param {number} n
 * @param {Size} size
 * @param {number} [top]  room that is taken by words over the picture
 * @param {number} [bottom]  and by the legend
 * @returns {Layout}
 */
export function layOutStage(n, size, top = 0, bottom = legendHeight(size)) {
  return layOut(n, size, { top, right: 0, bottom, left: 0 });
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Layout} layout
 * @returns {Shown}
 */
export function drawStage(pen, scene, layout) {
  const { trace, index, t, words } = scene;
  const drawn = index.inFlight(t);
  const form = formFor(drawn.length, layout);
  const lit = scene.past ? drawn.filter((id) => litMessage(scene, id) === 1) : drawn;
  drawGround(pen, layout, form === 'matrix' ? null : words.city);
  drawCutLinks(pen, scene, layout);
  drawTold(pen, scene, layout);
  drawCustody(pen, scene, layout);
  if (form === 'riders') drawRoads(pen, scene, layout, drawn);
  else if (form === 'ribbons') drawRibbons(pen, scene, layout, lit);
  else if (form === 'matrix') drawMatrix(pen, scene, inRing(layout), lit);
  drawCamps(pen, scene, layout);
  drawGhosts(pen, scene, layout);
  if (form === 'dots') drawDots(pen, scene, layout, drawn);
  if (form === 'riders') drawRiders(pen, scene, layout, drawn);
  drawNames(pen, scene, layout);
  if (form === 'riders') drawLabels(pen, scene, layout, lit);
  if (!scene.bare) drawLegend(pen, scene, layout, { form, count: drawn.length });
  return { drawn, form };
}

/** The box around the city and its name, at scale 1. */
const CITY_BOX = Object.freeze({ x: -125, y: -97, width: 250, height: 124 });

/** The room in the ring of camps. @param {Layout} layout */
function inRing({ ring: { x, y, rx, ry } }) {
  return { x, y, side: Math.min(rx, ry) * 1.25 };
}

/**
 * @param {Pen} pen
 * @param {Layout} layout
 * @param {string | null} name  of the city, or null where something else takes its place
 */
function drawGround(pen, { ring, city: place }, name) {
  pen.ellipse(ring.x, ring.y, ring.rx, ring.ry).paint('ring');
  pen
    .ellipse(ring.x, ring.y, ring.rx * 0.7, ring.ry * 0.7)
    .ellipse(ring.x, ring.y, ring.rx * 0.42, ring.ry * 0.42)
    .paint('ring-inner');
  if (name === null) return;
  pen.group(place, () => pen.cached(`city ${name}`, CITY_BOX, (still) => city(still, name)));
}
