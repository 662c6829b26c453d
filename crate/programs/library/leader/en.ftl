about-leader = A leader who is never faulty
    .summary = Node 0 sends its input to all nodes, and they decide that value.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If node 0 is correct, the correct nodes decide its input.
    .assumption-1 = Node 0 is honest.
    .assumption-2 = Every message eventually arrives, but may be delayed arbitrarily.

example-leader-holds = An honest leader
    .text = Node 0 sends its input directly to every node, so the two Byzantine nodes cannot
        interfere.
