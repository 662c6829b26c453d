### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

neighbours-help =
    .update = Whether nodes update their values one by one in a fixed order, all at once, or one by
        one at random. In the last case, a round consists of n random picks among the n nodes, so a
        node may vote several times or not at all.
    .rounds = The maximum number of rounds. The run then ends even if the nodes do not agree. The
        default is 1,000, or 10,000 for more than 256 nodes. With faulty nodes, it is a tenth of
        that. With noise, it is 200.
    .noise = The probability that a node adopts a random value on its turn instead of counting votes.
        Nodes without neighbours are not affected. With noise, the values never settle, so the run
        continues until the last round and the verdicts stay open.
    .own_vote = Whether a node counts its own value as a vote, in addition to its neighbours’
        values. Many papers define the majority rule this way.
    .sample = How many neighbours a node asks in each turn. They are drawn at random, with
        replacement. By default, a node asks all its neighbours. A sample of 1 gives the voter
        model, and 3 gives 3-majority.
