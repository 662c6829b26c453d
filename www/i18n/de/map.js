// The sentences of the map in German.

import { number, perCent, plural, rounded, shortPerCent } from './format.js';

/** @import { CellState } from '../../views/map/cell.js' */

/** @param {number} value */
const decimal = (value) => number(rounded(value, 2));
/** @param {number} value */
const short = (value) => {
  if (value >= 1e6) return `${number(Math.round(value / 1e5) / 10)} Mio.`;
  if (value >= 1e4) return `${number(Math.round(value / 1e3))} Tsd.`;
  return decimal(value);
};
/** @param {CellState['share']} share */
const interval = (share) =>
  share ? `mit 95 % Sicherheit ${perCent(share.low)} bis ${perCent(share.high)}` : '';
/** @param {number} count */
const cells = (count) => plural(count, 'Feld', 'Felder');

export const map = {
  title: 'Welche Einstellungen sind sicher?',
  open: 'Welche Werte von n und t sind sicher?',
  /** Which rule the cells are judged by. @param {string} rule */
  judged: (rule) =>
    rule === 'flat' ? 'Jede Nachricht zählt als eine Stimme.' : 'Die Generäle verwenden OM.',
  intro: {
    lies:
      'Jedes Feld zeigt, ob irgendwelche Verräter mit irgendwelchen Lügen Übereinstimmung oder ' +
      'Gültigkeit verletzen können.',
    runs: 'Für jedes Feld startet die Seite dieses Szenario viele Male, mit verschiedenen Seeds.',
  },
  about: 'Welche Lügen',
  aboutName: { lies: 'Beliebige Lügen', runs: 'Lügen dieses Szenarios' },
  show: 'Zeigen',
  asked: {
    both: 'Übereinstimmung und Gültigkeit',
    agreement: 'Übereinstimmung',
    validity: 'Gültigkeit',
  },
  verdict: /** @type {Record<string, string>} */ ({
    agreed: 'Übereinstimmung',
    valid: 'Gültigkeit',
    terminated: 'Terminierung',
  }),
  measures: 'Durchschnitt',
  measure: /** @type {Record<string, string>} */ ({
    rounds: 'Runden',
    messages: 'Nachrichten',
    heard_attack: 'Nachrichten „Angriff“',
    heard_retreat: 'Nachrichten „Rückzug“',
    lost_rounds: 'Runden, in denen die Übereinstimmung verloren ging',
    stuck_period: 'Runden, bis sich die Werte wiederholen',
    stuck_since: 'erste Runde, die sich wiederholt',
    wrong_stops: 'Peers, die zu früh aufgehört haben',
    tosses: 'geworfene Münzen',
    received: 'empfangene Nachrichten',
    bytes: 'Bytes',
    payments: 'Zahlungen',
    overdraft: 'überzogenes Geld',
    true_pm: 'wahre Versionen, Promille',
    false_pm: 'falsche Versionen, Promille',
    none_pm: 'keine Version, Promille',
    coverage_pm: 'bekommene Zahlungen, Promille',
    full_pm: 'von allen Peers bekommen, Promille',
    unanimous_pm: 'gleiche Version bei allen Peers, Promille',
    holders_true_pm: 'Peers mit der wahren Version, Promille',
    tampered_pm: 'gefälschte Versionen, Promille',
    seen_pm: 'gesehen, Promille',
    delay: 'Laufzeit in Ticks',
    delay_p95: 'Laufzeit von 95 %, in Ticks',
    last_heard: 'Laufzeit zum letzten Peer, in Ticks',
    contested: 'Zahlungen ohne Übereinstimmung',
    then_messages: 'Nachrichten für die Entscheidung',
    blocks: 'Blöcke',
    height: 'Länge der Kette',
    forks: 'Forks',
    stale: 'verwaiste Blöcke',
    heads: 'verschiedene Ketten',
    faulty_blocks: 'Blöcke fehlerhafter Peers',
    contradictions: 'Double Spends',
    shipped: 'gelieferte Ware',
    shipped_lost: 'ohne Zahlung gelieferte Ware',
    decided_about: 'Zahlungen, über die entschieden wird',
    settled: 'Zahlungen mit Übereinstimmung',
    settled_valid: 'Zahlungen mit Übereinstimmung und Gültigkeit',
    missed_interventions: 'Eingriffe ohne Wirkung',
  }),
  across: 'Spalten',
  down: 'Zeilen',
  values: 'Werte',
  valuesOf: (/** @type {string} */ setting) => `Werte: ${setting}`,
  seeds: 'Läufe je Feld',
  setting: /** @type {Record<string, string>} */ ({
    n: 'n, Zahl der Teilnehmer',
    t: 't, Zahl der fehlerhaften',
    m: 'm, die Tiefe von OM',
    f: 'f, fehlerhafte Peers, mit denen er fertig wird',
  }),
  axis: /** @type {Record<string, string>} */ ({ n: 'n Generäle', t: 't Verräter', m: 'Tiefe m' }),
  axisOfPeers: /** @type {Record<string, string>} */ ({
    n: 'n Peers',
    t: 't fehlerhaft',
    f: 'wird fertig mit f',
  }),
  settings: 'Einstellungen der Karte',
  draw: 'Karte zeichnen',
  again: 'Neu zeichnen',
  stop: 'Anhalten',
  wide: 'Die ganze Seite nutzen',
  narrow: 'Die Animation zeigen',
  away: 'Als Bild oder CSV exportieren',
  /** @param {number} left @param {number} all */
  left: (left, all) => `${number(all - left)} von ${plural(all, 'Feld', 'Feldern')}.`,
  /** @param {number} all */
  done: (all) => `${cells(all)}.`,
  stopped: 'Angehalten. ',
  failed: 'Die Karte ist fehlgeschlagen. ',
  /** @param {string} cell */
  fault: (cell) => `Mit ${cell} brach das Programm mit einem Fehler ab.`,
  slow: 'Diese Läufe dauern einige Zeit. Drücke auf den Knopf, um zu beginnen.',
  noValues: 'Schreibe Werte wie 4..16 oder 4, 7, 10. Höchstens 40 verschiedene Werte sind möglich.',
  sameKeys: 'Wähle zwei verschiedene Einstellungen.',
  /** @param {number} most */
  noSeeds: (most) => `Wähle 1 bis ${number(most)} Läufe je Feld.`,
  /** @param {string} across @param {string} down */
  grid: (across, down) =>
    `Karte mit Zeilen für ${down} und Spalten für ${across}. Die Pfeiltasten wählen ein Feld aus, ` +
    'Enter öffnet seinen Lauf.',
  legend: {
    error: 'das Programm brach ab',
    theorem: 'sicher: Ein Satz beweist es',
    exhausted: 'sicher: jede Lüge probiert',
    unbroken: 'noch keine schädliche Lüge gefunden',
    some: 'einige Lügen schaden',
    most: 'die meisten Lügen schaden',
    vacuous: 'nichts zu beurteilen',
    none: 'nicht möglich',
    pending: 'noch nicht berechnet',
    share: 'Anteil der Läufe',
    mean: 'Durchschnitt',
  },
  bound: /** @type {Record<string, string>} */ ({
    'n>=3m+1': 'die Grenze n = 3m + 1',
    'n>=5f+1': 'die Grenze n = 5f + 1',
    'n>=3f+1': 'die Grenze n = 3f + 1',
    'n>=2f+1': 'die Grenze n = 2f + 1',
    same_to_all: 'fehlerhafte Peers sagen allen dasselbe',
    'honest_power>faulty_power': 'ehrliche Peers haben mehr Leistung',
  }),
  /** @param {CellState} state @returns {string} what fits into a cell */
  figure: ({ kind, share, mean, tried }) => {
    if (['some', 'most', 'share'].includes(kind)) return share ? shortPerCent(share.share) : '';
    if (kind === 'mean') return short(mean ?? 0);
    return kind === 'exhausted' ? short(tried) : '';
  },
  /** @param {{ [key: string]: string }} cell @returns {string} */
  name: (cell) =>
    Object.entries(cell)
      .map(([key, value]) => `${key} = ${value}`)
      .join(', '),
  /** What is known of a cell. @param {CellState} state @param {string} what */
  says: ({ kind, tried, runs: sampledRuns, share, mean, lies }, what) => {
    const sampled =
      share && sampledRuns > 0
        ? ` In ${number(share.count)} von ${plural(share.all, 'Lauf', 'Läufen')} mit zufälligen ` +
          `Lügen gelang es (${perCent(share.share)}, ${interval(share)}).`
        : '';
    switch (kind) {
      case 'pending':
        return 'Noch nicht berechnet.';
      case 'none':
        return 'Dieses Szenario ist nicht möglich oder zu groß.';
      case 'error':
        return `Das Programm brach in ${number(share?.count ?? 0)} von ${plural(
          share?.all ?? 0,
          'Lauf',
          'Läufen',
        )} mit einem Fehler ab.`;
      case 'vacuous':
        return (
          'Es gibt nichts zu beurteilen: Zu wenige sind loyal, oder kein Lauf ' + 'kam so weit.'
        );
      case 'theorem':
        return (
          'Sicher: n ist mindestens 3m + 1. Ein Satz beweist, dass keine Lügen ' +
          `${what} verletzen.`
        );
      case 'exhausted':
        return (
          'Sicher: Die Seite hat alle Lügen probiert, auf die es ankommt (' +
          `${plural(tried, 'Kombination', 'Kombinationen')}). Keine verletzt ${what}.`
        );
      case 'unbroken':
        return `Die Seite hat ${plural(
          tried + sampledRuns,
          'Kombination',
          'Kombinationen',
        )} von Lügen probiert. Keine verletzt ${what}. Aber das waren nicht alle.`;
      case 'some':
      case 'most':
        return `Nicht sicher: ${
          lies === 0
            ? 'Einige Lügen verletzen'
            : lies === 1
              ? 'Eine Lüge verletzt'
              : `${number(lies)} Lügen verletzen`
        } ${what}.${sampled}`;
      case 'share':
        return `${what}: in ${number(share?.count ?? 0)} von ${plural(
          share?.all ?? 0,
          'Lauf',
          'Läufen',
        )}, ${perCent(share?.share ?? 0)}, ${interval(share)}.`;
      default:
        return `${what}: im Durchschnitt ${short(mean ?? 0)} in ${plural(
          sampledRuns,
          'Lauf',
          'Läufen',
        )}.`;
    }
  },
  what: {
    both: 'Übereinstimmung oder Gültigkeit',
    agreement: 'die Übereinstimmung',
    validity: 'die Gültigkeit',
  },
  opens: 'Diesen Lauf zeigen',
  worst: 'Einen misslungenen Lauf zeigen',
  usual: 'Einen gelungenen Lauf zeigen',
  opensMean: 'Einen durchschnittlichen Lauf zeigen',
  tooLong: 'Das sind zu viele Lügen für eine Liste.',
  opened: 'Das ist der gezeigte Lauf.',
  bars: 'Histogramm',
  /** @param {{ from: number, to: number, count: number }} bar @param {string} what */
  bar: ({ from, to, count }, what) =>
    `${what}: ${from === to ? number(from) : `${number(from)} bis ${number(to)}`}, in ${plural(
      count,
      'Lauf',
      'Läufen',
    )}. Klicke, um den ersten zu zeigen.`,
  /** @param {{ from: number, to: number }} bar @returns {string} below a bar */
  tick: ({ from }) => short(from),
  /** @param {number} m */
  depth: (m) => `OM(${m})`,
  /** @param {{ mean: number | null, p50: number | null, p90: number | null,
   *   max: number | null }} spread */
  spread: ({ mean, p50, p90, max }) =>
    mean === null
      ? ''
      : `Durchschnitt ${short(mean)}, Median ${number(
          p50 ?? 0,
        )}, 90 % höchstens ${number(p90 ?? 0)}, größter Wert ${number(max ?? 0)}.`,
};
