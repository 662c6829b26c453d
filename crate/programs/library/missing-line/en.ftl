about-missing-line = Exercise: one line is missing
    .summary = Node 0 sends an order. Write the missing line so that four nodes can tolerate one
        Byzantine node.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If node 0 is correct, the correct nodes decide its input.
    .assumption-1 = The missing line has been filled in. There are at least four nodes, and at most
        one of them crashes or is Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-missing-line-fails = Exercise: one line is missing
    .text = Node 0 sends conflicting orders, so the other nodes disagree. Write the missing line to
        fix this.
