about-ben-or = Ben-Or’s algorithm in Python
    .summary = A node waits for n − f values, and proposes one that has a large majority. Then it
        adopts a value with more than f proposals, or tosses a coin.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes have the same input, they decide it.
    .guarantee-3 = [termination:Termination]: All honest nodes decide with probability 1.
    .assumption-1 = At most f nodes are Byzantine, and n > 5f.
    .assumption-2 = Every message arrives, after any delay.
