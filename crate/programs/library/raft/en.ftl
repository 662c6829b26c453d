about-raft = Raft
    .summary = The nodes elect a leader, which appends the clients’ commands to a log and replicates
        it. An entry from the leader’s current term is committed once a majority has stored it.
    .guarantee-1 = Election Safety: There is at most one leader per term.
    .guarantee-2 = Leader Completeness: A leader’s log contains all entries that were committed in
        earlier terms.
    .guarantee-3 = State Machine Safety: No two nodes commit different entries at the same index.
    .guarantee-4 = [termination:Termination]: A command is committed if a leader receives it and
        stays in contact with a majority for long enough.
    .assumption-1 = Nodes may crash and restart, but none is Byzantine. Each node stores its term,
        vote and log on disk.
    .assumption-2 = Messages may be late, lost or duplicated.

example-raft-requests = Raft
    .text = Five nodes elect a leader, which replicates three commands. Once there is a leader,
        select it and make it crash.

example-raft-leader-crashes = Raft: the leader crashes
    .text = Node 0 is elected, replicates one command, and crashes. The others elect a new leader,
        which replicates the next command.

example-raft-holds = Raft: crashes and lost messages
    .text = Five nodes elect a leader and replicate its log. Up to two of them may crash, and some
        messages are lost.
