// What a reader can change in a run, what was changed, and the branches that this makes, in German.

import { who, withArticle } from './events.js';
import { capital, number, plural } from './format.js';

/** @import { Facts } from '../../explain/event-facts.js' */
/** @import { NodeNames } from '../en/index.js' */

/** @param {number} from @param {number | null} to @param {NodeNames} nodes */
const way = (from, to, nodes) => `${who('von', from, nodes)} an ${who('den', to, nodes)}`;
/** Generals are loyal or traitors, peers are honest or faulty.
 * @param {boolean} traitor @param {NodeNames} nodes */
const becomes = (traitor, nodes) =>
  `wird ${
    nodes.commander === null
      ? traitor
        ? 'fehlerhaft'
        : 'ehrlich'
      : traitor
        ? 'zum Verräter'
        : 'loyal'
  }`;
/** @param {string | undefined} payload */
const detail = (payload) => (payload ? ` (${payload})` : '');

/** What happened, as a sentence of the log. @type {Record<string, (facts: Facts, nodes: NodeNames,
 *   said: string) => string>} */
const EVENTS = {
  corrupt: ({ node }, nodes) => `${nodes.name(node)} ${becomes(true, nodes)}.`,
  restore: ({ node }, nodes) => `${nodes.name(node)} ${becomes(false, nodes)}.`,
  crash_stop: ({ node }, nodes) => `${nodes.name(node)} fällt aus.`,
  restart: ({ node }, nodes) => `${nodes.name(node)} startet neu.`,
  partition: ({ side = [] }, nodes) =>
    `Eine Partition trennt ${side.map((id) => who('den', id, nodes)).join(', ')} vom Rest.`,
  heal: () => 'Die getrennten Verbindungen funktionieren wieder.',
  fire_early: ({ node, payload }, nodes) =>
    `Ein Timer ${who('von', node, nodes)} läuft vorzeitig ab${detail(payload)}.`,
  request: ({ node, payload }, nodes) =>
    `${nodes.name(node)} erhält eine Anfrage${detail(payload)}.`,
  duplicate: ({ node, peer }, nodes) => `Die Nachricht ${way(node, peer, nodes)} wird dupliziert.`,
  inject: ({ node, peer, payload }, nodes) =>
    `Eine Nachricht ${way(node, peer, nodes)} wird eingeschleust${detail(payload)}.`,
  cut_link: ({ node, peer }, nodes) =>
    `${nodes.name(node)} und ${nodes.name(peer ?? 0)} verlieren ihre Verbindung.`,
  drop: ({ node, peer }, nodes) => `Die Nachricht ${way(node, peer, nodes)} wird verloren gehen.`,
  delay: ({ node, peer }, nodes) => `Die Nachricht ${way(node, peer, nodes)} wird verzögert.`,
  alter: ({ node, peer }, nodes, said) =>
    `Die Nachricht ${way(node, peer, nodes)} wird geändert: ${said}.`,
};

export const interventions = Object.freeze({
  events: EVENTS,
  /** @param {Facts} facts @param {NodeNames} nodes */
  missedBy: ({ node, peer }, nodes) =>
    capital(
      `${nodes.name(node)} ist ausgefallen und verpasst ` +
        `die Nachricht ${who('von', peer, nodes)}.`,
    ),
  /** @param {Facts} facts @param {NodeNames} nodes @param {string} said */
  event: (facts, nodes, said) => capital(EVENTS[facts.kind]?.(facts, nodes, said) ?? ''),
  saysNow: (/** @type {string} */ value) => `Sie sagt jetzt ${value}`,
  title: 'Diesen Lauf ändern',
  happened: 'Dein Eingriff',
  intro: 'Die Änderung beginnt am gezeigten Zeitpunkt. Frühere Ereignisse ändern sich nicht.',
  full: 'Das sind zu viele Eingriffe für einen Lauf. Mache zuerst einige davon rückgängig.',
  over: 'Nach diesem Zeitpunkt geschieht nichts mehr. Gehe in der Zeit zurück, um etwas zu ändern.',
  turn: {
    traitor: 'Jetzt zum Verräter machen',
    loyal: 'Jetzt loyal machen',
    traitorStart: 'Zum Verräter machen',
    loyalStart: 'Loyal machen',
  },
  faulty: {
    traitor: 'Jetzt fehlerhaft machen',
    loyal: 'Jetzt ehrlich machen',
    traitorStart: 'Fehlerhaft machen',
    loyalStart: 'Ehrlich machen',
  },
  crash: 'Jetzt ausfallen lassen',
  crashed: 'Er ist ausgefallen.',
  restart: 'Jetzt neu starten',
  partition: 'Von allen anderen trennen',
  heal: 'Alle Verbindungen wiederherstellen',
  fire: 'Nächsten Timer auslösen',
  command: 'Anfrage eines Clients',
  request: 'Senden',
  duplicate: 'Duplizieren',
  cutTo: 'Verbindung beenden zu',
  cut: 'Beenden',
  drop: 'Diese Nachricht verlieren',
  delayBy: 'Verzögern um',
  ticks: 'Ticks',
  delay: 'Verzögern',
  sayInstead: 'Sie soll sagen',
  silence: 'nichts',
  noProposal: 'kein Vorschlag',
  order: (/** @type {number} */ value) => ['Rückzug', 'Angriff'][value] ?? '—',
  notUnderWay: 'Zu diesem Zeitpunkt ist sie nicht unterwegs.',
  toSending: 'Zum Zeitpunkt, an dem sie gesendet wurde',
  noValue: 'Diese Nachricht hat keinen Wert, den du ändern könntest.',
  /** @type {Record<string, string>} */
  applied: {
    drop: 'Du hast diese Nachricht verloren gehen lassen.',
    duplicate: 'Das ist eine Kopie. Der Absender hat die Nachricht nur einmal gesendet.',
    inject: 'Diese Nachricht wurde eingeschleust. Der Algorithmus hat sie nicht gesendet.',
    delay: 'Du hast diese Nachricht verzögert.',
    alter: 'Du hast diese Nachricht geändert. Ihr Absender hat nicht gelogen.',
  },
  underWay: 'Nachrichten unterwegs',
  underWayTo: (/** @type {string} */ name) => `an ${withArticle('den', name)}`,
  underWayFrom: (/** @type {string} */ name) => withArticle('von', name),
  more: (/** @type {number} */ count) => `und ${number(count)} weitere`,

  hand: 'Wählen, was er sagt',
  handIntro: 'Du kannst jede Nachricht wählen, die er noch nicht gesendet hat.',
  handNone: 'Er sendet nach diesem Zeitpunkt keine Nachricht.',
  handRest: (/** @type {number} */ count) =>
    `${plural(count, 'spätere Nachricht', 'spätere Nachrichten')} nicht gezeigt. Gehe in der Zeit ` +
    'vor, um sie zu sehen.',
  strategy: 'automatisch',
  /** @param {string} value */
  strategySays: (value) => `automatisch: ${value}`,
  toAll: 'An alle',
  saidBy: (/** @type {string} */ who) => `Was ${who} gesagt hat`,
  theOrder: 'Der Befehl',
  aboutOrder: 'Was der Befehlshaber gesagt hat',
  /** @param {string[]} names first who said it, the commander last */
  aboutReport: ([first, ...others]) =>
    others.length === 1
      ? `Was ${first} ${withArticle('von', others[0])} gehört hat`
      : `Was ${first} gehört hat (${others.reverse().join(' › ')})`,
  /** @param {number} round @param {number | null} phase */
  voteOf: (round, phase) => `Runde ${round}${phase === null ? '' : `, Phase ${phase}`}`,

  branches: 'Versionen dieses Laufs',
  undo: 'Rückgängig',
  redo: 'Wiederholen',
  trunk: 'Ohne Eingriffe',
  hidden: 'Ein verborgener Eingriff',
  compare: (/** @type {string} */ name) => `Vergleichen mit „${name}“`,
  /** @param {string} what @param {number} t */
  at: (what, t) => (t === 0 ? `${what}, von Anfang an` : `${what}, Tick ${number(t)}`),
  done: 'Eingriffe in diesen Lauf',
  takeBack: 'Rückgängig',
});
