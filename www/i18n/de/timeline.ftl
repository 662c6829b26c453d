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
