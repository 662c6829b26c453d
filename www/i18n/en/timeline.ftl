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

## Labels under the slider

timeline-round = round { $round }
timeline-mark =
    .first-lie = first lie
    .first-silence = first missing message
    .first-decision = first decision
    .first-wrong-decision = first wrong decision
    .last-decision = last decision
    .first-unanimous = all hold the same value
