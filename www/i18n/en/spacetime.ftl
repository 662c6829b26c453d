## Space-time.

spacetime-title = Space-time: one line for each node, and one arrow for each message
spacetime-by = Show time in
spacetime-scale =
    .events = events
    .rounds = rounds
    .time = milliseconds
spacetime-zoom-in = Zoom in
spacetime-zoom-out = Zoom out
spacetime-whole = The whole run
spacetime-keys = Up and down go from message to message. Plus and minus change the size.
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
    .missed = missed, its receiver is offline
    .rejected = not valid
spacetime-lie = should say { $held }, says { $value }
spacetime-tally = messages that a node has counted, its own included
    .short = messages counted
spacetime-epoch = number of the { $epoch }
spacetime-block = a block, where and when it is mined
spacetime-quorum = enough
spacetime-round = round { $round }
spacetime-no-messages = So large a run records only the values of the nodes, and no messages.
spacetime-decided = has decided { $value }

spacetime-client = client
spacetime-command = a command, from its request to its answer
    .short = command
spacetime-violating = part of the violation
