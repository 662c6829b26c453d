## The slider and its buttons

timeline-slider = Time
    .duration = { $now } ms of { $end } ms
timeline-round =
    { $isShort ->
        [true] Round { $round }
       *[false] Round { $round } of { $rounds }
    }
timeline-previous = Previous event
timeline-play = Play
timeline-pause = Pause
timeline-end = To the end
timeline-next = Next event
timeline-speed = Speed
    .option = { $speed }×
