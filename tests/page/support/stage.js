// Draws the stage as SVG, for tests.

import { LIGHT_PALETTE } from '../../../www/draw/palette.js';
import { serializeSvg, svgPen } from '../../../www/draw/svg.js';
import { INITIAL_STATE } from '../../../www/store/state.js';
import { drawFrame, buildFrame, layOut } from '../../../www/views/stage/frame.js';
import { drawLegend, LEGEND_HEIGHT, stageLegend } from '../../../www/views/stage/legend.js';
import { buildScene } from '../../../www/views/stage/scene.js';

/** @import { Run } from '../../../www/trace/run.js' */
/** @import { Frame, Scene } from '../../../www/views/stage/scene.js' */

/**
 * @param {Pick<Run, 'trace' | 'index'>} run
 * @param {object} [state] what differs from the start
 */
export const sceneAt = (run, state) =>
  buildScene(/** @type {Run} */ (run), { ...INITIAL_STATE, ...state });

/**
 * @param {Scene} scene
 * @returns {Frame & {text: string, drawn: number[]}}
 */
export function draw(scene, size = { width: 1060, height: 700 }) {
  const frame = buildFrame(scene, layOut(scene, size));
  const { pen, tree } = svgPen(size, LIGHT_PALETTE);
  drawFrame(pen, frame);
  drawLegend(pen, stageLegend(frame), { ...size, height: LEGEND_HEIGHT });
  return { ...frame, text: serializeSvg(tree), drawn: frame.messages.map(({ id }) => id) };
}
