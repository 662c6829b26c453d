// What to look for in each scenario of the gallery, in German, and what they are called.

import { CARDS, cardTexts } from '../../programs/index.js';

/** By the title that the scenario gives itself. */
export const TITLES = new Map([
  ['Ben-Or: two faulty peers', 'Ben-Or: zwei fehlerhafte Peers'],
  ['The notebook: Ben-Or', 'Das Notebook: Ben-Or'],
  ['Gossip: a client spends twice', 'Gossip: Ein Client gibt doppelt aus'],
  ['Double spend: the merchant loses', 'Double Spend: Der Händler verliert'],
  ['Fifteen generals, ten traitors', 'Fünfzehn Generäle, zehn Verräter'],
  ['No traitor, one forged order', 'Kein Verräter, ein gefälschter Befehl'],
  ['Four generals, one traitor', 'Vier Generäle, ein Verräter'],
  ['Blockchain: too many blocks', 'Blockchain: zu viele Blöcke'],
  ['A blockchain orders payments', 'Eine Blockchain ordnet Zahlungen'],
  ['Majority of all peers: different lies', 'Mehrheit aller Peers: verschiedene Lügen'],
  ['Majority of all peers', 'Mehrheit aller Peers'],
  ['The notebook: majority of neighbours', 'Das Notebook: Mehrheit der Nachbarn'],
  ['Majority of neighbours: all at once', 'Mehrheit der Nachbarn: alle gleichzeitig'],
  ['Blockchain: double spends are allowed', 'Blockchain: Double Spends sind erlaubt'],
  ['The notebook: four generals, two traitors', 'Das Notebook: vier Generäle, zwei Verräter'],
  ['The notebook: nine generals, three traitors', 'Das Notebook: neun Generäle, drei Verräter'],
  ['Gossip: the network is split', 'Gossip: Das Netz ist geteilt'],
  ['Gossip: one payment spreads', 'Gossip: Eine Zahlung verbreitet sich'],
  ['Seven generals, five of them traitors', 'Sieben Generäle, davon fünf Verräter'],
  [
    'Seven generals, two traitors: every message counts',
    'Sieben Generäle, zwei Verräter: Jede Nachricht zählt',
  ],
  ['Blockchain: two blocks every second', 'Blockchain: zwei Blöcke pro Sekunde'],
  ['The commander is the traitor', 'Der Befehlshaber ist der Verräter'],
  ['Gossip: forged payments', 'Gossip: gefälschte Zahlungen'],
  ['Gossip, then Ben-Or', 'Gossip, dann Ben-Or'],
  ['Gossip, then a blockchain', 'Gossip, dann eine Blockchain'],
  ['Gossip, then a majority of all peers', 'Gossip, dann eine Mehrheit aller Peers'],
  ['Gossip, then a majority of neighbours', 'Gossip, dann eine Mehrheit der Nachbarn'],
  ['Gossip, then oral messages', 'Gossip, dann mündliche Nachrichten'],
  ['3m + 1 generals: just enough', '3m + 1 Generäle: gerade genug'],
  ['3m generals: one too few', '3m Generäle: einer zu wenig'],
  ['Interactive consistency', 'Interaktive Konsistenz'],
  ['Three generals, one traitor', 'Drei Generäle, ein Verräter'],
  ['Gossip between two continents', 'Gossip zwischen zwei Kontinenten'],
  ['Your own algorithm', 'Dein eigener Algorithmus'],
  ...CARDS.map(({ textsIn }) => /** @type {const} */ ([textsIn('en').title, textsIn('de').title])),
]);

/** @type {Record<string, string>} by the scenario's file */
export const galleryTexts = {
  'seven-two':
    'Der Befehlshaber ist loyal und befiehlt den Angriff. Jede Nachricht zählt als eine ' +
    'Stimme, auch jede wiederholte Lüge. Darum ziehen sich die loyalen Generäle zurück.',
  'four-one':
    'Vier Generäle sind die wenigsten, die mit einem Verräter fertigwerden. Jeder loyale ' +
    'General hört zwei wahre Nachrichten und eine Lüge.',
  'three-one':
    'Drei Generäle sind zu wenige. General 1 hört einmal „Angriff“ und einmal ' +
    '„Rückzug“. Er kann nicht wissen, wer lügt, und zieht sich zurück.',
  'forged-order':
    'Es gibt keinen Verräter, aber ein Befehl wird unterwegs geändert. Für den ' +
    'Empfänger sieht das aus wie eine Lüge des Befehlshabers. General 1 und General 2 gehorchen ' +
    'nicht.',
  'split-commander':
    'Der Befehlshaber ist der Verräter. Er befiehlt einigen Generälen den Angriff ' +
    'und anderen den Rückzug. Die loyalen Generäle sagen einander, was sie gehört haben, und ' +
    'entscheiden alle gleich.',
  'three-m':
    'Sechs Generäle sind zu wenige für zwei Verräter. Die loyalen Generäle entscheiden ' +
    'nicht gleich.',
  'three-m-plus-one':
    'Sieben Generäle werden mit zwei Verrätern fertig. Alle loyalen Generäle ' +
    'entscheiden gleich, egal was die Verräter sagen.',
  'notebook-4-2':
    'Zwei von vier Generälen sind Verräter. Der Befehl ist Angriff. Nach ' +
    '15 Nachrichten zieht sich der loyale General L zurück.',
  'notebook-9-3':
    'Die Generäle senden etwa 2.000 Nachrichten, und jede Nachricht zählt als eine ' +
    'Stimme. Jeder loyale General hört 41-mal „Angriff“ und 219-mal „Rückzug“.',
  'seven-five':
    'Fünf von sieben Generälen sind Verräter. General 1 bekommt 326 Nachrichten. Nur ' +
    'eine davon sagt „Angriff“.',
  'fifteen-ten':
    'Die Generäle müssten 19.029.436.804 Nachrichten senden. Die Seite sendet sie ' +
    'nicht. Sie berechnet das Ergebnis mit einer Formel.',
  'majority-same':
    'Jeder Peer sagt allen anderen einmal seinen Wert. Unter den ehrlichen Peers ' +
    'ist D am häufigsten. Aber fünf fehlerhafte Peers sagen B, und alle entscheiden sich für B.',
  'majority-equivocate':
    'Hier sagt jeder fehlerhafte Peer jedem etwas anderes. Die ehrlichen ' +
    'Peers brauchen drei Runden, bis sie denselben Wert halten.',
  'neighbours-cell':
    'Jeder Peer hört nur seine Nachbarn. Die Peers stimmen nacheinander ab. Darum ' +
    'hören spätere Peers die neuen Werte der früheren. Zwei Runden reichen.',
  'neighbours-sync':
    'Jeder Peer hört nur seine Nachbarn, und alle stimmen gleichzeitig ab. Darum ' +
    'hören sie die Werte der vorigen Runde. Das dauert drei Runden.',
  'own-plans':
    'Jeder Peer hat einen eigenen Wert. Peer 3 lügt: Er sagt Peer 1 einen anderen Wert ' +
    'als den anderen. Die ehrlichen Peers sagen einander, was sie gehört haben. So entscheiden ' +
    'sich alle für B.',
  'benor-cell':
    'Kein Wert hat genug Stimmen. Darum schlägt jeder Peer nichts vor („?“) und wirft ' +
    'eine Münze. Das wiederholt sich, bis genug Münzen denselben Wert zeigen.',
  'benor-b':
    'Zwei von elf Peers lügen. In jeder Runde schlagen mehr ehrliche Peers B vor: einer, ' +
    'zwei, vier, neun. Dann entscheiden sich alle für B.',
  'own-program':
    'Jeder Peer führt ein kurzes Programm in Python aus: Mehrheit in einer Runde. ' +
    'Öffne das Programm, ändere eine Zeile, und führe es wieder aus.',
  ...cardTexts('de'),
  'crash-gossip':
    'Ein Client gibt sein Geld doppelt aus. Die Hälfte seiner Nachbarn bekommt ' +
    'Version A, die anderen bekommen Version B. Jeder Peer behält die Version, die zuerst ' +
    'ankommt.',
  'push-waves':
    'Immer wenn ein Peer die Zahlung bekommt, gibt er sie an drei andere weiter. Nach ' +
    'vier Hops haben sie alle Peers. Jeder Peer bekommt sie etwa 20-mal.',
  'two-places':
    'Sechs Peers sind auf einem Kontinent (Ort 0), sechs auf einem anderen (Ort 1). ' +
    'Eine Zahlung erreicht alle Peers des einen, bevor sie den anderen erreicht.',
  partition:
    'Zwei Sekunden lang kann keine Nachricht von einer Hälfte des Netzes in die andere. ' +
    'Jede Hälfte bekommt andere Versionen. Sie behält sie, wenn die Hälften wieder verbunden ' +
    'sind.',
  'tampering-relays':
    'Sieben von 25 Peers ändern die Zahlungen, die sie weitergeben. Die ' +
    'Zahlungen sind nicht signiert, also merkt es niemand.',
  'then-majority':
    'Nach dem Gossip haben die Peers verschiedene Versionen. Dann sagt jeder Peer ' +
    'allen anderen, welche Version er hat. Nach einer Runde entscheiden alle gleich.',
  'then-neighbours':
    'Nach dem Gossip fragt jeder Peer nur seine Nachbarn, welche Version sie ' +
    'haben. Das dauert zwei Runden. Es gelingt nicht immer.',
  'then-benor':
    'Nach dem Gossip verwenden 13 ehrliche und 3 fehlerhafte Peers den ' +
    'Ben-Or-Algorithmus. Sie entscheiden sich für eine Version jeder Zahlung.',
  'then-om':
    'Nach dem Gossip senden die Peers mündliche Nachrichten. Jeder der sieben Peers ist ' +
    'einmal der Befehlshaber und befiehlt die Version, die er hat. Das braucht 1.092 ' +
    'Nachrichten für jede Zahlung.',
  'then-lottery':
    'Nach dem Gossip entscheidet eine Blockchain. Der Peer, der einen Block schürft, ' +
    'schreibt seine Versionen hinein. Nach sechs Blöcken sind die Zahlungen endgültig.',
  lottery:
    'Der Zufall entscheidet, welcher Peer den nächsten Block schürft. Wenn zwei Peers ' +
    'gleichzeitig schürfen, hat die Kette einen Fork.',
  'lottery-forks':
    'Die Peers schürfen Blöcke fast so schnell, wie das Netz sie weitergeben kann. ' +
    'Es gibt viele Forks, und fast die Hälfte der Blöcke ist verloren.',
  slots:
    'Jede Sekunde schürfen zwei Peers gleichzeitig einen Block. Darum hat die Kette jede ' +
    'Sekunde einen Fork.',
  'double-spend':
    'Der Händler liefert die Ware nach zwei Blöcken. Dann veröffentlicht ein ' +
    'Angreifer eine längere Kette ohne die Zahlung. Der Händler bekommt kein Geld.',
  'no-rule':
    'Hier darf eine Kette beide Versionen einer Zahlung enthalten. Darum kann der Client ' +
    'dasselbe Geld doppelt ausgeben.',
};
