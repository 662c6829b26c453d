about-abd = ABD quorum store
    .summary = Each node has a copy of each key, with a tag. For a command, a node first asks a
        majority for their copies. A put then stores its value at a majority, with a higher tag. A
        get stores the newest copy at a majority before it answers.
    .guarantee-1 = Linearizability: Each operation seems to take effect at one moment between its
        request and its answer.
    .guarantee-2 = [termination:Termination]: A correct node answers each command that reaches it.
    .assumption-1 = Fewer than half of the nodes crash, and none is Byzantine.
    .assumption-2 = Every message arrives, after any delay. Clients do not retry: a put at a second
        node would take effect twice.

example-abd-three-clients = ABD quorum store
    .text = Three clients put and get values at any node. Each command waits twice for a majority.

example-abd-stale-read = ABD without write-back
    .text = A put has reached only one node. One get finds its value there. A later get asks the
        other nodes, and returns the old value.
