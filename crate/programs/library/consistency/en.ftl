about-consistency = Interactive consistency
    .summary = Each node tells the others its input. Then it passes on what it has heard. For each
        other node it takes the value that more than half of the reports name, or else “unknown”.
        These values and its own input are its vector. It decides the plan: the majority of the
        vector, by the same rule.
    .guarantee-1 = [agreement:Agreement]: All correct nodes get the same vector, and so the same
        plan.
    .guarantee-2 = The vector has the input of each correct node.
    .assumption-1 = At most one node crashes or is Byzantine, and there are at least four nodes.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-consistency-vectors = The exchange of vectors
    .text = G3 tells each general a different number, yet all loyal ones get (1, 2, unknown, 4).
    .end = All loyal generals have the same vector: (1, 2, unknown, 4). No number has a majority in it.
example-consistency-holds = Every general observes
    .text = Each general favours attack (A) or retreat (R). One lies, yet all loyal ones plan to attack.
