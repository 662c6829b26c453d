// A user clicks, drags, types and undoes at random, by mouse and by touch, in the three algorithms.
// The page must throw no error, its address must give the run on the stage, and its controls must
// show the settings of that run. A failure lists the moves, with the addresses between them.
//
// The first walk of each kind has reduced motion, and is checked after each move. The further walks
// of TEST_LEVEL=long, 5,040 moves in all, are hurried: runs play, and moves come in bursts.

import { dragOver, PHONE } from './support/stage.js';
import { expect, test } from './support/test.js';
import { splitComparison } from '../../www/store/address.js';
import { visibleControls } from '../../www/store/controls.js';
import { withoutParams } from '../../www/trace/scenario.js';
import { memoize } from '../../www/trace/memoize.js';
import { parse, run } from '../page/support/core.js';
import { byLevel } from '../page/support/level.js';
import { chooser, FIRST_SEED } from '../page/support/random.js';
import { uiOf } from '../page/support/store.js';

/** @import { Page } from '@playwright/test' */
/** @import { Point } from '../../www/draw/pen.js' */
/** @import { Pick } from '../page/support/random.js' */
/**
 * @typedef {{ page: Page, pick: Pick, verb: 'click' | 'tap', links: string[],
 *   log: (move: string) => void }} User
 */
/** @typedef {Point & { name: string, width: number }} Place its middle, in the window's px */

const WALKS = byLevel(1, 1, 14);
const MOVES_PER_WALK = byLevel(12, 12, 60);
const LINKS = {
  generals: ['om&n=4&t=1&messengers=lockstep', 'om&n=7&faulty=0,3', 'sm&n=4&t=1'],
  neighbours: ['neighbours&n=12', 'neighbours&n=100&rounds=9', 'neighbours&n=9&graph=random&t=1'],
  lottery: ['lottery&n=3&t=1&strategy=private&blocks=8', 'lottery&n=4&blocks=6&power=4,3,2,1'],
};
const DEVICES = {
  click: { viewport: { width: 1280, height: 600 } },
  tap: { ...PHONE, viewport: { width: 390, height: 664 } },
};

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
const MOVES = {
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
    const field = await findElement(user, '.control [type=number]');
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

/** Runs in the page. Leaves the focused field, so that its text counts, and reads what is shown. */
async function readPage() {
  document.querySelector('input:focus')?.closest('input')?.blur();
  await new Promise(requestAnimationFrame);
  const controls = [...document.querySelectorAll('.control :is(input, select)')];
  return {
    address: location.href,
    isBusy: document.querySelector('.control-row')?.ariaBusy === 'true',
    digest: document.querySelector('[data-digest]')?.getAttribute('data-digest'),
    controls: controls.map((el) => [el.id, el.ariaValueText ?? Reflect.get(el, 'value')]),
  };
}

/** What the page should show for a scenario, according to the core under Node. */
const expectedFor = memoize((/** @type {string} */ scenario) => {
  const { parsed } = parse(scenario);
  const controls = visibleControls(uiOf(parsed), parsed).map(
    ({ name, widget, value, formatValue }) => [
      `control-${name}`,
      widget === 'slider' ? formatValue?.(value) : value,
    ],
  );
  return { isBusy: false, digest: run(scenario).report.digest, controls };
});

/**
 * Waits until the address, the run and the controls agree.
 * @param {Page} page
 */
async function check(page) {
  let result = { address: '', digest: '' };
  await expect(async () => {
    const { address, ...shown } = await page.evaluate(readPage);
    const { text } = splitComparison(new URL(address).hash.slice(1));
    expect(shown, address).toEqual(expectedFor(withoutParams(text, ['at', 'c'])));
    result = { address, digest: String(shown.digest) };
  }).toPass({ intervals: [100], timeout: 60_000 });
  expect(await page.pageErrors()).toEqual([]);
  return result;
}

/**
 * @param {Omit<User, 'log'>} user
 * @param {boolean} isHurried
 */
async function walk(user, isHurried) {
  const { page, pick, links } = user;
  /** @type {string[]} */
  const lines = [];
  let count = 0;
  const log = (/** @type {string} */ move) => lines.push(`${(count += 1)}. ${move}`);
  page.on('pageerror', (error) => lines.push(String(error.stack)));
  await page.emulateMedia({ reducedMotion: isHurried ? 'no-preference' : 'reduce' });
  await page.goto(`./${pick(...links)}`);
  // Otherwise Chromium takes a swipe to the right for the button Back, and leaves the page.
  await page.evaluate(() => (document.documentElement.style.overscrollBehaviorX = 'none'));
  try {
    while (count < MOVES_PER_WALK) {
      lines.push((await check(page)).address);
      const burstEnd = Math.min(MOVES_PER_WALK, count + (isHurried ? pick(1, 3, 5, 8) : 1));
      while (count < burstEnd) await pick(...Object.values(MOVES))({ ...user, log });
    }
    const { address, digest } = await check(page);
    await page.goto('about:blank');
    await page.goto(address);
    expect((await check(page)).digest, `after reloading ${address}`).toBe(digest);
  } catch (cause) {
    throw new Error(lines.join('\n'), { cause });
  }
}

test.describe.configure({ mode: 'parallel' });

for (const verb of /** @type {const} */ (['click', 'tap']))
  test.describe(verb === 'tap' ? 'by touch' : 'by mouse', () => {
    test.use(DEVICES[verb]);
    for (const [index, [name, scenarios]] of Object.entries(LINKS).entries())
      for (let number = 0; number < WALKS; number++) {
        const seed = FIRST_SEED + 6 * number + 2 * index + Number(verb === 'tap');
        const links = scenarios.map((keys) => `#v=2&alg=${keys}`);
        test(`random input keeps the page consistent: ${name}, seed ${seed}`, ({ page }) =>
          walk({ page, pick: chooser(seed), verb, links }, number > 0));
      }
  });
