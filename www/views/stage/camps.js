// Draws the camps: tents, a flag, marks for the commander and for traitors, and the names. What
// each camp heard and has to send is drawn in views/stage/tally.js.

import { CAMP } from '../../draw/camp-layout.js';
import { banner, crown, glyph, mask, tents } from '../../draw/figures.js';
import { textWidth } from '../../draw/pen.js';
import { valueStyle } from '../../draw/values.js';
import { attention, litNode } from './scene.js';
import { drawQueue, drawTally, roomForName } from './tally.js';

/** The opacity of a crashed camp. */
const CRASHED = 0.4;
/** The box around a camp, at scale 1. */
const CAMP_BOX = Object.freeze({ x: -60, y: -101, width: 120, height: 124 });

/** @import { Camp, Layout } from '../../draw/camp-layout.js' */
/** @import { Box, Pen } from '../../draw/pen.js' */
/** @import { Scene } from './scene.js' */

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Layout} layout
 */
export function drawCamps(pen, scene, layout) {
  const byDepth = [...layout.camps].sort((a, b) => a.y - b.y);
  for (const camp of byDepth) {
    drawCamp(pen, scene, layout, camp);
    if (layout.form === 'mark') continue;
    if (camp.id !== scene.trace.header.commander) drawTally(pen, scene, layout, camp);
    drawQueue(pen, scene, layout, camp);
  }
}

/**
 * Draws the names last, so that messages do not cover them.
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Layout} layout
 */
export function drawNames(pen, scene, layout) {
  for (const { name, x, y, size, box } of placedNames(scene, layout)) {
    pen.cached(`name ${name} ${x} ${size}`, box, (still) =>
      still.text(name, x, y, 'name', { size }),
    );
  }
}

/**
 * Names stand under their camps. The commander's stands over its crown, because its messengers all
 * leave downwards.
 * @param {Scene} scene
 * @param {Layout} layout
 * @returns {{name: string, x: number, y: number, size: number, box: Box}[]}  of the names shown
 */
export function placedNames(scene, layout) {
  const { commander } = scene.trace.header;
  const size = Math.min(14, Math.max(11, 13.5 * layout.scale));
  const nameOf = namesFor(scene, layout, size);
  const below = Math.max(18 * layout.scale, 4) + size + 2;
  const above = -Math.max(CAMP.over * layout.scale, 20) - 3;
  return layout.camps
    .filter(
      ({ id }) =>
        id === commander || id % layout.every === 0 || attention(scene, 'node', id) !== null,
    )
    .map(({ id, x, y }) => {
      const [name, foot] = [nameOf(id), y + (id === commander ? above : below)];
      // In any script a letter is at most 1.5 times as wide as high.
      const half = 0.75 * size * [...name].length + 4;
      return {
        name,
        x,
        y: foot,
        size,
        box: { x: x - half, y: foot - 1.4 * size, width: 2 * half, height: 2.2 * size },
      };
    });
}

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Layout} layout
 * @param {Camp} camp
 */
function drawCamp(pen, scene, layout, { id, x, y }) {
  const { header } = scene.trace;
  const held = scene.index.valueHeld(scene.t, id);
  const value = held === null ? null : header.values[held];
  const { interventions } = scene.index;
  const traitor = !scene.hideTraitors && interventions.traitor(scene.t, id);
  const crashed = interventions.crashed(scene.t, id);
  const opacity = litNode(scene, id) * (crashed ? CRASHED : 1);
  const ring = attention(scene, 'node', id);
  pen.group({ x, y, scale: layout.scale, opacity, data: { node: id } }, () => {
    if (ring) pen.ellipse(0, -26, 62).paint(ring, { width: 2.4 / layout.scale });
    const commands = id === header.commander;
    if (layout.form === 'mark') {
      drawMark(pen, layout.scale, value, traitor);
      const above = { y: -8 / layout.scale, scale: 0.6 / layout.scale };
      if (commands) pen.group(above, () => crown(pen));
      return;
    }
    const { form } = layout;
    pen.cached(`camp ${form} ${value} ${commands} ${traitor}`, CAMP_BOX, (still) =>
      drawTents(still, { form, value, commands, traitor }),
    );
  });
  if (crashed) drawCross(pen, { x, y: y - 26 * layout.scale }, 30 * layout.scale);
}

/** @param {Pen} pen @param {{form: 'tents' | 'tent', value: string | null, commands: boolean,
 *   traitor: boolean}} camp */
function drawTents(pen, { form, value, commands, traitor }) {
  if (traitor) pen.ellipse(0, -16, 57, 35).ellipse(0, -16, 52.5, 31).paint('traitor-ring');
  tents(pen, form);
  banner(pen, value);
  if (commands) pen.group({ y: -85 }, () => crown(pen));
  if (traitor) pen.group({ x: -17, y: -66 }, () => mask(pen));
}

/** Draws a cross over a crashed camp or a cut link.
 * @param {Pen} pen @param {{x: number, y: number}} at @param {number} size */
export function drawCross(pen, { x, y }, size) {
  pen
    .move(x - size, y - size)
    .line(x + size, y + size)
    .move(x + size, y - size)
    .line(x - size, y + size)
    .paint('gone');
}

/**
 * Draws a camp among hundreds: a disc with the sign of its value.
 * @param {Pen} pen
 * @param {number} scale
 * @param {string | null} value
 * @param {boolean} traitor
 */
function drawMark(pen, scale, value, traitor) {
  const r = Math.max(34, 3.2 / scale);
  const thin = { width: 1.1 / scale };
  if (traitor) pen.ellipse(0, 0, r * 1.5).paint('traitor-ring', thin);
  pen.ellipse(0, 0, r).paint('mark', thin);
  if (value === null) return;
  glyph(pen, valueStyle(value).shape, 0, 0, r * 0.86);
  pen.paint(`dot.${value}`);
}

/** If fewer letters of a name fit, only the id is shown. */
const LETTERS_LEAST = 4;

/** @param {string} text @param {(text: string) => boolean} fits @returns {string | null}
 *   as much of it as fits, or null if that is too little */
function shortened(text, fits) {
  if (fits(text)) return text;
  const letters = [...text];
  for (let length = letters.length - 1; length >= LETTERS_LEAST; length--) {
    const short = `${letters.slice(0, length).join('').trimEnd()}…`;
    if (fits(short)) return short;
  }
  return null;
}

/**
 * The text under each camp: its name, if all names fit, some of them shortened; else its id. The
 * commander, whom no sentence calls by an id, has room for its name above the ring.
 * @param {Scene} scene
 * @param {Layout} layout
 * @param {number} size
 * @returns {(id: number) => string}
 */
function namesFor(scene, layout, size) {
  const {
    trace: { header },
    names,
    words,
  } = scene;
  const room = roomForName(scene, layout);
  const name = (/** @type {number} */ id) =>
    id === header.commander && !names[id] ? words.commander : words.camp(id, names[id]);
  const shown = layout.camps.map(({ id }) => {
    const most = id === header.commander ? Math.max(128 * layout.scale, layout.gap) : room;
    const fits = (/** @type {string} */ text) => textWidth(text, size, 600) <= most;
    return names[id] ? shortened(name(id), fits) : fits(name(id)) ? name(id) : null;
  });
  const isShort = shown.includes(null);
  return (id) => (isShort && id !== header.commander ? null : shown[id]) ?? String(id);
}
