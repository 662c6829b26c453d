about-three-phase-commit = Three-phase commit
    .summary = Every node sends its vote (A for commit, B for abort) to the coordinator, node 0.
        Before committing, the coordinator sends “precommit” to all nodes. If it crashes, the next
        node collects the states of the others and completes the protocol.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The nodes commit only if all of them voted to commit.
    .guarantee-3 = [termination:Termination]: All correct nodes decide, even if coordinators crash.
    .assumption-1 = Nodes may crash, but none is Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-three-phase-commit-new-coordinator = Three-phase commit does not block
    .text = The coordinator, node 0, crashes while sending “precommit”. Node 1 takes over, and the
        remaining nodes commit.
