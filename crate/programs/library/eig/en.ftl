about-eig = Exponential information gathering (EIG)
    .summary = For f + 1 rounds, each node passes on all that it has heard, and from whom. It keeps
        the values in a tree. Then it takes majorities, from the leaves up to the root.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes have the same input, the correct ones
        decide it.
    .guarantee-3 = [termination:Termination]: All correct nodes decide after f + 1 rounds.
    .assumption-1 = At most f nodes crash or are Byzantine, and n > 3f.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-eig-holds = Exponential information gathering
    .text = Four nodes tolerate one that lies. In the second round each tells the others what it has
        heard in the first.
