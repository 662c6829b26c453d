# Check, and “Find a run that fails”. The sentences of a result are in crate/core/translations.

check-find = Fehlschlag suchen
check-others =
    { $count ->
        [0] Die Suche hat zuerst Läufe ohne fehlerhafte Knoten ausprobiert, aber keiner schlug fehl.
            Deshalb hat sie es mit einem fehlerhaften Knoten versucht.
       *[other] Mit denselben fehlerhaften Knoten wie in deinem Lauf schlug kein Lauf fehl. Deshalb
            hat die Suche andere Knoten fehlerhaft gemacht.
    }
check-folded = Weitere Schritte, die zum Fehlschlag geführt haben
check-model-n = Knoten (n)
check-model-t_max = Fehlerhaft (t)
check-model-f = Toleriert (f)
check-model-faults = Fehler
    .crash = Absturz
    .restart = Absturz, Neustart
    .byzantine = byzantinisch
check-model-timing = Zeitmodell
    .sync = synchron
    .async = asynchron
check-model-problem = Problem
    .consensus = Konsens
    .nonuniform-consensus = nicht-uniformer Konsens
    .agreement = Einigung
    .broadcast = Broadcast
    .generals = Generäle
    .reliable-broadcast = zuverlässiger Broadcast
    .commit = atomarer Commit
    .election = Leader-Wahl
    .log = repliziertes Log
    .store = Key-Value-Speicher
    .custom = eigene Eigenschaften
check-model-channels = Kanäle
    .reliable = zuverlässige Kanäle
    .fifo = FIFO-Kanäle
    .lossy = verlustbehaftete Kanäle
check-model-signatures = Signaturen
    .off = aus
    .on = an
