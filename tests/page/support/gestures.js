// Clicks on the stage, with the page's own pointer code but without a document.

import assert from 'node:assert/strict';
import { boxCenter } from '../../../www/draw/text-layout.js';
import { buildFrame, layOut } from '../../../www/views/stage/frame.js';
import { clickStage } from '../../../www/views/stage/pointer.js';
import { buildScene } from '../../../www/views/stage/scene.js';
import { allowedGestures, targetsOf } from '../../../www/views/stage/targets.js';

/** The stage without its legend, on screens of 1280 x 600 and 390 x 664 px. */
export const STAGE_SIZES = {
  laptop: { width: 832, height: 350 },
  phone: { width: 390, height: 271 },
  lessonOnPhone: { width: 390, height: 270 },
};

/** @param {Pick<import('./commands.js').Page, 'store' | 'editRun'>} page */
export function stageOf({ store, editRun }, size = STAGE_SIZES.laptop) {
  function currentFrame() {
    const scene = buildScene(store.run() ?? assert.fail('no run'), store.state());
    return buildFrame({ ...scene, gestures: allowedGestures(store.state()) }, layOut(scene, size));
  }
  const controls = () => targetsOf(currentFrame()).filter(({ edit }) => edit);
  /** @param {string} name */
  function pointOf(name) {
    const target = controls().find((one) => one.name === name);
    return boxCenter(target?.box ?? assert.fail(`no ${name} in ${store.state().scenario}`));
  }
  /** @param {import('../../../www/draw/pen.js').Point} at */
  const clickAt = (at) => clickStage({ store, editRun, currentFrame }, at);
  return {
    currentFrame,
    controls,
    pointOf,
    clickAt,
    names: (prefix = '') =>
      controls()
        .map(({ name }) => String(name))
        .filter((name) => name.startsWith(prefix)),
    click: (/** @type {string} */ name) => clickAt(pointOf(name)),
  };
}
