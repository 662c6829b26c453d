## The block tree on the stage. Texts inside a block have room for about ten letters.

blocks-title = Block { $height }
blocks-genesis = genesis
blocks-stale = stale
blocks-premined = head start
blocks-by = miner { $name }
blocks-more = +{ $count }
blocks-pays = pays the
    .merchant = merchant
    .attacker = attacker
blocks-next = next block
    .chance = chance
    .power = of power
blocks-team =
    .honest =
        { $count ->
            [one] Honest miner
           *[other] Honest miners
        }
    .attacker =
        { $count ->
            [one] Attacker
           *[other] Attackers
        }
    .any =
        { $count ->
            [one] Miner
           *[other] Miners
        }
blocks-miner =
    has { $share } of the hash power, mines on { $secret ->
        [true] its secret block { $height }
       *[false] block { $height }
    }

## Around the tree

blocks-tree = Block tree
    .note = Each miner extends the longest chain that it knows.
blocks-public = Public chain
    .note = Everyone sees it. The longest chain counts.
blocks-secret = Secret chain
    .note = Only the attacker sees the dashed blocks.
    .waits = Published if it is the longer one after the merchant has shipped.
blocks-attacker = The attacker’s blocks
    .note = It mines in secret, and publishes later.
blocks-split = Network split: nodes { $peers } do not hear the others
    .over = Nodes { $peers } were cut off, and are connected again
blocks-race =
    .equal = Equal length
    .ahead = Attacker leads by { $count }
    .behind = Attacker trails by { $count }
blocks-followers =
    { $count ->
        [one] A tie. Miner { $name } heard the attacker’s block first, and extends it.
       *[other] A tie. { $count } honest miners heard the attacker’s block first, and extend it.
    }
blocks-twice = The same coin, spent twice
    .note = The longer chain decides who has it.
blocks-confirmations =
    { $ship ->
        [one] 1 confirmation
       *[other] { $ship } confirmations
    }
blocks-merchant-waits = The merchant waits
    .note = for { blocks-confirmations }, has { $depth }
blocks-merchant-shipped = The merchant has shipped
    .note = after { blocks-confirmations }
blocks-merchant-lost = Payment reversed: the merchant loses
    .note = It shipped after { blocks-confirmations }.
blocks-tally = Blocks in the longest chain: { $all }
    .found = By power and luck, the attacker found { $count } of { $all } blocks ({ $share })
    .attacker = In the longest public chain, it has { $count } of { $all } ({ $share })
blocks-lost = Stale blocks, which no longer count: { $count }
    .attacker = Stale: { $own } of its blocks, { $others } of the others’.
    .ties = Ties: it won { $won } of { $all }.
    .gain = So its share grows.
    .loss = So its share shrinks.
blocks-power = its hash power: { $share }
