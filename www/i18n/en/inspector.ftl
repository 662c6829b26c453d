## The run.

inspector-no-run = There is no run to show.
inspector-run = The whole run
inspector-hint =
    { $generals ->
        [true] Select a general or a message to see its details.
       *[false] Select a node or a message to see its details.
    }
inspector-more-nodes = and { $count } more. Select one in the animation.
inspector-totals = Totals
inspector-all-messages =
    { $all ->
        [one] 1 message
       *[other] { $all } messages
    }
inspector-not-yet = not yet
inspector-nothing-yet = nothing yet
inspector-never = never
inspector-logs = Logs of the nodes
    .entry = Entry
    .committed = committed
    .empty = No node has an entry in its log yet.

## A node.

details-choice = Whose details to show
details-role =
    .honest = Honest
    .faulty = Faulty
    .crashed = Crashed
    .client = Client, does not vote
details-input = Started with
details-value = Holds
inspector-column =
    .general = General
    .peer = Node
inspector-neighbours = Neighbours
    .some =
        { $count ->
            [0] nobody
           *[other] { $names } ({ $count } in all)
        }
inspector-decision = Decision
    .round = round { $round }
inspector-state = State and timers
    .truncated = This run is too long to record the states up to this moment.
inspector-timer = Timer “{ $name }”
    .due = fires in { $ms } ms
inspector-latest = Latest messages
    .more =
        { $count ->
            [one] and 1 earlier message
           *[other] and { $count } earlier messages
        }

## A message.

inspector-message =
    .round = Message in round { $round }
    .phase =
        { $phase ->
            [1] Message in round { $round }, phase 1: values
           *[2] Message in round { $round }, phase 2: proposals
        }
    .kind = Kind
    .value = Says
    .held = Should say
    .lie = A lie: should say { $held }, says { $value }.
    .honest = No lie.
    .truncated = This run is too long to record the fields of all messages.
    .size = Size
inspector-times = Its times
    .queued = Ready to send
    .departed = Sent
    .arrived = Arrived
    .handled = Read
inspector-outcome =
    .in-transit = It is on its way to { $to }.
    .unread = It has arrived. { CAPITALIZE($to) } has not read it yet.
    .delivered = It was delivered.
    .lost = It was lost on the way.
    .withheld = It was never sent: its sender is silent.
    .cut = The run ended before it arrived.
    .refused = { CAPITALIZE($to) } is not connected to the sender and ignored it.
    .missed = { CAPITALIZE($to) } was offline and missed it.
    .rejected = { CAPITALIZE($to) } rejected it, because it is not valid.
    .pending = It was still on its way when the run ended.

## Generals.

inspector-generals =
    .heard = Heard
    .flat = Count
    .recursive = OM
    .decides = Decides
    .plan = Common decision
    .no-plan = none
    .commands = gives the order
    .order =
        { $commander ->
            [true] The order
           *[false] Heard from the commander
        }
    .relayed = Told the others
    .mixed = different values
inspector-majority = If it decided now
    .flat = Every message
    .none = There is no message to count yet.
    .help =
        If every message counts as a vote, there { $a ->
            [one] is 1 vote
           *[other] are { $a } votes
        } for { $attack } and { $r } for { $retreat }. OM gives each general one
        vote, however often a message is passed on.

## A run of generals that is too large to simulate.

inspector-predicted = A formula gives this result. No message was sent.
    .lemma =
        No message was sent. Only { $paths } { $paths ->
            [one] path
           *[other] paths
        } of { $all } can change what the loyal generals decide (Lemma 1). So the
        page can compute the result.

## Votes.

inspector-votes =
    .values = Values of the honest nodes
    .rounds = Finished rounds
    .tosses = Coins tossed
    .changes = Changed its value
    .times =
        { $count ->
            [0] never
            [one] 1 time
           *[other] { $count } times
        }
inspector-received = Heard last
    .phase = { inspector-all-messages } of round { $round }, phase { $phase }
    .neighbours =
        { $all ->
            [one] the last message from 1 neighbour
           *[other] the last message from each of { $all } neighbours
        }

## Gossip and blockchains.

inspector-hops =
    { $hop ->
        [one] 1 hop
       *[other] { $hop } hops
    }
inspector-network =
    .online = Online
    .offline = Offline
    .made = Payments made
    .coverage = Payments received
    .mined = Blocks mined
    .height = Length of the chain
    .head =
        { $height } { $height ->
            [one] block
           *[other] blocks
        }
    .merchant = merchant
    .status = State
    .outage =
        { $ends ->
            [true] offline since { $from }, online again at { $to }
           *[false] offline since { $from }
        }
    .outages = Was offline
    .downtime =
        { $count ->
            [0] never
            [one] 1 time, { $time } in all
           *[other] { $count } times, { $time } in all
        }
inspector-item = Payment { $item }
    .label = Payment
    .client = Made by
    .time = Made at
    .record = Client’s version
    .amount =
        { $overdrawn ->
            [true] pays { $diff }, overdraft of { $balance }
           *[false] pays { $diff }, new balance { $balance }
        }
    .holders = Received by
    .count = { $count } of { narration-peers }
    .arrivals = Who received it when
    .arrival = { CAPITALIZE($node) } · after { $time } · { inspector-hops }
inspector-type-hello = A hello: it opens a connection
inspector-type-ping = A ping: are you online?
inspector-type-pong = A pong: the answer to a ping
inspector-type-bye = A goodbye: it ends a connection
inspector-type-item = A payment
inspector-type-known = A list of the payments that the sender has
inspector-type-news = A list of payments that the receiver does not have
inspector-type-request = A request for payments
inspector-type-response = An answer with payments
inspector-type-block = A block
inspector-type-block_request = A request for a block
