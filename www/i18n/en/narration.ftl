## While there is no run to narrate.

narration-starting = { narration-running }
narration-running = The run is being computed…
narration-stopped = You stopped this run. You can run it again.
narration-failed = The run could not be shown. Your scenario is kept. You can try again.
narration-unreadable =
    This link contains no scenario that the page can open.
narration-question = The run is ready. Answer the question to see it.
narration-progress = { $sent } of { details-all-messages } sent
    .open = { details-all-messages } sent
narration-button =
    .play = Play this run
narration-decide = Decide this payment ({ $payment }):
    .om = OM
    .majority = Majority
    .neighbours = Neighbours
    .ben-or = Ben-Or
    .program = Your program
narration-long = This may take some seconds and much memory.


## Before the first event. $counts is a list such as “A 3 · B 2”.

narration-peers =
    { $n ->
        [one] 1 node
       *[other] { $n } nodes
    }
narration-participants =
    { $faulty ->
        [0] { narration-peers }, none of them faulty.
       *[other] { narration-peers }, { $faulty } of them faulty.
    }
narration-over = The run is over.
narration-inputs =
    { narration-participants } The honest nodes start with { $counts }. Watch whether they agree
    on one value.
narration-sender = Node 0 is the commander and starts with { $value }. Watch whether the others agree.
narration-intro =
    .lottery =
        { narration-participants } Chance decides which node mines the next block. Watch whether all
        nodes get the same chain.
    .gossip =
        { narration-participants } { $clients ->
            [0] No client makes
            [one] 1 client makes
           *[other] { $clients } clients make
        } { $conflict ->
            [true] payments in two versions, { $a } and { $b }.
           *[false] payments.
        } Watch which version each node gets.

## Between important events.

narration-values = The honest nodes hold { $counts }.
narration-broadcast =
    { $complete ->
        [true] Every node tells all others its value.
       *[false] Every node tells its neighbours its value.
    }
narration-proposals = Every node proposes a value that it heard often enough: { $counts }.
    .empty =
        { $count ->
            [one] 1 node proposes nothing ({ $value }).
           *[other] { $count } nodes propose nothing ({ $value }).
        }
narration-turn =
    { CAPITALIZE($node) } heard { $counts }. { $changed ->
        [true] It changes from { $before } to { $value }.
       *[false] It keeps value { $value }.
    }
    .faulty = { CAPITALIZE($node) } is faulty. It may tell its neighbours anything.
narration-round-end =
    Round { $round } is over. { $changed ->
        [0] No value changed.
        [one] 1 value changed.
       *[other] { $changed } values changed.
    } Now the honest nodes hold { $counts }.
narration-decided =
    { $count } of { $n } honest { $n ->
        [one] node
       *[other] nodes
    } { $count ->
        [one] has
       *[other] have
    } decided.
narration-item =
    { $count ->
        [0] Payment { $item } has reached no node yet.
       *[other] Payment { $item } has reached { $count } of { narration-peers }: { $counts }.
    }
    .decided = The honest nodes have decided: { $counts }.
    .future = The client has not made payment { $item } yet.
    .none =
        { $links ->
            [0] There are no payments yet.
           *[other] The nodes connect to each other. There are no payments yet.
        }
narration-blocks =
    { $height ->
        [one] 1 block
       *[other] { $height } blocks
    }
narration-chains =
    { $all ->
        [true] All { $peers } honest nodes have the same chain of { narration-blocks }.
       *[false]
            { $same ->
                [1] Each of the { $peers } honest nodes has a different chain.
               *[other]
                    { $same } of { $peers } honest nodes have the same chain of { narration-blocks }.
                    The others have another one.
            }
    }

## How a run ended. The reasons of violations are in core.ftl.

ending-violated = Violated: { $properties }.
ending-open = Still open: { $properties }.

## How a run of generals ended.

ending-generals =
    { $validity ->
        [held] The loyal generals decide to { $value }, as the commander ordered.
        [vacuous] The loyal generals decide to { $value }. The commander is faulty.
       *[other] The loyal generals decide to { $value }.
    }
    .nobody = No loyal general is left to decide.
narration-followed = Only the messages to { $node } are shown. So far, { $count } of { $all } have arrived.


## How a vote ended.

ending-rounds =
    { $rounds ->
        [one] 1 round
       *[other] { $rounds } rounds
    }
ending-votes =
    { $hasRounds ->
        [true] All correct nodes agree on { $value } after { ending-rounds }.
       *[false] All correct nodes agree on { $value }.
    }
    .lost =
        In { $rounds } later { $rounds ->
            [one] round
           *[other] rounds
        } some of them held another value.

## How gossip or a blockchain ended.

ending-network =
    .gossip =
        { $count ->
            [0] There were no payments.
           *[other]
                The honest nodes received { $share } of the payments. They agreed on { $agreed } of
                { event-payments }.
        }
    .final =
        { $final } of { event-payments } { $final ->
            [one] is
           *[other] are
        } final for all of them.

## Changes in the state of a program. $role is a word of the program. $index counts from 1.

narration-leader =
    { CAPITALIZE($node) } leads{ $epoch ->
        [none] {""}
       *[other] {" "}{ $epoch }
    }{ $reach ->
        [majority] {" "}and reaches { $count } of { $n } nodes.
        [minority] , but reaches only { $count } of { $n } nodes.
       *[all] {"."}
    }
narration-log =
    { $count ->
        [0] No entry of the log is committed.
        [one] One entry of the log is committed.
       *[other] { $count } entries of the log are committed.
    }
narration-state =
    .role = { CAPITALIZE($node) } is now { $role }.
    .commit = { CAPITALIZE($node) } commits its log up to entry { $index }.
    .replace = { CAPITALIZE($node) } replaces entry { $index } of its log.
