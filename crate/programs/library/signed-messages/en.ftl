about-signed-messages = Signed messages SM(m)
    .summary = Node 0 signs an order. Whenever a node receives a new order, it adds its signature
        and relays it. Two different orders prove that node 0 is faulty. A node that receives no
        order, or more than one, decides the default (the first possible value).
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If node 0 is correct, the correct nodes decide its input.
    .assumption-1 = At most f nodes crash or are Byzantine. Nobody can forge the signature of an
        honest node.
    .assumption-2 = The network is synchronous: every message arrives within its [round].

example-signed-messages-holds = Signed messages
    .text = Two of the four nodes are Byzantine. They cannot forge a signature, so the honest nodes
        still agree.
