// A reader makes random moves in each family. After each, no node has moved unless the network, the
// algorithm or the followed lieutenant has changed, nothing covers the stage or a text, and the
// verdicts are those of the scenario in the address. A failure lists the moves, and the seed in the
// title repeats them.
// TEST_LEVEL=long makes more moves, in more runs and on more screens.

import { troubles } from './support/covered-texts.js';
import { expect, test } from './support/test.js';
import { IS_LONG } from '../page/support/level.js';
import { scenarios } from '../page/support/scenarios.js';
import { load } from '../page/support/store.js';

/** @import { Locator, Page } from '@playwright/test' */
/** @typedef {<T>(items: T[]) => T} Pick chooses one at random */
/** @typedef {(page: Page, pick: Pick) => Promise<string | null>} Move null: it is not possible */

const SCREENS = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 664 },
  { width: 740, height: 330 },
];
/** The first four are one of each family. */
const EXAMPLES = [
  'raft-holds',
  'neighbours-ring',
  'four-one',
  'push-waves',
  'four-miners',
  'benor-cell',
  'pbft-holds',
  'paxos-two-proposers',
  'neighbours-field',
];
const MOVES_COUNT = IS_LONG ? 25 : 8;
/** The key of the address that says where the playhead is. */
const MOMENT = /&at=[^&]*/;

/**
 * The minimal standard generator of Park and Miller.
 * @param {number} seed
 * @returns {Pick}
 */
function pickerOf(seed) {
  const [factor, modulus] = [48_271, 2 ** 31 - 1];
  let state = seed;
  return (items) => {
    state = (state * factor) % modulus;
    return items[state % items.length];
  };
}

/** @param {Page} page */
const scenarioOf = (page) => new URL(page.url()).hash.slice(1).replace(MOMENT, '');

/**
 * @param {Page} page
 * @param {Pick} pick
 * @param {string} selector
 * @returns {Promise<Locator | undefined>} an element that can be used
 */
async function usable(page, pick, selector) {
  const all = page.locator(`:is(${selector}):not(:disabled, [aria-disabled=true]):visible`);
  return pick(await all.all());
}

/**
 * @param {string} selector
 * @returns {Move}
 */
const click = (selector) => async (page, pick) => {
  const button = await usable(page, pick, selector);
  if (!button) return null;
  const name = await button.evaluate((el) => el.ariaLabel ?? el.textContent?.trim());
  await button.click();
  return `click “${name}”`;
};

/**
 * A move that makes another scenario, and waits for it.
 * @param {Move} move
 * @returns {Move}
 */
const changing = (move) => async (page, pick) => {
  const before = scenarioOf(page);
  const name = await move(page, pick);
  if (name) await expect.poll(() => scenarioOf(page), name).not.toBe(before);
  return name;
};

/**
 * Opens "More controls" before a move, and closes it afterwards.
 * @param {Move} move
 * @returns {Move}
 */
const withAllControls = (move) => async (page, pick) => {
  const more = page.locator('.more-controls');
  if (await more.isHidden()) return move(page, pick);
  await more.click();
  await expect(more).toHaveAttribute('aria-expanded', 'true');
  const name = await move(page, pick);
  await more.click();
  await expect(more).toHaveAttribute('aria-expanded', 'false');
  return name;
};

/** @type {Move} */
async function select(page, pick) {
  const key = pick(['ArrowRight', 'ArrowLeft']);
  await page.locator('.stage-canvas').press(key);
  return `press ${key} on the stage`;
}

/** @type {Move} */
async function seek(page, pick) {
  const share = pick([0.02, 0.1, 0.3, 0.6, 0.99]);
  const { width = 0 } = (await page.locator('.track').boundingBox()) ?? {};
  await page.locator('.track').click({ position: { x: share * width, y: 12 } });
  return `go to ${share} of the timeline`;
}

/** @type {Move} */
async function addFault(page, pick) {
  const before = [await seek(page, pick), await select(page, pick)];
  await page.locator('#tab-details').click();
  // A large vote has no buttons for faults.
  await page.locator('#panel header[data-node]').waitFor();
  const name = await changing(click('[data-fault]:not(form *)'))(page, pick);
  return [...before, name ?? 'open Details'].join(', ');
}

/** @type {Move} */
async function chooseOption(page, pick) {
  const menu = await usable(page, pick, '.control select');
  if (!menu) return null;
  const option = pick(await menu.locator('option:not(:checked)').all());
  const value = await option.getAttribute('value');
  const id = await menu.getAttribute('id');
  await menu.selectOption(value);
  return `choose ${value} in ${id}`;
}

/** @type {Move[]} */
const MOVES = [
  select,
  seek,
  addFault,
  addFault,
  withAllControls(changing(chooseOption)),
  withAllControls(changing(click('.control [data-step], [data-action=another-run]'))),
  changing(click('[data-action=undo], [data-action=redo]')),
  // The tab Code makes the panel wider, for the editor. Many runs would only take time.
  click('[role=tab]:not(#tab-code, #tab-many-runs)'),
];

/**
 * Runs in the page, once it is drawn.
 * @returns where the nodes are on the page, and what lies over the stage
 */
async function lookAtStage() {
  const SPACING = 24;
  const canvas = /** @type {Element} */ (document.querySelector('.stage-canvas'));
  canvas.scrollIntoView({ block: 'nearest' });
  await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
  const box = canvas.getBoundingClientRect();
  const covers = new Set();
  for (let y = box.top + 2; y < box.bottom; y += SPACING) {
    for (let x = box.left + 2; x < box.right; x += SPACING) {
      const top = document.elementFromPoint(x, y);
      if (top && top !== canvas) covers.add(top.outerHTML.slice(0, 80));
    }
  }
  // On a phone the page scrolls, and a notice makes it longer at its top.
  const column = /** @type {Element} */ (canvas.closest('.run-column')).getBoundingClientRect();
  const stage = [box.left, box.top - column.top, box.width, box.height].map(Math.round);
  const nodes = Reflect.get(/** @type {Element} */ (canvas.parentElement), 'nodes');
  return { stage, nodes: JSON.stringify(nodes), covers: [...covers] };
}

/**
 * Checks the verdicts and the texts, and says what is on the stage.
 * @param {Page} page
 */
async function check(page) {
  const { trace, report } = load(scenarioOf(page));
  await expect(page.locator('[data-digest]')).toHaveAttribute('data-digest', report.digest);
  const { stage, nodes, covers } = await page.evaluate(lookAtStage);
  expect(covers, 'what covers the stage').toEqual([]);
  expect(await page.evaluate(troubles), 'texts').toEqual([]);
  // SM(m) needs a line below each camp for its set V, which OM(m) cannot spare on a small screen.
  const { algorithm, n, edges, settings } = trace.header;
  const followed = await page.locator('.stage-description caption').allTextContents();
  return { stage, nodes, system: JSON.stringify([algorithm, n, edges, settings.graph, followed]) };
}

// The long cases take minutes, so both workers share them.
test.describe.configure({ mode: 'parallel' });

const examples = IS_LONG ? EXAMPLES : EXAMPLES.slice(0, 4);
const cases = examples.flatMap((name, i) =>
  (IS_LONG ? [i, i + 2] : [i]).map((k) => ({ name, screen: SCREENS[k % SCREENS.length] })),
);

for (const [index, { name, screen }] of cases.entries()) {
  const seed = index + 1;
  test(`the stage holds still: ${name}, ${screen.width} x ${screen.height}, seed ${seed}`, async ({
    page,
  }) => {
    const pick = pickerOf(seed);
    await page.setViewportSize(screen);
    await page.goto(`./#${scenarios().get(name)}`);
    await page.locator('[data-fonts] [data-digest]').waitFor();
    let before = await check(page);
    const made = [`open ${page.url()}`];
    try {
      while (made.length <= MOVES_COUNT) {
        const move = await pick(MOVES)(page, pick);
        if (!move) continue;
        made.push(move);
        const after = await check(page);
        expect(after.stage, 'the place of the stage').toEqual(before.stage);
        if (after.system === before.system) expect(after.nodes, 'the nodes').toBe(before.nodes);
        before = after;
      }
    } catch (cause) {
      throw new Error(`After these moves:\n${made.join('\n')}`, { cause });
    }
  });
}

test('a notice and the result of a search leave the stage as it is', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto('./#v=2&alg=om&n=4&t=1&colour=red');
  await page.locator('[data-fonts] [data-digest]').waitFor();
  const before = await page.evaluate(lookAtStage);
  await page.locator('.notice button').click();
  await page.locator('[data-action=find-failure]').click();
  await page.locator('#find-failure .check-held').waitFor();
  expect(await page.evaluate(lookAtStage)).toEqual(before);
  await page.locator('.control [data-step=more]').first().click();
  await expect(page.locator('.check-held')).toHaveCount(0);
});
