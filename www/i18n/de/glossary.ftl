### The glossary. It lists the terms in the order of the English file.

glossary-title = Glossar
glossary-intro = Die Wörter des Fachs, wie diese Seite sie gebraucht.
glossary-link = Was „{ $term }“ bedeutet

term-general = General
    .text = Jemand, der sich mit den anderen einigen soll. In einem Netz ist das ein Knoten.
term-commander = Befehlshaber
    .text = Der General, der den Befehl gibt. Die anderen entscheiden, ob sie gehorchen. Bei Lamport
        heißen sie Leutnants (lieutenants).
term-traitor = Verräter
    .text = Ein General, der alles tun darf: lügen, jedem etwas anderes sagen oder schweigen. Alle
        anderen Generäle sind loyal.
term-node = Knoten
    .text = Ein Rechner in einem Netz, auch Peer genannt. Er stimmt ab und gibt Nachrichten weiter. Er
        ist ehrlich, wenn er nicht lügt, und korrekt, wenn er außerdem nicht für immer ausfällt.
        Clients machen nur Zahlungen.
term-round = Runde
    .text = Ein Teil des Laufs, in dem jeder seine Nachrichten einmal sendet. Bei den Generälen ist
        Runde 1 der Befehl. In jeder späteren Runde werden die Nachrichten weitergegeben.
term-path = Pfad
    .text = Die Generäle, die eine Nachricht nacheinander weitergegeben haben. Jeder Pfad beginnt
        beim Befehlshaber.
term-majority = Mehrheit
    .text = Mehr als die Hälfte aller Stimmen. Manche Regeln verlangen weniger (mehr Stimmen als
        jeder andere Wert) oder mehr (zwei Drittel).
term-tie = Gleichstand
    .text = Kein Wert hat genug Stimmen. Dann entscheidet eine Regel, zum Beispiel: Gleichstand
        bedeutet Rückzug.
term-om = OM
    .text = „Oral messages“ (mündliche Nachrichten), der Algorithmus von Lamport, Shostak und Pease.
        OM gibt jedem General eine Stimme, egal wie oft eine Nachricht weitergegeben wird.
term-flat = jede Nachricht zählen
    .text = Jede Nachricht zählt als eine Stimme. Eine Lüge, die fünfmal weitergegeben wird, zählt
        also fünfmal.
term-silence = fehlende Nachricht
    .text = Eine Nachricht, die kommen sollte, aber nicht kommt. Der Empfänger bemerkt das und zählt
        sie als Rückzug.
term-agreement = Übereinstimmung
    .text = Alle loyalen Generäle entscheiden gleich. In einem Netz: Keine zwei ehrlichen Knoten
        entscheiden verschieden. Bei Lamport heißt das IC1: „All loyal lieutenants obey the same order.“
term-validity = Gültigkeit
    .text = Die loyalen Generäle gehorchen einem loyalen Befehlshaber. Bei Lamport heißt das IC2. In
        einem Netz gibt es keinen Befehlshaber. Dort muss die Entscheidung zu den Werten am Anfang
        passen.
term-termination = Terminierung
    .text = Jeder loyale General entscheidet sich. In einem Netz: Jeder korrekte Knoten entscheidet
        sich.
term-oracle = Beobachter
    .text = Jemand außerhalb des Netzes, der alle Knoten zugleich sieht. Kein Knoten kann das.
term-flp = FLP
    .text = Ein Satz von Fischer, Lynch und Paterson (1985). Wenn Nachrichten beliebig lange
        brauchen dürfen und ein Knoten ausfallen kann, dann kann kein Algorithmus ohne Zufall immer
        entscheiden.
term-coin = Münze
    .text = Eine zufällige Wahl zwischen Werten. Jeder Knoten wirft seine eigene Münze, oder alle
        sehen dieselbe.
term-gossip = Gossip
    .text = Jeder Knoten gibt neue Nachrichten an einige andere weiter, und diese tun dasselbe. Push:
        Ein Knoten sendet, was neu ist. Pull: Ein Knoten fragt danach.
term-version = Version
    .text = Ein unehrlicher Client macht zwei Zahlungen mit derselben Nummer, um sein Geld doppelt
        auszugeben. Das sind Version A und Version B dieser Zahlung.
term-block = Block, Kette
    .text = Ein Block ist eine Liste von Zahlungen und nennt den Block davor. Alle Blöcke bis zurück
        zum ersten sind eine Kette.
term-fork = Fork
    .text = Zwei Blöcke, die auf denselben Block folgen. Wenn ein Knoten zur längeren Kette wechselt,
        ist das eine Reorganisation.
term-confirmation = Bestätigung
    .text = Der Block einer Zahlung und jeder Block danach ist eine Bestätigung. Mit genügend
        Bestätigungen gilt eine Zahlung als endgültig.
term-seed = Seed
    .text = Die Zahl, aus der aller Zufall eines Laufs berechnet wird. Dasselbe Szenario mit
        demselben Seed ergibt immer denselben Lauf.
term-digest = Digest
    .text = Ein kurzer Code für alle Ereignisse eines Laufs. Zwei Läufe mit demselben Digest sind
        gleich.
