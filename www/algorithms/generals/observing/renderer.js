// Draws the stage for generals who all observe. It follows one general as ../follow does, and adds
// the enemy city and the vector of each loyal general below its camp.

import { range, sort } from 'd3-array';
import { html } from 'lit';
import { distanceBetween } from '../../../draw/points.js';
import { boxAround, boxCenter, placeLabel, wrapText } from '../../../draw/text-layout.js';
import { t } from '../../../i18n/index.js';
import { essential, legendEntry } from '../../../views/stage/legend.js';
import { isByzantine, nodeOpacity } from '../../../views/stage/scene.js';
import { layOut as layOutCamps, OBSERVED_MARK_SIZE } from '../follow/layout.js';
import { followRenderer } from '../follow/renderer.js';
import { drawObservedMark, drawVote, inboxTargets, showsVotes } from '../follow/table.js';
import { hasPlans, OBSERVING_STAGE } from '../orders.js';
import { roundLabelSize } from '../stage/camps.js';
import { cityBox, drawBackground } from '../stage/renderer.js';
import { vectorAt } from './vectors.js';

/** @import { Pen, Size } from '../../../draw/pen.js' */
/** @import { Layer, Renderer, Scene } from '../../../views/stage/scene.js' */
/** @import { FollowLayout } from '../follow/layout.js' */
/** @import { FollowFrame } from '../follow/renderer.js' */

/** @typedef {ReturnType<typeof layOut>} ObservingLayout */
/** @typedef {FollowFrame & { layout: ObservingLayout }} ObservingFrame */

/** The scales at which the city is tried, the best first. */
const CITY_SCALES = [0.8, 0.62, 0.48, 0.36, 0.26];
/** The distance between the places at which it is tried, in px. */
const CITY_STEP = 16;
/** The room around each entry of a camp's vector, in px. */
const ENTRY_GAP = 2;
const NOTE = { fontSize: 15, line: 22, widthMax: 420 };

/** @param {Scene} scene */
export const hasStage = ({ trace: { header } }) =>
  header.n >= OBSERVING_STAGE.min && header.n <= OBSERVING_STAGE.max;

/**
 * Places the city among the camps, as large and as central as possible. If there is no other way, roads
 * cross it, or it moves into the gap beside a camp with a long label.
 * @param {FollowLayout} layout
 */
function placeCity({ size, inbox, scenery, parts, route, scale: campScale }) {
  const field = { x: 0, y: 0, width: inbox.x - 8, height: size.height };
  const points = sort(
    range(0, field.width, CITY_STEP).flatMap((x) =>
      range(0, field.height, CITY_STEP).map((y) => ({ x, y })),
    ),
    (point) => distanceBetween(point, boxCenter(field)),
  );
  const roundLabel = {
    ...field,
    width: 9 * roundLabelSize(size),
    height: roundLabelSize(size) + 6,
  };
  const roads = inbox.senders.flatMap((id) =>
    range(25).map((i) => boxAround(route(id, inbox.node).at(i / 24), 6)),
  );
  for (const obstacles of [[...scenery, ...roads], scenery, parts])
    for (const scale of CITY_SCALES.filter((one) => one <= Math.max(campScale, CITY_SCALES[3]))) {
      const cities = points.map((point) => ({ ...point, scale }));
      const box = placeLabel(
        cities.map((city) => ({ ...cityBox(city), city })),
        [roundLabel, ...obstacles],
        field,
      );
      if (box) return box.city;
    }
  return null;
}

/**
 * @param {Scene} scene
 * @param {Size} size
 */
function layOut(scene, size) {
  const layout = layOutCamps(scene, size, ({ fontSize, tileMin }) => ({
    width: scene.trace.header.n * (Math.max(fontSize + 3, tileMin) + ENTRY_GAP),
    height: fontSize + 5 + 2 * ENTRY_GAP + OBSERVED_MARK_SIZE,
  }));
  return { ...layout, city: placeCity(layout) };
}

/** @type {(frame: ObservingFrame, id: number) => boolean} */
const hasVector = (frame, id) => frame.hasAnswers && !isByzantine(frame, id);

/** @type {Layer<ObservingFrame>} */
const vectors = {
  draw(pen, frame) {
    for (const annex of frame.layout.annexes)
      if (hasVector(frame, annex.id)) drawVector(pen, frame, annex);
  },
};

/**
 * Explains the vectors and the flags.
 * @param {ObservingFrame} frame
 */
function legend(frame) {
  const { annexes, inbox } = frame.layout;
  const hasVectors = annexes.some(({ id }) => hasVector(frame, id));
  const choosesLies =
    frame.gestures.includes('lies') && frame.trace.header.settings.strategy === 'honest';
  const drawMark = (/** @type {Pen} */ pen) => drawObservedMark(pen, boxAround({ x: 0, y: -3 }, 0));
  return [
    (hasVectors || showsVotes(inbox)) &&
      legendEntry(t('observing-own'), drawMark, { width: 2 * OBSERVED_MARK_SIZE }),
    hasVectors && t('observing-vectors'),
    frame.hasAnswers && t('observing-flags', { hasPlans: hasPlans(frame) }),
    choosesLies && inboxTargets(frame).some(({ edit }) => edit) && t('observing-press'),
  ].map(essential);
}

/**
 * Draws a general's vector as far as it is certain, and marks the general's own observation.
 * @param {Pen} pen
 * @param {ObservingFrame} frame
 * @param {ObservingLayout['annexes'][number]} annex
 */
function drawVector(pen, frame, { id, x, y, width, height }) {
  const vector = vectorAt(frame, frame.now, id);
  const step = width / vector.length;
  /** @param {number} i */
  const boxOf = (i) => ({
    x: x + i * step + ENTRY_GAP / 2,
    y: y + ENTRY_GAP,
    width: step - ENTRY_GAP,
    height: height - 2 * ENTRY_GAP - OBSERVED_MARK_SIZE,
  });
  pen.group({ opacity: nodeOpacity(frame, id), data: { vector: id } }, () => {
    vector.forEach((value, i) =>
      pen.group({ data: { entry: i } }, () =>
        drawVote(pen, boxOf(i), value, frame.layout.inbox.fontSize),
      ),
    );
    drawObservedMark(pen, boxOf(id));
  });
}

/** @type {Renderer<ObservingLayout, ObservingFrame>} */
export const observingRenderer = {
  layOut,
  locateMessages: followRenderer.locateMessages,
  layers: [
    { draw: (pen, { layout: { city } }) => city && drawBackground(pen, { layout: { city } }) },
    vectors,
    ...followRenderer.layers,
    // A small legend omits its last entries, and must keep the key for a lie.
    { legend },
  ],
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
