// Draws the stage for generals who all observe. It follows one general as ../follow does, and adds
// the enemy city, and the vector and plan of each loyal general below its camp.

import { html } from 'lit';
import { overlaps, wrapText } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { clamp } from '../../../trace/clamp.js';
import { valueName } from '../../../trace/votes.js';
import { essential, legendEntry } from '../../../views/stage/legend.js';
import { isByzantine, nodeOpacity } from '../../../views/stage/scene.js';
import { layOut as layOutCamps } from '../follow/layout.js';
import { followRenderer } from '../follow/renderer.js';
import { drawVote } from '../follow/table.js';
import { hasPlans, OBSERVING_STAGE } from '../orders.js';
import { drawBanner } from '../stage/glyphs.js';
import { cityBox, drawBackground } from '../stage/renderer.js';
import { orderName } from '../values.js';
import { vectorAt } from './vectors.js';

/** @import { Pen, Size } from '../../../draw/pen.js' */
/** @import { Layer, Renderer, Scene } from '../../../views/stage/scene.js' */
/** @import { FollowLayout } from '../follow/layout.js' */
/** @import { FollowFrame } from '../follow/renderer.js' */

/** The room that the city needs at scale 1, in px, and the range of its scale, in which it has no name. */
const CITY = { width: 200, height: 130, scaleMin: 0.2, scaleMax: 0.58 };
/** The room around each entry of a camp's vector, in px. */
const ENTRY_GAP = 2;
const NOTE = { fontSize: 15, line: 22, widthMax: 420 };

/** @param {Scene} scene */
export const hasStage = ({ trace: { header } }) =>
  header.n >= OBSERVING_STAGE.min && header.n <= OBSERVING_STAGE.max;

/**
 * Draws the city behind the roads, between the bend of the horseshoe and its ends, unless a camp
 * is in the way.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 */
function drawCity(pen, { layout: { size, scenery } }) {
  const [end] = scenery;
  const room = { width: end.x - end.width, height: size.height - 2 * (end.y + end.height) };
  const fitting = Math.min(room.width / CITY.width, room.height / CITY.height);
  const scale = clamp(fitting, CITY.scaleMin, CITY.scaleMax);
  const city = { x: end.width + room.width / 2, y: size.height / 2 + 40 * scale, scale };
  if (!scenery.some((box) => overlaps(box, cityBox(city))))
    drawBackground(pen, { layout: { city } });
}

/**
 * @param {Scene} scene
 * @param {Size} size
 */
const layOut = (scene, size) =>
  layOutCamps(scene, size, ({ fontSize, tileMin }) => ({
    width: scene.trace.header.n * (Math.max(fontSize + 3, tileMin) + ENTRY_GAP),
    height: fontSize + 3 + ENTRY_GAP + (hasPlans(scene) ? fontSize : ENTRY_GAP),
  }));

/** @type {Layer<FollowFrame>} */
const vectors = {
  draw(pen, frame) {
    for (const annex of frame.layout.annexes)
      if (frame.hasAnswers && !isByzantine(frame, annex.id)) drawVector(pen, frame, annex);
  },
  legend: ({ hasAnswers }) => [
    essential(hasAnswers && legendEntry(t('observing-flag'), drawFlagSymbol, { width: 10 })),
  ],
};

/** @param {Pen} pen */
const drawFlagSymbol = (pen) =>
  pen.group({ x: -5, y: 23, scale: 0.38 }, () => drawBanner(pen, 'u', 0.38));

/**
 * Draws a general's vector as far as it is certain, and below it the plan that follows from it.
 * @param {Pen} pen
 * @param {FollowFrame} frame
 * @param {FollowLayout['annexes'][number]} annex
 */
function drawVector(pen, frame, { id, x, y, width, height }) {
  const { trace, index, now } = frame;
  const size = frame.layout.inbox.fontSize;
  const vector = vectorAt(frame, now, id);
  const step = width / vector.length;
  const plan = hasPlans(frame) && valueName(trace.header, index.decision(now, id));
  /** @param {number} i */
  const boxOf = (i) => ({
    x: x + i * step + ENTRY_GAP / 2,
    y: y + ENTRY_GAP,
    width: step - ENTRY_GAP,
    height: size + 3,
  });
  pen.group({ opacity: nodeOpacity(frame, id), data: { vector: id } }, () => {
    vector.forEach((value, i) =>
      pen.group({ data: { entry: i } }, () => drawVote(pen, boxOf(i), value, size)),
    );
    if (!plan) return;
    const text = t('observing-node.plan', { value: orderName(plan, false) });
    pen.text(text, x + width / 2, y + height - 1, `value-text.${plan}`, { size });
  });
}

/** @type {Renderer<FollowLayout, FollowFrame>} */
export const observingRenderer = {
  layOut,
  locateMessages: followRenderer.locateMessages,
  layers: [{ draw: drawCity }, vectors, ...followRenderer.layers],
};

/** @param {Scene} scene */
const noStageText = ({ trace }) =>
  t('observing-no-stage', { ...OBSERVING_STAGE, n: trace.header.n });

/**
 * Says why an army that is too small or too large has no stage.
 * @type {Renderer<import('../../../views/stage/scene.js').NodeLayout>}
 */
export const noStageRenderer = {
  layOut: (_, size) => ({ size, nodes: [], outline: { rx: 0, ry: 0 } }),
  layers: [
    {
      draw(pen, frame) {
        const { width, height } = frame.layout.size;
        const lines = wrapText(
          noStageText(frame),
          Math.min(width - 32, NOTE.widthMax),
          NOTE.fontSize,
        );
        lines.forEach((line, i) =>
          pen.text(
            line,
            width / 2,
            height / 2 + (i + 1 - lines.length / 2) * NOTE.line,
            'axis-text',
            { size: NOTE.fontSize },
          ),
        );
      },
      describe: (frame) => html`<p>${noStageText(frame)}</p>`,
    },
  ],
};
