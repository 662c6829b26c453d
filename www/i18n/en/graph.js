// The words of the execution graph in English.

import { number } from './format.js';

export const graph = Object.freeze({
  commander: 'C',
  title: 'Execution graph: one arrow for each message',
  /** @param {number} sent @param {number} all */
  each: (sent, all) =>
    `${number(sent)} of ${number(all)} messages sent. Each label shows the ` +
    'round and the value.',
  /** @param {number} sent @param {number} all */
  bundled: (sent, all) =>
    `${number(sent)} of ${number(all)} messages sent. Each arrow stands for ` +
    'all messages from one general to another.',
  /** @param {number} sent @param {number} all */
  uncounted: (sent, all) =>
    `${number(sent)} of ${number(all)} messages sent. Select a general to ` +
    'see how many messages it sent.',
});
