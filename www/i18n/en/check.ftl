# Check, and “Find a run that fails”. The sentences of a result are in core.ftl.

check-start = Check
check-stop = Stop
check-hint = Run plays one run. Check searches for one that fails.
check-searched = What was searched
check-find = Find a run that fails
check-go-on = Check further
check-progress =
    .random = Runs: { $tried }
    .exhaustive = Trying every run. States: { $states }
    .shrinking = Found a violation. Removing the faults that it does not need.
check-searching = Searching for a violation.
check-failed = The algorithm could not be checked. { $reason }
check-folded = Further steps that led to it
check-choice =
    .n = { $n } { $n ->
            [one] node
           *[other] nodes
        }
    .crash = { $f } may crash
    .restart = { $f } may restart
    .byzantine = { $f } may lie
check-model = Fault model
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
    .custom = own properties
check-model-channels = Channels
    .reliable = reliable channels
    .fifo = FIFO channels
    .lossy = lossy channels
check-model-signatures = Signatures
    .off = off
    .on = on

# What each choice of the fault model means.
check-meaning = What the fault model means
    .counts = The checker runs n nodes. Up to f of them are faulty, and the program reads this
        number as me.f.
    .guide = The guide to the checker
check-meaning-faults =
    .crash = A faulty node stops for good, perhaps after only some messages of a broadcast.
    .restart = A node that has crashed may come back. A program then has only me.disk.
    .byzantine = A faulty node may lie, stay silent, and tell different nodes different things.
check-meaning-timing =
    .sync = Every message arrives within a known time. So nodes can use rounds and time-outs.
    .async = Messages may be late and timers may fire early, until an unknown stabilisation time.
check-meaning-problem =
    .consensus = All correct nodes decide. No two honest nodes decide differently, even if one crashes
        later. If all honest nodes have one input, they decide it.
    .nonuniform-consensus = Like consensus, but a node that crashes may have decided differently.
    .agreement = All correct nodes decide the same. It may be any of me.values.
    .broadcast = All correct nodes decide the same. If node 0 is correct, they decide its input.
    .generals = Like broadcast, but only node 0 has an input, and only the others must decide.
    .reliable-broadcast = Like broadcast, but if node 0 is faulty, all correct nodes decide or none does.
    .commit = All correct nodes decide the same: a commits, and only if all start with a. Without a
        fault, they then must commit.
    .election = All correct nodes decide the same input. No correct node has a larger one.
    .log = All correct nodes commit every command of a client. Their committed entries never differ.
    .store = Every command of a client is answered, and the results are linearizable.
    .custom = Your functions invariant_NAME and eventually_NAME state what must hold.
check-meaning-channels =
    .reliable = No message is lost or duplicated.
    .fifo = No message is lost or duplicated, and those on one link keep their order.
    .lossy = Messages may be lost or duplicated, until the stabilisation time.
check-meaning-signatures =
    .off = The program cannot sign.
    .on = The program can use me.sign. Nobody can forge the signature of an honest node.
