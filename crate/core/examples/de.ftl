### The title of each example in this folder, and what to look for. The header opens the first
### example of an algorithm.

example-four-generals = Vier Generäle, ein Verräter
    .text = Der Befehlshaber befiehlt den Angriff, aber General 3 ist ein Verräter und meldet
        General 1 „Rückzug“.
example-seven-generals = Sieben Generäle, zwei Verräter
    .text = Der Befehlshaber befiehlt den Angriff, aber zwei der sieben Generäle sind Verräter und
        melden immer „Rückzug“.
example-three-m = 3m Generäle: einer zu wenig
    .text = Sechs Generäle reichen nicht, um zwei Verräter zu tolerieren. Die loyalen Leutnants
        können sich daher unterschiedlich entscheiden.
example-paper-figure-1 = Lamport, Abbildung 1: General 2 lügt
    .text = Der Befehlshaber befiehlt den Angriff, aber General 2 behauptet, der Befehl laute
        „Rückzug“.
example-paper-figure-2 = Lamport, Abbildung 2: Der Befehlshaber lügt
    .text = Der Befehlshaber gibt zwei verschiedene Befehle. General 1 erhält dieselben Nachrichten
        wie in Abbildung 1.
example-paper-figure-3 = Lamport, Abbildung 3: Eine Lüge wird überstimmt
    .text = General 3 gibt einen falschen Befehl an General 2 weiter.
example-paper-figure-4 = Lamport, Abbildung 4: drei verschiedene Befehle
    .text = Der Befehlshaber sendet x, y und z. Alle Leutnants zählen für jeden Wert eine Stimme,
        finden keine Mehrheit und ziehen sich deshalb zurück.
example-four-scouts = Vier Generäle, die alle beobachten
    .text = Niemand hat den Befehl, also tauschen die Generäle ihre Beobachtungen aus. Dan belügt
        Bea und lügt über Bea, und doch einigen sich die loyalen Generäle.
example-troop-strengths = Vier Truppenstärken
    .text = Jeder General meldet die Stärke seiner Truppen. G3 nennt jedem eine andere Zahl, deshalb
        tragen alle loyalen Generäle für G3 „unbekannt“ ein.
example-three-signed = Drei Generäle mit Signaturen
    .text = General 2 ändert den signierten Befehl in „Rückzug“, doch General 1 lehnt die Fälschung
        ab.
example-paper-figure-5 = Lamport, Abbildung 5: zwei signierte Befehle
    .text = Der Befehlshaber signiert zwei verschiedene Befehle. Jeder Leutnant erhält beide und
        zieht sich deshalb zurück.
example-notebook-4-2 = Vier Generäle, zwei Verräter
    .text = Zwei der vier Generäle sind Verräter. Der Befehl lautet Angriff, aber nach 15
        Nachrichten zieht sich der loyale Leutnant L zurück.
example-notebook-9-3 = Neun Generäle, drei Verräter
    .text = Die Generäle senden etwa 2.000 Nachrichten, und jede Nachricht zählt als eine Stimme.
        Jeder loyale Leutnant hört 41-mal „Angriff“ und 219-mal „Rückzug“.
example-fifteen-ten = Fünfzehn Generäle, zehn Verräter
    .text = Die Generäle müssten 19.029.436.804 Nachrichten senden. Statt sie zu simulieren,
        berechnet Bivouac das Ergebnis mit einer Formel.
example-small-grid = Ein kleines Gitter
    .text = Jeder Knoten übernimmt den häufigsten Wert seiner Nachbarn. Sind sich am Ende alle
        einig?
example-neighbours-cell = Mehrheit der Nachbarn: nacheinander
    .text = Jeder Knoten erfährt nur die Werte seiner Nachbarn. Die Knoten stimmen nacheinander ab,
        sodass jeder schon die neuen Werte seiner Vorgänger sieht. Nach zwei Runden sind sie sich
        einig.
example-neighbours-sync = Mehrheit der Nachbarn: alle gleichzeitig
    .text = Jeder Knoten erfährt nur die Werte seiner Nachbarn. Alle stimmen gleichzeitig ab und
        sehen deshalb die Werte der vorigen Runde. Nach drei Runden sind sie sich einig.
example-neighbours-ring = Ein Ring, der sich nie einigt
    .text = Zwölf Knoten bilden einen Ring und stimmen gleichzeitig ab. Obwohl niemand lügt, einigen
        sie sich nie auf einen Wert.
example-karate-club = Zacharys Karateklub
    .text = Ein echter Klub mit 34 Mitgliedern spaltete sich in zwei Lager (Zachary, 1977). Jedes
        Mitglied beginnt in dem Lager, dem es sich tatsächlich anschloss. Nur Knoten 8 hat mehr
        Freunde im anderen Lager, deshalb bleibt die Spaltung bestehen.
example-neighbours-field = Gebiete wachsen auf einem großen Gitter
    .text = Jeder der 4.096 Knoten folgt der Mehrheit seiner Nachbarn und wirft bei Gleichstand eine
        Münze. Beobachte, wie Gebiete entstehen und wachsen.
example-four-miners = Vier Miner, eine Gabelung
    .text = Jeder Miner würfelt für sich, und der Gewinner hängt einen Block an die Kette.
example-mesh-fork = Ein Fork entsteht und verschwindet
    .text = Zwei Blöcke breiten sich von verschiedenen Stellen aus in einem Gitter aus. Der nächste
        Block baut auf einem von ihnen auf, und alle Miner wechseln auf diesen Zweig.
example-lottery-forks = Blockchain: zu viele Blöcke
    .text = Die Knoten schürfen Blöcke fast so schnell, wie das Netz sie verteilen kann. Dadurch
        entstehen viele Forks, und fast die Hälfte der Blöcke verwaist.
example-blockchain = Eine Blockchain ordnet Zahlungen
    .text = Eine Lotterie entscheidet, welcher Knoten den nächsten Block schürft. Finden zwei Knoten
        fast gleichzeitig einen Block, entsteht ein Fork.
example-lottery-rounds = Wie viele Blöcke, bis alle einig sind?
    .text = Ein Client sendet zwei Versionen einer Zahlung an 25 Miner. Nach wie vielen Blöcken
        haben sich alle auf dieselbe Version festgelegt?
example-double-spend = Double Spend: Der Händler verliert
    .text = Ein Angreifer bezahlt einen Händler und holt sich die Zahlung dann zurück.
example-majority-same = Mehrheit aller Knoten
    .text = Jeder Knoten sendet seinen Wert einmal an alle anderen. Bei den ehrlichen Knoten ist D
        der häufigste Wert, aber fünf fehlerhafte Knoten melden B. Deshalb entscheiden sich alle für
        B.
example-majority-equivocate = Mehrheit aller Knoten: verschiedene Lügen
    .text = Hier erzählen die fehlerhaften Knoten nicht allen dasselbe. Die ehrlichen
        Knoten brauchen drei Runden, um sich auf einen Wert zu einigen.
example-benor-b = Ben-Or: zwei fehlerhafte Knoten
    .text = Zwei der elf Knoten lügen. In jeder Runde schlagen mehr ehrliche Knoten B vor: erst
        einer, dann zwei, vier und neun. Danach entscheiden sich alle für B.
example-benor-cell = Ben-Or: Münzen werfen
    .text = Kein Wert erhält genug Stimmen. Deshalb sendet jeder Knoten einen leeren Vorschlag („?“)
        und wirft eine Münze. Das wiederholt sich, bis genug Münzen denselben Wert zeigen.
example-which-payment = Welche Zahlung zählt?
    .text = Ein Client gibt dasselbe Geld doppelt aus. Er sendet Version A einer Zahlung an einen
        Knoten und Version B an einen anderen. Jeder Knoten behält die Version, die zuerst ankommt,
        und gibt sie weiter.
example-push-waves = Gossip: Eine Zahlung verbreitet sich
    .text = Immer wenn ein Knoten die Zahlung erhält, leitet er sie an drei andere weiter. Nach vier
        Hops hat sie alle Knoten erreicht. Insgesamt erhält jeder Knoten etwa fünf Kopien.
example-crash-gossip = Gossip: Ein Client gibt doppelt aus
    .text = Ein Client gibt dasselbe Geld doppelt aus. Die Hälfte seiner Nachbarn erhält Version A
        einer Zahlung, der Rest Version B. Jeder Knoten behält die Version, die zuerst ankommt.
example-two-places = Gossip zwischen zwei Kontinenten
    .text = Die Knoten 0 bis 5 liegen auf einem Kontinent, die Knoten 6 bis 11 auf einem anderen.
        Eine Zahlung erreicht alle Knoten des einen Kontinents, bevor sie auf dem anderen ankommt.
example-partition = Gossip: Das Netz ist geteilt
    .text = Fast zwei Sekunden lang gelangt keine Nachricht von einer Hälfte des Netzes in die
        andere. Jede Hälfte erhält eine andere Version einer Zahlung und behält sie auch, wenn das
        Netz wieder verbunden ist.
example-tampering-relays = Gossip: gefälschte Zahlungen
    .text = Sieben der 25 Knoten manipulieren die Zahlungen, die sie weiterleiten. Niemand merkt es,
        denn die Zahlungen sind nicht signiert.
example-own-program = Dein eigener Algorithmus
    .text = Jeder Knoten führt ein kurzes Python-Programm aus, das in einer einzigen Runde per
        Mehrheit entscheidet. Ändere eine Zeile und führe den Code erneut aus.
