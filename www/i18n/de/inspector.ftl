inspector-no-run = Es gibt keinen Lauf, den die Seite zeigen kann.
inspector-run = Der ganze Lauf
inspector-hint =
    { $generals ->
        [true] Wähle einen General oder eine Nachricht aus, um Details zu sehen.
       *[false] Wähle einen Knoten oder eine Nachricht aus, um Details zu sehen.
    }
inspector-more-nodes = und { $count } weitere. Wähle einen in der Animation aus.
inspector-totals = Summen
inspector-all-messages =
    { $all ->
        [one] 1 Nachricht
       *[other] { $all } Nachrichten
    }
inspector-not-yet = noch nicht
inspector-nothing-yet = noch nichts
inspector-never = nie
inspector-logs = Logs der Knoten
    .entry = Eintrag
    .committed = festgeschrieben
    .empty = Noch kein Knoten hat einen Eintrag in seinem Log.

details-choice = Wessen Details gezeigt werden
details-role =
    .honest = Ehrlich
    .faulty = Fehlerhaft
    .crashed = Abgestürzt
    .client = Client, stimmt nicht ab
details-input = Begann mit
details-value = Hält
inspector-column =
    .general = General
    .peer = Knoten
inspector-neighbours = Nachbarn
    .some =
        { $count ->
            [0] niemand
           *[other] { $names } (insgesamt { $count })
        }
inspector-decision = Entscheidung
    .round = Runde { $round }
inspector-state = Zustand und Timer
    .truncated = Dieser Lauf ist zu lang, um die Zustände bis hierher aufzuzeichnen.
inspector-timer = Timer „{ $name }“
    .due = läuft ab in { $ms } ms
inspector-latest = Letzte Nachrichten
    .more =
        { $count ->
            [one] und 1 frühere Nachricht
           *[other] und { $count } frühere Nachrichten
        }

inspector-message =
    .round = Nachricht in Runde { $round }
    .phase =
        { $phase ->
            [1] Nachricht in Runde { $round }, Phase 1: Werte
           *[2] Nachricht in Runde { $round }, Phase 2: Vorschläge
        }
    .kind = Art
    .value = Sagt
    .held = Müsste sagen
    .lie = Eine Lüge: müsste { $held } sagen, sagt { $value }.
    .honest = Keine Lüge.
    .truncated = Dieser Lauf ist zu lang, um die Felder aller Nachrichten aufzuzeichnen.
    .size = Größe
inspector-times = Ihre Zeiten
    .queued = Bereit zum Senden
    .departed = Gesendet
    .arrived = Angekommen
    .handled = Gelesen
inspector-outcome =
    .in-transit = Sie ist unterwegs { INFLECT($to, "zu") }.
    .unread = Sie ist angekommen. { CAPITALIZE($to) } hat sie noch nicht gelesen.
    .delivered = Sie wurde zugestellt.
    .lost = Sie ging unterwegs verloren.
    .withheld = Sie wurde nie gesendet: Ihr Absender schweigt.
    .cut = Der Lauf endete, bevor sie ankam.
    .refused = { CAPITALIZE($to) } ist nicht mit dem Absender verbunden und hat sie ignoriert.
    .missed = { CAPITALIZE($to) } war offline und hat sie verpasst.
    .rejected = { CAPITALIZE($to) } hat sie abgelehnt, weil sie nicht gültig ist.
    .pending = Sie war noch unterwegs, als der Lauf endete.

inspector-generals =
    .heard = Gehört
    .flat = Zählung
    .recursive = OM
    .decides = Entscheidet
    .plan = Gemeinsame Entscheidung
    .no-plan = keine
    .commands = gibt den Befehl
    .order =
        { $commander ->
            [true] Der Befehl
           *[false] Vom Befehlshaber gehört
        }
    .relayed = Den anderen gesagt
    .mixed = verschiedene Werte
inspector-majority = Wenn er jetzt entschiede
    .flat = Jede Nachricht
    .none = Es gibt noch keine Nachricht, die man zählen kann.
    .help =
        Wenn jede Nachricht als Stimme zählt, gibt es { $a ->
            [one] 1 Stimme
           *[other] { $a } Stimmen
        } für { $attack } und { $r } für { $retreat }. OM gibt jedem General eine
        Stimme, egal wie oft eine Nachricht weitergegeben wird.

inspector-predicted = Eine Formel liefert dieses Ergebnis. Es wurde keine Nachricht gesendet.
    .lemma =
        Es wurde keine Nachricht gesendet. Nur { $paths ->
            [one] 1 Pfad von { $all } kann
           *[other] { $paths } Pfade von { $all } können
        } ändern, wie die loyalen Generäle entscheiden (Lemma 1). Darum kann die
        Seite das Ergebnis berechnen.

inspector-votes =
    .values = Werte der ehrlichen Knoten
    .rounds = Beendete Runden
    .tosses = Geworfene Münzen
    .changes = Hat den Wert gewechselt
    .times =
        { $count ->
            [0] nie
           *[other] { $count }-mal
        }
inspector-received = Zuletzt gehört
    .phase = { inspector-all-messages } aus Runde { $round }, Phase { $phase }
    .neighbours = jeweils die letzte Nachricht von { $all } Nachbarn

inspector-hops =
    { $hop ->
        [one] 1 Hop
       *[other] { $hop } Hops
    }
inspector-network =
    .online = Online
    .offline = Offline
    .made = Gemachte Zahlungen
    .coverage = Bekommene Zahlungen
    .mined = Geschürfte Blöcke
    .height = Länge der Kette
    .head =
        { $height } { $height ->
            [one] Block
           *[other] Blöcke
        }
    .merchant = Händler
    .status = Zustand
    .outage =
        { $ends ->
            [true] offline seit { $from }, wieder online bei { $to }
           *[false] offline seit { $from }
        }
    .outages = War offline
    .downtime =
        { $count ->
            [0] nie
           *[other] { $count }-mal, insgesamt { $time }
        }
inspector-item = Zahlung { $item }
    .label = Zahlung
    .client = Gemacht von
    .time = Gemacht bei
    .record = Version des Clients
    .amount =
        { $overdrawn ->
            [true] zahlt { $diff }, überzieht um { $balance }
           *[false] zahlt { $diff }, neues Guthaben { $balance }
        }
    .holders = Bekommen von
    .count = { $count } von { narration-peers }
    .arrivals = Wer sie wann bekommen hat
    .arrival = { CAPITALIZE($node) } · nach { $time } · { inspector-hops }
inspector-type-hello = Ein Hello: öffnet eine Verbindung
inspector-type-ping = Ein Ping: Bist du online?
inspector-type-pong = Ein Pong: die Antwort auf einen Ping
inspector-type-bye = Eine Abmeldung: beendet eine Verbindung
inspector-type-item = Eine Zahlung
inspector-type-known = Eine Liste der Zahlungen, die der Absender hat
inspector-type-news = Eine Liste von Zahlungen, die der Empfänger nicht hat
inspector-type-request = Eine Anfrage nach Zahlungen
inspector-type-response = Eine Antwort mit Zahlungen
inspector-type-block = Ein Block
inspector-type-block_request = Eine Anfrage nach einem Block
