### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

neighbours-help =
    .update = Whether nodes change their values one after another in a fixed order, all at the
        same time, or at random turns, of which a round has as many as there are nodes.
    .rounds = After this round the run ends, even without agreement. By default these are
        1,000 rounds, or 10,000 with more than 256 nodes, and a tenth of that with faulty nodes.
    .positions = Where the page draws the nodes: x and y of each in turn, from the top left.
    .own_vote =
        Whether a node counts its own value as one vote, beside those of its neighbours. Many papers
        define the majority in this way.
    .sample =
        How many neighbours a node asks in each turn. They are drawn at random, with replacement.
        Without this setting, it counts all. 1 is the voter model, and 3 is 3-majority.
