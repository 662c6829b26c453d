// Finds nodes and targets on the stage, and drags over it.

/** @import { Page } from '@playwright/test' */
/** @import { Point } from '../../../www/draw/pen.js' */

export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** @param {Page} page */
export const stageOf = (page) => page.locator('.stage-canvas');

/**
 * Waits until a node or a target is drawn.
 * @param {Page} page
 * @param {number | string} place the id of a node, or the name of a target such as `mask-3`
 * @returns {Promise<Point>} its middle, in the picture's px. A large stage magnifies them
 */
export async function positionOf(page, place) {
  const position = await page.waitForFunction((wanted) => {
    const { nodes, targets } = /** @type {any} */ (document.getElementById('stage'));
    const box = targets?.find((/** @type {any} */ { name }) => name === wanted)?.box;
    const { x, y, width = 0, height = 0 } = box ?? nodes?.[wanted] ?? {};
    return x !== undefined && { x: x + width / 2, y: y + height / 2 };
  }, place);
  return /** @type {Promise<Point>} */ (position.jsonValue());
}

/**
 * Drags the mouse or a finger over some nodes or targets.
 * @param {Page} page
 * @param {'click' | 'tap'} verb
 * @param {(number | string)[]} places
 */
export async function drag(page, verb, places) {
  const { x = 0, y = 0 } = (await stageOf(page).boundingBox()) ?? {};
  const positions = await Promise.all(places.map((place) => positionOf(page, place)));
  const points = positions.map((at) => ({ x: x + at.x, y: y + at.y }));
  if (verb === 'click') {
    await page.mouse.move(points[0].x, points[0].y);
    await page.mouse.down();
    for (const point of points) await page.mouse.move(point.x, point.y);
    return page.mouse.up();
  }
  const session = await page.context().newCDPSession(page);
  for (const [i, point] of points.entries()) {
    const type = i === 0 ? 'touchStart' : 'touchMove';
    await session.send('Input.dispatchTouchEvent', { type, touchPoints: [point] });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}
