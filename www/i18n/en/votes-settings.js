// The words of the settings for votes in English: what the settings and their choices are called.

import { number, plural } from './format.js';

export const votesSettings = Object.freeze({
  algorithm: 'Algorithm',
  algorithmHelp: 'The algorithm with which the generals or peers try to agree.',
  label: /** @type {Record<string, string>} */ ({
    n: 'Peers',
    clients: 'Clients',
    values: 'Values',
    inputs: 'Values at the start',
    share_pm: 'Shares of the values',
    mode: 'Protocol',
    f: 'Copes with (f)',
    coin: 'Coin',
    rule: 'Votes needed',
    tie: 'After a tie',
    update: 'Peers vote',
    stop: 'Who ends the vote',
    stable: 'Rounds without a change',
    after: 'Rounds after that',
    rounds: 'Most rounds',
    adv: 'Faulty peers',
    say: 'List of lies',
    topo: 'Network',
    p_pm: 'Chance of a connection',
    p_ppm: 'The same, more exactly',
    links: 'Number of connections',
    degree: 'Neighbours of a peer',
    rewire_pm: 'Shortcuts',
    attach: 'Connections of a new peer',
    edges: 'List of connections',
    topo_seed: 'Seed of the network',
    order_seed: 'Seed of the order',
    delay: 'Delay',
    miss: 'Messages that never arrive',
    t: 'Number of faulty peers',
    t_pm: 'Share of faulty peers',
    jitter_pm: 'Jitter',
    loss_pm: 'Lost messages',
    seed: 'Seed',
    title: 'Title',
    names: 'Names',
    pick: 'Faulty are',
    promise: 'Valid decision',
    end: 'The run ends',
    py: 'Program',
    copies: 'Copies of each peer',
    disk: 'Disks at the start',
  }),
  option: /** @type {Record<string, Record<string, string>>} */ ({
    pick: { last: 'the last peers', random: 'random peers' },
    mode: { b: 'Ben-Or B (lies)', a: 'Ben-Or A (crashes)', seed: 'as in the notebook' },
    coin: { local: 'one for each peer', common: 'one for all' },
    rule: { strict: 'more than half', plurality: 'more than any other', two_thirds: 'two thirds' },
    tie: {
      first: 'the value heard first',
      own: 'the peer’s own value',
      random: 'a random value',
      lowest: 'the first value in the alphabet',
    },
    update: { in_place: 'one by one', sync: 'at the same time' },
    stop: { oracle: 'an observer', local: 'each peer' },
    adv: {
      honest: 'stay honest',
      same: 'always say the same to all',
      random: 'tell all the same random value',
      equivocate: 'tell every peer something else',
      flip: 'say another value',
      alternate: 'say another value to every second peer',
      split: 'tell even and odd peers different values',
      crash: 'crash',
      silent: 'stay silent',
      scripted: 'say what the list says',
      cell: 'as in the notebook',
    },
    promise: {
      unanimous: 'the value that all start with',
      sender: 'the value of peer 0',
      order: 'the order of peer 0',
      commit: 'A only if all start with A',
    },
    end: {
      decided: 'when all have decided',
      quiet: 'when nothing is left to do',
      agreed: 'when all hold one value',
    },
    messengers: { none: 'none', own: 'one per peer', each: 'one per message' },
    topo: {
      complete: 'all connected to all',
      ring: 'ring',
      grid: 'grid',
      star: 'star',
      er: 'random (Erdős–Rényi)',
      gnm: 'random, fixed number of connections',
      ws: 'small world (Watts–Strogatz)',
      ba: 'scale-free (Barabási–Albert)',
      regular: 'random, same number of neighbours',
      edges: 'as listed',
    },
  }),
  hint: /** @type {Record<string, string>} */ ({
    values: 'abca',
    numbers: '500.300.200',
    edges: '0-1.1-2',
    steps: '1-1-3-0-b',
  }),
  faultyAre: 'Which peers are faulty?',
  isFaulty: (/** @type {string} */ who) => `${who} is faulty`,
  condition: {
    'n>=3f+1': {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${number(n)} peers are enough: n ≥ 3f + 1 = ${number(need)}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${number(n)} peers are too few: 3f + 1 = ${number(need)}. Nothing is guaranteed.`,
    },
    'n>=5f+1': {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${number(n)} peers are enough to cope with lies: n ≥ 5f + 1 = ${number(need)}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${number(n)} peers are too few: 5f + 1 = ${number(need)}. They may decide different ` +
        'values or wait for ever.',
    },
    'n>=2f+1': {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${number(n)} peers are enough to cope with crashes: n ≥ 2f + 1 = ${number(need)}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${number(n)} peers are too few: 2f + 1 = ${number(need)}. They may decide different ` +
        'values or wait for ever.',
    },
    'f>=faulty': {
      holds: (/** @type {string} */ f, /** @type {string} */ faulty) =>
        `The protocol copes with ${plural(f, 'faulty peer')}. There ${
          faulty === '1' ? 'is' : 'are'
        } ${number(faulty)}.`,
      broken: (/** @type {string} */ f, /** @type {string} */ faulty) =>
        `The protocol copes with ${plural(f, 'faulty peer')}, but there ${
          faulty === '1' ? 'is' : 'are'
        } ${number(faulty)}. Nothing is guaranteed.`,
    },
  },
});
