## Space-time.

spacetime-title = Raum-Zeit-Diagramm mit einer Linie für jeden Knoten und einem Pfeil für jede
    Nachricht
spacetime-by = Zeit anzeigen in
spacetime-scale =
    .events = Ereignissen
    .rounds = Runden
    .time = Millisekunden
spacetime-zoom-in = Vergrößern
spacetime-zoom-out = Verkleinern
spacetime-whole = Der ganze Lauf
spacetime-keys = Mit den Pfeiltasten nach oben und unten wechselst du zwischen den Nachrichten, mit
    Plus und Minus zoomst du.
spacetime-each =
    { $seen } von { $all } { $all ->
        [one] Nachricht
       *[other] Nachrichten
    } angezeigt.
spacetime-uneven = Die Zeit ist nicht maßstabsgetreu.
spacetime-rejected = abgelehnt oder nicht zugestellt
spacetime-late = verloren oder zu spät
spacetime-too-many =
    Etwa { $seen } { $seen ->
        [one] Nachricht
       *[other] Nachrichten
    }, zu viele zum Zeichnen.
spacetime-zoom-advice = Zoome hinein, um Pfeile zu sehen.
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
    .missed = verpasst: Empfänger offline
    .rejected = ungültig
spacetime-lie = müsste { $held } sagen, sagt { $value }
spacetime-tally = gezählte Nachrichten, einschließlich der eigenen
    .short = gezählte Nachrichten
spacetime-epoch = Nummer ({ $epoch })
spacetime-block = wo und wann ein Block gefunden wurde
spacetime-quorum = Quorum
spacetime-round = Runde { $round }
spacetime-no-messages = Bei einem so großen Lauf werden nur die Werte der Knoten aufgezeichnet,
    nicht die Nachrichten.

spacetime-client = Client
spacetime-command = ein Befehl, von der Anfrage bis zur Antwort
    .short = Befehl
spacetime-violating = Teil der Verletzung
