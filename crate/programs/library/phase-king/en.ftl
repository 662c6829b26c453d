about-phase-king = Phase King
    .summary = In each phase, all nodes exchange their values. A node that does not see a large
        majority adopts the value of the king, the node that leads this phase. Each of the f + 1
        phases has a different king, so at least one king is correct.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes have the same input, the correct nodes
        decide that value.
    .guarantee-3 = [termination:Termination]: All correct nodes decide after 2(f + 1) rounds.
    .assumption-1 = At most f nodes crash or are Byzantine, and n > 4f.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-phase-king-holds = Phase King
    .text = Five nodes can tolerate one liar. Change a line of the code and run it again.

example-phase-king-fails = Phase King: one node too few
    .text = Phase King needs five nodes to tolerate one liar. Here there are only four, and two
        honest nodes decide differently.
