### What the settings of this algorithm mean, for the CLI and the page. Settings that several
### algorithms share are in `core-help`.

lottery-help =
    .strategy = What faulty nodes do when they mine a block. With “private” or “selfish”, they form
        a single pool, and the first of them mines on behalf of all.
    .draw = The timing of new blocks. They can be mined at random moments, at normally distributed
        intervals, in fixed time slots, or only when you choose a winner.
    .head_start = How many secret blocks the attacker starts with in a double spend. This head start
        cannot exceed the number of confirmations.
    .early_end = Whether the run ends early once the double spend is decided. That is the case if all
        payments are confirmed, and the attacker has either won or has at most a 0.1 % chance left.
    .block_time = The average time between blocks in the whole network. With draw=normal, it is the
        average time that each miner needs for a block. With draw=slots, it is the length of a slot.
    .power = The hash power of each node, such as 35,35,30, or the combined share of the faulty
        nodes, such as 0.3. By default, all nodes have equal hash power.
    .winners = How many nodes mine a block in each slot.
    .leader = Who can mine blocks: all nodes, or only the honest ones.
    .confirmations = How many blocks it takes to confirm a payment, including the block that
        contains it. The merchant (the first honest node) then ships the goods.
    .gamma = The share of honest miners who build on the faulty nodes’ block when two chains are
        equally long.
    .blocks = The chain length at which the run ends. The run waits until every correct node that
        can receive blocks has a chain of this length. After the last fault, it also continues for
        at least as many blocks as it takes to confirm a payment. The default is confirmations + 34
        with strategy=private, 100 with strategy=selfish, and 60,000 if “until” is set.
    .fanout = How many nodes a node forwards a block or payment to, or how many it queries at a
        time.
    .ttl = How many times a block or payment may be passed on from node to node, not counting the
        first time it is sent.
