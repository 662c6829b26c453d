about-abd = ABD quorum store
    .summary = Every node stores a copy of each key’s value, with a version tag. To handle a
        command, a node first asks a majority for their copies. For a put, it then gives the new
        value a higher tag than any it has seen, and writes it to a majority. For a get, it writes
        the newest copy back to a
        majority before answering.
    .guarantee-1 = Linearizability: Each operation appears to take effect at a single moment between
        its request and its response.
    .guarantee-2 = [termination:Termination]: A correct node answers each command that reaches it.
    .assumption-1 = Fewer than half of the nodes crash, and none is Byzantine.
    .assumption-2 = Every message eventually arrives, but may be delayed arbitrarily. Clients do not
        retry, because a put sent to a second node would take effect twice.

example-abd-three-clients = ABD quorum store
    .text = Three clients write and read values through any of the nodes. Each command has to wait
        for a majority twice.

example-abd-stale-read = ABD without write-back
    .text = A put has reached only one node so far. One get finds the new value there, but a later
        get asks the other nodes and returns the old value.
