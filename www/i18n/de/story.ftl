narration-starting = { narration-running }
narration-running = Der Lauf wird berechnet…
narration-stopped = Du hast diesen Lauf angehalten. Du kannst ihn noch einmal starten.
narration-failed =
    Der Lauf konnte nicht gezeigt werden. Dein Szenario bleibt erhalten. Du kannst es noch einmal
    versuchen.
narration-invalid = Dieses Programm hat einen Fehler. Korrigiere ihn im Tab Code und starte es.
narration-unreadable =
    Dieser Link enthält kein Szenario, das die Seite öffnen kann.
narration-question = Der Lauf ist bereit. Beantworte die Frage, um ihn zu sehen.
narration-progress = { $sent } von { details-all-messages } gesendet
    .open = { details-all-messages } gesendet
narration-button =
    .play = Diesen Lauf abspielen
narration-long = Das kann einige Sekunden dauern und viel Speicher brauchen.

story-participants = Es gibt { $n } Knoten.
story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] ist
       *[other] sind
    } fehlerhaft.
story-inputs = Die korrekten Knoten beginnen mit { $counts }.
story-followed = Du siehst nur die Nachrichten an { INFLECT($node, "den") }.
story-more =
    { $count ->
        [one] Ein weiteres Ereignis dieser Art folgt.
       *[other] { $count } weitere Ereignisse dieser Art folgen.
    }
story-lie =
    { CAPITALIZE($node) } lügt: Er sollte { INFLECT($peer, "dem") } { $held } sagen, sagt aber
    { $value }.
    .more =
        { $count ->
            [one] Eine weitere Lüge folgt.
           *[other] { $count } weitere Lügen folgen.
        }
story-decided = Die ehrlichen Knoten haben sich entschieden: { $counts }.
story-over = Der Lauf ist zu Ende.
story-open = Noch offen: { $properties }.
story-rounds =
    { $rounds ->
        [one] 1 Runde
       *[other] { $rounds } Runden
    }
story-agreed =
    { $hasRounds ->
        [true] Alle korrekten Knoten sind sich nach { story-rounds } einig: { $value }.
       *[false] Alle korrekten Knoten sind sich einig: { $value }.
    }
    .lost =
        In { $rounds } späteren { $rounds ->
            [one] Runde
           *[other] Runden
        } hielten einige von ihnen einen anderen Wert.
