## Proposals, coins and bounds

runs-fact-tosses = coin tosses
runs-bound-n-5f-1 = more than five times as many nodes as Byzantine nodes
runs-bound-n-2f-1 = more than twice as many nodes as crashes

votes-key = circle: coin toss · frame: decided · no colour: faulty
ben-or-event-send = { event-send }
    .proposal = { CAPITALIZE($node) } proposed { $value } to { $peer }.
    .no-proposal = { CAPITALIZE($node) } sent an empty proposal ({ $value }) to { $peer }.
reason-proposals = In round { $round }, it counts the proposals: { $proposals }.
    .value = { $count } for { $value }
    .empty = { $count } empty
    .decides = That is enough for a decision, so it decides on { $value }.
    .adopts = That is enough to adopt { $value }, but not to decide on it.
    .tosses = That is not enough to adopt a value, so it tosses a coin and gets { $value }.

## The names of settings and of their values

param-variant = Protocol
    .byzantine = Ben-Or B (lies)
    .crash = Ben-Or A (crashes)
    .course = fixed thresholds (5 and 15)
param-coin = Coin
    .local = one per node
    .common = shared by all nodes
param-miss = Messages that never arrive

## How it works. A word in brackets links to the glossary.

about-ben-or = { core-algorithms.ben-or }
    .summary = If messages can be delayed for any length of time and even one node may crash, no
        deterministic algorithm can guarantee a decision (the [flp:FLP] theorem). Ben-Or’s algorithm
        is therefore randomised: the nodes toss [coin:coins] whenever a vote is inconclusive.
    .guarantee-1 = [agreement:Agreement]: No two honest nodes decide differently.
    .guarantee-2 = [validity:Validity]: If all honest nodes start with the same value, the correct
        nodes decide on that value in the first round.
    .guarantee-3 = [termination:Termination]: With probability 1, every correct node eventually
        decides. The number of rounds is random.
    .assumption-1 = Protocol B tolerates f Byzantine nodes, which may lie or crash, if n > 5f.
        Protocol A tolerates f crashes if n > 2f.
    .assumption-2 = Every message arrives eventually, but there is no limit on how long it may take.
    .step-report = Phase 1. Each node sends its value to all nodes and waits for n − f values. If
        more than (n + f) / 2 of them are the same value v (more than n / 2 in Protocol A), its
        proposal is v. Otherwise, its proposal is empty (“?”).
    .step-propose = Phase 2. Each node sends its proposal to all nodes and waits for n − f proposals.
    .step-decide = If more than (n + f) / 2 proposals are for v (more than f in Protocol A), the
        node decides on v.
    .step-adopt = If at least f + 1 proposals are for v (at least one in Protocol A), the node
        adopts v for the next round.
    .step-toss = Otherwise, the node tosses a coin and uses the result as its value in the next round.

question-coins = Why do the nodes toss coins?
    .answer = Because no deterministic algorithm can guarantee a decision if messages can be delayed
        for any length of time and even one node may crash (Fischer, Lynch and Paterson, 1985).
    .see = See the coins decide
