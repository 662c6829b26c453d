## The slider and its buttons

timeline-slider = Time
    .ticks = tick { $now } of { $end }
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
timeline-phase =
    .gossip = Gossip
    .lottery = Blockchain
    .program = Your own algorithm
    .majority = Majority of all nodes
    .neighbours = Majority of neighbours
    .benor = Ben-Or’s algorithm
    .om = Oral messages
timeline-mark =
    .first-lie = first lie
    .first-silence = first missing message
    .first-decision = first decision
    .first-wrong-decision = first wrong decision
    .last-decision = last decision
    .first-unanimous = all hold the same value
    .first-item = first payment
    .first-tampered = first forged payment
    .first-crash = first node offline
    .partition_start = network split
    .partition_end = network connected
    .first-block = first block
    .first-reorganise = first reorganisation
    .first-confirm = first final payment
    .ship = goods delivered
    .first-reverse = first reversal
