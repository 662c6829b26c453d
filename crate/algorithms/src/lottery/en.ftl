### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

lottery-help =
    .strategy = What faulty nodes do when they mine a block. With private or selfish they
        are one pool, in which the first mines for all.
    .draw = When nodes mine blocks: at random moments, after normally distributed times, or in fixed
        slots.
    .block_time = How long it takes until a node mines the next block, on average. With normal, this
        is the time of each single node.
    .power = The mining power of each node, such as 35,35,30, or the share of the faulty nodes
        together, such as 0.3. Without it, all nodes have the same.
    .winners = How many nodes mine a block in each slot.
    .leader = Who can mine blocks: all nodes, or only the honest ones.
    .confirmations = How many blocks a payment needs to be confirmed, its own block included. Then
        the merchant, who is the first honest node, ships the goods.
    .gamma = The share of the honest miners that go on with a block of the faulty nodes when two
        chains are equally long.
    .blocks = The run ends when the chain of every correct node that can get blocks has this many,
        but not before confirmations blocks after the last fault. The default is confirmations + 34
        with strategy=private, 100 with strategy=selfish, and 60,000 if until is given.
    .fanout = How many nodes a block or a payment is passed on to, or how many nodes are
        asked at a time.
    .ttl = How many times a block or a payment is passed on after its first hop.
