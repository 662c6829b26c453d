about-phase-king = Phase King
    .summary = In each phase all nodes exchange their values. A node without a large majority takes
        the value of the king of this phase. One of the f + 1 kings is correct.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes have the same input, the correct ones
        decide it.
    .guarantee-3 = [termination:Termination]: All correct nodes decide after 2(f + 1) rounds.
    .assumption-1 = At most f nodes crash or are Byzantine, and n > 4f.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-phase-king-holds = Phase King
    .text = Five nodes tolerate one that lies. Change a line of its code,
        and run it again.

example-phase-king-fails = Phase King: one node too few
    .text = Phase King needs five nodes to tolerate one that lies. Here there are four, and two
        honest nodes decide differently.
