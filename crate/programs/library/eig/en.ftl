about-eig = Exponential information gathering (EIG)
    .summary = For f + 1 rounds, each node relays everything that it has heard, and from whom. It
        stores these values in a tree, and finally decides by taking majorities from the leaves up
        to the root.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes have the same input, the correct nodes
        decide that value.
    .guarantee-3 = [termination:Termination]: All correct nodes decide after f + 1 rounds.
    .assumption-1 = At most f nodes crash or are Byzantine, and n > 3f.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-eig-holds = Exponential information gathering
    .text = Four nodes can tolerate one liar. In the second round, each node tells the others what
        it heard in the first.
