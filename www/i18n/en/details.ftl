## A node.

details-choice = Node to show details for
    .number = Node
    .named = { CAPITALIZE($node) }, id
details-role =
    .honest = Honest
    .faulty = Faulty
    .crashed = Crashed
    .client = Client, does not vote
details-neighbours = Neighbours
    .some =
        { $count ->
            [0] none
           *[other] { $names } ({ $count } in total)
        }
details-state = State and timers
    .truncated = This run is so long that the states were not recorded up to this point.
details-timer = Timer “{ $name }”
    .due = fires in { $ms } ms

## A message.

details-message =
    .round = Message in round { $round }
    .phase =
        { $phase ->
            [1] Message in round { $round }, phase 1: values
           *[2] Message in round { $round }, phase 2: proposals
        }
    .kind = Kind
    .value = Says
    .lie = This is a lie: it says { $value } instead of { $held }.
    .altered = This message was changed in transit. It originally said { $held }.
    .injected = This message was injected, not sent by the algorithm.
    .truncated = This run is so long that the fields of some messages were not recorded.
details-times = Timing
    .queued = Ready to send
    .departed = Sent
    .arrived = Arrived
    .handled = Read
details-outcome =
    .unsent = The message has not been sent yet.
    .in-transit = The message is on its way to { $to }.
    .dropped = The message will not reach { $to }.
    .unread = The message has arrived, but { $to } has not read it yet.
    .late = The message arrived too late to be counted.
    .delivered = The message was delivered.
    .lost = The message was lost.
    .withheld = The message was never sent, because the sender stayed silent.
    .cut = The run ended before the message was delivered.
    .refused = { CAPITALIZE($to) } ignored the message, because it is not connected to the sender.
    .missed = { CAPITALIZE($to) } was offline and missed the message.
    .rejected = { CAPITALIZE($to) } rejected the message as invalid.
    .pending = The message was still on its way when the run ended.

## Why a node has its value. $who names one node or several.

reason-says =
    { $who } { $count ->
        [one] says
       *[other] say
    } { $value }
reason-lies =
    { CAPITALIZE($who) } { $count ->
        [one] has
       *[other] have
    } lied to it.
reason-altered = What it received from { $who } was changed or forged in transit.
reason-input = Its initial value is { $value }.
reason-undecided = It has not decided.
reason-faulty = This node is faulty, so its value does not count. It may tell the other nodes
    something different.
reason-crashed = It has crashed and is no longer running.
reason-program =
    .decides = It decided { $value } at { $time }.
    .takes = It adopted the value { $value } at { $time }.
    .cause = This was triggered by the following event: { $event }
    .timer = Its timer “{ $name }” fired at that moment.
details-conflict = The commander has sent different orders.
details-all-messages =
    { $all ->
        [one] 1 message
       *[other] { $all } messages
    }
