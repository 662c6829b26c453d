about-missing-line = Exercise: one line is missing
    .summary = Node 0 sends an order. Write the missing line, so that four nodes tolerate one
        Byzantine node.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If node 0 is correct, the correct nodes decide its input.
    .assumption-1 = The line is written, and at most one of at least four nodes crashes or is
        Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-missing-line-fails = Exercise: one line is missing
    .text = Node 0 sends different orders, and the others disagree. Write the missing line.
