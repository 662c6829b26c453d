## Space-time.

spacetime-title = Space-time diagram, with a line for each node and an arrow for each message
spacetime-by = Show time in
spacetime-scale =
    .events = events
    .rounds = rounds
    .time = milliseconds
spacetime-zoom-in = Zoom in
spacetime-zoom-out = Zoom out
spacetime-whole = The whole run
spacetime-keys = Use the up and down arrow keys to move between messages, and plus and minus to
    zoom.
spacetime-each =
    { $seen } of { $all } { $all ->
        [one] message
       *[other] messages
    } shown.
spacetime-uneven = Time is not to scale.
spacetime-rejected = rejected or not delivered
spacetime-late = lost or too late
spacetime-too-many =
    About { $seen } { $seen ->
        [one] message
       *[other] messages
    }, too many to draw.
spacetime-zoom-advice = Zoom in to see arrows.
spacetime-lanes =
    About { $seen } { $seen ->
        [one] message
       *[other] messages
    }, not drawn: there are too many nodes.
spacetime-failures =
    .lost = lost
    .cut = too late
    .late = { stage-late }
    .refused = ignored
    .missed = missed: receiver offline
    .rejected = invalid
spacetime-lie = should say { $held }, says { $value }
spacetime-tally = messages counted by a node, including its own
    .short = messages counted
spacetime-epoch = { $epoch } number
spacetime-block = where and when a block was mined
spacetime-quorum = quorum
spacetime-round = round { $round }
spacetime-no-messages = For a run this large, only the nodes’ values are recorded, not the messages.

spacetime-client = client
spacetime-command = a command, from request to reply
    .short = command
spacetime-violating = part of the violation
