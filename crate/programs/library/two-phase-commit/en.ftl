about-two-phase-commit = Two-phase commit
    .summary = Every node sends its vote (A for commit, B for abort) to the coordinator, node 0. The
        coordinator then sends the result to all nodes.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The nodes commit only if all of them voted to commit.
    .guarantee-3 = [termination:Termination]: All correct nodes decide, unless the coordinator
        crashes.
    .assumption-1 = Nodes may crash, but none is Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-two-phase-commit-fails = Two-phase commit blocks
    .text = The coordinator, node 0, crashes, leaving the other nodes waiting forever.
