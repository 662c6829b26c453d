## The menus that edit the fault schedule. $node and $peer are names of nodes.

fault-no-proposal = no proposal
fault-to-all = To all
fault-lies = Choose what it says during the whole run
    .round = Round
fault-more = More changes
fault-label =
    .cut = Cut its connection to
    .request = Send your own command
    .alter = Change to
    .delay = Delay it by
    .literal = New value (Python)
fault-in-transit = Messages in transit
    .more = and { $count } more
fault-timeouts = Fire a timer now
fault-title = Change this run
fault-remove = Undo
fault-list = Changes in this run
fault-deselect = Clear the selection
pick-split = Split off…
    .hint = Selected: { $nodes }. To add more nodes, press them or use the arrow keys and Enter.
    .done = Split off
fault-action =
    .crash = Crash
    .restart = Restart
    .timeout = Time out
    .win = Win a block
    .publish = Publish
    .heal = Heal
    .request = Request
    .drop = Lose it
    .duplicate = Duplicate it
fault-tooltip =
    .crash = Stop this node until it is restarted
    .restart = Restart this node now
    .heal = Restore all connections
    .timeout = Fire this node’s next timer now
    .win = Make this miner find a block
    .publish = Make this miner publish its secret chain
    .request = Send this node a new command from a client
    .drop = Prevent this message from arriving
    .duplicate = Deliver this message twice
fault-add =
    .request = Send
    .cut = Cut
    .delay = Delay
    .alter = Alter
fault-note =
    .rival = at the latest block
    .start = from the start
    .all-liars = affects all liars
    .now = now
    .sent = when sent
    .over = run is over
    .no-timer = no timer set
    .no-change = no effect
fault-make =
    .faulty = Make it faulty
    .honest = Make it honest
fault-applied =
    .drop = This message was dropped on purpose.
    .duplicate = This is a copy. The original message was sent only once.
    .inject = This message was injected. The algorithm did not send it.
    .delay = This message was delayed on purpose.
    .alter = This message was changed on purpose.
fault-edited =
    .corrupt = { CAPITALIZE($node) } becomes faulty
    .restore = { CAPITALIZE($node) } becomes honest
    .crash = { CAPITALIZE($node) } crashes
    .restart = { CAPITALIZE($node) } restarts
    .isolate =
        { CAPITALIZE($nodes) } { $count ->
            [one] is
           *[other] are
        } separated from the other nodes
    .heal = All connections are restored
    .timeout = A timer on { $node } fires
    .request = { CAPITALIZE($node) } receives a request
    .cut = Connection between { $node } and { $peer } cut
    .input =
        { $count ->
            [one] { CAPITALIZE($node) } starts
           *[other] { $count } painted nodes start
        } with { $value }
    .drop = Message from { $node } to { $peer } lost
    .duplicate = Message from { $node } to { $peer } duplicated
    .delay = Message from { $node } to { $peer } delayed by { $ms } ms
    .alter = Message from { $node } to { $peer } changed to { $value }
    .say = Messages from { $node } changed
    .remove = One change undone
    .edges = Edges changed between { $node } and { $nodes }
fault-subject =
    .order = The order
    .said = What it claims { $node } said
    .report = What it claims { $node } heard from { $from }
    .relayed = What it claims { $node } heard ({ $from })
    .round = Round { $round }
    .phase = Round { $round }, phase { $phase }
fault-direction =
    .to = to { $node }
    .from = from { $node }
fault-at =
    { $ms ->
        [0] { $event }, from the start
       *[other] { $event }, at { $ms } ms
    }
    .round = { $event }, in round { $round }
