about-reliable-broadcast = Reliable broadcast
    .summary = Node 0 sends a value, and every node echoes it. A node sends “ready” once it has
        received enough echoes, or once f + 1 nodes are ready. It accepts the value when 2f + 1
        nodes are ready.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If node 0 is correct, the correct nodes decide its input.
    .guarantee-3 = Totality: If one honest node decides, all correct nodes do.
    .assumption-1 = At most f nodes crash or are Byzantine, and n > 3f.
    .assumption-2 = Every message eventually arrives, but may be delayed arbitrarily.

example-reliable-broadcast-faulty-sender = Reliable broadcast
    .text = Node 0 lies by sending different values to different nodes. The others tell each other
        what they heard, so no two honest nodes accept different values.
