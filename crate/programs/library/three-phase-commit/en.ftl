about-three-phase-commit = Three-phase commit
    .summary = Every node sends its vote to the coordinator, node 0: A for commit, B for abort.
        Before the coordinator commits, it sends “precommit” to all. If it crashes, the next node
        collects the states of the others and finishes its work.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The nodes commit only if all have voted for it.
    .guarantee-3 = [termination:Termination]: All correct nodes decide, even if coordinators crash.
    .assumption-1 = Nodes may crash, but none is Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-three-phase-commit-new-coordinator = Three-phase commit does not block
    .text = Node 0 coordinates, and crashes while it sends “precommit”. Node 1 takes over, and the
        others commit.
