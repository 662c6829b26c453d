## While there is no run.

narration-running = The run is being computed…
narration-stopped = You stopped this run. You can run it again.
narration-failed = The run could not be shown. Your scenario is kept. You can try again.
narration-invalid = This program has an error. Correct it in the tab Code, and run it.
narration-unreadable =
    This link contains no scenario that the page can open.
narration-replay = Fast-forwarding to the new result…
narration-question = The run is ready. Answer the question to see it.
narration-progress = { $sent } of { details-all-messages } sent
    .open = { details-all-messages } sent
    .layout = Arranging the network
narration-long = This may take some seconds and much memory.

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
story-inputs = The honest nodes held { $counts } at first.
story-moment =
    { $round ->
        [0] start
       *[other] round { $round }
    }
story-begins = The run begins.
story-messages =
    The whole run has { $count ->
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
story-more = The same happens to { $count } more between them.
    .omitted = The Story leaves out { $count } more of this kind.
    .lose = In the whole run, { $count } messages are lost.
    .offline = In the whole run, nodes go offline { $count } times.
story-assumption =
    { $count ->
        [one] Unmet assumption:
       *[other] Unmet assumptions:
    }
    .recursive_rule = The generals must decide by the rule of OM, not count every message.
    .few_traitors =
        OM({ $m }) tolerates { $m ->
            [0] no traitor
            [one] at most 1 traitor
           *[other] at most { $m } traitors
        }, but this run reaches { $traitors }.
    .generals_for_traitors =
        { $traitors ->
            [one] 1 traitor needs
           *[other] { $traitors } traitors need
        } at least { $needed } generals.
    .generals_for_depth =
        OM({ $m }) needs at least { $needed } generals to tolerate { $traitors ->
            [one] 1 traitor
           *[other] { $traitors } traitors
        }.
    .crash = A crashed general counts as a traitor.
    .few_faulty = At most f = { $f } nodes may be faulty, but this run reaches { $faulty }.
    .enough_nodes = f = { $f } needs at least { $needed } nodes.
    .derived_thresholds = The thresholds must follow from n and f, not be fixed numbers.
    .no_liars = This variant tolerates only crashes.
    .honest_majority = Honest miners must have more than half of the computing power.
    .rare_forks =
        Forks must be rare, with one winner at a time and on average ten message delays between blocks.
    .random_winners = Chance must choose every winner.
    .timely_blocks = Each public block must reach all honest miners within the time for a block.
    .connected = No connection may be missing or cut.
    .online = Nobody may be offline for a while.
    .no_loss = No message may be lost.
    .authentic = No message may be changed or forged on its way.
    .in_round = A loyal general’s messages must arrive within their round.
    .timely = All messages must arrive before the time limit.
story-decided = The honest nodes have decided: { $counts }.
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
story-last-vote =
    When nodes vote one by one, a neighbour’s last vote stays valid until a new one arrives: for ever,
    if that neighbour stays crashed or cut off.
