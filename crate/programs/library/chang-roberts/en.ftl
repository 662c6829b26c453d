about-chang-roberts = Leader election in a ring (Chang-Roberts)
    .summary = Each node sends its identifier to the next node in the ring, and forwards only
        identifiers greater than its own. The node whose identifier comes back to it announces that
        it is the leader.
    .guarantee-1 = [agreement:Agreement]: All nodes elect the node with the greatest identifier and
        decide that node’s input.
    .guarantee-2 = [termination:Termination]: The election takes between 2n − 1 and n(n + 1)/2
        messages. The announcement takes n more.
    .assumption-1 = The nodes form a ring, and none is faulty.
    .assumption-2 = Identifiers are unique. Here, a node’s identifier is its input, and ties are
        broken by node number.
    .assumption-3 = Every message eventually arrives, but may be delayed arbitrarily.

example-chang-roberts-worst-case = Leader election in a ring
    .text = Only the greatest identifier, 60, travels all the way round the ring. This arrangement
        is the worst case: it takes 21 messages to elect the leader and 6 more to announce it.
