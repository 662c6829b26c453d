about-randomized-consensus = Randomized consensus in rounds
    .summary = This is Ben-Or’s algorithm in synchronous rounds. A node that sees no clear majority
        tosses a coin.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes have the same input, they decide it.
    .guarantee-3 = [termination:Termination]: All honest nodes decide with probability 1.
    .assumption-1 = At most f nodes are Byzantine, and n > 5f.
    .assumption-2 = The network is synchronous: every message arrives within its [round].
