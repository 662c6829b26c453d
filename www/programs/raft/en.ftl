about-raft = Raft
    .summary = The nodes elect a leader, which replicates its log. An entry of the leader’s term is
        committed when a majority has it. Here the nodes decide the first entry.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: The decision is the input of some node.
    .guarantee-3 = [termination:Termination]: The nodes decide if one leader reaches them for long
        enough.
    .assumption-1 = Fewer than half of the nodes crash, and none is Byzantine.
    .assumption-2 = Messages may be late or lost.

card-raft-holds = Raft
    .text = Five nodes elect a leader and replicate its log. Two of them can crash, and messages get
        lost.
