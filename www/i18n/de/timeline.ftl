## The slider and its buttons

timeline-slider = Zeit
    .duration = { $now } ms von { $end } ms
timeline-start = Zum Anfang
timeline-previous = Voriges Ereignis
timeline-play = Abspielen
timeline-pause = Pause
timeline-next = Nächstes Ereignis
timeline-end = Zum Ende
timeline-speed = Tempo
    .option = { $speed }×

## Labels under the slider

timeline-round = Runde { $round }
timeline-mark =
    .first-lie = erste Lüge
    .first-silence = erste fehlende Nachricht
    .first-decision = erste Entscheidung
    .first-wrong-decision = erste falsche Entscheidung
    .last-decision = letzte Entscheidung
    .first-unanimous = alle halten denselben Wert
