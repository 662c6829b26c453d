## While there is no run.

narration-running = The run is being computed…
narration-stopped = You stopped this run. You can run it again.
narration-failed = The run could not be shown. Your scenario has been kept, so you can try again.
narration-invalid = This program contains an error. Fix it in the Code tab, then run it again.
narration-unreadable = This link does not contain a scenario that Bivouac can open.
narration-question = The run is ready. Answer the question to see it.
narration-progress = { $sent } of { details-all-messages } sent
    .open = { details-all-messages } sent
    .layout = Arranging the network
narration-long = This may take several seconds and use a lot of memory.

## The entries of a story. $counts is a list such as “A ×3 · B ×2”, and $nodes is node-list.

story-participants =
    { $n ->
        [one] There is 1 node.
       *[other] There are { $n } nodes.
    }
story-faulty =
    { CAPITALIZE($nodes) } { $count ->
        [one] is
       *[other] are
    } faulty.
story-honest =
    { $hasCrash ->
        [true] correct
       *[false] honest
    }
story-inputs = The honest nodes had { $counts } as their initial values.
story-moment =
    { $round ->
        [0] start
       *[other] round { $round }
    }
story-begins = The run begins.
story-messages =
    The whole run uses { $count ->
        [one] 1 message
       *[other] { $count } messages
    }.
story-followed = Only the messages to { $node } are shown.
story-lie = { CAPITALIZE($node) } lied: it told { $peer } { $value } instead of { $held }{ story-arrival }
story-arrival =
    { $outcome ->
        [delivered] {"."}
        [late] , too late.
        [rejected] {"."}
       *[other] , which never arrived.
    }
story-more =
    This happens { $count ->
        [one] 1 more time
       *[other] { $count } more times
    } with the same sender and receiver.
    .omitted =
        The Story omits { $count ->
            [one] 1 more event
           *[other] { $count } more events
        } of this kind.
    .lose = In the whole run, { $count } messages are lost.
    .offline = In the whole run, nodes go offline { $count } times.
story-assumption =
    { $count ->
        [one] This run breaks an assumption of the algorithm:
       *[other] This run breaks several of the algorithm’s assumptions:
    }
    .recursive_rule = The generals must decide by the rule of OM instead of counting every message.
    .few_traitors =
        OM({ $m }) tolerates { $m ->
            [0] no traitors
            [one] at most 1 traitor
           *[other] at most { $m } traitors
        }, but this run had { $traitors }{ story-until-failure }
    .generals_for_traitors =
        Tolerating { $traitors ->
            [one] 1 traitor
           *[other] { $traitors } traitors
        } requires at least { $needed } generals.
    .generals_for_depth =
        OM({ $m }) needs at least { $needed } generals to tolerate { $traitors ->
            [one] 1 traitor
           *[other] { $traitors } traitors
        }.
    .crash = A crashed general counts as a traitor.
    .few_faulty = At most f = { $f } nodes may be faulty, but this run had
        { $faulty }{ story-until-failure }
    .enough_nodes = With f = { $f }, at least { $needed } nodes are required.
    .derived_thresholds = The thresholds must be derived from n and f instead of being fixed
        numbers.
    .no_liars = This variant tolerates only crashes.
    .honest_majority = Honest miners must have more than half of the hash power.
    .rare_forks = Forks must be rare, which requires one winner at a time and an average time
        between blocks of at least ten times the message delay.
    .random_winners = Every winner must be chosen at random.
    .timely_blocks = Every published block must reach all honest miners within one block interval.
    .connected = The network must stay connected, and no connection may be cut.
    .online = No participant may go offline temporarily.
    .no_loss = No message may be lost.
    .authentic = No message may be changed or forged in transit.
    .in_round = A loyal general’s messages must arrive within their round.
    .timely = All messages must arrive before the time limit.
story-until-failure =
    { $hasFailed ->
        [true] {" "}by the time it failed.
       *[false] {"."}
    }
story-decided = The honest nodes made these decisions: { $counts }.
story-over = The run is over.
story-rounds =
    { $rounds ->
        [one] 1 round
       *[other] { $rounds } rounds
    }
story-agreed =
    { $hasRounds ->
        [true] All { story-honest } nodes agreed on { $value } after { story-rounds }.
       *[false] All { story-honest } nodes agree on { $value }.
    }
story-last-vote = When nodes vote one by one, a neighbour’s last vote counts until a new one
    arrives. If that neighbour stays crashed or cut off, its vote counts for ever.
