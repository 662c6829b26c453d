// Finds nodes, targets and texts on the stage, and drags over it.

/** @import { Page } from '@playwright/test' */
/** @import { Point } from '../../../www/draw/pen.js' */

export const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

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

/** Runs in the page. Collects the texts that are painted on any canvas from now on. */
export function recordPaintedTexts() {
  /** @type {string[]} */
  const texts = [];
  const { prototype } = CanvasRenderingContext2D;
  const { fillText } = prototype;
  prototype.fillText = function (text, ...position) {
    texts.push(text);
    fillText.call(this, text, ...position);
  };
  return texts;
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
  await dragOver(
    page,
    verb,
    positions.map((at) => ({ x: x + at.x, y: y + at.y })),
  );
}

/**
 * Drags the mouse or a finger over some points of the window.
 * @param {Page} page
 * @param {'click' | 'tap'} verb
 * @param {Point[]} points
 * @param {() => Promise<unknown>} [interrupt] is called before the move to the last point
 */
export async function dragOver(page, verb, [first, ...points], interrupt) {
  const { mouse } = page;
  const session = verb === 'tap' ? await page.context().newCDPSession(page) : null;
  /** @type {(type: 'touchStart' | 'touchMove' | 'touchEnd', ...points: Point[]) => unknown} */
  const touch = (type, ...touchPoints) =>
    session?.send('Input.dispatchTouchEvent', { type, touchPoints });
  await (session
    ? touch('touchStart', first)
    : mouse.move(first.x, first.y).then(() => mouse.down()));
  for (const point of points) {
    if (point === points.at(-1)) await interrupt?.();
    await (session ? touch('touchMove', point) : mouse.move(point.x, point.y));
  }
  await (session ? touch('touchEnd') : mouse.up());
}

/**
 * Points along the middle line of an element, in the window's px.
 * @param {import('@playwright/test').Locator} element
 * @param {number[]} shares of its width
 */
export async function pointsAlong(element, shares) {
  const { x = 0, y = 0, width = 0, height = 0 } = (await element.boundingBox()) ?? {};
  return shares.map((share) => ({ x: x + share * width, y: y + height / 2 }));
}
