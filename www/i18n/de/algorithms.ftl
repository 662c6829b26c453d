### How each built-in algorithm works. A word in brackets links to the glossary: [general:text]
### shows the text and opens term-general.

algorithm-page = So geht es
    .guarantees = Was er garantiert
    .aims = Was es garantieren soll
    .assumptions = Was er braucht
    .here = In diesem Lauf
    .steps = Schritte
    .now = Dieser Schritt geschieht gerade
    .sources = Quellen
    .questions = Fragen
    .glossary = Das Glossar öffnen

about-om = { core-algorithms.om }
    .summary = Der [commander:Befehlshaber] gibt einen Befehl. Die anderen Generäle sagen einander,
        was sie gehört haben. So kann kein Verräter allein bestimmen, was die anderen glauben.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle loyalen Generäle entscheiden gleich.
    .guarantee-2 = [validity:Gültigkeit]: Die loyalen Generäle gehorchen einem loyalen Befehlshaber.
    .guarantee-3 = [termination:Terminierung]: Jeder loyale General entscheidet sich. Das dauert m +
        1 [round:Runden].
    .assumption-1 = Es gibt höchstens m [traitor:Verräter] und mindestens 3m + 1 [general:Generäle].
    .assumption-2 = Jede Nachricht kommt an. Der Empfänger weiß, wer sie gesendet hat. Der Empfänger
        bemerkt eine [silence:fehlende Nachricht].
    .step-order = Schritt 1. Der Befehlshaber sendet seinen Befehl an jeden anderen General.
    .step-relay = Schritt 2. Jeder General gibt weiter, was er gehört hat, und zwar an alle, bei
        denen diese Nachricht noch nicht war. Wer nichts gehört hat, gibt „Rückzug“ weiter.
    .step-fold = Schritt 3. Jeder General nimmt auf jeder Stufe die [majority:Mehrheit], von den
        längsten [path:Pfaden] zurück bis zum Befehl. Die letzte Mehrheit ist seine Entscheidung.
        Ein [tie:Gleichstand] bedeutet Rückzug. OM gibt jedem General eine Stimme, egal wie oft eine
        Nachricht weitergegeben wird.
    .step-count = Die andere Regel ist, [flat:jede Nachricht als Stimme zu zählen]. Sie braucht viel
        mehr Generäle, um mit gleich vielen Verrätern fertigzuwerden.

about-majority = { core-algorithms.majority }
    .summary = Jeder Knoten sagt allen anderen, welchen Wert er hält. Dann nimmt er den Wert, den die
        meisten Knoten halten.
    .guarantee-1 = Wenn jeder Knoten allen anderen dasselbe sagt, halten nach einer [round:Runde] alle
        denselben Wert. Nur ein [tie:Gleichstand] kann das verhindern.
    .guarantee-2 = Wenn ein fehlerhafter Knoten jedem etwas anderes sagt, ist nichts garantiert.
    .assumption-1 = Jeder Knoten kann an jeden anderen senden. Eine Runde dauert länger als jede
        Nachricht.
    .assumption-2 = Die fehlerhaften Knoten sind zu wenige für eine [majority:Mehrheit].
    .step-tell = Jeder Knoten sendet den Wert, den er hält, an alle anderen.
    .step-choose = Jeder Knoten zählt die Werte, die er bekommen hat. Er nimmt den Wert mit genug
        Stimmen: mehr als die Hälfte, mehr als jeder andere oder zwei Drittel. Bei [tie:Gleichstand]
        entscheidet eine Regel.
    .step-stop = Die Abstimmung endet, wenn ein [oracle:Beobachter] sieht, dass alle ehrlichen Knoten
        denselben Wert halten. Oder jeder Knoten hört auf, wenn sich sein Wert einige Runden lang
        nicht geändert hat. Das kann zu früh sein.

about-neighbours = { core-algorithms.neighbours }
    .summary = Jeder Knoten hört nur seine Nachbarn. Trotzdem einigen sich oft alle Knoten auf einen
        Wert.
    .guarantee-1 = Es gibt keinen Satz darüber. Das Ergebnis hängt von den Verbindungen ab und von
        der Reihenfolge der Stimmen.
    .guarantee-2 = Wenn alle gleichzeitig abstimmen, mit zwei Werten und ohne fehlerhafte Knoten,
        dann ändert sich irgendwann nichts mehr, oder die Abstimmung wechselt zwischen zwei
        Zuständen.
    .assumption-1 = Eine [round:Runde] dauert länger als jede Nachricht.
    .step-tell = Jeder Knoten sagt seinen Nachbarn, welchen Wert er hält. Wenn die Knoten nacheinander
        abstimmen, hören spätere Knoten die neuen Werte der früheren. Wenn alle gleichzeitig
        abstimmen, hören sie die Werte der letzten Runde.
    .step-choose = Jeder Knoten nimmt den Wert, den genug seiner Nachbarn halten.
        Bei [tie:Gleichstand] entscheidet eine Regel.
    .step-stop = Die Abstimmung endet, wenn ein [oracle:Beobachter] sieht, dass alle ehrlichen Knoten
        denselben Wert halten. Kein Knoten kann das sehen. Ein Knoten kann aufhören, wenn sich eine Zeit
        lang nichts geändert hat, aber das ist manchmal zu früh.

about-ben-or = { core-algorithms.ben-or }
    .summary = Wenn Nachrichten beliebig lange brauchen dürfen, kann kein Algorithmus ohne Zufall
        immer entscheiden (der Satz [flp:FLP]). Darum werfen die Knoten [coin:Münzen], wenn die
        Stimmen nichts entscheiden.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle ehrlichen Knoten entscheiden gleich.
    .guarantee-2 = [validity:Gültigkeit]: Wenn alle ehrlichen Knoten mit demselben Wert beginnen,
        entscheiden sie sich für diesen Wert. Das dauert eine Runde.
    .guarantee-3 = [termination:Terminierung]: Jeder ehrliche Knoten entscheidet sich. Das geschieht
        mit Wahrscheinlichkeit 1. Wie viele Runden es dauert, entscheidet der Zufall.
    .assumption-1 = Protokoll B wird mit f Knoten fertig, die lügen, wenn n > 5f ist. Protokoll A
        wird mit f Knoten fertig, die ausfallen, wenn n > 2f ist.
    .assumption-2 = Jede Nachricht kommt irgendwann an. Sie darf beliebig lange brauchen.
    .step-report = Phase 1. Jeder Knoten sendet seinen Wert an alle und wartet auf n − f Werte. Wenn
        mehr als (n + f) / 2 davon v sind, schlägt er v vor. Sonst schlägt er nichts vor („?“).
        (Protokoll A: mehr als n / 2.)
    .step-propose = Phase 2. Jeder Knoten sendet seinen Vorschlag an alle und wartet auf n − f
        Vorschläge.
    .step-decide = Wenn mehr als (n + f) / 2 Vorschläge v sind, entscheidet sich der Knoten für v.
        (Protokoll A: mehr als f.)
    .step-adopt = Wenn mindestens f + 1 Vorschläge v sind, hält der Knoten in der nächsten Runde v.
        (Protokoll A: mindestens einer.)
    .step-toss = Wenn es weniger sind, wirft der Knoten eine Münze. Ihr Ergebnis hält er in der
        nächsten Runde.

about-program = { core-algorithms.program }
    .summary = Jeder Knoten führt das Programm aus, das du schreibst. Die Nachrichten, die
        fehlerhaften Knoten und das Netz sind die der anderen Algorithmen.
    .guarantee-1 = [agreement:Übereinstimmung]: Alle ehrlichen Knoten entscheiden gleich.
    .guarantee-2 = [validity:Gültigkeit]: Die ehrlichen Knoten entscheiden sich für einen erlaubten
        Wert. Das Urteil unter der Animation erklärt die Regel dieses Laufs.
    .guarantee-3 = [termination:Terminierung]: Jeder ehrliche Knoten entscheidet sich.
    .guarantee-4 = Diese Seite beurteilt, ob ein Lauf das einhält. Sie kann nicht beweisen, dass es
        jeder Lauf tut.
    .assumption-1 = Auch ein fehlerhafter Knoten führt das Programm aus. Aber er kann einen anderen
        Wert senden, als das Programm sagt, oder nichts.
    .assumption-2 = Niemand kann einen signierten Wert unbemerkt ändern.
    .step-tell = Ein Knoten sendet eine Nachricht: send oder broadcast.
    .step-choose = Ein Knoten hält einen anderen Wert oder wirft eine Münze: me.value und toss.
    .step-stop = Ein Knoten entscheidet sich: decide.

about-gossip = { core-algorithms.gossip }
    .summary = Jeder Knoten gibt neue Zahlungen an einige andere weiter, und diese tun dasselbe. Am
        Ende hat fast jeder Knoten jede Zahlung. Wenn aber ein Client sein Geld doppelt ausgibt, haben
        nicht alle dieselbe Version.
    .guarantee-1 = Eine Zahlung erreicht nach etwa log n Hops fast alle Knoten, wenn jeder genug
        andere informiert.
    .guarantee-2 = Gossip sichert keine [agreement:Übereinstimmung]. Wenn eine Zahlung
        zwei [version:Versionen] hat, behält jeder Knoten die, die zuerst ankam.
    .assumption-1 = Die Verbindungen verbinden alle Knoten, und die Knoten sind oft genug online.
    .assumption-2 = Zahlungen sind signiert. Ohne Signatur kann ein fehlerhafter Knoten eine
        gefälschte Zahlung weitergeben.
    .step-link = Die Knoten verbinden sich mit Hello-Nachrichten und prüfen ihre Verbindungen mit
        Pings. Wenn keine Antwort kommt, beendet ein Knoten die Verbindung.
    .step-make = Ein Client macht eine Zahlung. Ein Client, der sein Geld doppelt ausgibt, macht
        zwei Versionen davon.
    .step-pass = Push: Ein Knoten gibt jede Kopie einer Zahlung weiter, die er bekommt, auch wenn er
        die Zahlung schon hat. Nach einigen Hops endet das. (Lehrbuch: In jeder Runde sagt jeder
        Knoten einem zufälligen Knoten, was er hat.)
    .step-ask = Pull: Von Zeit zu Zeit vergleicht ein Knoten seine Liste von Zahlungen mit einigen
        anderen. Dann sendet jeder, was dem anderen fehlt. (Lehrbuch: In jeder Runde fragt jeder
        Knoten einen zufälligen Knoten.)
    .step-keep = Ein Knoten prüft jede Zahlung, die er bekommt. Er behält die erste gültige Version.

about-lottery = { core-algorithms.lottery }
    .summary = Die Knoten stimmen nicht ab. Der Zufall entscheidet, welcher Knoten den
        nächsten [block:Block] an die Kette hängt, und jeder Knoten folgt der längsten Kette.
    .guarantee-1 = Mit jedem Block nach einer Zahlung wird es unwahrscheinlicher, dass sie
        rückgängig wird. Unmöglich ist es nie.
    .guarantee-2 = Alle Zahlungen haben eine gemeinsame Reihenfolge. Darum gibt es von jeder Zahlung
        nur eine [version:Version].
    .assumption-1 = Die ehrlichen Knoten haben mehr als die Hälfte der Rechenleistung.
    .assumption-2 = Zwischen zwei Blöcken vergeht viel mehr Zeit, als ein Block zu allen Knoten
        braucht. Sonst gibt es viele [fork:Forks].
    .step-mine = Ein Knoten schürft einen Block: Er hängt die Zahlungen, die er hat, in einem neuen
        Block an das Ende seiner Kette.
    .step-spread = Die Knoten geben den Block weiter. Wem die Blöcke davor fehlen, der fragt den
        Absender danach. So holt ein Knoten nach einer Partition oder einem Absturz auf.
    .step-choose = Jeder Knoten setzt die längste Kette fort, die er hat. Wenn zwei Knoten gleichzeitig
        schürfen, gibt es einen [fork:Fork]. Wenn ein Knoten zu einer längeren Kette wechselt, ist das
        eine Reorganisation.
    .step-pay = Wenn ein Client zahlt, verbreiten sich seine Zahlungen durch [gossip:Gossip].
    .step-confirm = Nach einigen [confirmation:Bestätigungen] gilt eine Zahlung als endgültig. Dann
        liefert der Händler die Ware.
    .step-link = Nur mit network=p2psimpy: Die Knoten verbinden sich mit Hello-Nachrichten und prüfen
        ihre Verbindungen mit Pings. Solange keine Antwort kommt, bleibt eine Verbindung beendet.

## Questions. The button .see opens a run that shows the answer.

question-three-m = 3m Generäle sind zu wenige. Warum sind sie sich manchmal trotzdem einig?
    .answer = Wenn die Verräter immer „Rückzug“ sagen, allen dasselbe, sind sich die
        loyalen Generäle trotzdem einig. Wenn der Befehl aber „Angriff“ ist, gehorchen sie nicht.
        Verräter, die Beliebiges sagen, können Übereinstimmung und Gültigkeit verletzen.
    .see = 3m Generäle scheitern sehen

question-counting = Warum reicht es nicht, jede Nachricht als Stimme zu zählen?
    .answer = Eine Lüge wird immer wieder weitergegeben, und jede Kopie zählt als neue Stimme. OM
        gibt jedem General eine Stimme, egal wie oft eine Nachricht weitergegeben wird.
    .see = Diese Zählung scheitern sehen

question-finished = Woher wissen die Generäle, wann sie fertig sind?
    .answer = Sie zählen Runden. Nach m + 1 Runden ist jede Nachricht angekommen, oder sie kommt
        nie. Ein echtes System braucht dafür ein Zeitlimit. Auf dieser Seite endet ein Lauf, wenn
        keine Nachricht mehr unterwegs ist.
    .see = Die letzte Nachricht ankommen sehen

question-rounds = Wie viele Runden dauert es?
    .answer = Die Mehrheit aller Knoten braucht eine Runde, wenn die fehlerhaften Knoten allen
        dasselbe sagen. Die Mehrheit der Nachbarn braucht meist zwei oder drei, manchmal viele. Beim
        Ben-Or-Algorithmus entscheidet der Zufall: Es kann eine Runde dauern oder sehr viele.
    .see = Zwei Runden sehen

question-stopping = Woher weiß ein Knoten, wann er aufhören kann?
    .answer = Er kann es nicht wissen. Ein Beobachter sieht alle Knoten zugleich, ein Knoten aber nicht.
        Ein Knoten kann aufhören, wenn sich einige Runden lang nichts geändert hat. Das kann falsch
        sein, und die Seite zählt, wie oft.
    .see = Jeden Knoten selbst aufhören lassen

question-coins = Warum werfen die Knoten Münzen?
    .answer = Wenn Nachrichten beliebig lange brauchen dürfen, kann kein Algorithmus ohne Zufall
        immer entscheiden. Das gilt schon, wenn nur ein Knoten ausfallen kann (Fischer, Lynch,
        Paterson 1985).
    .see = Die Münzen entscheiden sehen

question-versions = Eine Zahlung hat zwei gültige Versionen. Welche sollen die Knoten wählen?
    .answer = Irgendeine, wenn alle dieselbe wählen. Gossip allein kann das nicht. Eine Mehrheit,
        mündliche Nachrichten, der Ben-Or-Algorithmus oder eine Blockchain können es. Sie brauchen
        verschieden viele Nachrichten.
    .see = Gossip sehen, dann eine Zahlung entscheiden

question-order = Was ist, wenn die Reihenfolge der Zahlungen wichtig ist?
    .answer = Dann reicht es nicht, sich über jede Zahlung zu einigen. Alle Knoten müssen sich auf
        eine Liste der Zahlungen einigen. Eine Blockchain ist so eine Liste.
    .see = Eine Blockchain entscheiden sehen

question-confirmations = Wie viele Bestätigungen reichen?
    .answer = Das hängt vom Anteil des Angreifers an der Rechenleistung ab. Wenn er ein Zehntel hat,
        bleibt nach sechs Bestätigungen eine Chance von weniger als eins zu tausend. Wenn er die
        Hälfte hat, reicht keine Zahl. Die Tabelle in Nakamotos Artikel ist eine Näherung und zu
        niedrig: Bei 30 % der Leistung und 10 Bestätigungen steht dort 4,2 %. Genau sind es 6,5 %
        (Rosenfeld).
    .see = Einen Double Spend sehen
