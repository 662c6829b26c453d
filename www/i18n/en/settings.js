// The settings of a scenario: those of the generals, and how many messages a run needs, in English.

import { said } from './events.js';
import { number, plural } from './format.js';

export const settingsPanel = Object.freeze({
  settingsPanel: 'Settings',
  draftText: 'As text',
  run: 'Run',
  runAnyway: 'Run anyway',
  roll: 'New random seed',
  more: 'More settings',
  settingGroup: {
    generals: 'Participants',
    algorithm: 'Algorithm',
    network: 'Network',
    run: 'Run',
  },
  label: {
    n: 'Generals',
    m: 'Depth m',
    order: 'Order',
    rule: 'Decide with',
    tie: 'After a tie',
    adv: 'Traitors',
    messengers: 'Messengers',
    delay: 'Delay',
    jitter_pm: 'Jitter',
    loss_pm: 'Lost messages',
    timeout: 'Time limit',
    seed: 'Seed',
    title: 'Title',
    names: 'Names',
    bad: 'Traitors',
    t: 'Number of traitors',
    t_pm: 'Share of traitors',
    say: 'List of lies',
    pick: 'Traitors are',
    receipts: 'Receipts',
  },
  option: {
    a: 'attack',
    r: 'retreat',
    random: 'random',
    recursive: 'OM',
    flat: 'every message counts',
    first: 'the order that it heard',
    retreat: 'retreat',
    attack: 'attack',
    honest: 'stay honest',
    flip: 'say the opposite',
    alternate: 'the opposite to every second one',
    split: 'attack to even, retreat to odd',
    silent: 'stay silent',
    scripted: 'say what the list says',
    own: 'one per general',
    each: 'one per message',
    last: 'the last generals',
  },
  advOption: {
    retreat: 'always say retreat',
    attack: 'always say attack',
    random: 'say random values',
  },
  traitorsAre: 'Who is a traitor?',
  traitorsHidden: 'Who lies is hidden.',
  isTraitor: (/** @type {string} */ who) => `${who} is a traitor`,
  exactly: (/** @type {string} */ count) => `Exactly ${plural(count, 'message')}.`,
  about: (/** @type {string} */ count) => `Usually about ${plural(count, 'message')}.`,
  beyond: 'These are too many messages for this page.',
  nearest: 'This would work:',
  /** @param {string} key @param {string} value @param {string} count */
  nearestValue: (key, value, count) => `${key} = ${value}: ${plural(count, 'message')}`,
  askFirst: 'This may take some seconds and much memory.',
  /** @param {string} a @param {string} r @param {number | null} d */
  forecastText: (a, r, d) =>
    `A formula gives the result. A loyal general would hear attack ${number(
      a,
    )} times and retreat ${number(r)} times. If every message counted as a vote, its decision ` +
    `would be ${said(d)}.`,
  forecastFold: (/** @type {number} */ d) => `With OM it would be ${said(d)}.`,
  /** Where the theorem about OM says nothing. */
  noTheorem: 'Every message counts as a vote here. The rule n ≥ 3m + 1 is only true for OM.',
  condition: {
    bound: {
      holds: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${n} generals are enough for OM: n ≥ 3m + 1 = ${need}.`,
      broken: (/** @type {string} */ n, /** @type {string} */ need) =>
        `${n} generals are too few: 3m + 1 = ${need}. Nothing is guaranteed.`,
    },
    traitors: {
      holds: (/** @type {string} */ t, /** @type {string} */ m) =>
        `OM(${m}) copes with ${plural(t, 'traitor')}.`,
      broken: (/** @type {string} */ t, /** @type {string} */ m) =>
        `OM(${m}) does not cope with ${plural(t, 'traitor')}. Nothing is guaranteed.`,
    },
  },
});
