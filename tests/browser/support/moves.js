// The moves of a user who clicks, drags, types and undoes at random.

import { dragOver } from './stage.js';

/** @import { Page } from '@playwright/test' */
/** @import { Point } from '../../../www/draw/pen.js' */
/** @import { Pick } from '../../page/support/random.js' */
/**
 * @typedef {{ page: Page, pick: Pick, verb: 'click' | 'tap', links: string[],
 *   log: (move: string) => void }} User
 */
/** @typedef {Point & { name: string, width: number }} Place its middle, in the window's px */

/**
 * Scrolls to a random one of the visible elements. The pointer then goes to its place, as a user's
 * does, even if the page has changed meanwhile.
 * @param {User} user
 * @param {string} selector
 * @returns {Promise<Place | undefined>}
 */
const findElement = ({ page, pick }, selector) =>
  page.locator(`:is(${selector}):visible`).evaluateAll(
    (elements, number) => {
      const el = elements[number % elements.length];
      if (!el) return undefined;
      el.scrollIntoView({ block: 'nearest' });
      const { x, y, width, height } = el.getBoundingClientRect();
      const name = el.id || el.ariaLabel || String(el.textContent).trim();
      return { name, x: x + width / 2, y: y + height / 2, width };
    },
    pick(...Array(60).keys()),
  );

/**
 * The places of the nodes and of the outlined targets on the stage.
 * @param {User} user
 * @returns {Promise<Record<'nodes' | 'targets', Place[]>>}
 */
const findOnStage = ({ page }) =>
  page.locator('.stage-canvas').evaluate((canvas) => {
    canvas.scrollIntoView({ block: 'nearest' });
    const { left, top } = canvas.getBoundingClientRect();
    /** @type {Record<string, any[]>} */
    const { nodes = [], targets = [] } = canvas.checkVisibility()
      ? Object(canvas.parentElement)
      : {};
    /** @type {(name: string, box: any) => Place} */
    const place = (name, { x, y, width = 0, height = 0 }) => ({
      name,
      x: left + x + width / 2,
      y: top + y + height / 2,
      width,
    });
    return {
      nodes: nodes.map((at, id) => place(`node ${id}`, at)),
      targets: targets.map(({ name, box }) => place(name, box)),
    };
  });

/** @type {(user: User, place?: Place) => Promise<void>} */
async function press({ page, verb, log }, place) {
  if (!place) return;
  log(`${verb} ${place.name}`);
  await (verb === 'tap'
    ? page.touchscreen.tap(place.x, place.y)
    : page.mouse.click(place.x, place.y));
}

/**
 * Presses a key, or opens a link.
 * @type {(page: Page, input: string) => Promise<unknown>}
 */
const enter = (page, input) =>
  input.startsWith('#')
    ? page.evaluate((hash) => (location.hash = hash), input)
    : page.keyboard.press(input);

/** @type {(user: User, name: string, points: Point[]) => Promise<void>} */
async function drag({ page, pick, verb, links, log }, name, points) {
  const interruption = pick('', '', '', '', 'Escape', 'Control+z', pick(...links));
  log(`drag ${name}${interruption && `, interrupted by ${interruption}`}`);
  await dragOver(page, verb, points, async () => interruption && enter(page, interruption));
}

/** @type {(selector: string) => (user: User) => Promise<void>} */
const pressOneOf = (selector) => async (user) => press(user, await findElement(user, selector));

/**
 * A move that is not possible at the moment does nothing, and does not count.
 * @type {Record<string, (user: User) => Promise<void>>}
 */
export const MOVES = {
  control: pressOneOf('.control button, .more-controls'),
  action: pressOneOf('#actions button, #stage-toolbar button, #notices button'),
  history: pressOneOf('#undo button'),
  view: pressOneOf('#tab-story, #tab-details, #tab-diagram, .tool-play, .tool-end'),
  node: async (user) => press(user, user.pick(...(await findOnStage(user)).nodes)),
  target: async (user) => press(user, user.pick(...(await findOnStage(user)).targets)),
  async dragOnStage(user) {
    const { nodes } = await findOnStage(user);
    const places = [0, 1, 2].map(() => user.pick(...nodes));
    if (nodes.length > 0) await drag(user, places.map(({ name }) => name).join(' to '), places);
  },
  async dragSlider(user) {
    const slider = await findElement(user, '.control [type=range], .track');
    if (!slider) return;
    const shares = [0, 1, 2].map(() => user.pick(0.02, 0.2, 0.4, 0.6, 0.8, 0.98));
    const points = shares.map((share) => ({
      x: slider.x + (share - 0.5) * slider.width,
      y: slider.y,
    }));
    await drag(user, `${slider.name} over ${shares}`, points);
  },
  async choose({ page, pick, log }) {
    // The list of a `select` belongs to the browser, and takes no simulated pointer.
    const choice = await page.locator('.control option:not(:checked)').evaluateAll(
      (options, number) => {
        const option = /** @type {HTMLOptionElement} */ (options[number % options.length]);
        const menu = /** @type {HTMLSelectElement} */ (option.parentElement);
        const name = `${option.value} in ${menu.id}`;
        option.selected = true;
        menu.dispatchEvent(new Event('change', { bubbles: true }));
        return name;
      },
      pick(...Array(60).keys()),
    );
    log(`choose ${choice}`);
  },
  async type(user) {
    const { page, pick, links, log } = user;
    const field = await findElement(user, '.control [role=spinbutton]');
    if (!field) return;
    const text = pick('0', '1', '2', '3', '5', '7', '2.5', '-1', '');
    const ending = pick('Enter', 'Enter', 'Tab', 'Escape', 'Control+z', pick(...links));
    log(`type "${text}" into ${field.name}, then ${ending}`);
    await page.evaluate((id) => document.getElementById(id)?.focus(), field.name);
    for (const input of ['Control+a', 'Backspace', ...text, ending]) await enter(page, input);
  },
  async key({ page, pick, log }) {
    const key = pick('Control+z', 'Control+z', 'Control+y', 'End', 'ArrowRight', 'Escape');
    log(`press ${key}`);
    await enter(page, key);
  },
};
