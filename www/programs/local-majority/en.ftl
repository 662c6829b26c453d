about-local-majority = Majority of neighbours in Python
    .summary = In each round a node takes the most common value among itself and its neighbours. It
        decides after ten rounds.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [termination:Termination]: All honest nodes decide after 10 rounds.
    .assumption-1 = Agreement is only certain in a complete graph without Byzantine nodes.
    .assumption-2 = The network is synchronous: every message arrives within its [round].
