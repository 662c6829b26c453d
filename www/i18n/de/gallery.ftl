### The gallery. Each card has the title of a scenario in www/scenarios, and says what to look for.

gallery-title = Szenarien
gallery-intro = Jedes Szenario zeigt eine Idee.
gallery-group =
    .generals = Generäle
    .votes = Abstimmungen
    .random = Ben-Or-Algorithmus
    .program = Algorithmen in Python
    .network = Gossip
    .lottery = Blockchain

card-seven-two = Sieben Generäle, zwei Verräter: Jede Nachricht zählt
    .text = Der Befehlshaber ist loyal und befiehlt den Angriff. Jede Nachricht zählt als eine
        Stimme, auch jede wiederholte Lüge. Darum ziehen sich die loyalen Generäle zurück.
card-four-one = Vier Generäle, ein Verräter
    .text = Vier Generäle sind die wenigsten, die mit einem Verräter fertigwerden. Jeder loyale
        General hört zwei wahre Nachrichten und eine Lüge.
card-three-one = Drei Generäle, ein Verräter
    .text = Drei Generäle sind zu wenige. General 1 hört einmal „Angriff“ und einmal „Rückzug“. Er
        kann nicht wissen, wer lügt, und zieht sich zurück.
card-forged-order = Kein Verräter, ein gefälschter Befehl
    .text = Es gibt keinen Verräter, aber ein Befehl wird unterwegs geändert. Für den Empfänger
        sieht das aus wie eine Lüge des Befehlshabers. General 1 und General 2 gehorchen nicht.
card-split-commander = Der Befehlshaber ist der Verräter
    .text = Der Befehlshaber ist der Verräter. Er befiehlt einigen Generälen den Angriff und anderen
        den Rückzug. Die loyalen Generäle sagen einander, was sie gehört haben, und entscheiden alle
        gleich.
card-three-m = 3m Generäle: einer zu wenig
    .text = Sechs Generäle sind zu wenige für zwei Verräter. Die loyalen Generäle entscheiden nicht
        gleich.
card-three-m-plus-one = 3m + 1 Generäle: gerade genug
    .text = Sieben Generäle werden mit zwei Verrätern fertig. Alle loyalen Generäle entscheiden
        gleich, egal was die Verräter sagen.
card-notebook-4-2 = Vier Generäle, zwei Verräter
    .text = Zwei von vier Generälen sind Verräter. Der Befehl ist Angriff. Nach 15 Nachrichten zieht
        sich der loyale General L zurück.
card-notebook-9-3 = Neun Generäle, drei Verräter
    .text = Die Generäle senden etwa 2.000 Nachrichten, und jede Nachricht zählt als eine Stimme.
        Jeder loyale General hört 41-mal „Angriff“ und 219-mal „Rückzug“.
card-seven-five = Sieben Generäle, davon fünf Verräter
    .text = Fünf von sieben Generälen sind Verräter. General 1 bekommt 326 Nachrichten. Nur eine
        davon sagt „Angriff“.
card-fifteen-ten = Fünfzehn Generäle, zehn Verräter
    .text = Die Generäle müssten 19.029.436.804 Nachrichten senden. Die Seite sendet sie nicht. Sie
        berechnet das Ergebnis mit einer Formel.
card-majority-same = Mehrheit aller Knoten
    .text = Jeder Knoten sagt allen anderen einmal seinen Wert. Unter den ehrlichen Knoten ist D am
        häufigsten. Aber fünf fehlerhafte Knoten sagen B, und alle entscheiden sich für B.
card-majority-equivocate = Mehrheit aller Knoten: verschiedene Lügen
    .text = Hier sagt jeder fehlerhafte Knoten jedem etwas anderes. Die ehrlichen Knoten brauchen drei
        Runden, bis sie denselben Wert halten.
card-neighbours-cell = Mehrheit der Nachbarn: nacheinander
    .text = Jeder Knoten hört nur seine Nachbarn. Die Knoten stimmen nacheinander ab. Darum hören
        spätere Knoten die neuen Werte der früheren. Zwei Runden reichen.
card-neighbours-sync = Mehrheit der Nachbarn: alle gleichzeitig
    .text = Jeder Knoten hört nur seine Nachbarn, und alle stimmen gleichzeitig ab. Darum hören sie
        die Werte der vorigen Runde. Das dauert drei Runden.
card-benor-cell = Ben-Or: Münzen werfen
    .text = Kein Wert hat genug Stimmen. Darum schlägt jeder Knoten nichts vor („?“) und wirft eine
        Münze. Das wiederholt sich, bis genug Münzen denselben Wert zeigen.
card-benor-b = Ben-Or: zwei fehlerhafte Knoten
    .text = Zwei von elf Knoten lügen. In jeder Runde schlagen mehr ehrliche Knoten B vor: einer,
        zwei, vier, neun. Dann entscheiden sich alle für B.
card-own-program = Dein eigener Algorithmus
    .text = Jeder Knoten führt ein kurzes Programm in Python aus: Mehrheit in einer Runde. Öffne das
        Programm, ändere eine Zeile, und führe es wieder aus.
card-crash-gossip = Gossip: Ein Client gibt doppelt aus
    .text = Ein Client gibt sein Geld doppelt aus. Die Hälfte seiner Nachbarn bekommt Version A, die
        anderen bekommen Version B. Jeder Knoten behält die Version, die zuerst ankommt.
card-push-waves = Gossip: Eine Zahlung verbreitet sich
    .text = Immer wenn ein Knoten die Zahlung bekommt, gibt er sie an drei andere weiter. Nach vier
        Hops haben sie alle Knoten. Jeder Knoten bekommt sie etwa fünfmal.
card-two-places = Gossip zwischen zwei Kontinenten
    .text = Die Knoten 0 bis 5 sind auf einem Kontinent, 6 bis 11 auf einem anderen. Eine
        Zahlung erreicht alle Knoten des einen, bevor sie den anderen erreicht.
card-partition = Gossip: Das Netz ist geteilt
    .text = Fast zwei Sekunden kann keine Nachricht von einer Hälfte des Netzes in die andere. Jede
        Hälfte bekommt eine andere Version. Sie behält sie, wenn die Hälften wieder verbunden sind.
card-tampering-relays = Gossip: gefälschte Zahlungen
    .text = Sieben von 25 Knoten ändern die Zahlungen, die sie weitergeben. Die Zahlungen sind nicht
        signiert, also merkt es niemand.
card-blockchain = Eine Blockchain ordnet Zahlungen
    .text = Der Zufall entscheidet, welcher Knoten den nächsten Block schürft. Wenn zwei Knoten
        gleichzeitig schürfen, hat die Kette einen Fork.
card-lottery-forks = Blockchain: zu viele Blöcke
    .text = Die Knoten schürfen Blöcke fast so schnell, wie das Netz sie weitergeben kann. Es gibt
        viele Forks, und fast die Hälfte der Blöcke ist verloren.
card-slots = Blockchain: zwei Blöcke pro Sekunde
    .text = Jede Sekunde schürfen zwei Knoten gleichzeitig einen Block. Darum hat die Kette jede
        Sekunde einen Fork.
card-double-spend = Double Spend: Der Händler verliert
    .text = Der Händler liefert die Ware nach zwei Blöcken. Dann veröffentlicht ein Angreifer eine
        längere Kette ohne die Zahlung. Der Händler bekommt kein Geld.
