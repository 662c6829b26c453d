// Checks the page with axe, by the rules of WCAG 2.2 AA, in the states that a reader meets.

import { expectAccessible } from './support/axe.js';
import { followLink } from './support/kept-page.js';
import { expect, test } from './support/test.js';
import { openShare } from './support/header.js';
import { sampleOf } from '../page/support/level.js';
import { openView, goToEnd } from './support/panel.js';

const SEVEN = 'v=2&alg=om&n=7&t=2&rule=flat';
const VOTE = 'v=2&alg=ben-or&n=11&t=2&strategy=split';
const GOSSIP =
  'v=2&alg=gossip&n=25&client=conflicting&network=p2psimpy&churn=0.2&t=3&strategy=tamper';

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {number} node
 */
async function choose(page, node) {
  await page.locator('#tab-details').click();
  await page.locator('.node-choice').selectOption(`${node}`);
}

/**
 * What a reader does to reach each state.
 * @type {Record<string, (page: Page) => Promise<void>>}
 */
const STATES = {
  'at the start': async () => {},
  'paused in the middle': async (page) => {
    await page.locator('[role=slider]').click();
  },
  'at the end, a general selected': async (page) => {
    await page.keyboard.press('End');
    await choose(page, 2);
  },
  'with a secret block, a broken link and a bad nonce': async (page) => {
    await followLink(page, 'view=blocks&v=2&alg=lottery&n=8&t=1&strategy=private&power=0.4&at=2s');
    await page.getByLabel('Nonce').first().fill('x');
    await page.getByText('Verify').first().click();
  },
  'with the execution graph': async (page) => {
    await page.keyboard.press('2');
  },
  'with the space-time view': async (page) => {
    await openView(page, 'spacetime');
  },
  'with the tree of a general, and a lie in its table focused': async (page) => {
    await page.goto('./#v=2&alg=om&n=7&t=2&at=100s');
    await page.locator('#tab-details').click();
    await page.locator('svg.tree [data-message] path').first().waitFor();
    await page.locator('#stage table button').first().focus();
  },
  'with Events': async (page) => {
    await page.keyboard.press('End');
    await choose(page, 2);
    await openView(page, 'events');
    await page.locator('[role=slider]').click();
  },
  'with the files of Share': async (page) => {
    await openShare(page, 'export');
  },
  'with the frame of Share': async (page) => {
    await openShare(page, 'embed');
  },
  'in a frame with few controls': async (page) => {
    await page.goto(`./embed.html?controls=basic&view=diagram#${SEVEN}`);
    await page.locator('.graph svg').first().waitFor();
  },
  'with many runs of a vote and their histogram': async (page) => {
    await followLink(page, VOTE);
    await openView(page, 'many-runs');
    await page.locator('[data-sweep=done]').waitFor();
  },
  'with the events': async (page) => {
    await openView(page, 'events');
  },
  'with all settings': async (page) => {
    await page.keyboard.press('e');
  },
  'with the examples of the lottery': async (page) => {
    await page.goto('./#v=2&alg=lottery&n=3&t=1&strategy=selfish');
    await page.locator('#control-power').waitFor();
    await page.locator('[data-action=examples]').click();
  },
  'with how it works, and the menu open': async (page) => {
    await openView(page, 'code');
    await page.locator('[data-action=more]').click();
  },
  'with the glossary open': async (page) => {
    await openView(page, 'code');
    await page.locator('.algorithm-terms').click();
  },
  'in a lesson with three worlds': async (page) => {
    await page.goto('./?lesson#lesson=three-generals.3');
    await page.getByRole('button', { name: 'Obey the commander' }).click();
    await goToEnd(page);
    await page.locator('.same-inboxes li').first().waitFor();
  },
  'in a lesson in which nodes can be changed': async (page) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('./?lesson#lesson=neighbours.2');
    await page.locator('[data-digest]').waitFor({ state: 'attached' });
    await page.locator('.stage-canvas').press('ArrowRight');
    await page.locator('.action-row button').first().waitFor();
  },
  'on a first visit': async (page) => {
    await page.goto('./?first');
    await page.locator('#lesson .answer').first().waitFor();
  },
  'with the keys open': async (page) => {
    await page.keyboard.press('?');
  },
  'after a link that is wrong': async (page) => {
    await page.goto('./#v=2&alg=om&n=4&m=9&colour=red');
    await page.locator('.notice').first().waitFor();
  },
  'in a network, an item followed': async (page) => {
    await followLink(page, `${GOSSIP}&at=2.3s`);
    await page.locator('[name=follow]').selectOption({ index: 3 });
    await openView(page, 'diagram');
  },
  'in a network, a node selected': async (page) => {
    await followLink(page, `${GOSSIP}&at=2.3s`);
    await choose(page, 4);
    await page.locator('.card > header[data-node="4"]').waitFor();
  },
  'with an edit, and a traitor played by hand': async (page) => {
    await followLink(page, 'v=2&alg=om&n=5&t=1&at=4ms');
    await choose(page, 2);
    await page.locator('.card > header[data-node="2"]').waitFor();
    await page.locator('[data-fault=turn]').click();
    await page.locator('[data-lie]').first().click();
    await page.locator('[data-chosen]').first().waitFor();
  },
  'with a comparison': async (page) => {
    await followLink(page, 'v=2&alg=om&n=4&t=1');
    await page.locator('#control-rule').selectOption('0');
    await page.locator('[data-action=compare]').click();
    await page.locator('.tool-end').click();
    await page.locator('.world-held').first().waitFor();
  },
  'with cards, and the actions of a node': async (page) => {
    await followLink(page, 'v=2&alg=raft&n=5&schedule=timeout-0-at-1ms&at=60ms');
    await choose(page, 0);
    await page.locator('[data-action=split]').click();
    await page.locator('[data-action=picked]').click();
    await page.locator('[data-action=undo]').waitFor();
  },
  'with the diagram of a vote': async (page) => {
    await followLink(page, VOTE);
    await openView(page, 'diagram');
    await page.locator('[role=slider]').click();
    await page.locator('svg.diagram').waitFor();
  },
  'at the end of a vote': async (page) => {
    await followLink(page, VOTE);
    await page.keyboard.press('End');
    await page.locator('.verdict-held').first().waitFor();
  },
  'with a node selected and all settings open': async (page) => {
    await followLink(page, VOTE);
    await page.keyboard.press('End');
    await choose(page, 2);
    await page.keyboard.press('e');
  },
  'before a run too large': async (page) => {
    await page.goto('./#v=2&alg=om&n=30&m=10');
    await page.locator('[data-action=repair]').click();
  },
  'in the editor, with a counterexample': async (page) => {
    await page.goto('./?view=code#v=2&alg=missing-line&n=4');
    await page.locator('[data-action=check]').click();
    await expect(page.locator('.spacetime .story')).toBeVisible();
  },
  'in the editor, with an error and prints': async (page) => {
    const py = encodeURIComponent(
      'def start(me):\n    print(me.id)\n    me.x = 1 // (me.id - 2)\n',
    );
    await page.goto(`./?view=code#v=2&alg=program&n=4&py=${py}`);
    await page.locator('[data-action=error-moment]').click();
    await expect(page.locator('.program-variables')).toBeVisible();
  },
};

for (const [state, come] of sampleOf(Object.entries(STATES), { quick: 3, all: 3 })) {
  test(`axe finds nothing ${state}`, async ({ page }) => {
    await page.goto(`./#${SEVEN}`);
    await page.locator('[data-digest]').first().waitFor();
    await come(page);
    await expectAccessible(page);
  });
}
