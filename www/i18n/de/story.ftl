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
narration-long = Das kann einige Sekunden dauern und viel Speicher brauchen.

story-participants = Es gibt { $n } Knoten.
story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] ist
       *[other] sind
    } fehlerhaft.
story-honest =
    { $hasCrash ->
        [true] korrekt
       *[false] ehrlich
    }
story-inputs = Die { story-honest }en Knoten begannen mit { $counts }.
story-moment =
    { $round ->
        [0] Start
       *[other] Runde { $round }
    }
story-followed = Du siehst nur die Nachrichten an { INFLECT($node, "den") }.
story-lie = { CAPITALIZE($node) } log: Er sagte { INFLECT($peer, "dem") } { $value } statt { $held }.
story-last-decision = Auch { $node } entschied sich.
story-assumption =
    { $count ->
        [one] Der Lauf verletzte die Annahme
       *[other] Der Lauf verletzte die Annahmen
    } „{ $list }“.
    .recursive_rule = die Generäle entscheiden nach der Regel von OM
    .few_traitors =
        { $m ->
            [0] kein Verräter
           *[other] höchstens { $m } Verräter unter mindestens { $n } Generälen
        }{ $hasChanged ->
            [true] {" "}(auch wer ausfällt oder überläuft, zählt)
           *[false] {""}
        }
    .few_faulty = höchstens f = { $f } Knoten sind fehlerhaft
    .honest_majority = der Angreifer hat weniger als die Hälfte der Rechenleistung
    .rare_forks = ein Block erreicht meist alle, bevor der nächste entsteht
    .no_liars = es gibt keinen Lügner
    .connected = keine Verbindung fehlt oder ist getrennt
    .online = niemand ist offline
    .no_loss = keine Nachricht geht verloren
    .authentic = keine Nachricht wird unterwegs geändert oder gefälscht
    .timely = alle Nachrichten kommen rechtzeitig an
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
        [true] Alle { story-honest }en Knoten waren sich nach { story-rounds } einig: { $value }.
       *[false] Alle { story-honest }en Knoten sind sich einig: { $value }.
    }
    .lost =
        In { $rounds } späteren { $rounds ->
            [one] Runde
           *[other] Runden
        } hielten einige von ihnen einen anderen Wert.
