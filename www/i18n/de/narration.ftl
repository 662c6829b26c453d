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

narration-nodes =
    { $n ->
        [one] 1 Knoten
       *[other] { $n } Knoten
    }
narration-participants =
    { $faulty ->
        [0] { narration-nodes }, keiner davon fehlerhaft.
       *[other] { narration-nodes }, davon { $faulty } fehlerhaft.
    }
narration-over = Der Lauf ist zu Ende.
narration-inputs =
    { narration-participants } Die ehrlichen Knoten beginnen mit { $counts }. Einigen sie sich
    auf einen Wert?

narration-values = Die ehrlichen Knoten halten { $counts }.
narration-round-end =
    Runde { $round } ist vorbei. { $changed ->
        [0] Kein Wert hat sich geändert.
        [one] 1 Wert hat sich geändert.
       *[other] { $changed } Werte haben sich geändert.
    } Jetzt halten die ehrlichen Knoten { $counts }.
narration-decided =
    { $count } von { $n } ehrlichen { $n ->
        [one] Knoten
       *[other] Knoten
    } { $count ->
        [one] hat
       *[other] haben
    } sich entschieden.

ending-violated = Verletzt: { $properties }.
ending-open = Noch offen: { $properties }.

narration-followed =
    Du siehst nur die Nachrichten an { INFLECT($node, "den") }. Bisher angekommen: { $count } von { $all }.

ending-rounds =
    { $rounds ->
        [one] 1 Runde
       *[other] { $rounds } Runden
    }
ending-votes =
    { $hasRounds ->
        [true] Alle korrekten Knoten sind sich nach { ending-rounds } einig: { $value }.
       *[false] Alle korrekten Knoten sind sich einig: { $value }.
    }
    .lost =
        In { $rounds } späteren { $rounds ->
            [one] Runde
           *[other] Runden
        } hielten einige von ihnen einen anderen Wert.
