// The words of the votes chart in English.

import { plural } from './format.js';

export const votesChart = Object.freeze({
  title:
    'Votes: how many honest peers hold each value, and the value of each peer after each ' +
    'round',
  /** @param {number} loyal */
  chart: (loyal) => `Values of the ${plural(loyal, 'honest peer')}`,
  strip: 'The value of each peer after each round',
  seek: 'click to go there',
  start: 'start',
  faulty: 'outlined: faulty',
  later: 'pale: later',
  decided: 'bar: decided',
  coin: 'circle: value from its coin',
  proposal: 'before it: its proposal, ? for none',
  /** @param {number} every */
  peersThinned: (every) => `every ${every}th peer`,
  /** @param {number} every */
  roundsThinned: (every) => `every ${every}th round`,
});
