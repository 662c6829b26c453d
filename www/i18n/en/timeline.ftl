## The slider and its buttons

timeline-slider = Time
    .duration = { $now } ms of { $end } ms
timeline-start = To the start
timeline-previous = Previous event
timeline-play = Play
timeline-pause = Pause
timeline-next = Next event
timeline-end = To the end
timeline-speed = Speed
    .option = { $speed }×
