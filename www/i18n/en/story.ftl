## While there is no run.

narration-running = The run is being computed…
narration-stopped = You stopped this run. You can run it again.
narration-failed = The run could not be shown. Your scenario is kept. You can try again.
narration-invalid = This program has an error. Correct it in the tab Code, and run it.
narration-unreadable =
    This link contains no scenario that the page can open.
narration-question = The run is ready. Answer the question to see it.
narration-progress = { $sent } of { details-all-messages } sent
    .open = { details-all-messages } sent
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
story-inputs = The { story-honest } nodes started with { $counts }.
story-moment =
    { $round ->
        [0] start
       *[other] round { $round }
    }
story-followed = Only the messages to { $node } are shown.
story-lie = { CAPITALIZE($node) } lied: it told { $peer } { $value } instead of { $held }.
story-last-decision = { CAPITALIZE($node) } decided, too.
story-assumption =
    { $count ->
        [one] The run broke the assumption
       *[other] The run broke the assumptions
    } “{ $list }”.
    .recursive_rule = the generals decide by the rule of OM
    .few_traitors =
        { $m ->
            [0] no traitor
            [one] at most 1 traitor among at least 4 generals
           *[other] at most { $m } traitors among at least { $n } generals
        }{ $hasChanged ->
            [true] {" "}(a crash or a change of sides counts, too)
           *[false] {""}
        }
    .few_faulty = at most f = { $f } nodes are faulty
    .honest_majority = the attacker has less than half of the power
    .rare_forks = a block usually reaches all before the next is mined
    .no_liars = there is no liar
    .connected = no connection is missing or cut
    .online = nobody is offline
    .no_loss = no message is lost
    .authentic = no message is changed or forged on its way
    .timely = all messages arrive in time
story-decided = The honest nodes have decided: { $counts }.
story-over = The run is over.
story-open = Still open: { $properties }.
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
    .lost =
        In { $rounds } later { $rounds ->
            [one] round
           *[other] rounds
        } some of them held another value.
