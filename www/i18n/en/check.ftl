# Check, and “Find a run that fails”. The sentences of a result are in crate/core/translations.

check-find = Find a run that fails
check-others =
    { $count ->
        [0] The search began with runs without faulty nodes and found no failure, so it tried
            again with one faulty node.
       *[other] The search found no failure with the same faulty nodes as in your run, so it tried
            making other nodes faulty.
    }
check-folded = Other steps that led to the failure
check-model-n = Nodes (n)
check-model-t_max = Faulty (t)
check-model-f = Tolerated (f)
check-model-faults = Faults
    .crash = crash
    .restart = crash, restart
    .byzantine = Byzantine
check-model-timing = Timing
    .sync = synchronous
    .async = asynchronous
check-model-problem = Problem
    .consensus = consensus
    .nonuniform-consensus = non-uniform consensus
    .agreement = agreement
    .broadcast = broadcast
    .generals = generals
    .reliable-broadcast = reliable broadcast
    .commit = atomic commit
    .election = leader election
    .log = replicated log
    .store = key-value store
    .custom = custom properties
check-model-channels = Channels
    .reliable = reliable channels
    .fifo = FIFO channels
    .lossy = lossy channels
check-model-signatures = Signatures
    .off = off
    .on = on
