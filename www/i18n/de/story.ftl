narration-running = Der Lauf wird berechnet…
narration-stopped = Du hast diesen Lauf angehalten. Du kannst ihn noch einmal starten.
narration-failed =
    Der Lauf konnte nicht gezeigt werden. Dein Szenario bleibt erhalten. Du kannst es noch einmal
    versuchen.
narration-invalid = Dieses Programm hat einen Fehler. Korrigiere ihn im Tab Code und starte es.
narration-unreadable =
    Dieser Link enthält kein Szenario, das die Seite öffnen kann.
narration-replay = Im Schnelldurchlauf zum neuen Ergebnis…
narration-question = Der Lauf ist bereit. Beantworte die Frage, um ihn zu sehen.
narration-progress = { $sent } von { details-all-messages } gesendet
    .open = { details-all-messages } gesendet
    .layout = Das Netz wird angeordnet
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
story-inputs = Die ehrlichen Knoten fingen mit { $counts } an.
story-moment =
    { $round ->
        [0] Start
       *[other] Runde { $round }
    }
story-begins = Der Lauf beginnt.
story-messages =
    Der ganze Lauf hat { $count ->
        [one] 1 Nachricht
       *[other] { $count } Nachrichten
    }.
story-followed = Du siehst nur die Nachrichten an { INFLECT($node, "den") }.
story-lie = { CAPITALIZE($node) } log: Er sagte { INFLECT($peer, "dem") } { $value } statt { $held }{ story-arrival }
story-arrival =
    { $outcome ->
        [delivered] {"."}
        [late] , aber zu spät.
        [rejected] {"."}
       *[other] , was nie ankam.
    }
story-more = Dasselbe geschieht zwischen ihnen noch { $count }-mal.
    .omitted = Von dieser Art fehlen hier noch { $count }.
    .lose = Im ganzen Lauf gehen { $count } Nachrichten verloren.
    .offline = Im ganzen Lauf geht { $count }-mal ein Knoten offline.
story-assumption =
    { $count ->
        [one] Nicht erfüllte Annahme:
       *[other] Nicht erfüllte Annahmen:
    }
    .recursive_rule = Die Generäle müssen nach der Regel von OM entscheiden, statt jede Nachricht zu zählen.
    .few_traitors =
        OM({ $m }) verträgt { $m ->
            [0] keinen Verräter
           *[other] höchstens { $m } Verräter
        }, aber dieser Lauf kommt auf { $traitors }.
    .generals_for_traitors =
        { $traitors ->
            [one] 1 Verräter erfordert
           *[other] { $traitors } Verräter erfordern
        } mindestens { $needed } Generäle.
    .generals_for_depth = Gegen { $traitors } Verräter braucht OM({ $m }) mindestens { $needed } Generäle.
    .crash = Ein ausgefallener General zählt als Verräter.
    .few_faulty = Höchstens f = { $f } Knoten dürfen fehlerhaft sein, aber dieser Lauf kommt auf { $faulty }.
    .enough_nodes = f = { $f } braucht mindestens { $needed } Knoten.
    .derived_thresholds = Die Schwellen müssen aus n und f folgen, statt feste Zahlen zu sein.
    .no_liars = Diese Variante verträgt nur Abstürze.
    .honest_majority = Ehrliche Miner müssen mehr als die Hälfte der Rechenleistung haben.
    .rare_forks =
        Forks müssen selten sein, mit nur einem Gewinner zugleich und im Mittel zehn Laufzeiten einer
        Nachricht zwischen zwei Blöcken.
    .random_winners = Der Zufall muss jeden Gewinner bestimmen.
    .timely_blocks =
        Jeder öffentliche Block muss alle ehrlichen Miner innerhalb der Zeit für einen Block erreichen.
    .connected = Keine Verbindung darf fehlen oder getrennt sein.
    .online = Niemand darf zeitweise offline sein.
    .no_loss = Keine Nachricht darf verloren gehen.
    .authentic = Keine Nachricht darf unterwegs geändert oder gefälscht werden.
    .in_round = Die Nachrichten loyaler Generäle müssen in ihrer Runde ankommen.
    .timely = Alle Nachrichten müssen vor dem Zeitlimit ankommen.
story-decided = Die ehrlichen Knoten haben sich entschieden: { $counts }.
story-over = Der Lauf ist zu Ende.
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
story-last-vote =
    Stimmen die Knoten nacheinander ab, gilt die letzte Stimme eines Nachbarn, bis eine neue ankommt:
    für immer, wenn er ausgefallen oder abgeschnitten bleibt.
