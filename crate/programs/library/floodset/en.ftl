about-floodset = FloodSet
    .summary = In each round every node sends all values that it knows. After f + 1 rounds it
        decides the smallest one.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The decision is the input of some node.
    .guarantee-3 = [termination:Termination]: All correct nodes decide after f + 1 rounds.
    .assumption-1 = At most f nodes crash, and none is Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-floodset-late-value = FloodSet
    .text = Node 0 crashes while it sends A, so not all nodes get it. In the second round they pass
        it on, and all decide A.

example-floodset-fails = FloodSet: one round too few
    .text = One crash needs two rounds. Here the nodes decide after one, when not all of them know
        A.
