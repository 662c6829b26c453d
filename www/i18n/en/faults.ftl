## The menus that edit the fault schedule. $node and $peer are names of nodes.

fault-no-proposal = no proposal
fault-to-all = To all
fault-lies = Choose what it says, from the start
    .round = Round
fault-more = More changes
fault-label =
    .cut = End its connection to
    .request = Request with a command of your own
    .alter = Let it say
    .delay = Delay it by
    .literal = Value in Python
fault-in-transit = Messages on their way
    .more = and { $count } more
fault-timeouts = Let a timer expire now
fault-title = Change this run
fault-remove = Undo
fault-list = Changes in this run
fault-deselect = Clear the selection
pick-split = Split off…
    .hint = { CAPITALIZE($nodes) }. Pick more nodes (keys: arrows and Enter).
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
    .crash = Stop it until it is restarted
    .restart = Restart it now
    .heal = Restore all connections
    .timeout = Fire its next timer
    .win = Let it mine an extra block
    .publish = Let it send out its secret chain
    .request = Let a client send it a new command
    .drop = It never arrives
    .duplicate = It arrives twice
fault-add =
    .request = Send
    .cut = End
    .delay = Delay
    .alter = Alter
fault-note =
    .start = from the start
    .now = now
    .sent = when sent
    .over = run is over
    .no-timer = has no timer
    .no-change = changes nothing
fault-make =
    .faulty = Make it faulty
    .honest = Make it honest
fault-applied =
    .drop = You let this message be lost.
    .duplicate = This is a copy. Its sender sent the message only once.
    .inject = This message was injected. The algorithm did not send it.
    .delay = You delayed this message.
    .alter = You changed this message. Its sender did not lie.
fault-edited =
    .corrupt = { CAPITALIZE($node) } becomes faulty
    .restore = { CAPITALIZE($node) } becomes honest
    .crash = { CAPITALIZE($node) } crashes
    .restart = { CAPITALIZE($node) } restarts
    .isolate =
        { CAPITALIZE($nodes) } { $count ->
            [one] is
           *[other] are
        } separated from all others
    .heal = All connections work again
    .timeout = A timer of { $node } fires
    .request = { CAPITALIZE($node) } gets a request
    .cut = No connection between { $node } and { $peer }
    .input =
        { $count ->
            [one] { CAPITALIZE($node) } starts
           *[other] { $count } painted nodes start
        } with { $value }
    .drop = Message from { $node } to { $peer } lost
    .duplicate = Message from { $node } to { $peer } duplicated
    .delay = Message from { $node } to { $peer } delayed by { $ms } ms
    .alter = Message from { $node } to { $peer } says { $value }
    .say = New messages of { $node }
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
