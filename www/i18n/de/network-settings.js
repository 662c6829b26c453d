// The words of the settings for gossip and blockchains in German: what the settings and their
// choices are called, and which conditions the algorithms need.

import { number } from './format.js';

/** @param {string} ticks @returns {string} */
const ms = (ticks) => `${number(Math.round(Number(ticks) / 1000))} ms`;

export const networkSettings = Object.freeze({
  label: /** @type {Record<string, string>} */ ({
    gossip: 'Zahlungen verbreiten sich durch',
    fanout: 'Peers auf einmal informiert',
    ttl: 'Höchstzahl der Hops',
    pull_every: 'Zeit zwischen Pulls',
    pull_after: 'Erster Pull nach',
    pull_after_sd: 'Standardabweichung',
    known: 'Liste der bekannten Zahlungen',
    sign: 'Signaturen',
    validate: 'Ein Empfänger wird',
    client: 'Der Client',
    ties: 'Verbindungen eines Clients',
    produce_from: 'Erste Zahlung bei',
    produce_every: 'Zeit zwischen Zahlungen',
    produce_count: 'Höchstzahl der Zahlungen',
    produce_fanout: 'Der Client informiert',
    balance: 'Geld am Anfang',
    overdraft: 'Überziehen',
    mine: 'Blöcke werden geschürft',
    mine_mean: 'Zeit zwischen Blöcken',
    mine_sd: 'Standardabweichung',
    power: 'Rechenleistung',
    winners: 'Blöcke je Zeitfenster',
    leader: 'Wer schürfen darf',
    valid: 'Eine Kette darf enthalten',
    block_max: 'Zahlungen in einem Block',
    block_fanout: 'Peers über einen Block informiert',
    block_ttl: 'Höchstzahl der Hops eines Blocks',
    confirm: 'Endgültig nach',
    shop: 'Der Händler ist Peer',
    ship: 'Ware geliefert nach',
    lead: 'Vorsprung des Angreifers',
    give_up: 'Der Angreifer hört auf bei Rückstand',
    follow_pm: 'Miner, die dem Angreifer folgen',
    blocks: 'Endet bei Kettenlänge',
    hello: 'Verbindungen',
    ping_every: 'Zeit zwischen Pings',
    silence: 'Verbindung endet nach',
    loc: 'Orte',
    lat: 'Umlaufzeiten',
    places: 'Ort jedes Peers',
    bandwidth: 'Bandbreite',
    bandwidth_sd: 'Standardabweichung',
    downtime: 'Peers sind offline',
    down_after: 'Zum ersten Mal offline nach',
    down_after_sd: 'Standardabweichung',
    up: 'Online für',
    up_sd: 'Standardabweichung',
    down: 'Offline für',
    down_sd: 'Standardabweichung',
    down_list: 'Wer wann offline ist',
    part: 'Peers im getrennten Teil',
    part_from: 'Netz geteilt ab',
    part_to: 'Netz geteilt bis',
    until: 'Endet bei',
    then: 'Danach entscheidet',
    then_adv: 'Fehlerhafte Peers dann',
    then_m: 'Tiefe m',
    then_f: 'Wird fertig mit (f)',
    then_rounds: 'Endet nach',
  }),
  option: /** @type {Record<string, Record<string, string>>} */ ({
    gossip: {
      push: 'Push: einigen sagen',
      pull: 'Pull: einige fragen',
      ranged: 'Pull in Bereichen',
      push_pull: 'Push und Pull',
      flood: 'Flooding: allen sagen',
      direct: 'nur den Client',
      uniform_push: 'Push im Lehrbuch: je Runde einem sagen',
      uniform_pull: 'Pull im Lehrbuch: je Runde einen fragen',
      uniform_push_pull: 'Push-Pull im Lehrbuch: beides tun',
    },
    known: { sent: 'wie gesendet', live: 'unterwegs aktualisiert' },
    sign: { on: 'signiert', off: 'nicht signiert' },
    validate: { on: 'Zahlungen prüfen', off: 'nur so lange warten', skip: 'keines von beiden tun' },
    client: { conflicting: 'gibt doppelt aus', plain: 'ist ehrlich' },
    overdraft: { refused: 'nicht erlaubt', original: 'wie im Kurs' },
    mine: {
      exponential: 'jederzeit',
      normal: 'nach normalverteilter Zeit',
      slot: 'in Zeitfenstern',
    },
    leader: { any: 'alle Peers', honest: 'nur ehrliche Peers' },
    valid: { one: 'eine Version einer Zahlung', any: 'beide Versionen' },
    hello: { on: 'durch Hellos', off: 'immer da' },
    loc: { none: 'alle gleich', course: 'Ohio, Irland, Tokio', list: 'wie aufgelistet' },
    downtime: { none: 'nie', random: 'manchmal', list: 'wie aufgelistet' },
    then: {
      none: 'nichts',
      majority: 'die Mehrheit aller Peers',
      neighbours: 'die Mehrheit der Nachbarn',
      benor: 'der Ben-Or-Algorithmus',
      om: 'mündliche Nachrichten (OM)',
      lottery: 'eine Blockchain',
      program: 'dein eigener Algorithmus',
    },
    adv: {
      tamper: 'fälschen die Hälfte der Zahlungen',
      withhold: 'behalten ihre Blöcke',
      two_blocks: 'machen zwei Blöcke',
      censor: 'lassen Zahlungen weg',
      private: 'schürfen eine eigene Kette',
      selfish: 'veröffentlichen Blöcke spät',
    },
  }),
  condition: {
    same_to_all: {
      holds: () =>
        'Jeder Peer stimmt gegenüber allen anderen gleich ab. Darum zählen alle ' +
        'dieselben Stimmen.',
      broken: () =>
        'Fehlerhafte Peers können jedem etwas anderes sagen. Darum können Peers ' +
        'verschiedene Mehrheiten zählen.',
    },
    'honest_power>faulty_power': {
      holds: (/** @type {string} */ loyal, /** @type {string} */ least) =>
        `Die ehrlichen Peers haben die meiste Rechenleistung: ${number(loyal)} zu ${number(
          Number(least) - 1,
        )}.`,
      broken: (/** @type {string} */ loyal, /** @type {string} */ least) =>
        `Die ehrlichen Peers haben nicht die meiste Rechenleistung: ${number(loyal)} zu ${number(
          Number(least) - 1,
        )}. Die fehlerhaften Peers können die längste Kette machen.`,
    },
    'block_gap>=10*delay': {
      holds: (/** @type {string} */ gap, /** @type {string} */ delays) =>
        `Zwischen zwei Blöcken liegen ${ms(gap)}. Das ist mindestens das Zehnfache der längsten ` +
        `Laufzeit (${ms(delays)}).`,
      broken: (/** @type {string} */ gap, /** @type {string} */ delays) =>
        `Zwischen zwei Blöcken liegen nur ${ms(gap)}. Das ist weniger als das Zehnfache der ` +
        `längsten Laufzeit (${ms(delays)}). Darum wird es Forks geben.`,
    },
  },
});
