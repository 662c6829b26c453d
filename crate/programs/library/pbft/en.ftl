about-pbft = PBFT
    .summary = The primary proposes a value. A node decides once it has received a quorum of prepare
        messages and a quorum of commit messages. If this takes too long, a view change replaces the
        primary.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [termination:Termination]: The correct nodes decide in a view with a correct
        primary, if all their messages arrive in time.
    .assumption-1 = At most f nodes crash or are Byzantine, and n > 3f. Nobody can forge the
        signature of an honest node.
    .assumption-2 = Every message eventually arrives, but may be delayed arbitrarily.

example-pbft-holds = PBFT
    .text = Four nodes can tolerate one liar. They agree in three phases: pre-prepare, prepare and
        commit.
