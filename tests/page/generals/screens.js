// The three screens on which each stage of the generals must work.

import { buildFrame, layOut } from '../../../www/views/stage/frame.js';
import { sceneAt } from '../support/stage.js';

/** The stage without its legend. */
export const SCREENS = {
  'a phone': { width: 390, height: 271 },
  'a laptop': { width: 832, height: 350 },
  'a projector': { width: 1240, height: 780 },
};

/**
 * The stage of a run, by default at its end.
 * @param {import('../../../www/trace/run.js').Run} run
 * @param {import('../../../www/draw/pen.js').Size} size
 * @param {object} [state] what else is chosen
 */
export function frameAt(run, size, state) {
  const scene = sceneAt(run, { now: run.trace.header.ticks, ...state });
  return buildFrame(scene, layOut(scene, size));
}
