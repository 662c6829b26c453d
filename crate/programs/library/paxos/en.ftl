about-paxos = Paxos
    .summary = A proposer collects promises from a majority. It proposes the latest value that one
        of them has accepted, or else its own. A value is chosen when a majority accepts the
        proposal. Send a node a request to make it propose that value.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The decision is a value that some node has proposed.
    .guarantee-3 = [termination:Termination]: The nodes decide if one proposer reaches a majority,
        and is undisturbed for long enough.
    .assumption-1 = Nodes may crash and restart, but none is Byzantine. What they have promised and
        accepted is on disk.
    .assumption-2 = Messages may be late, lost or duplicated.

example-paxos-two-proposers = Paxos
    .text = Node 0 proposes A. Then node 4 wants to propose B with a higher ballot. It learns that A
        has been accepted, and must propose A, too.
