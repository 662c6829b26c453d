about-two-phase-commit = Two-phase commit
    .summary = Every node sends its vote to the coordinator, node 0: A for commit, B for abort. The
        coordinator sends the result to all.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The nodes commit only if all have voted for it.
    .guarantee-3 = [termination:Termination]: All correct nodes decide, unless the coordinator
        crashes.
    .assumption-1 = Nodes may crash, but none is Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-two-phase-commit-fails = Two-phase commit blocks
    .text = Node 0 coordinates and crashes. The others wait for ever.
