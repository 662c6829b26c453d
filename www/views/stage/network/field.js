// Draws a network with too many peers for discs: each peer is a small square.

import { textWidth } from '../../../draw/pen.js';
import { valueStyle } from '../../../draw/values.js';
import { attention } from '../scene.js';
import { bannerOf } from './scene.js';

/** @import { Plan } from '../../../draw/node-layout.js' */
/** @import { Pen } from '../../../draw/pen.js' */
/** @import { Banner, NetworkScene } from './scene.js' */

const LETTERS_FROM = 7.5;

/** @param {Pen} pen @param {NetworkScene} scene @param {Plan} plan */
export function drawField(pen, scene, { spots, r }) {
  const { index, hideTraitors, t } = scene;
  const bad = new Set(hideTraitors ? [] : index.interventions.traitors(t));
  const half = r * (r > 3 ? 0.9 : 0.96);
  /** @type {Map<string, number[]>} */
  const alike = new Map();
  spots.forEach((_, id) => {
    const banner = bannerOf(scene, id);
    const style =
      bad.has(id) || !banner
        ? 'peer-faulty'
        : 'value' in banner
          ? `peer-value.${banner.value}`
          : partStyle(banner, scene);
    const list = alike.get(style) ?? [];
    alike.set(style, list);
    list.push(id);
  });
  for (const [style, ids] of alike) {
    for (const id of ids) {
      pen.rect(spots[id].x - half, spots[id].y - half, 2 * half, 2 * half);
    }
    pen.paint(style, { width: r > 3 ? 1 : 0.5 });
    if (r >= LETTERS_FROM)
      drawLetters(
        pen,
        ids.map((id) => spots[id]),
        style,
        r,
      );
  }
  for (const { x, y, ring } of looked(scene, spots)) {
    pen.rect(x - r - 2, y - r - 2, 2 * r + 4, 2 * r + 4).paint(ring);
  }
}

/** The style of a peer if no item is followed: it has all items, some, or none; or its chain ends
 * in another block.
 * @param {Exclude<Banner, {value: string} | null>} banner @param {NetworkScene} scene */
function partStyle(banner, { index, t }) {
  if ('height' in banner) return banner.behind ? 'peer-behind' : 'flow-ask';
  const made = index.items?.madeBy(t) ?? 0;
  return banner.count === 0 ? 'mark' : banner.count < made ? 'flow-upkeep' : 'flow-ask';
}

/**
 * @param {Pen} pen @param {import('../../../draw/node-layout.js').Point[]} spots
 * @param {string} style @param {number} r
 */
function drawLetters(pen, spots, style, r) {
  const value = style.split('.')[1];
  if (!value) return;
  const { letter } = valueStyle(value);
  const size = Math.min(13, r * 1.2);
  if (textWidth(letter, size) > 2 * r) return;
  for (const { x, y } of spots) pen.text(letter, x, y + size * 0.36, 'peer-letter', { size });
}

/** @param {NetworkScene} scene @param {import('../../../draw/node-layout.js').Point[]} spots */
function looked(scene, spots) {
  return [scene.hover, scene.selection].flatMap((pick) => {
    const ring = pick?.kind === 'node' ? attention(scene, 'node', pick.id) : null;
    const spot = pick && spots[pick.id];
    return ring && spot ? [{ ...spot, ring }] : [];
  });
}
