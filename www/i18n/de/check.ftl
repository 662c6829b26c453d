# Check, and “Find a run that fails”. The sentences of a result are in core.ftl.

check-start = Prüfen
check-stop = Anhalten
check-hint = Ausführen spielt einen Lauf ab. Prüfen sucht einen, der scheitert.
check-searched = Was gesucht wurde
check-find = Einen Lauf finden, der scheitert
check-go-on = Weiter prüfen
check-progress =
    .random = Läufe: { $tried }
    .exhaustive = Jeder Lauf wird probiert. Zustände: { $states }
    .shrinking = Verletzung gefunden. Fehler, die dafür nicht nötig sind, werden entfernt.
check-searching = Eine Verletzung wird gesucht.
check-failed = Der Algorithmus konnte nicht geprüft werden. { $reason }
check-folded = Weitere Schritte, die dazu geführt haben
check-choice =
    .n = { $n } Knoten
    .crash = bis zu { $f } mit Absturz
    .restart = bis zu { $f } mit Neustart
    .byzantine = bis zu { $f } byzantinisch
check-model = Fehlermodell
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
    .lossy = Kanäle mit Verlust
check-model-signatures = Signaturen
    .off = aus
    .on = an

# What each choice of the fault model means.
check-meaning = Was das Fehlermodell bedeutet
    .counts = Geprüft wird mit n Knoten. Bis zu f davon sind fehlerhaft, und das Programm liest
        diese Zahl als me.f.
    .guide = Die Anleitung zum Prüfen (auf Englisch)
check-meaning-faults =
    .crash = Ein fehlerhafter Knoten hält für immer an, vielleicht mitten in einem Broadcast.
    .restart = Ein abgestürzter Knoten kann zurückkommen. Ein Programm hat dann nur noch me.disk.
    .byzantine = Ein fehlerhafter Knoten kann lügen, schweigen und jedem Knoten etwas anderes sagen.
check-meaning-timing =
    .sync = Jede Nachricht kommt in einer bekannten Zeit an. Knoten können also Runden und Timeouts
        verwenden.
    .async = Bis zu einer unbekannten Stabilisierungszeit können Nachrichten zu spät kommen und
        Timer zu früh ablaufen.
check-meaning-problem =
    .consensus = Alle korrekten Knoten entscheiden sich. Keine zwei ehrlichen Knoten entscheiden
        verschieden, auch wenn einer später abstürzt. Haben alle ehrlichen Knoten dieselbe Eingabe,
        entscheiden sie sich für diese.
    .nonuniform-consensus = Wie Konsens, aber ein Knoten, der abstürzt, darf anders entschieden
        haben.
    .agreement = Alle korrekten Knoten entscheiden gleich. Jeder Wert aus me.values ist erlaubt.
    .broadcast = Alle korrekten Knoten entscheiden gleich. Ist Knoten 0 korrekt, entscheiden sie sich
        für seine Eingabe.
    .generals = Wie Broadcast, aber nur Knoten 0 hat eine Eingabe, und nur die anderen müssen
        entscheiden.
    .reliable-broadcast = Wie Broadcast, aber wenn Knoten 0 fehlerhaft ist, entscheiden alle korrekten
        Knoten oder keiner.
    .commit = Alle korrekten Knoten entscheiden gleich: a heißt Commit und ist nur erlaubt, wenn alle mit
        a beginnen. Ohne Fehler ist der Commit dann Pflicht.
    .election = Alle korrekten Knoten entscheiden sich für dieselbe Eingabe. Kein korrekter Knoten hat
        eine größere.
    .log = Alle korrekten Knoten schreiben jeden Befehl eines Clients fest. Festgeschriebene Einträge
        unterscheiden sich nie.
    .store = Jeder Befehl eines Clients wird beantwortet, und die Ergebnisse sind linearisierbar.
    .custom = Deine Funktionen invariant_NAME und eventually_NAME sagen, was gelten muss.
check-meaning-channels =
    .reliable = Keine Nachricht geht verloren oder wird verdoppelt.
    .fifo = Keine Nachricht geht verloren oder wird verdoppelt, und die einer Verbindung bleiben in
        ihrer Reihenfolge.
    .lossy = Bis zur Stabilisierungszeit können Nachrichten verloren gehen oder verdoppelt werden.
check-meaning-signatures =
    .off = Das Programm kann nicht signieren.
    .on = Das Programm kann me.sign verwenden. Niemand kann die Signatur eines ehrlichen Knotens fälschen.
