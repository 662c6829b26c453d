### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

ben-or-help =
    .variant = Which version of the algorithm runs: byzantine tolerates lies, and crash tolerates
        crashes. course is like byzantine, but adopts a value with more than 5 proposals and decides
        it with more than 15.
    .coin = Whether each node tosses its own coin, or all nodes see the same coin.
    .miss = How many of the n messages of each phase do not reach a node. They are chosen at random.
