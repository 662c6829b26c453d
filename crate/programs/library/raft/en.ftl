about-raft = Raft
    .summary = The nodes elect a leader, which replicates the commands of clients in a log. An entry
        of the leader’s term is committed when a majority has it.
    .guarantee-1 = Election Safety: A term has at most one leader.
    .guarantee-2 = Leader Completeness: A leader has all entries that were committed in earlier
        terms.
    .guarantee-3 = State Machine Safety: No two nodes commit different entries at the same index.
    .guarantee-4 = [termination:Termination]: A command is committed if a leader gets it and reaches
        a majority for long enough.
    .assumption-1 = Nodes may crash and restart, but none is Byzantine. Term, vote and log are on
        disk.
    .assumption-2 = Messages may be late, lost or duplicated.

example-raft-requests = Raft
    .text = Five nodes elect a leader, and it replicates three commands. Once there is a leader,
        select it and let it crash.

example-raft-leader-crashes = Raft: the leader crashes
    .text = Node 0 is elected, replicates one command, and crashes. The others elect a new leader,
        which replicates the next command.

example-raft-holds = Raft: crashes and lost messages
    .text = Five nodes elect a leader and replicate its log. Two of them can crash, and messages get
        lost.
