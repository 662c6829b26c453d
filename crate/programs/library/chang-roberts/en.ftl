about-chang-roberts = Leader election in a ring (Chang-Roberts)
    .summary = Each node sends its identifier to its successor, and passes on only greater ones. The
        node whose identifier comes back is the leader, and announces this.
    .guarantee-1 = [agreement:Agreement]: All nodes elect the node with the greatest identifier, and
        decide its input.
    .guarantee-2 = [termination:Termination]: The election takes between 2n − 1 and n(n + 1)/2
        messages. The announcement takes n more.
    .assumption-1 = The nodes form a ring, and none is faulty.
    .assumption-2 = Identifiers are unique. Here the identifier of a node is its input, and its
        number breaks a tie.
    .assumption-3 = Every message arrives, after any delay.

example-chang-roberts-worst-case = Leader election in a ring
    .text = Only the greatest identifier, 60, goes round the whole ring. This order is the worst
        case: 21 messages elect the leader, and 6 announce it.
