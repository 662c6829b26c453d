about-consistency = Interactive consistency
    .summary = Each node sends its input to the others and then relays what it has heard. For every
        other node, it takes the value that appears in more than half of the reports, or “unknown”
        if there is none. Together with its own input, these values form its vector. It then decides
        on a plan by applying the same majority rule to the vector.
    .guarantee-1 = [agreement:Agreement]: All correct nodes end up with the same vector, and
        therefore the same plan.
    .guarantee-2 = The vector contains the input of every correct node.
    .assumption-1 = At most one node crashes or is Byzantine, and there are at least four nodes.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-consistency-vectors = The exchange of vectors
    .text = Each general reports a number. G3 tells everyone a different one, yet all loyal generals
        end up with the same list: (1, 2, unknown, 4).
    .end = All loyal generals have the same vector: (1, 2, unknown, 4). No number has a majority in it.
example-consistency-holds = Every general has an opinion
    .text = Each general favours attack (A) or retreat (R). One lies, yet all loyal generals plan to
        attack.
