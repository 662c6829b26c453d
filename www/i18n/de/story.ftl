narration-running = Der Lauf wird berechnet…
narration-stopped = Du hast diesen Lauf angehalten. Du kannst ihn noch einmal starten.
narration-failed = Der Lauf konnte nicht angezeigt werden. Dein Szenario bleibt erhalten, du kannst
    es also noch einmal versuchen.
narration-invalid = Dieses Programm enthält einen Fehler. Behebe ihn im Tab „Code“ und führe es dann
    erneut aus.
narration-unreadable = Dieser Link enthält kein Szenario, das Bivouac öffnen kann.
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
story-inputs = Die ehrlichen Knoten hatten diese Anfangswerte: { $counts }.
story-moment =
    { $round ->
        [0] Start
       *[other] Runde { $round }
    }
story-begins = Der Lauf beginnt.
story-messages =
    Der ganze Lauf umfasst { $count ->
        [one] 1 Nachricht
       *[other] { $count } Nachrichten
    }.
story-followed = Du siehst nur die Nachrichten an { INFLECT($node, "den") }.
story-lie = { CAPITALIZE($node) } log: Er meldete { $value } statt { $held } an
    { INFLECT($peer, "den") }{ story-arrival }
story-arrival =
    { $outcome ->
        [delivered] {"."}
        [late] {"."} Die Nachricht kam zu spät an.
        [rejected] {"."}
       *[other] {"."} Die Nachricht kam nie an.
    }
story-more = Dasselbe geschieht mit demselben Absender und Empfänger noch { $count }-mal.
    .omitted =
        Der Verlauf lässt { $count ->
            [one] 1 weiteres Ereignis
           *[other] { $count } weitere Ereignisse
        } dieser Art aus.
    .lose = Im ganzen Lauf gehen { $count } Nachrichten verloren.
    .offline = Im ganzen Lauf geht { $count }-mal ein Knoten offline.
story-assumption =
    { $count ->
        [one] Dieser Lauf verletzt eine Annahme des Algorithmus:
       *[other] Dieser Lauf verletzt mehrere Annahmen des Algorithmus:
    }
    .recursive_rule = Die Generäle müssen nach der Regel von OM entscheiden, statt jede Nachricht zu zählen.
    .few_traitors =
        OM({ $m }) toleriert { $m ->
            [0] keinen Verräter
           *[other] höchstens { $m } Verräter
        }, aber { story-until-failure } gab es { $traitors } Verräter.
    .generals_for_traitors = Um { $traitors } Verräter zu tolerieren, sind mindestens { $needed }
        Generäle nötig.
    .generals_for_depth = Um { $traitors } Verräter zu tolerieren, braucht OM({ $m }) mindestens
        { $needed } Generäle.
    .crash = Ein ausgefallener General zählt als Verräter.
    .few_faulty = Höchstens f = { $f } Knoten dürfen fehlerhaft sein, aber { story-until-failure }
        waren es { $faulty }.
    .enough_nodes = Für f = { $f } sind mindestens { $needed } Knoten nötig.
    .derived_thresholds = Die Schwellenwerte müssen sich aus n und f ergeben, statt fest vorgegeben
        zu sein.
    .no_liars = Diese Variante toleriert nur Abstürze.
    .honest_majority = Ehrliche Miner müssen mehr als die Hälfte der Rechenleistung haben.
    .rare_forks = Forks müssen selten sein. Dazu darf es jeweils nur einen Gewinner geben, und der
        mittlere Abstand zweier Blöcke muss mindestens das Zehnfache der Nachrichtenlaufzeit
        betragen.
    .random_winners = Jeder Gewinner muss zufällig bestimmt werden.
    .timely_blocks = Jeder veröffentlichte Block muss alle ehrlichen Miner innerhalb eines
        Blockintervalls erreichen.
    .connected = Das Netz muss zusammenhängend bleiben, und keine Verbindung darf getrennt werden.
    .online = Kein Teilnehmer darf zeitweise offline sein.
    .no_loss = Keine Nachricht darf verloren gehen.
    .authentic = Keine Nachricht darf unterwegs geändert oder gefälscht werden.
    .in_round = Die Nachrichten loyaler Generäle müssen in ihrer Runde ankommen.
    .timely = Alle Nachrichten müssen vor dem Zeitlimit ankommen.
story-until-failure =
    { $hasFailed ->
        [true] bis zur Verletzung
       *[false] in diesem Lauf
    }
story-decided = Die ehrlichen Knoten haben sich so entschieden: { $counts }.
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
story-last-vote = Wenn die Knoten nacheinander abstimmen, zählt die letzte Stimme eines Nachbarn,
    bis eine neue ankommt. Ist der Nachbar dauerhaft ausgefallen oder abgeschnitten, zählt sie für
    immer.
