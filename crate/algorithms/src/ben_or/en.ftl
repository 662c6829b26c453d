### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

ben-or-help =
    .variant = The version of the algorithm. “byzantine” tolerates lying nodes, and “crash”
        tolerates crashes. “course” is like “byzantine” with fixed thresholds: a node adopts a value
        after more than 5 proposals and decides it after more than 15.
    .coin = Whether each node tosses its own coin, or all nodes see the same coin.
    .miss = How many messages a node misses in each phase, out of the n that the nodes send to it.
        The missed messages are chosen at random.
