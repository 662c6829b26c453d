### The title of each example in this folder, and what to look for. The header opens the first
### example of an algorithm.

example-four-generals = Vier Generäle, ein Verräter
    .text = Der Befehlshaber befiehlt den Angriff, aber General 3 ist ein Verräter und meldet General 1 Rückzug.
example-seven-generals = Sieben Generäle, zwei Verräter
    .text = Der Befehlshaber befiehlt den Angriff, aber zwei von sieben Generälen sind Verräter und sagen
        immer Rückzug.
example-three-m = 3m Generäle: einer zu wenig
    .text = Sechs Generäle sind zu wenige für zwei Verräter. Die loyalen Generäle entscheiden nicht
        gleich.
example-paper-figure-1 = Lamport, Abbildung 1: General 2 lügt
    .text = Der Befehlshaber befiehlt den Angriff, aber General 2 behauptet, der Befehl sei Rückzug.
example-paper-figure-2 = Lamport, Abbildung 2: Der Befehlshaber lügt
    .text = Der Befehlshaber gibt zwei verschiedene Befehle. General 1 hört dasselbe wie in Abbildung 1.
example-paper-figure-3 = Lamport, Abbildung 3: Eine Lüge wird überstimmt
    .text = General 3 belügt General 2 über den Befehl.
example-three-signed = Drei Generäle mit Signaturen
    .text = General 2 ändert den signierten Befehl in Rückzug, und General 1 lehnt die Fälschung ab.
example-paper-figure-5 = Lamport, Abbildung 5: zwei signierte Befehle
    .text = Der Befehlshaber signiert zwei verschiedene Befehle. Beide Generäle erhalten beide und
        ziehen sich zurück.
example-notebook-4-2 = Vier Generäle, zwei Verräter
    .text = Zwei von vier Generälen sind Verräter. Der Befehl ist Angriff. Nach 15 Nachrichten zieht
        sich der loyale General L zurück.
example-notebook-9-3 = Neun Generäle, drei Verräter
    .text = Die Generäle senden etwa 2.000 Nachrichten, und jede Nachricht zählt als eine Stimme.
        Jeder loyale General hört 41-mal „Angriff“ und 219-mal „Rückzug“.
example-fifteen-ten = Fünfzehn Generäle, zehn Verräter
    .text = Die Generäle müssten 19.029.436.804 Nachrichten senden. Die Seite sendet sie nicht. Sie
        berechnet das Ergebnis mit einer Formel.
example-small-grid = Ein kleines Gitter
    .text = Jeder Knoten nimmt den Wert, den die meisten seiner Nachbarn haben: Enden alle gleich?
example-neighbours-cell = Mehrheit der Nachbarn: nacheinander
    .text = Jeder Knoten hört nur seine Nachbarn, und sie stimmen nacheinander ab. Darum hören
        spätere Knoten die neuen Werte der früheren. Zwei Runden reichen.
example-neighbours-sync = Mehrheit der Nachbarn: alle gleichzeitig
    .text = Jeder Knoten hört nur seine Nachbarn, und alle stimmen gleichzeitig ab. Darum hören sie
        die Werte der vorigen Runde. Das dauert drei Runden.
example-neighbours-ring = Ein Ring, der sich nie einigt
    .text = Zwölf Knoten stehen in einem Ring und stimmen gleichzeitig ab. Niemand lügt, und doch
        halten sie nie denselben Wert.
example-karate-club = Zacharys Karateklub
    .text = Ein echter Klub mit 34 Mitgliedern zerfiel in zwei (Zachary, 1977). Alle beginnen auf
        ihrer Seite. Nur Knoten 8 hat mehr Freunde auf der anderen, darum bleibt die Spaltung.
example-neighbours-field = Gebiete wachsen auf einem großen Gitter
    .text = Jeder von 4.096 Knoten folgt den vier neben sich und wirft bei Gleichstand eine Münze.
        Sieh zu, wie Gebiete entstehen und wachsen.
example-four-miners = Vier Miner, eine Gabelung
    .text = Jeder Miner würfelt für sich, und der Gewinner hängt einen Block an die Kette.
example-lottery-forks = Blockchain: zu viele Blöcke
    .text = Die Knoten schürfen Blöcke fast so schnell, wie das Netz sie weitergeben kann. Es gibt
        viele Forks, und fast die Hälfte der Blöcke ist verloren.
example-blockchain = Eine Blockchain ordnet Zahlungen
    .text = Der Zufall entscheidet, welcher Knoten den nächsten Block schürft. Wenn zwei Knoten
        gleichzeitig schürfen, hat die Kette einen Fork.
example-lottery-rounds = Wie viele Blöcke, bis alle einig sind?
    .text = Ein Client sendet zwei Versionen einer Zahlung an 25 Miner. Wie viele Blöcke dauert es,
        bis alle dieselbe behalten?
example-double-spend = Double Spend: Der Händler verliert
    .text = Ein Angreifer bezahlt einen Händler und holt sich die Zahlung dann zurück.
example-majority-same = Mehrheit aller Knoten
    .text = Jeder Knoten sagt allen anderen einmal seinen Wert. Unter den ehrlichen Knoten ist D am
        häufigsten. Aber fünf fehlerhafte Knoten sagen B, und alle entscheiden sich für B.
example-majority-equivocate = Mehrheit aller Knoten: verschiedene Lügen
    .text = Hier sagt jeder fehlerhafte Knoten jedem etwas anderes. Die ehrlichen Knoten brauchen drei
        Runden, bis sie denselben Wert halten.
example-benor-b = Ben-Or: zwei fehlerhafte Knoten
    .text = Zwei von elf Knoten lügen. In jeder Runde schlagen mehr ehrliche Knoten B vor: einer,
        zwei, vier, neun. Dann entscheiden sich alle für B.
example-benor-cell = Ben-Or: Münzen werfen
    .text = Kein Wert hat genug Stimmen. Darum schlägt jeder Knoten nichts vor („?“) und wirft eine
        Münze. Das wiederholt sich, bis genug Münzen denselben Wert zeigen.
example-push-waves = Gossip: Eine Zahlung verbreitet sich
    .text = Immer wenn ein Knoten die Zahlung bekommt, gibt er sie an drei andere weiter. Nach vier
        Hops haben sie alle Knoten. Jeder Knoten bekommt sie etwa fünfmal.
example-crash-gossip = Gossip: Ein Client gibt doppelt aus
    .text = Ein Client gibt sein Geld doppelt aus. Die Hälfte seiner Nachbarn bekommt Version A, die
        anderen bekommen Version B. Jeder Knoten behält die Version, die zuerst ankommt.
example-two-places = Gossip zwischen zwei Kontinenten
    .text = Die Knoten 0 bis 5 sind auf einem Kontinent, 6 bis 11 auf einem anderen. Eine
        Zahlung erreicht alle Knoten des einen, bevor sie den anderen erreicht.
example-partition = Gossip: Das Netz ist geteilt
    .text = Fast zwei Sekunden kann keine Nachricht von einer Hälfte des Netzes in die andere. Jede
        Hälfte bekommt eine andere Version. Sie behält sie, wenn die Hälften wieder verbunden sind.
example-tampering-relays = Gossip: gefälschte Zahlungen
    .text = Sieben von 25 Knoten ändern die Zahlungen, die sie weitergeben. Die Zahlungen sind nicht
        signiert, also merkt es niemand.
example-own-program = Dein eigener Algorithmus
    .text = Jeder Knoten führt ein kurzes Programm in Python aus: Mehrheit in einer Runde. Ändere eine Zeile im Code,
        und führe ihn wieder aus.
