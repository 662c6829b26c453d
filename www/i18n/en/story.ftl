## While there is no run.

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
story-inputs = The correct nodes start with { $counts }.
story-followed = Only the messages to { $node } are shown.
story-more =
    { $count ->
        [one] One more event of this kind follows.
       *[other] { $count } more events of this kind follow.
    }
story-lie = { CAPITALIZE($node) } lies: it should tell { $peer } { $held }, but says { $value }.
    .more =
        { $count ->
            [one] One more lie follows.
           *[other] { $count } more lies follow.
        }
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
        [true] All correct nodes agree on { $value } after { story-rounds }.
       *[false] All correct nodes agree on { $value }.
    }
    .lost =
        In { $rounds } later { $rounds ->
            [one] round
           *[other] rounds
        } some of them held another value.
