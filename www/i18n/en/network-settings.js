// The words of the settings for gossip and blockchains in English: what the settings and their
// choices are called, and which conditions the algorithms need.

import { number } from './format.js';

/** @param {string} ticks @returns {string} */
const ms = (ticks) => `${number(Math.round(Number(ticks) / 1000))} ms`;

export const networkSettings = Object.freeze({
  label: /** @type {Record<string, string>} */ ({
    gossip: 'Payments spread by',
    fanout: 'Peers told at a time',
    ttl: 'Most hops',
    pull_every: 'Time between pulls',
    pull_after: 'First pull after',
    pull_after_sd: 'Standard deviation',
    known: 'List of known payments',
    sign: 'Signatures',
    validate: 'A receiver will',
    client: 'The client',
    ties: 'Connections of a client',
    produce_from: 'First payment at',
    produce_every: 'Time between payments',
    produce_count: 'Most payments',
    produce_fanout: 'The client tells',
    balance: 'Money at the start',
    overdraft: 'Overdrafts',
    mine: 'Blocks are mined',
    mine_mean: 'Time between blocks',
    mine_sd: 'Standard deviation',
    power: 'Computing power',
    winners: 'Blocks per time slot',
    leader: 'Who may mine',
    valid: 'A chain may contain',
    block_max: 'Payments in a block',
    block_fanout: 'Peers told about a block',
    block_ttl: 'Most hops of a block',
    confirm: 'Final after',
    shop: 'The merchant is peer',
    ship: 'Goods delivered after',
    lead: 'Head start of the attacker',
    give_up: 'The attacker stops when behind by',
    follow_pm: 'Miners who follow the attacker',
    blocks: 'Ends at chain length',
    hello: 'Connections',
    ping_every: 'Time between pings',
    silence: 'Connection ends after',
    loc: 'Places',
    lat: 'Round-trip times',
    places: 'Place of each peer',
    bandwidth: 'Bandwidth',
    bandwidth_sd: 'Standard deviation',
    downtime: 'Peers are offline',
    down_after: 'First time offline after',
    down_after_sd: 'Standard deviation',
    up: 'Online for',
    up_sd: 'Standard deviation',
    down: 'Offline for',
    down_sd: 'Standard deviation',
    down_list: 'Who is offline when',
    part: 'Peers in the separate part',
    part_from: 'Network split from',
    part_to: 'Network split until',
    until: 'Ends at',
    then: 'Then decide with',
    then_adv: 'Faulty peers then',
    then_m: 'Depth m',
    then_f: 'Copes with (f)',
    then_rounds: 'Stops after',
  }),
  option: /** @type {Record<string, Record<string, string>>} */ ({
    gossip: {
      push: 'push: tell a few',
      pull: 'pull: ask a few',
      ranged: 'pull by ranges',
      push_pull: 'push and pull',
      flood: 'flooding: tell all',
      direct: 'the client only',
      uniform_push: 'textbook push: tell one in each round',
      uniform_pull: 'textbook pull: ask one in each round',
      uniform_push_pull: 'textbook push-pull: do both',
    },
    known: { sent: 'as it was sent', live: 'updated on the way' },
    sign: { on: 'signed', off: 'not signed' },
    validate: { on: 'check payments', off: 'only wait as long', skip: 'do neither' },
    client: { conflicting: 'spends twice', plain: 'is honest' },
    overdraft: { refused: 'not allowed', original: 'as in the course' },
    mine: {
      exponential: 'at any time',
      normal: 'after normally distributed times',
      slot: 'in time slots',
    },
    leader: { any: 'all peers', honest: 'honest peers only' },
    valid: { one: 'one version of a payment', any: 'both versions' },
    hello: { on: 'made with hellos', off: 'always there' },
    loc: { none: 'all the same', course: 'Ohio, Ireland, Tokyo', list: 'as listed' },
    downtime: { none: 'never', random: 'sometimes', list: 'as listed' },
    then: {
      none: 'nothing',
      majority: 'majority of all peers',
      neighbours: 'majority of ' + 'neighbours',
      benor: 'Ben-Or’s algorithm',
      om: 'oral messages (OM)',
      lottery: 'a blockchain',
      program: 'your own algorithm',
    },
    adv: {
      tamper: 'forge half of the payments',
      withhold: 'keep their blocks',
      two_blocks: 'make two blocks',
      censor: 'leave payments out',
      private: 'mine a chain of their own',
      selfish: 'publish blocks late',
    },
  }),
  condition: {
    same_to_all: {
      holds: () => 'Every peer votes the same towards all others. So all count the same votes.',
      broken: () =>
        'Faulty peers may tell every peer something else. So peers may count different ' +
        'majorities.',
    },
    'honest_power>faulty_power': {
      holds: (/** @type {string} */ loyal, /** @type {string} */ least) =>
        `The honest peers have most of the computing power: ${number(loyal)} to ${number(
          Number(least) - 1,
        )}.`,
      broken: (/** @type {string} */ loyal, /** @type {string} */ least) =>
        `The honest peers do not have most of the computing power: ${number(loyal)} to ${number(
          Number(least) - 1,
        )}. The faulty peers can make the longest chain.`,
    },
    'block_gap>=10*delay': {
      holds: (/** @type {string} */ gap, /** @type {string} */ delays) =>
        `There are ${ms(gap)} between two blocks. That is at least ten times the longest delay (${ms(
          delays,
        )}).`,
      broken: (/** @type {string} */ gap, /** @type {string} */ delays) =>
        `There are only ${ms(gap)} between two blocks. That is less than ten times the longest ` +
        `delay (${ms(delays)}), so there will be forks.`,
    },
  },
});
