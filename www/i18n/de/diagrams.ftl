## The execution graph.

graph-commander = B
graph-title = Ausführungsgraph: ein Pfeil für jedes Paar von Generälen und jede Runde
graph-caption =
    .labelled = { $sent } von { $all } Nachrichten gesendet. Jede Beschriftung zeigt Runde und Wert.
    .unlabelled =
        { $sent } von { $all } Nachrichten gesendet. Wähle einen General, um seine Pfeile zu beschriften.

## Space-time.

spacetime-title =
    Raum-Zeit: eine Linie je Knoten, ein Pfeil je Nachricht, die Zeit von oben nach unten
spacetime-by = Zeit zeigen in
spacetime-scale =
    .events = Ereignissen
    .rounds = Runden
    .time = Millisekunden
spacetime-zoom-in = Vergrößern
spacetime-zoom-out = Verkleinern
spacetime-whole = Der ganze Lauf
spacetime-keys = Auf und ab führen von Nachricht zu Nachricht. Plus und Minus ändern die Größe.
spacetime-each =
    { $seen } von { $all } { $all ->
        [one] Nachricht
       *[other] Nachrichten
    } gezeigt
spacetime-too-many =
    Etwa { $seen } { $seen ->
        [one] Nachricht
       *[other] Nachrichten
    }, zu viele zum Zeichnen. Vergrößere, um Pfeile zu sehen.
spacetime-lanes =
    Etwa { $seen } { $seen ->
        [one] Nachricht
       *[other] Nachrichten
    }, nicht gezeichnet: Es sind zu viele Knoten.
spacetime-failures =
    .lost = verloren
    .cut = zu spät
    .refused = ignoriert
    .missed = verpasst, Empfänger offline
    .rejected = nicht gültig
spacetime-lie = müsste { $held } sagen, sagt { $value }
spacetime-round = Runde { $round }

## The report tree.

tree-title = Der Baum der Nachrichten.
tree-legend =
    Eine Fahne ist eine Nachricht. Jeder Kreis ist die Mehrheit seiner Fahne und der Kreise rechts
    von ihm.
    .flat = Jeder Kreis ist eine Nachricht, mit der Nummer ihres Absenders. Jede ist eine Stimme.

## The table of payments.

table-title = Welcher Knoten hat welche Version?
table-show-legend = Was die Tabelle zeigt
table-show =
    .versions = Versionen
    .balances = Guthaben
    .stores = Zwei Knoten
table-stage-legend = Vor oder nach der Entscheidung
table-stage =
    .before = Zuerst erhalten
    .after = Nach der Entscheidung
table-legend =
    .versions =
        Wahr: Der Knoten hat dieselbe Version wie der Client. Falsch: Er hat eine andere Version.
        Leer: Er hat die Zahlung nicht.
    .balances =
        Wie viel Geld der Client nach jeder Zahlung noch hat, wenn die Versionen dieses Knotens
        stimmen.
    .stores = Die Zahlungen zweier Knoten in der Reihenfolge, in der sie ankamen.
table-after = Die Version, für die sich jeder Knoten entschieden hat.
table-caption = Knoten und Zahlungen: { $what }
table-peer = Knoten
table-falses = Falsch
table-record = Version des Clients
table-balance = Guthaben
table-sum-false = Falsch
table-sum-none = Keine
table-share = Keine, in Prozent
table-true = Wahr
table-false = Falsch
table-tampered = Falsch, gefälscht
table-empty = Keine
table-empty-key = noch keine
table-faulty = fehlerhaft
table-overdraft-mark = überzogen
table-totals =
    Von { $cells } Feldern { $falses ->
        [one] ist
       *[other] sind
    } { $falses } falsch und { $nones } leer.
table-page = { $what } { $from } bis { $to } von { $all }
table-items = Zahlungen
table-peers = Knoten
table-earlier = Vorige
table-later = Nächste
table-item = Zahlung { $name }, gemacht bei { $time }
table-version =
    Version { $version } zahlt { $diff }, neues Guthaben { $balance }{ $hasHash ->
        [true] , Hash { $hash }
       *[false] { "" }
    }{ $recorded ->
        [true] , die Version des Clients.
       *[false] .
    }
table-overdrawn = Überzogen.
table-one-version = Es gibt nur eine Version.
table-cell-holds =
    { $who } hat Version { $version } der Zahlung { $item } { $hasSender ->
        [true] von { $sender } bei { $since } bekommen.
       *[false] bei { $since } bekommen.
    } Das war { $delay }, nachdem der Client sie gemacht hatte.
table-cell-none = { $who } hat die Zahlung { $item } noch nicht.
table-cell-settled =
    { $who } hat sich bei { $since } für Version { $version } der Zahlung { $item } entschieden.
table-node = Knoten { $name }
table-left = Erster Knoten
table-right = Zweiter Knoten
table-store-of = Knoten { $name }
table-other-version = Version
table-missing = fehlt
table-elsewhere = Platz { $rank }
table-same = gleich
table-marks = Anderer Knoten
table-version-head = Version
table-since = Seit
table-stores-sum =
    Beide Knoten haben { $both } { $both ->
        [one] Zahlung
       *[other] Zahlungen
    }: { $versions } in verschiedenen Versionen, { $places } in anderer Reihenfolge. Nur einer von
    beiden hat { $missing } { $missing ->
        [one] Zahlung
       *[other] Zahlungen
    }.
table-balances =
    Für Knoten { $one } hat der Client noch { $left }, für Knoten { $other } { $same ->
        [true] ebenso viel.
       *[false] noch { $right }.
    }
table-empty-stores = Beide Knoten haben noch keine Zahlungen.
table-verdicts = Die Entscheidung über jede Zahlung
table-verdict-columns =
    .item = Zahlung
    .before = Zuerst erhalten
    .verdict = Entscheidung
table-verdict-sum =
    Die Knoten sind sich bei { $agreed } von { $all } { $all ->
        [one] Zahlung
       *[other] Zahlungen
    } einig, bei { $good } davon in der Version des Clients.{ $open ->
        [0] { "" }
       *[other] { " " }Über { $open } ist noch nicht entschieden.
    }
table-agreed =
    Alle { $count } haben sich für Version { $version } entschieden, { $recorded ->
        [true] die Version des Clients
       *[false] nicht für die Version des Clients
    }{ $heldBy ->
        [nobody] . Kein Knoten hatte diese Version vorher.
        [few] . Weniger Knoten hatten diese Version vorher.
       *[most] .
    }
table-split = Keine Übereinstimmung: { $counts }.
table-open =
    { $left } { $left ->
        [one] Knoten hat
       *[other] Knoten haben
    } sich noch nicht entschieden.
table-end-open =
    Keine Übereinstimmung: { $left } { $left ->
        [one] Knoten hat
       *[other] Knoten haben
    } sich nicht entschieden.
table-no-version = keine
