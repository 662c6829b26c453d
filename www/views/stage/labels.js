// Places the labels of the messages in transit beside their messengers, so that they cover nothing.
// A label without a free place near its messenger is left out. While the run plays, only selected
// messages have labels.

import { textWidth } from '../../draw/pen.js';
import { overlap } from '../../draw/text-layout.js';
import { placedNames } from './camps.js';
import { ghostsOf, labelOf, roadOf } from './messages.js';
import { attention, progress } from './scene.js';

/** @import { Layout } from '../../draw/camp-layout.js' */
/** @import { Pen } from '../../draw/pen.js' */
/** @import { Box } from '../../draw/text-layout.js' */
/** @import { Scene } from './scene.js' */

/** @typedef {{text: string, short?: string, style: string, rider: Box}} Label  and the messenger
 * that it is for */

const SIZE = 11.5;
const LABELS_MAX = 40;
/** How far from its messenger a label may stand, the nearest places first, in px. */
const AWAY = [1, 8];

/**
 * @param {Pen} pen
 * @param {Scene} scene
 * @param {Layout} layout
 * @param {number[]} ids  in flight
 */
export function drawLabels(pen, scene, layout, ids) {
  const labels = labelsOf(scene, layout, ids).slice(0, LABELS_MAX);
  if (labels.length === 0) return;
  const taken = [
    ...placeBoxes(layout),
    ...nameBoxes(scene, layout),
    ...ids.map((id) => riderBox(layout, roadOf(scene, layout, id).at(progress(scene, id)))),
  ];
  for (const { text, short = text, style, rider } of labels) {
    for (const words of [text, short]) {
      const spot = place(layout, rider, textWidth(words, SIZE, 700), taken);
      if (!spot) continue;
      taken.push(spot);
      pen.text(words, spot.x + spot.width / 2, spot.y + SIZE, style);
      break;
    }
  }
}

/** @param {Scene} scene @param {Layout} layout @param {number[]} ids @returns {Label[]} */
function labelsOf(scene, layout, ids) {
  const told = scene.paused ? ids : ids.filter((id) => attention(scene, 'message', id) !== null);
  const silent = scene.paused ? ghostsOf(scene, layout) : [];
  return [
    ...told.flatMap((id) => {
      const label = labelOf(scene, id);
      const spot = roadOf(scene, layout, id).at(progress(scene, id));
      return label ? [{ ...label, rider: riderBox(layout, spot) }] : [];
    }),
    ...silent.map((spot) => ({
      text: scene.words.silence,
      style: 'label-lie',
      rider: riderBox(layout, spot),
    })),
  ];
}

/** The city, and of each camp its tents, flag, tally and queue.
 * @param {Layout} layout @returns {Box[]} */
function placeBoxes({ camps, city, scale }) {
  return [
    boxAt(city, city.scale, 0, 150, 60),
    ...camps.flatMap((camp) => [
      boxAt(camp, scale, 0, 100, 48),
      boxAt(camp, scale, 0, 68, 84),
      boxAt(camp, scale, 80 * camp.side, 40, 84),
      boxAt(camp, scale, -66 * camp.side, 18, 34),
    ]),
  ];
}

/** @param {{x: number, y: number}} foot @param {number} scale @param {number} aside
 * @param {number} width @param {number} height @returns {Box} of a part, measured at scale 1 */
function boxAt({ x, y }, scale, aside, width, height) {
  return {
    x: x + (aside - width / 2) * scale,
    y: y - height * scale,
    width: width * scale,
    height: (height + 12) * scale,
  };
}

/** @param {Scene} scene @param {Layout} layout @returns {Box[]} */
function nameBoxes(scene, layout) {
  return placedNames(scene, layout).map(({ name, x, y, size }) => {
    const width = textWidth(name, size, 600);
    return { x: x - width / 2, y: y - size, width, height: size + 2 };
  });
}

/** @param {Layout} layout @param {{x: number, y: number}} spot @returns {Box} of a messenger */
function riderBox({ rider: size }, { x, y }) {
  return { x: x - 20 * size, y: y - 46 * size, width: 46 * size, height: 52 * size };
}

/**
 * Finds the nearest free place below, above or beside the messenger.
 * @param {Layout} layout
 * @param {Box} rider
 * @param {number} width
 * @param {Box[]} taken
 * @returns {Box | undefined}
 */
function place({ size }, rider, width, taken) {
  const height = SIZE + 4;
  const middle = rider.x + rider.width / 2 - width / 2;
  const foot = rider.y + rider.height;
  const spots = AWAY.flatMap((away) => {
    const [left, right] = [rider.x - width - away - 2, rider.x + rider.width + away + 2];
    const [above, below] = [rider.y - height - away, foot + away];
    return [
      [middle, below],
      [middle, above],
      [right, foot - height],
      [left, foot - height],
      [right, below],
      [left, below],
      [right, above],
      [left, above],
    ];
  });
  return spots
    .map(([x, y]) => ({ x, y, width, height }))
    .find(
      (box) =>
        box.x > 2 &&
        box.x + width < size.width - 2 &&
        box.y > 2 &&
        box.y + height < size.height - 2 &&
        !taken.some((other) => overlap(box, other)),
    );
}
