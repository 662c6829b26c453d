// Draws votes in transit: a flag with the value, or dots if there are many, and a dotted line where
// a traitor sends nothing.

import { flag, glyph } from '../../../draw/figures.js';
import { textWidth } from '../../../draw/pen.js';
import { messageLabel, valueStyle } from '../../../draw/values.js';
import { programKindOf } from '../../../trace/fields.js';
import { valueName } from '../../../trace/votes.js';
import { attention, litMessage, seenLie } from '../scene.js';
import { along, arrow, roadOf } from '../messages.js';
import { LABEL, flagBoxes, flagSize, messageSpot, signaturesBeside } from './message-places.js';
import { pennantOf } from './messages.js';
import { isNear, passesOn } from './scene.js';

/** @import { Plan } from '../../../draw/node-layout.js' */
/** @import { Box, Pen } from '../../../draw/pen.js' */
/** @import { NetworkScene } from './scene.js' */

const GHOSTS_MAX = 120;
const LIES_MAX = 60;
const LABELS_MAX = 40;
const ARROWS_MAX = 24;
/** The size of a sign, and of the text beside a selected message, in px. */
const [SIGN, SAYING] = [4, 11];
/** The width of the border around the flag of a lie, in px. */
const RIM = 'M 0 0 L 31 0 L 31 18 L 0 18 Z';

/** @param {Pen} pen @param {NetworkScene} scene @param {Plan} plan @param {number[]} ids */
export function drawPaths(pen, scene, plan, ids) {
  const lies = ids.filter((id) => seenLie(scene, id) && litMessage(scene, id) === 1);
  if (lies.length <= LIES_MAX) {
    for (const id of lies) along(pen, roadOf(scene, plan, id));
    if (lies.length > 0) pen.paint('lie-faint');
  }
  const near = ids.filter((id) => isNear(scene, id) && litMessage(scene, id) === 1);
  const quiet = near.length > ARROWS_MAX ? 'road' : 'road-strong';
  for (const id of near) {
    const lie = seenLie(scene, id);
    const road = roadOf(scene, plan, id);
    along(pen, road).paint(lie ? 'lie' : quiet);
    if (lie || near.length <= ARROWS_MAX) arrow(pen, road, lie ? 'arrow-lie' : 'arrow');
  }
}

/** Draws a flag for each message and who signed it, or a small sign where a flag has no room.
 * @param {Pen} pen @param {NetworkScene} scene @param {Plan} plan @param {number[]} ids */
export function drawFlags(pen, scene, plan, ids) {
  const flags = flagBoxes(scene, plan, ids);
  for (const id of ids) {
    const { x, y } = messageSpot(scene, plan, id);
    const value = passesOn(scene)
      ? pennantOf(scene, id)
      : (valueName(scene.trace.header, scene.trace.messages.value[id]) ?? 'u');
    const label = programKindOf(scene.trace, id) ? flags.get(id) : undefined;
    const scale = flags.has(id) && !label ? flagSize(plan) : 1;
    pen.group({ x, y, scale, opacity: litMessage(scene, id), data: { message: id } }, () => {
      if (label) drawLabel(pen, scene, id, value, { ...label, x: label.x - x, y: label.y - y });
      else if (flags.has(id)) drawFlag(pen, scene, id, value);
      else {
        glyph(pen, valueStyle(value).shape, 0, 0, SIGN);
        pen.paint(`${seenLie(scene, id) ? 'dot-lie' : 'dot'}.${value}`, { width: 1.2 });
      }
    });
  }
  for (const { id, text, x, y } of signaturesBeside(scene, plan, flags)) {
    pen.group({ opacity: litMessage(scene, id) }, () => pen.text(text, x, y, 'signature'));
  }
}

/** @param {Pen} pen @param {NetworkScene} scene @param {number} id @param {string} value */
function drawFlag(pen, scene, id, value) {
  if (attention(scene, 'message', id)) pen.ellipse(8, -12, 30).paint('halo');
  pen.move(0, 2).line(0, -26).paint('pole-thin', { width: 1.6 });
  pen.ellipse(0, 2, 2.6).paint('rider');
  pen.group({ y: -26 }, () => {
    pen.shape(RIM).paint('flag-rim');
    flag(pen, value);
    if (seenLie(scene, id)) pen.shape(RIM).paint('flag-lie', { width: 3 });
  });
}

/** @param {Pen} pen @param {NetworkScene} scene @param {number} id @param {string} value
 * @param {Box} box */
function drawLabel(pen, scene, id, value, { x, y, width, height }) {
  const [middle, outline] = [x + width / 2, () => pen.rect(x, y, width, height)];
  if (attention(scene, 'message', id)) {
    pen.ellipse(middle, y + height / 2, width / 2 + 10, height).paint('halo');
  }
  outline().paint('flag-rim');
  outline().paint(`flag.${value}`);
  if (seenLie(scene, id)) outline().paint('flag-lie');
  pen.text(messageLabel(scene.trace, id), middle, y + 12.5, 'flag-text', { size: LABEL.size });
}

/** Writes the value beside the selected messages, and who signed them. @param {Pen} pen
 * @param {NetworkScene} scene @param {Plan} plan @param {number[]} ids */
export function drawSayings(pen, scene, plan, ids) {
  const {
    words,
    trace: { messages },
  } = scene;
  const name = (/** @type {number} */ id) => scene.names[id] || String(id);
  const told = ids.filter((id) => isNear(scene, id)).slice(0, LABELS_MAX);
  for (const id of told) {
    const lie = seenLie(scene, id);
    const looked = attention(scene, 'message', id) !== null;
    if (!lie && !looked) continue;
    const letter = (/** @type {number} */ value) => messageLabel(scene.trace, id, value);
    const [held, value] = [letter(messages.held[id]), letter(messages.value[id])];
    const said = lie
      ? words.lieText(held, value)
      : `${name(messages.from[id])} › ${name(messages.to[id])}`;
    const signers = looked ? scene.index.signers(id).map(name) : [];
    const text = signers.length > 0 ? `${said}, ${words.signed(signers)}` : said;
    const half = textWidth(text, SAYING, 700) / 2;
    const { x, y } = messageSpot(scene, plan, id);
    pen.text(
      text,
      Math.max(half, Math.min(x, plan.size.width - half)),
      y + 15,
      lie ? 'label-lie' : 'label',
      { size: SAYING },
    );
  }
}

/** @param {Pen} pen @param {NetworkScene} scene @param {Plan} plan */
export function drawSilence(pen, scene, plan) {
  if (scene.hideTraitors) return;
  if (!scene.votes) return;
  const span = Math.max(1, Math.round(scene.votes.endOf(1) / 4));
  const ids = scene.index.withheld(scene.t, span).slice(-GHOSTS_MAX);
  for (const id of ids) along(pen, roadOf(scene, plan, id));
  if (ids.length > 0) pen.paint('silence');
}
