about-paxos = Paxos
    .summary = A proposer collects promises from a majority. It proposes the latest value that one
        of them has accepted, or else its own. A value is chosen when a majority accepts the
        proposal.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The decision is the input of some node.
    .guarantee-3 = [termination:Termination]: The nodes decide if one proposer is undisturbed for
        long enough.
    .assumption-1 = Fewer than half of the nodes crash, and none is Byzantine.
    .assumption-2 = Only nodes 0 and 1 propose, so one of them must not crash.
    .assumption-3 = Messages may be late or lost.

card-paxos-holds = Paxos
    .text = Two proposers compete, two of five nodes can crash, and messages get lost. Only one
        value is chosen.
