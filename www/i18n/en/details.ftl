## A node.

details-choice = Whose details to show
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
            [0] nobody
           *[other] { $names } ({ $count } in all)
        }
details-state = State and timers
    .truncated = This run is too long to record the states up to this moment.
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
    .lie = A lie: should say { $held }, says { $value }.
    .altered = It was changed on its way. Its sender said { $held }.
    .injected = It was injected: the algorithm did not send it.
    .truncated = This run is too long to record the fields of all messages.
details-times = Its times
    .queued = Ready to send
    .departed = Sent
    .arrived = Arrived
    .handled = Read
details-outcome =
    .unsent = It has not set out yet.
    .in-transit = It is on its way to { $to }.
    .unread = It has arrived. { CAPITALIZE($to) } has not read it yet.
    .late = That message came too late, and did not count.
    .delivered = It was delivered.
    .lost = It was lost.
    .withheld = It was never sent: its sender is silent.
    .cut = The run ended before it was delivered.
    .refused = { CAPITALIZE($to) } is not connected to the sender and ignored it.
    .missed = { CAPITALIZE($to) } was offline and missed it.
    .rejected = { CAPITALIZE($to) } rejected it, because it is not valid.
    .pending = It was still on its way when the run ended.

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
reason-altered = What it got from { $who } was changed or forged on its way.
reason-input = It has started with { $value }.
reason-undecided = It has not decided.
reason-faulty = It is faulty, so its value does not count, and it may tell others something else.
reason-crashed = It has crashed, and does nothing now.
reason-program =
    .decides = It has decided { $value } at { $time }.
    .takes = It has taken the value { $value } at { $time }.
    .cause = The cause: { $event }
    .timer = Its timer “{ $name }” fired at that moment.
details-conflict = The commander has sent two different orders.
details-all-messages =
    { $all ->
        [one] 1 message
       *[other] { $all } messages
    }
