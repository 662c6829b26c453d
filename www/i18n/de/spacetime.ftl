## Space-time.

spacetime-title = Raum-Zeit: eine Linie je Knoten und ein Pfeil je Nachricht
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
    } gezeigt.
spacetime-uneven = Die Zeit ist nicht maßstabsgetreu.
spacetime-rejected = abgelehnt oder nicht zugestellt
spacetime-late = verloren oder zu spät
spacetime-too-many =
    Etwa { $seen } { $seen ->
        [one] Nachricht
       *[other] Nachrichten
    }, zu viele zum Zeichnen.
spacetime-zoom-advice = Vergrößere, um Pfeile zu sehen.
spacetime-lanes =
    Etwa { $seen } { $seen ->
        [one] Nachricht
       *[other] Nachrichten
    }, nicht gezeichnet: Es sind zu viele Knoten.
spacetime-failures =
    .lost = verloren
    .cut = zu spät
    .late = { stage-late }
    .refused = ignoriert
    .missed = verpasst, Empfänger offline
    .rejected = nicht gültig
spacetime-lie = müsste { $held } sagen, sagt { $value }
spacetime-tally = gezählte Nachrichten, eigene eingeschlossen
    .short = gezählte Nachrichten
spacetime-epoch = Nummer von { $epoch }
spacetime-block = ein Block, wo und wann er gefunden wird
spacetime-quorum = genug
spacetime-round = Runde { $round }
spacetime-no-messages =
    Ein so großer Lauf zeichnet nur die Werte der Knoten auf, keine Nachrichten.
spacetime-decided = hat { $value } entschieden

spacetime-client = Client
spacetime-command = ein Befehl, von der Anfrage bis zur Antwort
    .short = Befehl
spacetime-violating = Teil der Verletzung
