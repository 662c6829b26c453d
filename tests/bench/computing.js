// How long the page takes for a large run, and for the sweep of Many runs. Both include the start
// of their workers.

import { measurePage } from './support/sites.js';

const ROUNDS = 5;
const WORK = [
  { what: 'Open 13 generals with OM(4)', address: '#v=2&alg=om&n=13&t=4', end: '[data-digest]' },
  {
    what: 'Open 100 generals with SM(10), where ten lieutenants lie',
    address: '#v=2&alg=sm&n=100&t=10',
    end: '[data-digest]',
  },
  {
    what: 'Open 100 generals with SM(10), where the commander lies too',
    address: '#v=2&alg=sm&n=100&faulty=0,1,2,3,4,5,6,7,8,9&strategy=equivocate',
    end: '[data-digest]',
  },
  {
    what: 'Open a lottery of 30 miners',
    address: '#v=2&alg=lottery&n=30&blocks=50',
    end: '[data-digest]',
  },
  {
    what: 'Open a grid of 4,096 neighbours',
    address: '#v=2&alg=neighbours&n=4096&tie=random',
    end: '[data-digest]',
  },
  {
    what: 'Open Many runs of the neighbours',
    address: '?view=many-runs#v=2&alg=neighbours&n=9',
    end: '[data-sweep=done]',
  },
  {
    what: 'Open Many runs of the lottery',
    address: '?view=many-runs#v=2&alg=lottery&n=8&t=1&strategy=private',
    end: '[data-sweep=done]',
  },
  {
    what: 'Open Many runs of the generals',
    address: '?view=many-runs#v=2&alg=om&n=4',
    end: '[data-sweep=done]',
  },
];

for (const { what, address, end } of WORK) {
  await measurePage(
    [{ what }],
    async (page, url) => {
      await page.goto(url + address);
      const time = await page.waitForFunction(
        (part) => document.querySelector(part) && performance.now(),
        end,
      );
      return [Number(await time.jsonValue())];
    },
    ROUNDS,
  );
}
