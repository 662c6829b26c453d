about-dolev-strong = Dolev-Strong
    .summary = Node 0 signs a value and sends it. In round r, a node accepts a value that carries r
        signatures, adds its own signature and relays it. Each node relays at most two values.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If node 0 is correct, the correct nodes decide its input.
    .guarantee-3 = [termination:Termination]: All correct nodes decide after f + 1 rounds.
    .assumption-1 = At most f nodes crash or are Byzantine. Nobody can forge the signature of an
        honest node.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-dolev-strong-holds = Dolev-Strong
    .text = Three of the five nodes are Byzantine. Thanks to signatures, the other two still agree
        after four rounds.
