about-paxos = Paxos
    .summary = A proposer first collects promises from a majority. If any of those nodes have
        already accepted a value, it proposes the one with the highest ballot number; otherwise, it
        proposes its own. A value is chosen once a majority accepts the proposal. To make a node
        propose a value, send it that value as a request.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The decision is a value that some node has proposed.
    .guarantee-3 = [termination:Termination]: A proposer decides if a majority answers before its
        timer expires and no other proposer interferes.
    .assumption-1 = Nodes may crash and restart, but none is Byzantine. They store their promises
        and accepted values on disk.
    .assumption-2 = Messages may be late, lost or duplicated.

example-paxos-two-proposers = Paxos
    .text = Node 0 proposes A. Node 4 then wants to propose B with a higher ballot number, but
        learns that A has already been accepted, so it must propose A too.
