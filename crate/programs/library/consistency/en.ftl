about-consistency = Interactive consistency
    .summary = Each node tells the others its input. Then it passes on what it has heard. For each
        other node it takes the value that most reports name, and decides the vector of all values.
    .guarantee-1 = [agreement:Agreement]: All honest nodes decide the same vector.
    .guarantee-2 = The vector has the input of each honest node.
    .assumption-1 = At most one node is Byzantine, and there are at least four nodes.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-consistency-holds = Interactive consistency
    .text = Every node has a value of its own, and node 3 lies. The honest nodes tell each other
        what they heard. So all of them decide the same vector.
