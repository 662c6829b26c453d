## The slider and its buttons

timeline-slider = Zeit
    .duration = { $now } ms von { $end } ms
timeline-round =
    { $isShort ->
        [true] Runde { $round }
       *[false] Runde { $round } von { $rounds }
    }
timeline-previous = Voriges Ereignis
timeline-play = Abspielen
timeline-pause = Pause
timeline-end = Zum Ende
timeline-next = Nächstes Ereignis
timeline-speed = Tempo
    .option = { $speed }×
