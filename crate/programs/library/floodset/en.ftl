about-floodset = FloodSet
    .summary = In each round, every node sends all the values that it knows to the others. After f +
        1 rounds, it decides the smallest one.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The decision is the input of some node.
    .guarantee-3 = [termination:Termination]: All correct nodes decide after f + 1 rounds.
    .assumption-1 = At most f nodes crash, and none is Byzantine.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-floodset-late-value = FloodSet
    .text = Node 0 crashes while sending A, so A does not reach every node. It is passed on in the
        second round, and all remaining nodes decide A.

example-floodset-fails = FloodSet: one round too few
    .text = Tolerating one crash takes two rounds. Here the nodes decide after one round, before all
        of them have heard of A.
