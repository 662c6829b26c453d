## While there is no run to narrate.

narration-starting = { narration-running }
narration-running = The run is being computed…
narration-stopped = You stopped this run. You can run it again.
narration-failed = The run could not be shown. Your scenario is kept. You can try again.
narration-invalid = This program has an error. Correct it in the tab Code, and run it.
narration-unreadable =
    This link contains no scenario that the page can open.
narration-question = The run is ready. Answer the question to see it.
narration-progress = { $sent } of { details-all-messages } sent
    .open = { details-all-messages } sent
narration-button =
    .play = Play this run
narration-long = This may take some seconds and much memory.

## Before the first event. $counts is a list such as “A 3 · B 2”.

narration-nodes =
    { $n ->
        [one] 1 node
       *[other] { $n } nodes
    }
narration-participants =
    { $faulty ->
        [0] { narration-nodes }, none of them faulty.
       *[other] { narration-nodes }, { $faulty } of them faulty.
    }
narration-over = The run is over.
narration-inputs =
    { narration-participants } The honest nodes start with { $counts }. Watch whether they agree
    on one value.

## Between important events.

narration-values = The honest nodes hold { $counts }.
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

## How a run ended. The reasons of violations are in core.ftl.

ending-violated = Violated: { $properties }.
ending-open = Still open: { $properties }.

## How a run of generals ended.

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
