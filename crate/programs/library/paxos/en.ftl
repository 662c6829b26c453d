about-paxos = Paxos
    .summary = A proposer collects promises from a majority. Of the values that they have accepted,
        it proposes the one with the highest ballot, or else its own. A value is chosen when a
        majority accepts the proposal. Send a node a request to make it propose that value.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The decision is a value that some node has proposed.
    .guarantee-3 = [termination:Termination]: A proposer decides if a majority answers before its
        timer expires, and no other proposer disturbs it.
    .assumption-1 = Nodes may crash and restart, but none is Byzantine. What they have promised and
        accepted is on disk.
    .assumption-2 = Messages may be late, lost or duplicated.

example-paxos-two-proposers = Paxos
    .text = Node 0 proposes A. Then node 4 wants to propose B with a higher ballot. It learns that A
        has been accepted, and must propose A, too.
